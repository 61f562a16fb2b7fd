using Chapters.Tests.Pages;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Live;

/// <summary>The editor's language features, with the real engine.</summary>
[Collection(LiveEngine.Collection)]
[Trait("Runs", "InCi")]
public sealed class LiveEditorTests(LiveEngine engine)
{
    private const string Suggestion =
        ".cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled) .cm-completionLabel";
    private const string Underline = ".cm-lintRange-error";

    [Fact]
    public async Task Editor_UsedByKeyboard_KnowsTheUnrunCellsAboveAndTheLibraries()
    {
        var open = await engine.OpenFrozenAsync("00-start-here");
        var page = open.Page;
        await EditAsync(page, 4, "var zebraBelow = 1;");
        await EditAsync(page, 2, "var zebraAbove = new List<int>();");

        await EditAsync(page, 3, "zebraAbove.Count + zebraBelow");
        await Expect(page.Locator($"#cell-3 {Underline}")).ToHaveTextAsync(["zebraBelow"]);
        await page.Keyboard.PressAsync("F8");
        await Expect(page.Locator(".cm-diagnosticText")).ToContainTextAsync("'zebraBelow' does not exist");

        await EditAsync(page, 3, "zebra");
        await page.Keyboard.PressAsync("Control+Space");
        await Expect(page.Locator(Suggestion)).ToHaveTextAsync(["zebraAbove"]);
        await Expect(page.Locator(".cm-completionInfo")).ToHaveTextAsync("List<int> zebraAbove");

        // If it lost the focus instead, the editor would close the list on a timer, which could close the next one.
        await page.Keyboard.PressAsync("Escape");
        await Expect(page.Locator(Suggestion)).ToHaveCountAsync(0);

        await EditAsync(page, 3, "Ring");
        await page.Keyboard.PressAsync("Control+Space");
        await Expect(page.Locator(Suggestion, new() { HasText = "RingDiagram" })).ToHaveCountAsync(1);

        await EditAsync(page, 3, "zebraAbove.Insert");
        await page.Keyboard.TypeAsync("(0,");
        await Expect(page.Locator(".signature-help .signature strong")).ToHaveTextAsync("item");
        await Expect(page.Locator(".signature-help")).ToContainTextAsync("item: The object to insert.");

        await EditAsync(page, 3, "Simulation");
        await page.Keyboard.PressAsync("Escape");
        await page.Keyboard.PressAsync("Control+i");
        await Expect(page.Locator(".cm-tooltip-hover .signature")).ToHaveTextAsync("class Simulation");
        await Expect(page.Locator(".cm-tooltip-hover .symbol-help p"))
            .ToContainTextAsync(["simulation", "From the library Fundamentals."]);
        Assert.Empty(open.Problems);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Editor_WallClockInSimulatedCode_IsUnderlinedAsAWarning()
    {
        var open = await engine.OpenFrozenAsync("00-start-here");
        var page = open.Page;
        await EditAsync(page, 2, "DateTime Stamp() => DateTime.UtcNow;");

        await EditAsync(page, 3, "Stamp(); new Simulation(1).At(1.Seconds, () => Stamp().AddDays(Random.Shared.Next()));");

        await Expect(page.Locator("#cell-3 .cm-lintRange-warning")).ToHaveTextAsync(["Stamp", "Random.Shared"]);
        await page.Keyboard.PressAsync("F8");
        await Expect(page.Locator(".cm-diagnosticText")).ToContainTextAsync("DateTime.UtcNow (reached through Stamp)");
        Assert.Empty(open.Problems);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Editor_OnAPhoneAfterStop_StillCompletesAndItsPopupIsAccessible()
    {
        var open = await engine.OpenFrozenAsync("00-start-here");
        var page = open.Page;
        await open.ResizeAsync(390, 720);
        await EditAsync(page, 2, "Console.WriteLine(\"looping\"); while (true) { }");
        await page.Keyboard.PressAsync("Control+Enter");
        await Expect(page.Locator("#cell-2 .outputs")).ToContainTextAsync("looping");
        await page.Locator("#cell-2 .run").ClickAsync();

        await EditAsync(page, 2, "Console.WriteL");
        await page.Keyboard.PressAsync("Control+Space");
        await Expect(page.Locator(Suggestion)).ToHaveTextAsync(["WriteLine"]);
        await Expect(page.Locator(".cm-completionInfo")).ToBeInViewportAsync(new() { Ratio = 1 });
        Assert.Empty(await Axe.ComplaintsAsync(open, "completion"));
        await page.Keyboard.PressAsync("Tab");
        await Expect(page.Locator("#cell-2 .cm-content")).ToHaveTextAsync("Console.WriteLine");

        await page.Keyboard.TypeAsync("(");
        await Expect(page.Locator(".signature-help")).ToBeInViewportAsync(new() { Ratio = 1 });
        // In one task, because Tab leaves the editor only for two seconds after Escape.
        Assert.True(await page.EvaluateAsync<bool>("""
            [["Escape", 27], ["Tab", 9]].map(([key, keyCode]) => document.activeElement.dispatchEvent(
              new KeyboardEvent("keydown", { key, keyCode, bubbles: true, cancelable: true }))).at(-1)
            """));
        await Expect(page.Locator(".cm-tooltip")).ToHaveCountAsync(0);
        Assert.Empty(open.Problems);
    }

    private static async Task EditAsync(IPage page, int cell, string code)
    {
        await page.Locator($"#cell-{cell} .edit").PressAsync("Enter");
        await Expect(page.Locator($"#cell-{cell} .cm-content")).ToBeFocusedAsync();
        await page.Keyboard.PressAsync("Control+a");
        await page.Keyboard.InsertTextAsync(code);
    }
}
