using Microsoft.Playwright;

namespace Chapters.Tests.Pages;

/// <summary>Glossary definitions on the terms in a page.</summary>
[Collection(WrittenBook.Collection)]
public sealed class DefinitionTests(WrittenBook book)
{
    private const string Lab = "labs/4-a-standby-that-lags.html";

    [Fact]
    public async Task Term_Focused_IsDescribedByItsDefinitionUntilEscape()
    {
        var open = await book.OpenAsync(Lab);
        var term = open.Page.Locator("strong > .term").First;
        var tooltip = open.Page.Locator("#term-definition");

        await term.FocusAsync();

        await Assertions.Expect(term).ToHaveAccessibleDescriptionAsync(await tooltip.InnerTextAsync());
        await Assertions.Expect(tooltip).ToContainTextAsync("read replica (also readable secondary, hot standby): A");
        Assert.Empty(await Axe.ComplaintsAsync(open, "definition"));
        await open.Page.Keyboard.PressAsync("Escape");
        await Assertions.Expect(tooltip).ToBeHiddenAsync();
        await Assertions.Expect(term).ToBeFocusedAsync();
    }

    [Fact]
    public async Task Term_Hovered_KeepsItsDefinitionOpenWhileThePointerIsOnEither()
    {
        var open = await book.OpenAsync(Lab);
        var tooltip = open.Page.Locator("#term-definition");

        await open.Page.Locator(".term").First.HoverAsync();
        await tooltip.HoverAsync();
        await Assertions.Expect(tooltip).ToBeVisibleAsync();

        await open.Page.Mouse.MoveAsync(0, 0);
        await Assertions.Expect(tooltip).ToBeHiddenAsync();
    }

    [Fact]
    public async Task Terms_OutsideBoldText_AreMarkedOnceAndOnlyInProse()
    {
        var open = await book.OpenAsync(Lab);

        var plain = await open.Page.Locator(":not(strong) > .term").AllTextContentsAsync();

        Assert.Contains("network partition", plain);
        Assert.Equal(plain.Distinct(StringComparer.OrdinalIgnoreCase), plain);
        Assert.Equal(0, await open.CountAsync(":is(a, code, h1, h2, h3, .outputs) .term"));
    }
}
