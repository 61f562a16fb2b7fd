using Fundamentals.Exercises;
using Microsoft.Playwright;

namespace Chapters.Tests.Pages;

/// <summary>The Hint and Show solution buttons, on a static page that has no engine.</summary>
[Collection(WrittenBook.Collection)]
public sealed class HelpButtonTests(FrozenBook book)
{
    [Fact]
    public async Task Buttons_ByKeyboard_RevealOneHintAtATimeAndThenTheSolution()
    {
        var open = await book.OpenAsync("00-start-here.html", new() { ReducedMotion = ReducedMotion.Reduce });
        var exercise = open.Page.Locator(".exercise").First;
        var stub = await exercise.Locator(".cell .code").Last.TextContentAsync();
        var hints = Enumerable.Range(1, 3).Select(i => $"Hint {i} of 3 {Chapter00.DroppedMessages.Hint(i).Text}").ToList();
        await exercise.GetByRole(AriaRole.Button, new() { Name = "Hint", Exact = true }).FocusAsync();

        foreach (var count in new[] { 0, 1, 2, 3, 0 })
        {
            Assert.Equal(hints[..count], await exercise.Locator(".hint:visible").AllTextContentsAsync());
            await open.Page.Keyboard.PressAsync("Enter");
        }

        await Assertions.Expect(exercise.Locator(".solution")).ToBeHiddenAsync();
        await open.Page.Keyboard.PressAsync("Tab");
        await open.Page.Keyboard.PressAsync("Enter");

        await Assertions.Expect(exercise.Locator(".solution code:visible")).ToContainTextAsync("TraceKind.Drop");
        Assert.Equal(stub, await exercise.Locator(".cell .code").Last.TextContentAsync());
        Assert.Empty(await Axe.ComplaintsAsync(open, "hint and solution"));
        await exercise.GetByRole(AriaRole.Link, new() { Name = "Read the explanation" }).ClickAsync();
        await Assertions.Expect(open.Page.Locator(":target")).ToContainTextAsync("Find the dropped messages");
        await open.ReadyAsync();
        Assert.Empty(open.Problems);
    }
}
