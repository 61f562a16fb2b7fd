using Chapters.Tests.Pages;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Live;

/// <summary>Controls on a real page, with the real engine.</summary>
[Collection(LiveEngine.Collection)]
public sealed class LiveControlTests(LiveEngine engine)
{
    private const string Rule = "int Share(int n) { while (n == 4) { } return 12 / n; }";
    private const string Controls = """
        Interact(ui =>
        {
            var share = Share(ui.Slider("People", 0, 4, start: 1));
            ui.Goal("Make it six.", share == 6, success: "Halves.");
            ui.Outcome(share < 6 ? "hungry" : "fed", share < 6 ? OutcomeKind.Harm : OutcomeKind.Safe);
            return $"{share} each";
        });
        """;

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task Controls_MovedBrokenAndEditedAbove_AlwaysShowWhatTheirValuesGive()
    {
        var (open, rule, panel) = await OpenAsync();
        var slider = panel.GetByRole(AriaRole.Slider, new() { Name = "People" });

        await slider.PressAsync("ArrowRight");
        await Expect(panel.Locator(".value")).ToHaveTextAsync("6 each");
        await Expect(panel.Locator(".verdict")).ToContainTextAsync("Reached");
        await Expect(panel.Locator(".success")).ToBeVisibleAsync();
        await Expect(panel.Locator(".announcement")).ToHaveTextAsync("6 each Outcome: fed. Goal met. Halves.");
        await panel.GetByRole(AriaRole.Button, new() { Name = "Outcome map" }).ClickAsync();
        await panel.Locator(".setting[aria-current]").PressAsync("ArrowRight");
        await Expect(panel.Locator(".caption")).ToHaveTextAsync(["?", "✔ fed", "★ fed", "✘ hungry", "?"]);
        await Expect(panel.Locator(".earlier")).ToContainTextAsync("You won this earlier");
        await slider.PressAsync("Home");
        await Expect(panel.Locator(".error")).ToContainTextAsync("DivideByZeroException");

        await rule.Locator(".cm-content").FillAsync("int Share(int n) => 30 / n;");
        await Expect(panel.Locator(".progress")).ToHaveTextAsync("0 of 5 tried");
        await slider.FillAsync("3");
        await Expect(panel.Locator(".value")).ToHaveTextAsync("10 each");
        await Expect(panel.Locator(".verdict")).ToHaveTextAsync("Not yet");
        await panel.GetByRole(AriaRole.Button, new() { Name = "Reset" }).ClickAsync();
        await Expect(panel.Locator(".value")).ToHaveTextAsync("30 each");
        await panel.GetByRole(AriaRole.Button, new() { Name = "Try all" }).ClickAsync();
        await Expect(panel.Locator(".caption")).ToHaveTextAsync(["! error", "✔ fed"]);
        await Expect(panel.Locator(".value")).ToHaveTextAsync("30 each");
        Assert.Empty(open.Problems);
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task Controls_AfterTheCellAboveHasRun_RedrawAtTheirValuesDespiteErrorsInBetween()
    {
        var (open, rule, panel) = await OpenAsync();
        var slider = panel.GetByRole(AriaRole.Slider, new() { Name = "People" });
        await slider.PressAsync("ArrowRight");
        await Expect(panel.Locator(".value")).ToHaveTextAsync("6 each");

        await RunRuleAsync("int Share(int n) => 30 / n;");
        await Expect(panel.Locator(".value")).ToHaveTextAsync("15 each");

        await RunRuleAsync("int Share(int n) => 30 /;");
        await Expect(rule.Locator(".error")).ToBeVisibleAsync();
        await slider.PressAsync("ArrowRight");
        await Expect(panel.Locator(".notice")).ToContainTextAsync("couldn't run");
        await RunRuleAsync("int Share(int n) => 30 / n;");
        await Expect(panel.Locator(".value")).ToHaveTextAsync("10 each");

        // The panel's own cell no longer compiles, so an error takes its place.
        await RunRuleAsync("int Split(int n) => 60 / n;");
        await Expect(panel).ToHaveCountAsync(0);
        await RunRuleAsync("int Share(int n) => 60 / n;");
        await Expect(panel.Locator(".value")).ToHaveTextAsync("20 each");
        await Expect(open.Page.Locator(".outputs:has(> control-panel) > .error")).ToHaveCountAsync(0);
        Assert.Empty(open.Problems);

        async Task RunRuleAsync(string code)
        {
            await rule.Locator(".cm-content").FillAsync(code);
            await open.Page.Keyboard.PressAsync("Control+Enter");
        }
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Controls_AfterAnEndlessLoopIsStopped_WorkAgain()
    {
        var (open, _, panel) = await OpenAsync();
        var slider = panel.GetByRole(AriaRole.Slider);

        await slider.PressAsync("End");
        await panel.GetByRole(AriaRole.Button, new() { Name = "Stop" }).ClickAsync();
        await Expect(panel.Locator(".outdated .notice")).ToContainTextAsync("Stopped.");
        await slider.PressAsync("ArrowLeft");

        await Expect(panel.Locator(".value")).ToHaveTextAsync("4 each");
        await Expect(panel.Locator(".outdated")).ToHaveCountAsync(0);
        Assert.Empty(await Axe.ComplaintsAroundControlsAsync(open, "controls"));
    }

    [Theory]
    [InlineData(false, false, true)]
    [InlineData(true, false, false)]
    [InlineData(false, true, false)]
    [Trait("Runs", "InFull")]
    public async Task Page_WhileTheReaderReads_StartsTheEngineUnlessDataIsSavedOrCodeEdited(bool savesData, bool isEdited, bool starts)
    {
        var (context, book) = await engine.NewVisitorAsync(new() { ServiceWorkers = ServiceWorkerPolicy.Block });
        await using var visitor = context;
        await context.Clock.InstallAsync(new() { Time = "2030-01-01" });
        await context.Clock.PauseAtAsync("2030-01-02");

        // The engine never answers, so only its start is seen.
        await context.AddInitScriptAsync($$"""
            Object.defineProperty(navigator, "connection", { value: { saveData: {{(savesData ? "true" : "false")}} } });
            window.Worker = class extends EventTarget { postMessage() { window.hasStarted = true; } };
            """);
        var page = await context.NewPageAsync();
        await page.GotoAsync(new Uri(book, "04-consistency-models.html").AbsoluteUri);
        await page.Locator(".cell .edit").First.WaitForAsync(new() { State = WaitForSelectorState.Attached });
        if (isEdited)
        {
            await page.EvaluateAsync("""
                for (const { key, hash } of JSON.parse(document.getElementById("page-data").text).cells) {
                    const edit = { code: "int mine;", base: { hash, code: "" } };
                    if (document.querySelector(`[data-key="${key}"] control-panel`))
                        book.work.store.update(book.work.page, key, (work) => ({ ...work, edit }));
                }
                """);
            await page.ReloadAsync();
            await page.Locator(".cm-content", new() { HasText = "mine" }).First
                .WaitForAsync(new() { State = WaitForSelectorState.Attached });
        }

        await context.Clock.RunForAsync(30_000);
        Assert.Equal(starts, await page.EvaluateAsync<bool>("window.hasStarted === true"));
    }

    private async Task<(OpenPage Open, ILocator Rule, ILocator Panel)> OpenAsync()
    {
        var open = await engine.OpenFrozenAsync("00-start-here");
        var cells = open.Page.Locator(".cell[data-key]:has(> .code)");
        foreach (var (cell, code) in new[] { (cells.Nth(1), Rule), (cells.Nth(2), Controls) })
        {
            await cell.Locator(".edit").ClickAsync();
            await cell.Locator(".cm-content").FillAsync(code);
        }

        await cells.Nth(2).Locator(".run").ClickAsync();
        var panel = cells.Nth(2).Locator(".outputs > control-panel");
        await Expect(panel.Locator(".value")).ToHaveTextAsync("12 each");
        return (open, cells.Nth(1), panel);
    }
}
