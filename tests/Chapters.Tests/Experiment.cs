using System.Text.Json;
using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests;

/// <summary>
/// A code cell with an output, whose <c>key_result</c> metadata ties a <c>claim</c> in the prose to <c>evidence</c> in
/// that output. Both are excerpts, so a change on either side fails until the author has compared them again.
/// </summary>
/// <remarks>
/// The claim's numbers must be in the evidence. Whether its words follow from the evidence is up to the author.
/// </remarks>
/// <param name="Name">The notebook and cell, for messages.</param>
/// <param name="Cell">The cell.</param>
/// <param name="Output">Its text output, which for a picture is the text alternative.</param>
/// <param name="Prose">The Markdown cells before and after it.</param>
internal sealed record Experiment(string Name, Cell Cell, string Output, string Prose)
{
    private const string Key = "key_result";
    private const string Form = """
        "key_result": { "claim": "words from the Markdown cell after or before it", "evidence": ["text it outputs"] }
        """;

    public bool HasKeyResult => Cell.Metadata.ContainsKey(Key);

    /// <summary>Gets the excerpt of the prose that states the result, or null if there is none.</summary>
    public string? Claim => TextOf((Cell.Metadata[Key] as JsonObject)?["claim"]);

    /// <summary>Lists the cells that need a key result, and any others that have one.</summary>
    public static IEnumerable<Experiment> AllIn(NotebookDocument notebook) =>
        from entry in notebook.Cells.Index()
        let cell = entry.Item
        let outputs = cell.Outputs
        where cell.Metadata.ContainsKey(Key) || (!outputs.IsEmpty && !ShowsReadersWork(cell))
        let before = notebook.Cells.Take(entry.Index).LastOrDefault(IsMarkdown)
        let after = notebook.Cells.Skip(entry.Index).FirstOrDefault(IsMarkdown)
        select new Experiment(
            $"{Path.GetFileName(notebook.Path)}, cell '{cell.Id}'",
            cell,
            string.Join('\n', outputs.Select(TextOf)),
            $"{before?.Source}\n{after?.Source}");

    /// <summary>Gets the excerpts of a cell's output that its key result and its prediction's answer quote.</summary>
    public static IEnumerable<string> EvidenceOf(Cell cell) =>
        from owner in new[] { Key, "answer" }
        from excerpt in (cell.Metadata[owner] as JsonObject)?["evidence"] as JsonArray ?? []
        select TextOf(excerpt) ?? "";

    /// <summary>Describes what the author has to fix, or returns null.</summary>
    public string? FindProblem() => FindFlaw() is { } flaw ? $"{Name}: {flaw}" : null;

    private string? FindFlaw()
    {
        if (TextOf(Cell.Metadata[Key]) == "none")
            return Cell.Metadata.ContainsKey("answer") ? $"a prediction has a result. Replace \"none\": {Form}" : null;
        var evidence = EvidenceOf(Cell).ToList();
        if (Claim is not { } claim || evidence.Count == 0 || evidence.Append(claim).Any(string.IsNullOrWhiteSpace))
            return $"its metadata needs {Form}, or \"key_result\": \"none\" if the output only illustrates the text.";
        if (evidence.Find(excerpt => Count(excerpt, Output) == 0) is { } missing)
        {
            return $"its output no longer contains \"{missing}\". Check whether \"{claim}\" is still true, then update "
                + "the prose and the evidence in the cell's metadata.";
        }

        return FindFlawInClaim(claim, evidence);
    }

    private string? FindFlawInClaim(string claim, List<string> evidence)
    {
        if (Count(claim, Prose) is not 1 and var count)
        {
            return $"the Markdown cells before and after it contain \"{claim}\" {count} times instead of once. Check "
                + "the prose against the output, then quote it as the claim of the cell's key_result.";
        }

        var shown = evidence.SelectMany(Quantity.AllIn).ToList();
        return ProseNumbers.In(claim).FirstOrDefault(number => !shown.Exists(number.Matches)) is { } unfounded
            ? $"its key_result claims {unfounded}, which isn't in the evidence. Correct the prose, or quote the part "
                + "of the output that shows the number."
            : null;
    }

    // Whitespace may differ, but an excerpt can't end inside a word or a number: "lost 8" isn't in "lost 8.5".
    private static int Count(string excerpt, string text)
    {
        (excerpt, text) = (CollapseWhitespace(excerpt), $"  {CollapseWhitespace(text)}  ");
        var count = 0;
        for (var at = 1; (at = text.IndexOf(excerpt, at + 1, StringComparison.Ordinal)) >= 0;)
        {
            var end = at + excerpt.Length;
            if (!Continues(excerpt[0], text[at - 1], text[at - 2]) && !Continues(excerpt[^1], text[end], text[end + 1]))
                count++;
        }

        return count;
    }

    private static bool Continues(char edge, char next, char afterNext) =>
        (char.IsLetterOrDigit(edge) && char.IsLetterOrDigit(next))
        || (char.IsAsciiDigit(edge) && next is '.' or ',' && char.IsAsciiDigit(afterNext));

    private static string CollapseWhitespace(string text) =>
        string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private static bool IsMarkdown(Cell cell) => cell.Kind == CellKind.Markdown;

    private static bool ShowsReadersWork(Cell cell) =>
        cell.HasTag("exercise") || cell.Source.TrimEnd().EndsWith(".Progress", StringComparison.Ordinal);

    private static string? TextOf(JsonNode? node) =>
        node?.GetValueKind() == JsonValueKind.String ? node.GetValue<string>() : null;

    private static string? TextOf(CellOutput output) => output switch
    {
        StreamOutput stream => stream.Text,
        ResultOutput result => result.Data.Text,
        DisplayOutput display => display.Data.Text,
        _ => null,
    };
}
