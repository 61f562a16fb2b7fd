using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Pages;

/// <summary>Running an exercise or a search whose code is taller than the window.</summary>
[Collection(WrittenBook.Collection)]
[Trait("Runs", "InCi")]
public sealed class VerdictScrollingTests(FrozenLiveBook book)
{
    private static readonly string LongCode = string.Concat(Enumerable.Repeat("// design\n", 50));

    [Theory]
    [InlineData("Control+Enter")]
    [InlineData("Shift+Enter")]
    public async Task Check_RunFromItsFirstLine_BringsItsResultIntoView(string shortcut)
    {
        var (open, key) = await EditAnExerciseAsync();

        await open.Page.Keyboard.PressAsync(shortcut);

        await Expect(open.Outputs(key).GetByText(": Check()")).ToBeInViewportAsync();
    }

    [Theory]
    [InlineData("ex1-stub", "Control+Enter")]
    [InlineData("store-run", "Control+Enter")]
    [InlineData("store-run", "Shift+Enter")]
    public async Task Verdict_TallerThanTheWindow_StartsAtItsTop(string key, string shortcut)
    {
        var open = await book.OpenAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        await open.EditCellAsync(key, LongCode + "search");
        await open.Page.Keyboard.PressAsync("Control+Home");
        await Expect(open.Cell(key).Locator(".cm-line").First).ToBeInViewportAsync();

        await open.Page.Keyboard.PressAsync(shortcut);

        var verdict = open.Outputs(key).GetByText("Found a failure");
        await Expect(verdict).ToBeInViewportAsync();
        Assert.InRange((await verdict.BoundingBoxAsync())!.Y, 0, 120);
    }

    [Fact]
    public async Task Check_AfterTheReaderHasScrolledAway_LeavesThePageWhereItIs()
    {
        var (open, key) = await EditAnExerciseAsync();

        // In one script, so that the result can't come before the reader has left.
        var position = await open.Cell(key).EvaluateAsync<double>("""
            async cell => {
              await new Promise(requestAnimationFrame);
              cell.querySelector(".run").click();
              scrollTo(0, 0);
              await new Promise(resolve => cell.addEventListener("cellresult", resolve));
              await new Promise(requestAnimationFrame);
              await new Promise(requestAnimationFrame);
              return scrollY;
            }
            """);

        Assert.Equal(0, position);
    }

    private async Task<(OpenPage Open, string Key)> EditAnExerciseAsync()
    {
        var open = await book.OpenAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        var check = open.Page.Locator(".exercise .cell[data-key]", new() { HasText = "Not solved yet" }).First;
        var key = (await check.GetAttributeAsync("data-key"))!;
        await open.EditCellAsync(key, LongCode + "Check()");
        await open.Page.Keyboard.PressAsync("Control+Home");
        await Expect(open.Cell(key).Locator(".cm-line").First).ToBeInViewportAsync();
        await Expect(open.Outputs(key)).Not.ToBeInViewportAsync();
        return (open, key);
    }
}
