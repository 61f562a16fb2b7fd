using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Pages;

/// <summary>What a new reader sees of the course.</summary>
[Collection(WrittenBook.Collection)]
public sealed class FirstLookTests(WrittenBook book, LiveBook live)
{
    private static readonly View Laptop = new() { Width = 1366, Height = 768, Predicts = true };

    [Fact]
    public async Task FrontPage_StartsWithTheTour_AndTheTourLeadsOnToTheCourse()
    {
        var open = await book.OpenAsync("index.html", Laptop);

        await open.Page.Locator(".start a").ClickAsync();
        await Expect(open.Cell("setup").Locator("summary")).ToBeVisibleAsync();
        await open.ReadyAsync();
        await Expect(open.Page.Locator(".outputs > *").First).ToBeInViewportAsync(new() { Ratio = 0.5f });

        await open.Page.Locator(".pager").ScrollIntoViewIfNeededAsync();
        await open.UntilAsync("() => book.work.store.bookmark?.isPastCore");
        await open.GoAsync(book.Address("index.html"));
        await Expect(open.Page.Locator(".continue")).ToHaveTextAsync("Next: Start here");
    }

    [Theory]
    [InlineData("01-fallacies.html", "idempotency key")]
    [InlineData("03-pacelc.html", "PACELC")]
    public async Task Definition_AfterAnUnansweredPrediction_IsVisible(string chapter, string term)
    {
        var open = await book.OpenAsync(chapter, Laptop);

        Assert.True(await open.Page.Locator(".prose p strong", new() { HasText = term }).First.IsVisibleAsync());
    }

    [Theory]
    [InlineData("index")]
    [InlineData("00-start-here")]
    public async Task Page_ZoomedWithWideLetters_NeedsNoSidewaysScrollingAndKeepsClearOfTheHeader(string page)
    {
        var open = await live.OpenAsync(Laptop, page);
        var header = open.Page.Locator(".bar");
        await header.EvaluateAsync("bar => bar.style.letterSpacing = '0.5em'");

        foreach (var percent in new[] { 150, 200, 300, 400 })
        {
            var width = Laptop.Width * 100 / percent;
            await open.ResizeAsync(width, Laptop.Height);

            var clearance = await open.Page.EvaluateAsync<float>(
                "parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop)");
            Assert.Equal(width, await open.Page.EvaluateAsync<int>("document.documentElement.scrollWidth"));
            Assert.InRange((await header.BoundingBoxAsync())!.Height, 0, clearance);
        }
    }
}
