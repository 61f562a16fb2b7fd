using System.Text.Json;
using System.Text.Json.Serialization;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Pages;

/// <summary>The answer to a prediction: <c>answer</c> in a cell's metadata. See FrontEnd/contract.ts.</summary>
internal sealed record PredictionAnswer
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        NumberHandling = JsonNumberHandling.Strict,
    };

    /// <summary>Gets the exact question that is judged, which may be one part of what the text asks.</summary>
    public string? Question { get; init; }

    /// <summary>Gets the correct one of the cell's <c>guesses</c>.</summary>
    public string? Choice { get; init; }

    /// <summary>Gets the correct number, if there are no choices.</summary>
    public double? Number { get; init; }

    /// <summary>Gets how far a guess may be from the number. The default is 0.</summary>
    public double? Tolerance { get; init; }

    /// <summary>Gets the number's unit, such as <c>ms</c> or <c>%</c>.</summary>
    public string? Unit { get; init; }

    /// <summary>Gets the excerpts of the cell's text output that support the answer. Whitespace may differ.</summary>
    public IReadOnlyList<string>? Evidence { get; init; }

    /// <summary>Reads a cell's answer. Returns null if it has none, or none that its output supports.</summary>
    /// <param name="cell">The cell, with its outputs.</param>
    /// <param name="problem">Why the answer can't be used, to be read after the notebook's name.</param>
    public static PredictionAnswer? Of(Cell cell, out string? problem)
    {
        problem = null;
        if (cell.Metadata["answer"] is not { } json)
            return null;
        string? flaw;
        try
        {
            var answer = json.Deserialize<PredictionAnswer>(Json)!;
            flaw = answer.FindFlaw(cell);
            if (flaw is null)
                return answer;
        }
        catch (JsonException e)
        {
            flaw = $"its metadata is invalid at {e.Path?.Replace("$", "answer", StringComparison.Ordinal)}";
        }

        problem = $"won't judge predictions for cell '{cell.Id}', because {flaw}. Update or remove the cell's answer";
        return null;
    }

    /// <summary>Serializes what the page needs to judge a guess.</summary>
    public string ToJson() => JsonSerializer.Serialize(this with { Evidence = null }, Json);

    private static string CollapseWhitespace(string text) =>
        string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private static string? TextOf(CellOutput output) => output switch
    {
        StreamOutput stream => stream.Text,
        ResultOutput result => result.Data.Text,
        DisplayOutput display => display.Data.Text,
        _ => null,
    };

    // Otherwise "Charges 8" would match "Charges 80".
    private static bool Contains(string output, string excerpt)
    {
        for (var at = -1; (at = output.IndexOf(excerpt, at + 1, StringComparison.Ordinal)) >= 0;)
        {
            var end = at + excerpt.Length;
            if (!(IsDigitAt(at - 1) && IsDigitAt(at)) && !(IsDigitAt(end - 1) && IsDigitAt(end)))
                return true;
        }

        return false;

        bool IsDigitAt(int index) => index >= 0 && index < output.Length && char.IsAsciiDigit(output[index]);
    }

    private string? FindFlaw(Cell cell)
    {
        if ((Choice is null) == (Number is null))
            return "its answer needs either a choice or a number";
        if (Choice is not null && !CodeCell.GuessesOf(cell).Contains(Choice, StringComparer.Ordinal))
            return $"\"{Choice}\" is not one of its guesses";
        if (Tolerance < 0)
            return "its tolerance is negative";
        if (Evidence is null or [] || Evidence.Any(string.IsNullOrWhiteSpace))
            return "its answer has no evidence";
        var output = CollapseWhitespace(string.Join('\n', cell.Outputs.Select(TextOf)));
        return Evidence.FirstOrDefault(excerpt => !Contains(output, CollapseWhitespace(excerpt))) is { } missing
            ? $"its output doesn't contain \"{missing}\""
            : null;
    }
}
