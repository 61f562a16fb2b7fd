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

    /// <summary>Renders it.</summary>
    public string ToHtml()
    {
        var label = $"Help with {Name}";
        var hints = Enumerable.Range(1, Hint.Levels).Select(level => HintHtml(Exercise.Hint(level)));
        return $"""
            <div class="exercise-help" role="group" aria-label="{label}">
            {string.Concat(hints)}{(Code is null ? string.Empty : SolutionHtml())}</div>

            """;
    }

    private static string HintHtml(Hint hint) =>
        $"<p class=\"hint\" hidden><strong>Hint {hint.Level} of {Hint.Levels}</strong> {Html.Escape(hint.Text)}</p>\n";

    private string SolutionHtml() => $"""
        <div class="solution" role="group" aria-label="Solution to {Name}" hidden>
        <div class="code"><pre><code>{Code}</code></pre></div>
        {Explanation}</div>

        """;
}
