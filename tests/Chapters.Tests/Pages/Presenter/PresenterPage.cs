using Microsoft.Playwright;

namespace Chapters.Tests.Pages.Presenter;

/// <summary>Drives the presenter view. A place is "STEP.BEAT", with steps from 1 and beats from 0.</summary>
internal static class PresenterPage
{
    public static Task AtAsync(this OpenPage open, string place) =>
        Assertions.Expect(open.Page.Locator("html")).ToHaveAttributeAsync("data-step", place);

    /// <summary>Presses a key, waits for the place that it should lead to, and returns the text on the screen.</summary>
    public static async Task<string> PressAsync(this OpenPage open, string key, string place)
    {
        await open.Page.Keyboard.PressAsync(key);
        await open.AtAsync(place);
        return await open.Page.Locator("main").InnerTextAsync();
    }
}
