using Fundamentals.Book.Lessons;
using Fundamentals.Cli.Executing;
using Fundamentals.Cli.Lessons;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Verifying;

/// <summary>Tells a lesson's author what a learner would trip over.</summary>
internal static class LessonVerification
{
    /// <summary>Tells whether this is a notebook's only check, because an author's saved outputs may differ.</summary>
    public static bool AppliesTo(NotebookDocument document) =>
        Lesson.Is(document) && !document.Metadata.ContainsKey("course") && WorkspaceVerification.AppliesTo(document);

    /// <summary>Lists the problems of a notebook that has run to its end. Only a lesson has any.</summary>
    public static IEnumerable<Finding> Of(Execution execution)
    {
        if (execution.Executed is not { } lesson || !Lesson.Is(lesson))
            return [];
        return from problem in execution.LessonProblems.Concat(LessonText.ProblemsIn(lesson))
               orderby problem.Cell
               let text = problem.Text.ReplaceLineEndings("\n    ")
               select new Finding(execution.Name, PlaceOf(problem.Cell, lesson), text);
    }

    public static string Summarize(int lessons, int failed) => failed == 0
        ? $"{Plural.Count(lessons, "lesson")}: each round can be won, and each exercise fails until its solution is in."
        : $"{failed} of {Plural.Count(lessons, "lesson")} would trip a learner up. See docs/lessons.md.";

    private static string PlaceOf(int? index, NotebookDocument lesson)
    {
        if (index is not { } place)
            return "the file";
        var cell = lesson.Cells[place];
        var name = cell.ExecutionCount is { } number ? $"cell {number}" : "text";
        return cell.Id is null ? name : $"{name} ({cell.Id})";
    }
}
