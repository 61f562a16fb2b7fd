using System.Text.RegularExpressions;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests;

/// <summary>
/// A notebook's first cell, which comes before its evidence. Each of its numbers must be in the opening picture or in a
/// key result, or be listed here as invented.
/// </summary>
internal static partial class OpeningStory
{
    public const string CellId = "title";

    /// <summary>Gets the excerpts whose numbers belong to a story, and come from no experiment.</summary>
    public static IReadOnlyList<string> InventedDetails { get; } =
    [
        "900 euro laptop",
        "300 espresso machines",
        "4,000 other customers",
        "down for 40 minutes",
        "40 euros each",
        "charged 240 euros",
    ];

    /// <summary>Blanks out the invented details, and the minutes, which may follow the opening game.</summary>
    public static string ClaimsIn(string story) => InventedDetails.Aggregate(
        StatedMinutes().Replace(story, match => Blank(match.Value)),
        (text, detail) => text.Replace(detail, Blank(detail), StringComparison.Ordinal));

    /// <summary>Lists the numbers in the evidence of the notebook's key results and predictions.</summary>
    public static IEnumerable<Quantity> ResultsOf(NotebookDocument notebook) =>
        notebook.Cells.SelectMany(Experiment.EvidenceOf).SelectMany(Quantity.AllIn);

    private static string Blank(string text) => new(' ', text.Length);

    [GeneratedRegex(
        "takes about [0-9]+ minutes(, plus [0-9]+)?", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex StatedMinutes();
}
