using System.Net;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Verifying;

/// <summary>Finds a diagram that was given stories and tells none, which publishing it again would otherwise hide.</summary>
internal static class LostNarration
{
    // Narration.Mark in Fundamentals.Charts writes this.
    private const string Mark = "<svg data-untold=\"";

    public static string? In(Cell cell) => (
        from output in cell.Outputs
        let svg = ((output as ResultOutput)?.Data ?? (output as DisplayOutput)?.Data)?.TextOf("image/svg+xml")
        where svg?.StartsWith(Mark, StringComparison.Ordinal) == true
        select $"its diagram has lost its narration. {WebUtility.HtmlDecode(svg.Split('"', 3)[1])} "
            + "Correct the story or the scenario, or draw this run without stories.").FirstOrDefault();
}
