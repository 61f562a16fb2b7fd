using Fundamentals.Book.Episodes;
using Fundamentals.Book.Lessons;
using Fundamentals.Book.Pages;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Lessons;

/// <summary>Finds the mistakes in a lesson's text and markers that would cost a learner a button or a tick.</summary>
internal static class LessonText
{
    /// <summary>Lists them.</summary>
    /// <param name="lesson">The lesson, with the outputs of a run.</param>
    public static IEnumerable<LessonProblem> ProblemsIn(NotebookDocument lesson)
    {
        List<string> ofEpisode = [];
        Episode.Of(lesson, ofEpisode);
        return
        [
            .. lesson.Cells.Index().SelectMany(entry =>
                ProblemsIn(entry.Item).Select(problem => new LessonProblem(entry.Index, problem))),
            .. ProblemsOfPredictions(lesson),
            .. ProblemsOfExercises(lesson),
            .. ofEpisode.Select(problem => new LessonProblem(Cell: null, $"the page {problem}.")),
        ];
    }

    private static IEnumerable<string> ProblemsIn(Cell cell)
    {
        List<string> ofPage = [];
        HostData.Of(cell, ofPage);
        PredictionAnswer.Of(cell, out var ofAnswer);
        string? ofQuestion = null;
        if (cell.Kind == CellKind.Markdown)
            QuizQuestion.Mark(cell, MarkdownHtml.Parse(cell.Source), out ofQuestion);
        foreach (var problem in ofPage.Append(ofAnswer).Append(ofQuestion).OfType<string>())
            yield return $"the page {problem}.";
        if (LessonExercise.IsCheckedIn(cell) && LessonExercise.TitleIn(cell.Source) is null)
            yield return "write the exercise's title as a plain string in the call, or its tick won't be shown.";
    }

    private static IEnumerable<LessonProblem> ProblemsOfPredictions(NotebookDocument lesson) =>
        from entry in lesson.Cells.Index()
        where CodeCell.GuessesOf(entry.Item).Count > 0 && Prompts.QuestionAbove(lesson, entry.Index) is null
        select new LessonProblem(
            entry.Index, $"its choices get no buttons. Start the question above it with **{Prompts.PredictLead}**");

    private static IEnumerable<LessonProblem> ProblemsOfExercises(NotebookDocument lesson)
    {
        var ids = new HashSet<string>(StringComparer.Ordinal);
        foreach (var exercise in LessonExercise.In(lesson))
        {
            if (!ids.Add(exercise.Id))
                yield return new(exercise.CheckIndex, "an earlier exercise has this title, so they'd share a tick.");
            if (FindFlaw(exercise, lesson.Cells[exercise.CheckIndex]) is { } flaw)
                yield return new(exercise.CheckIndex, flaw);
        }
    }

    private static string? FindFlaw(LessonExercise exercise, Cell check) => exercise switch
    {
        _ when !check.HasTag(ChapterHelp.ExerciseTag) =>
            $"it needs the tag \"{ChapterHelp.ExerciseTag}\". In VS Code, choose Course: Set Up This Cell.",
        { Heading: null } => $"the text above it needs a heading that starts with \"{ExerciseTitle.Prefix}\".",
        { Hints: [] } => "the text above it has no hint. Add <details><summary>Hint</summary>…</details>.",
        { SolutionCode: null } => "the text above it has no solution. "
            + "Add <details><summary>Solution</summary>, a blank line, a ```csharp listing and </details>.",
        { SolutionCode: { } code } when LessonExercise.TitleIn(code) != exercise.Title =>
            $"the solution replaces the whole cell, so end it with RepairExercise.Check(\"{exercise.Title}\", …).",
        _ => null,
    };
}
