using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Pages;

/// <summary>The header and the sidebar, far down a long page.</summary>
[Collection(SmallBook.Collection)]
public sealed class NavigationTests(SmallBook book)
{
    private const string FarDown = $"{SmallBook.LongPage}#section-30";

    [Theory]
    [InlineData(1366)]
    [InlineData(700)]
    [InlineData(390)]
    [InlineData(320)]
    [Trait("Runs", "InFull")]
    public async Task Header_FarDownAPage_IsInViewAndClearOfTheLinkTarget(int width)
    {
        var open = await book.OpenAsync(FarDown, view: new() { Width = width, ColorScheme = ColorScheme.Dark });

        foreach (var control in (string[])[".search", "[rel=prev]", "[rel=next]", ".opener", ".theme"])
            await Expect(open.Page.Locator($".bar {control}")).ToBeInViewportAsync(new() { Ratio = 1 });
        var header = (await open.Page.Locator(".bar").BoundingBoxAsync())!;
        var target = (await open.Page.Locator("#section-30").BoundingBoxAsync())!;
        Assert.InRange(target.Y - header.Height, 0, 40);
        Assert.Equal(width, await open.Page.EvaluateAsync<int>("document.documentElement.scrollWidth"));
    }

    [Fact]
    public async Task Header_UsedWithTheKeyboard_KeepsTheReadingPosition()
    {
        var open = await book.OpenAsync(FarDown);
        var position = await open.Page.EvaluateAsync<double>("scrollY");

        await open.Page.Locator(".bar .search").PressAsync("Enter");
        await open.Page.Keyboard.PressAsync("Escape");
        await open.Page.Keyboard.PressAsync("Tab");
        await open.Page.Locator(".opener").PressAsync("Enter");

        await Expect(open.Page.Locator("#work")).ToBeInViewportAsync(new() { Ratio = 1 });
        Assert.Equal(position, await open.Page.EvaluateAsync<double>("scrollY"));
    }

    [Fact]
    public async Task ChapterList_FarDownAPage_MarksThisChapterAndLeadsToTheOthers()
    {
        var open = await book.OpenAsync(FarDown, view: new() { Width = 1366 });
        var list = open.Page.Locator(".chapter-list");
        await Expect(open.Page.Locator(".contents [aria-current]")).ToBeInViewportAsync();
        await Expect(list).ToBeInViewportAsync();

        await list.Locator("summary").PressAsync("Enter");

        await Expect(list.Locator("a")).ToHaveTextAsync(["00 · Rewritten", "20 · Long", "21 · Last"]);
        await Expect(list.Locator("[aria-current=page]")).ToHaveTextAsync("20 · Long");
        Assert.Empty(await Axe.ComplaintsAsync(open, "chapter list"));
        await list.GetByText("21 · Last").ClickAsync();
        await Expect(open.Page.Locator("h1")).ToContainTextAsync("Last");
    }

    [Fact]
    public async Task Navigation_InPrint_IsLeftOut()
    {
        var open = await book.OpenAsync(SmallBook.LongPage);

        await open.Page.EmulateMediaAsync(new() { Media = Media.Print });

        Assert.Equal(0, await open.CountAsync(":is(.bar, .chapter-list, .contents):visible"));
    }
}
