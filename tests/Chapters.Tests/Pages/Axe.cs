using System.Text.Json;
using Deque.AxeCore.Commons;
using Microsoft.Playwright;

namespace Chapters.Tests.Pages;

/// <summary>What axe says of a page as it is now.</summary>
internal static class Axe
{
    /// <summary>Judges a page.</summary>
    /// <param name="open">The page.</param>
    /// <param name="where">What complaints begin with.</param>
    public static Task<IReadOnlyList<string>> ComplaintsAsync(OpenPage open, string where) => ComplaintsAsync(open.Page, where);

    /// <summary>Leaves out the cells without controls, which an edit above them may be dimming and redrawing.</summary>
    public static Task<IReadOnlyList<string>> ComplaintsAroundControlsAsync(OpenPage open, string where) =>
        ComplaintsAsync(open.Page, where, context: "{ exclude: ['.cell:not(:has(control-panel))'] }");

    public static async Task<IReadOnlyList<string>> ComplaintsAsync(IPage page, string where, string context = "document")
    {
        if (!await page.EvaluateAsync<bool>("'axe' in window"))
            await page.EvaluateAsync(new BundledAxeScriptProvider().GetScript());
        // Without preload: axe would ask for the style sheets in a way that a page from a file is refused.
        var result = await page.EvaluateAsync<JsonElement>(
            $$"""axe.run({{context}}, { preload: false, resultTypes: ['violations'] })""");
        Assert.True(result.GetProperty("passes").GetArrayLength() > 10, "axe has judged hardly anything.");
        return [.. result.GetProperty("violations").EnumerateArray().Select(violation =>
        {
            var places = violation.GetProperty("nodes").EnumerateArray().Take(3).Select(node => node.GetProperty("html"));
            return $"{where}: {violation.GetProperty("impact")} {violation.GetProperty("id")}, {violation.GetProperty("help")}: {string.Join(" | ", places)}";
        })];
    }
}
