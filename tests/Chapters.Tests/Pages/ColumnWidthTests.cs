namespace Chapters.Tests.Pages;

[Collection(SmallBook.Collection)]
public sealed class ColumnWidthTests(SmallBook book)
{
    // 1366 px less a scroll bar, which the test's browser hides.
    private const int LaptopWidth = 1349;

    private const string Overflowing = """
        () => [...document.querySelectorAll(".code:not(.open) > pre, .cm-scroller, .diagram")]
          .filter(box => box.scrollWidth > box.clientWidth).map(box => box.outerHTML)
        """;

    [Fact]
    public async Task CodeOf100CharactersAndADiagram_OnALaptop_FitWithoutScrolling()
    {
        var open = await book.OpenAsync(SmallBook.LongPage, view: new() { Width = LaptopWidth });
        Assert.Equal(840, (await open.Page.GetByAltText("A diagram").BoundingBoxAsync())!.Width);
        Assert.Empty(await open.Page.EvaluateAsync<string[]>(Overflowing));

        foreach (var key in (string[])["wide", "wide-exercise"])
        {
            await open.Cell(key).Locator(".edit").ClickAsync();
            await open.Cell(key).Locator(".cm-line").WaitForAsync();
        }

        Assert.Empty(await open.Page.EvaluateAsync<string[]>(Overflowing));
    }
}
