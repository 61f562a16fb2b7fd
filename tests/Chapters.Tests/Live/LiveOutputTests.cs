using Chapters.Tests.Pages;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Live;

/// <summary>Cells that put out far too much, with the real engine.</summary>
[Collection(LiveEngine.Collection)]
[Trait("Runs", "InCi")]
public sealed class LiveOutputTests(LiveEngine engine)
{
    private const string Key = "setup";

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Cell_ThatPrintsTooMuch_ShowsItsStartAndEndAndCanBeStopped()
    {
        var open = await engine.OpenBookAsync("00-start-here");
        var outputs = open.Outputs(Key).Locator("> *");
        await open.Cell(Key).Locator("summary").ClickAsync();

        // The updates must not split the text into several elements.
        await open.EditCellAsync(Key, """
            var count = display(0);
            for (var i = 0; i < 20_000; i++)
            {
                Console.WriteLine(i);
                if (i % 1_000 == 0) count.Update(i);
            }
            """);
        await open.RunCellAsync(Key);
        await Expect(outputs).ToContainTextAsync(["19000", "0 1 2 3", "9,795 lines", "19998 19999"]);
        await Expect(outputs).ToHaveCountAsync(4);
        Assert.InRange((await open.Outputs(Key).BoundingBoxAsync())!.Height, 1, 1_500);

        await open.EditCellAsync(Key, "for (var i = 0L; ; i++) Console.WriteLine(i);");
        await open.Cell(Key).Locator(".run").ClickAsync();
        await Expect(open.Outputs(Key)).ToContainTextAsync("left out so far");
        await open.Cell(Key).Locator(".run.stop").ClickAsync();
        await Expect(open.Cell(Key).Locator(".state")).ToContainTextAsync("Stopped");
        await Expect(outputs).ToHaveCountAsync(2);
        Assert.Empty(open.Problems);
    }
}
