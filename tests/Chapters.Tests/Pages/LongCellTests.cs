using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Pages;

/// <summary>Finding and printing the code of a cell whose editor renders only some of its lines.</summary>
[Collection(WrittenBook.Collection)]
public sealed class LongCellTests(FrozenLiveBook book)
{
    private const string Key = "first-failure";
    private const int PaperWidth = 680;

    private static readonly string LongCode =
        $"{string.Concat(Enumerable.Repeat("// hay\n", 400))}// {new string('x', 200)} farAway";

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Find_InTheEditor_ShowsALineThatWasNotRendered()
    {
        var open = await OpenAtTheTopOfTheCellAsync();

        await open.Page.Keyboard.PressAsync("Control+f");
        await open.Page.Keyboard.TypeAsync("farAway");
        // Elsewhere in a cell, this runs it.
        await open.Page.Keyboard.PressAsync("Shift+Enter");

        await Expect(open.Page.Locator(".cm-searchMatch-selected")).ToBeInViewportAsync();
        Assert.Empty(await Axe.ComplaintsAsync(open, "find"));
        await open.Page.Keyboard.PressAsync("Escape");
        await Expect(open.Cell(Key).Locator(".cm-content")).ToBeFocusedAsync();
    }

    [Fact]
    public async Task Find_OfTheBrowser_ShowsALineThatWasNotRenderedAndAClickEditsThere()
    {
        var open = await OpenAtTheTopOfTheCellAsync();

        // Scripts can't open the browser's find bar, but a link to a text uses the same search.
        await open.Page.GotoAsync($"{open.Page.Url}#:~:text=farAway");

        await Expect(open.Cell(Key).Locator(".cm-editor")).ToBeHiddenAsync();
        var code = (await open.Code(Key).BoundingBoxAsync())!;
        await open.Code(Key).ClickAsync(new() { Position = new() { X = 5, Y = code.Height / 2 } });
        await Expect(open.Cell(Key).Locator(".cm-content")).ToBeFocusedAsync();
        await open.Page.Keyboard.TypeAsync("typed");
        var edited = (await open.Code(Key).TextContentAsync())!;
        Assert.InRange(edited.IndexOf("typed", StringComparison.Ordinal), 1_000, 2_000);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Print_WithAnOpenEditorAndAWideTable_CutsOffNothingAndHasNoControls()
    {
        var open = await OpenAtTheTopOfTheCellAsync();
        await open.Page.Locator(".outputs").Last.EvaluateAsync("""
            place => place.innerHTML =
              `<div class="out-html"><table><tr>${"<th>LongColumnName".repeat(12)}</table></div>`
            """);

        await open.Page.EmulateMediaAsync(new() { Media = Media.Print });
        await open.ResizeAsync(PaperWidth, 1_000);

        Assert.Equal(LongCode, (await open.Cell(Key).Locator(".code").InnerTextAsync()).Trim());
        Assert.Empty(await open.Page.Locator("button:visible, input:visible, select:visible").AllTextContentsAsync());
        Assert.Empty(await open.Page.Locator("pre, .out-html, .scroll").EvaluateAllAsync<string[]>(
            "all => all.filter(block => block.scrollWidth > block.clientWidth + 1).map(block => block.textContent)"));
    }

    private async Task<OpenPage> OpenAtTheTopOfTheCellAsync()
    {
        var open = await book.OpenAsync();
        await open.EditCellAsync(Key, LongCode);
        await open.Page.Keyboard.PressAsync("Control+Home");
        await Expect(open.Cell(Key).Locator(".cm-content")).Not.ToContainTextAsync("farAway");
        return open;
    }
}
