using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Pages;

[Collection(SmallBook.Collection)]
public sealed class PersistenceTests(SmallBook book)
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    [Trait("Runs", "InFull")]
    public async Task FirstEdit_AsksToKeepTheWork_AndTheMenuReportsARefusal(bool isGranted)
    {
        var open = await book.OpenAsync(SmallBook.Rewritten);
        await open.Page.EvaluateAsync(
            "granted => { window.requests = 0; navigator.storage.persist = async () => (requests++, granted); }",
            isGranted);

        await open.EditCellAsync("helper", "var stock = 2;");
        await open.EditCellAsync("store-run", "stock");

        Assert.Equal(1, await open.Page.EvaluateAsync<int>("requests"));
        await Expect(open.Page.Locator("#work .eviction")).ToHaveCountAsync(isGranted ? 0 : 1);
    }
}
