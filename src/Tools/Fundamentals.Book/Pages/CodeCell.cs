using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Pages;

/// <summary>A cell of code on a page.</summary>
/// <param name="Key">What scripts know it by, on this page and in the notebook.</param>
/// <param name="Number">The number it was run as, or null.</param>
/// <param name="Code">Its code in colours.</param>
/// <param name="IsHidden">Whether its code is shown on demand only.</param>
/// <param name="Outputs">What it put out, as HTML; empty for nothing.</param>
internal sealed record CodeCell(string Key, int? Number, string Code, bool IsHidden, string Outputs)
{
    /// <summary>The tag of cells whose code is shown on demand.</summary>
    public const string HideInputTag = "hide-input";

    /// <summary>The tag of a cell that the reader plays with before reading its code.</summary>
    public const string OutputFirstTag = "output-first";

    private const int LongListingLines = 8;

    /// <summary>Gets a value indicating whether its outputs come before its code.</summary>
    public bool IsOutputFirst { get; init; }

    /// <summary>Gets the guesses to pick from, where the text asks what it will put out.</summary>
    public IReadOnlyList<string> Guesses { get; init; } = [];

    /// <summary>Gets the answer to that question, or null if it has no definite one.</summary>
    public PredictionAnswer? Answer { get; init; }

    /// <summary>Gets the text's own wording of that question, as HTML.</summary>
    public string? Prediction { get; init; }

    /// <summary>Gets the explanation that it's part of, or null.</summary>
    public Explanation? Explanation { get; init; }

    /// <summary>Gets a value indicating whether it failed, in which case its code is never hidden.</summary>
    public bool HasFailed { get; init; }

    /// <summary>Gets the HTML of the hints and solution that follow the cell, or null if it has none.</summary>
    public string? Help { get; init; }

    /// <summary>Gets its host note and time estimate.</summary>
    public HostData? Host { get; init; }

    /// <summary>Gets what its fold says about the code while it's closed, as plain text, or null.</summary>
    public string? Purpose { get; init; }

    private string Name => Number is null ? "Code, not run" : string.Create(CultureInfo.InvariantCulture, $"Cell {Number}");

    /// <summary>Gets what scripts know a cell of a notebook by.</summary>
    /// <param name="cell">The cell.</param>
    /// <param name="index">Its place among all cells, from 0.</param>
    public static string KeyOf(Cell cell, int index) => cell.Id ?? index.ToString(CultureInfo.InvariantCulture);

    /// <summary>Gets the texts that a cell of a notebook lists as <c>guesses</c> in its metadata.</summary>
    public static IReadOnlyList<string> GuessesOf(Cell cell) => cell.Metadata["guesses"] is JsonArray guesses
        ? [.. guesses.Where(guess => guess?.GetValueKind() is JsonValueKind.String or JsonValueKind.Number).Select(guess => guess!.ToString())]
        : [];

    /// <summary>Says whether a cell's code only imports setup.csx.</summary>
    public static bool IsSetup(string source) =>
        source.Trim() is "#!import \"setup.csx\"" or "#!import \"../setup.csx\"" or "#!import \"../../setup.csx\"";

    /// <summary>Gets the comment on a cell's first line, or null. A spoiler's comment stays in the fold.</summary>
    public static string? PurposeOf(string source)
    {
        if (IsSetup(source))
            return "Loads the course's libraries.";
        var line = source.Split('\n', 2)[0].Trim();
        if (line.StartsWith("// Spoiler", StringComparison.Ordinal))
            return "Contains a spoiler.";
        return line.StartsWith("// ", StringComparison.Ordinal) ? line[3..] : null;
    }

    /// <summary>Renders it.</summary>
    /// <param name="answersQuestion">Whether the text before it asks what it will put out.</param>
    public string ToHtml(bool answersQuestion)
    {
        var anchor = Number is null ? string.Empty : string.Create(CultureInfo.InvariantCulture, $" id=\"cell-{Number}\"");
        var label = Number is null
            ? "<span class=\"label\">not run</span>"
            : string.Create(CultureInfo.InvariantCulture, $"<a class=\"label\" href=\"#cell-{Number}\" tabindex=\"-1\" aria-label=\"Link to {Name}\">{Number}</a>");
        var input = $"<div class=\"code\"><pre><code>{Code}</code></pre></div>";
        if (IsHidden && !HasFailed)
        {
            var summary = FoldLabel.Of("Show the code", "Hide the code") + $"<span class=\"offscreen\"> of {Name}</span>";
            if (Purpose is not null)
                summary += $"<span class=\"if-closed purpose\">: {Html.Escape(Purpose)}</span>";
            input = $"<details class=\"hidden-input\"><summary>{summary}</summary>{input}</details>";
        }

        var results = Outputs.Length == 0
            ? string.Empty
            : $"<div class=\"outputs{(answersQuestion ? " folded" : string.Empty)}\" role=\"group\" aria-label=\"Output of {Name}\">\n{Outputs}</div>\n";
        var code = $"{input}\n<div class=\"tools\"></div>\n";
        var classes = (IsOutputFirst ? $"cell {OutputFirstTag}" : "cell") + (Explanation is null ? "" : " folded");
        var data = Host?.ToAttributes() + Explanation?.Attribute;
        var answer = (answersQuestion ? Question() : string.Empty) + results;
        return $"""
            <div class="{classes}" role="group"{anchor} data-key="{Html.Escape(Key)}" aria-label="{Name}"{data}>
            {label}
            {(IsOutputFirst ? answer + code : code + answer)}</div>

            """;
    }

    // Shown by the page's script; without it the answer is there at once.
    private string Question()
    {
        var id = Html.Escape($"guess-{Key}");
        var buttons = string.Concat(Guesses.Select(Html.Escape)
            .Select(guess => $"<button type=\"button\" data-choice=\"{guess}\">{guess}</button>"));
        var (picks, placeholder) = Guesses.Count == 0
            ? (string.Empty, NumberPlaceholder())
            : ($"<div class=\"picks\" role=\"group\" aria-label=\"Pick a guess\">{buttons}</div>\n", " placeholder=\"or in your own words\"");
        var answer = Answer is null ? string.Empty : $" data-answer=\"{Html.Escape(Answer.ToJson())}\"";
        // The prompt above the cell has asked already, unless it asks several things or a listing stands in between.
        var isPromptNear = IsHidden || IsOutputFirst || Code.Count('\n') < LongListingLines;
        var label = Prediction?.Count('?') == 1 && isPromptNear
            ? $"<strong>Your prediction</strong><label class=\"offscreen\" for=\"{id}\">{QuestionLabel()}</label>"
            : $"<label for=\"{id}\">{QuestionLabel()}</label>";
        return $"""
            <form class="guess"{answer}>
            {label}
            {picks}<input id="{id}"{placeholder} name="guess" maxlength="500" autocomplete="off" enterkeyhint="done">
            <button class="compare">Compare</button>
            <span><button type="button" class="show">Show the answer</button> <button type="button" class="always">Never ask</button></span>
            <p class="continues">This section continues after your answer, with the result and its explanation.</p>
            </form>

            """;
    }

    private string QuestionLabel()
    {
        if (Answer?.Question is { } question)
            return Html.Escape(question);
        return string.IsNullOrEmpty(Prediction) ? "What do you expect?" : Prediction;
    }

    private string NumberPlaceholder() => Answer switch
    {
        { Number: null } or null => string.Empty,
        { Unit: { } unit } => $" placeholder=\"a number, in {Html.Escape(unit)}\"",
        _ => " placeholder=\"a number\"",
    };
}
