using Chapters.Tests.Controls;
using Microsoft.Playwright;

namespace Chapters.Tests.Editor;

/// <summary>What a small laptop shows of a notebook that opens with a game.</summary>
[Trait("Runs", "InFull")]
public sealed class FirstScreenTests
{
    private const int LastOpenerCell = 4;

    // Restricted Mode's banner leaves the least room.
    [Fact]
    public async Task Openers_InRestrictedMode_AreWholeAtFirstAndAfterReopening()
    {
        await using var server = new CodeServer { WindowSize = new() { Width = 1366, Height = 768 } };
        await server.InstallAsync();
        var window = await server.OpenAsync(notebook: null);
        await ExpectWholeAsync(window, Book.Tour);

        foreach (var chapter in Rotation.Chapters.Select(row => row.Data).Where(OpensWithGame))
        {
            await window.CommandAsync("View: Close All Editors");
            await window.Page.Locator("iframe.webview:visible")
                .WaitForAsync(new() { State = WaitForSelectorState.Hidden });
            await (chapter == Book.Tour ? window.Row("the tour").ClickAsync() : window.OpenFileAsync(chapter));
            await ExpectWholeAsync(window, chapter);
        }
    }

    private static bool OpensWithGame(string chapter) => Book.Load(chapter).Cells.Take(LastOpenerCell + 1)
        .Select(cell => cell.Id).Intersect(PlayedRound.AllIn(chapter).Select(game => game.Cell.Id)).Any();

    private static async Task ExpectWholeAsync(EditorWindow window, string chapter)
    {
        var panel = window.Text.Locator("control-panel", new() { HasText = PlayedRound.AllIn(chapter).First().Goal });
        var timeout = (float)Patience.Limit.TotalMilliseconds;
        var whole = new LocatorAssertionsToBeInViewportOptions { Ratio = 0.99f, Timeout = timeout };
        await Assertions.Expect(panel.First.Locator("diagram-view > img, .plot").Last).ToBeInViewportAsync(whole);
        await Assertions.Expect(panel.First.Locator(".inputs")).ToBeInViewportAsync(whole);
    }
}
