using Fundamentals.Cli.Running;

namespace Fundamentals.Cli.Reporting;

/// <summary>Tells a workshop's host who finished what, and what to go over.</summary>
internal sealed class TeamReport(Team team, IReadOnlyList<Chapter> chapters)
{
    /// <summary>How many questions, predictions or rounds are listed by default.</summary>
    public const int MostMissed = 5;

    /// <summary>Gets a value indicating whether everything that anyone missed is listed.</summary>
    public bool ListsAll { get; init; }

    /// <summary>Writes the report. Other people's text can't add a line to it, or control the terminal.</summary>
    public void WriteTo(TextWriter output)
    {
        var sections = Sections().Where(section => section.Lines.Count > 0).ToList();
        output.WriteLine($"Read the work of {team.People.Count} {(team.People.Count == 1 ? "person" : "people")}.");
        foreach (var (heading, lines) in sections)
        {
            output.WriteLine();
            output.WriteLine(heading);
            foreach (var line in lines)
                output.WriteLine(TerminalText.Line($"  {line}".TrimEnd()));
        }
    }

    private IEnumerable<(string Heading, List<string> Lines)> Sections()
    {
        var progress = ProgressSection.Lines(chapters, team.People).DefaultIfEmpty("Nobody has started a chapter.");
        yield return ("Who finished what", [.. progress]);
        yield return ("Questions that most people got wrong at first", [.. Ranked(Miss.OfQuestions)]);
        yield return ("Predictions that most people got wrong", [.. Ranked(Miss.OfPredictions)]);
        yield return ("Rounds that most people didn't win", [.. Ranked(Miss.OfRounds)]);
        yield return (
            "Work that couldn't be judged (if it's from your own lesson, add --lesson FILE)",
            [.. UnjudgedSection.Lines(chapters, team.People)]);
        yield return ("Skipped files", [.. team.Skipped]);
    }

    private IEnumerable<string> Ranked(Func<Chapter, IReadOnlyList<Person>, IEnumerable<Miss>> missesOf)
    {
        var misses = chapters.SelectMany(chapter => missesOf(chapter, team.People))
            .Where(miss => miss.Missed > 0)
            .OrderByDescending(miss => miss.Missed)
            .ThenBy(miss => miss.Total)
            .ToList();
        var shown = ListsAll ? misses.Count : MostMissed;
        foreach (var miss in misses.Take(shown))
        {
            yield return $"{miss.Missed} of {miss.Total} in {miss.Subject}";
            foreach (var detail in miss.Details)
                yield return $"  {detail}";
        }

        if (misses.Count > shown)
            yield return $"Add --all to see {misses.Count - shown} more.";
    }
}
