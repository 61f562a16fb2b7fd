namespace Fundamentals.Cli.Reporting;

/// <summary>Lists the work that belongs to a lesson that wasn't named, or to another version of the course.</summary>
internal static class UnjudgedSection
{
    private const int MaxAnswers = 4;
    private const int MaxGuessLength = 200;

    public static IEnumerable<string> Lines(IReadOnlyList<Chapter> chapters, IReadOnlyList<Person> people)
    {
        var notebooks =
            from person in people
            from notebook in person.Notebooks
            group new Entry(person, notebook.Value) by notebook.Key;
        return Exercises(chapters, people).Concat(notebooks
            .OrderBy(notebook => notebook.Key, StringComparer.Ordinal)
            .SelectMany(notebook => LinesOf(notebook, chapters.FirstOrDefault(each => each.Key == notebook.Key))));
    }

    private static IEnumerable<string> Exercises(IReadOnlyList<Chapter> chapters, IReadOnlyList<Person> people)
    {
        var known = chapters.SelectMany(chapter => chapter.Exercises).ToHashSet();
        var solvers =
            from person in people
            from id in person.Solved
            where !known.Contains(id)
            group person by id;
        return solvers.OrderBy(exercise => exercise.Key, StringComparer.Ordinal)
            .Select(exercise => $"Exercise {exercise.Key}: solved by {ReportText.Names(exercise)}");
    }

    private static IEnumerable<string> LinesOf(IGrouping<string, Entry> notebook, Chapter? chapter)
    {
        List<string> lines =
        [
            .. Rounds(notebook, chapter, work => work.Won, "won"),
            .. Rounds(notebook, chapter, work => work.Fixed, "fixed"),
            .. Tallies("Question", notebook.SelectMany(entry => Answers(entry.Work, chapter))),
            .. Tallies("Prediction", notebook.SelectMany(entry => Guesses(entry.Work, chapter))),
        ];
        return lines.Count == 0 ? [] : [notebook.Key, .. lines.Select(line => $"  {line}")];
    }

    private static IEnumerable<string> Rounds(
        IEnumerable<Entry> entries, Chapter? chapter, Func<NotebookWork, IEnumerable<string>> cellsOf, string feat) =>
        from entry in entries
        from cell in cellsOf(entry.Work)
        where chapter?.Games.Contains(cell) != true
        group entry.Person by cell into round
        select $"Round {round.Key}: {feat} by {ReportText.Names(round)}";

    private static IEnumerable<(string Cell, string Text)> Answers(NotebookWork work, Chapter? chapter) => work.Answers
        .Where(answer => chapter?.Questions.Any(question => question.OptionOf(answer) is not null) != true)
        .DistinctBy(answer => answer.Cell)
        .Select(answer => (answer.Cell, $"option {answer.Pick + 1}"));

    private static IEnumerable<(string Cell, string Text)> Guesses(NotebookWork work, Chapter? chapter) => work.Guesses
        .Where(guess => chapter?.Predictions.Any(prediction => prediction.Judge(guess) is not null) != true)
        .DistinctBy(guess => guess.Cell)
        .Select(guess => (guess.Cell, Shorten(guess.Text)));

    private static IEnumerable<string> Tallies(string kind, IEnumerable<(string Cell, string Text)> answers)
    {
        foreach (var cell in answers.GroupBy(answer => answer.Cell, answer => answer.Text))
        {
            yield return $"{kind} {cell.Key}: {cell.Count()} answered";
            foreach (var (text, count) in ReportText.Tally(cell).Take(MaxAnswers))
                yield return $"  {count} said: {text}";
        }
    }

    // The guess follows its question, so the end matters most.
    private static string Shorten(string guess) =>
        guess.Length > MaxGuessLength ? $"…{guess[^MaxGuessLength..]}" : guess;

    private sealed record Entry(Person Person, NotebookWork Work);
}
