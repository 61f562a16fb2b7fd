using Fundamentals.Book.Lessons;
using Fundamentals.Exercises;

namespace Fundamentals.Book.Pages;

/// <summary>An exercise's hints and solution. They start hidden, and page/exercise-help.ts adds the buttons.</summary>
/// <param name="Exercise">The exercise.</param>
/// <param name="Code">The highlighted solution, or null if there is none.</param>
/// <param name="Explanation">HTML that explains the solution or links to its explanation.</param>
internal sealed record ExerciseHelp(Exercise Exercise, string? Code = null, string Explanation = "")
{
    /// <summary>Gets a value indicating whether the exercise is a stage of a challenge.</summary>
    public bool IsStage => Exercise.Id.StartsWith(ExerciseTitle.StagePrefix, StringComparison.Ordinal);

    private string Name =>
        IsStage ? $"stage {Exercise.Id[ExerciseTitle.StagePrefix.Length..]}" : $"“{Html.Escape(Exercise.Title)}”";

    /// <summary>Renders the help of a lesson's exercise. Returns null if it has none.</summary>
    /// <param name="exercise">The exercise.</param>
    /// <param name="render">Turns its Markdown into safe HTML.</param>
    public static string? HtmlOf(LessonExercise exercise, Func<string, string> render)
    {
        if (exercise is { Hints: [], Solution: null })
            return null;
        var count = exercise.Hints.Count;
        var hints = exercise.Hints.Select((hint, index) =>
            $"<div class=\"hint lesson-hint\" hidden>{HintLabel(index + 1, count)}{render(hint)}</div>\n");
        var solution = exercise.Solution is null ? null : render(exercise.Solution);
        return Wrap($"“{Html.Escape(exercise.Title)}”", hints, solution);
    }

    /// <summary>Renders it.</summary>
    public string ToHtml()
    {
        var hints = Enumerable.Range(1, Hint.Levels).Select(level => HintHtml(Exercise.Hint(level)));
        var solution = Code is null ? null : $"<div class=\"code\"><pre><code>{Code}</code></pre></div>\n{Explanation}";
        return Wrap(Name, hints, solution);
    }

    private static string Wrap(string name, IEnumerable<string> hints, string? solution) => $"""
        <div class="exercise-help" role="group" aria-label="Help with {name}">
        {string.Concat(hints)}{(solution is null ? string.Empty : SolutionHtml(name, solution))}</div>

        """;

    private static string HintLabel(int level, int count) => $"<strong>Hint {level} of {count}</strong>";

    private static string HintHtml(Hint hint) =>
        $"<p class=\"hint\" hidden>{HintLabel(hint.Level, Hint.Levels)} {Html.Escape(hint.Text)}</p>\n";

    private static string SolutionHtml(string name, string solution) => $"""
        <div class="solution" role="group" aria-label="Solution to {name}" hidden>
        {solution}</div>

        """;
}
