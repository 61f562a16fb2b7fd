using Chapters.Tests.Advice;
using Chapters.Tests.Controls;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Live;

/// <summary>Plays the course's own games on their pages.</summary>
[Collection(LiveEngine.Collection)]
[Trait("Runs", "InFull")]
public sealed class LiveRoundTests(LiveEngine engine)
{
    private static readonly LocatorAssertionsToContainTextOptions Patiently =
        new() { Timeout = (float)Patience.Limit.TotalMilliseconds };

    [Theory]
    [MemberData(nameof(PlayedRound.Chapters), MemberType = typeof(PlayedRound))]
    public async Task Rounds_OfAChapter_CanEachBeWon(string chapter)
    {
        var open = await engine.OpenBookAsync(Path.ChangeExtension(chapter, null));
        await open.UnfoldAsync();

        foreach (var (cell, _) in PlayedRound.AllIn(chapter))
        {
            var panel = open.Page.Locator($".cell[data-key='{cell.Id}'] > .outputs > control-panel");
            Assert.True(await PlayedRound.TryToWinAsync(panel, cell), cell.Id);
        }

        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task RoundWithControls_EditedUndoneAndFixed_ShowsEachHarmAndJudgesOnlyEdits()
    {
        var open = await engine.OpenBookAsync("03-pacelc");
        await open.UnfoldAsync();
        var design = open.Page.Locator(".cell[data-key='reactivate']");
        // While the page redraws, it may be running this cell, and then the button says Stop.
        var run = design.Locator(".run:not(.stop)");
        var game = open.Page.Locator(".cell[data-key='slow-clock']");
        var panel = game.Locator("> .outputs > control-panel");
        var feedback = panel.Locator(".feedback");
        var original = ReaderSession.SourceOf("03-pacelc.ipynb", "reactivate");
        await design.Locator(".edit").ClickAsync();

        await RunWithVersionAsync("clockMs + 1");
        await Expect(feedback).ToContainTextAsync("robbed", Patiently);
        await Expect(feedback).ToBeInViewportAsync();
        await PlayedRound.ShowMe(panel).ClickAsync();
        await panel.Locator(".verdict.met").WaitForAsync();
        await panel.GetByRole(AriaRole.Button, new() { Name = "Reset the controls" }).ClickAsync();
        await Expect(panel.Locator(".earlier")).ToBeEmptyAsync();

        await RunWithVersionAsync("(await ReadCard(app, r: 3)).Version + 1");
        await Expect(feedback).ToContainTextAsync("Support gets an error", Patiently);
        await PlayedRound.ShowMe(panel).ClickAsync();
        await Expect(panel.Locator("diagram-view")).ToContainTextAsync("Support gets an error", Patiently);

        await design.Locator(".undo").ClickAsync();
        await run.ClickAsync();
        await Expect(panel.Locator(".footer .verdict")).ToContainTextAsync("Not yet", Patiently);
        await panel.Locator(".feedback:empty").WaitForAsync(new() { State = WaitForSelectorState.Attached });

        await design.Locator(".edit").ClickAsync();
        await RunWithVersionAsync("(await ReadCard(app, r: 2)).Version + 1");
        await panel.Locator(".feedback[data-tone=safe]").WaitForAsync();
        await open.Page.ReloadAsync();
        await Expect(game.Locator(".stale-notice")).ToContainTextAsync("Your edit is saved", Patiently);
        Assert.Empty(open.Problems);

        async Task RunWithVersionAsync(string version)
        {
            await design.Locator(".cm-content").FillAsync(original.Edit("= clockMs", $"= {version}"));
            await run.ClickAsync();
        }
    }
}
