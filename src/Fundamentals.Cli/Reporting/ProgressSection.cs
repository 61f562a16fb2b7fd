namespace Fundamentals.Cli.Reporting;

/// <summary>Says who finished each chapter that anyone has started, and how far the others got.</summary>
internal static class ProgressSection
{
    public static IEnumerable<string> Lines(IReadOnlyList<Chapter> chapters, IReadOnlyList<Person> people) =>
        chapters.Where(chapter => people.Any(chapter.IsStartedBy)).SelectMany(chapter => LinesOf(chapter, people));

    private static IEnumerable<string> LinesOf(Chapter chapter, IReadOnlyList<Person> people)
    {
        var started = people.Where(chapter.IsStartedBy).ToList();
        var nameWidth = started.Max(person => person.Name.Length);
        var finished = started.Count(chapter.IsFinishedBy);
        yield return $"{chapter.Title} ({chapter.Key}): {finished} of {people.Count} finished";
        foreach (var person in started)
        {
            var tick = chapter.IsFinishedBy(person) ? "✔" : " ";
            var counts = string.Join(", ", CountsOf(chapter, person).DefaultIfEmpty("started"));
            yield return $"  {tick} {person.Name.PadRight(nameWidth)}  {counts}";
        }

        if (started.Count < people.Count)
            yield return $"    Not started: {ReportText.Names(people.Except(started))}";
    }

    private static IEnumerable<string> CountsOf(Chapter chapter, Person person)
    {
        var work = chapter.WorkOf(person);
        var solved = chapter.CoreExercises.Count(person.Solved.Contains);
        var optional = chapter.Exercises.Count(person.Solved.Contains) - solved;
        if (chapter.CoreExercises.Count > 0)
            yield return $"solved {solved} of {Plural.Count(chapter.CoreExercises.Count, "exercise")}";
        if (optional > 0)
            yield return $"plus {optional} optional";
        if (chapter.Rounds.Count > 0 && person.SavesRounds)
        {
            var won = chapter.Rounds.Count(round => work.Won.Contains(round.Cell));
            yield return $"won {won} of {Plural.Count(chapter.Rounds.Count, "round")}";
        }

        if (work.Fixed.Count > 0)
            yield return $"fixed {work.Fixed.Count}";
        if (work.Answers.DistinctBy(answer => answer.Cell).Count() is > 0 and var answered)
            yield return $"answered {Plural.Count(answered, "question")}";
        if (solved < chapter.CoreExercises.Count && chapter.IsFinishedBy(person))
            yield return "finished in an earlier edition";
    }
}
