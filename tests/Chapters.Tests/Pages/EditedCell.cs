using Microsoft.Playwright;

namespace Chapters.Tests.Pages;

/// <summary>An edit that shows whether a served book can run C#.</summary>
internal static class EditedCell
{
    /// <summary>What the edited cell shows.</summary>
    public const string Result = "42 from my edit";

    /// <summary>Opens chapter 00, edits and runs its first cell, and waits for <see cref="Result"/>.</summary>
    public static async Task<IPage> RunAsync(IBrowser browser, int port)
    {
        var page = await browser.NewPageAsync();
        page.SetDefaultTimeout(OpenPage.Patience);
        await page.GotoAsync($"http://localhost:{port}/00-start-here.html");
        var cell = page.Locator("#cell-1");
        await cell.Locator("summary").ClickAsync();
        await cell.Locator(".edit").ClickAsync();

        // The later cells need the rest of this one.
        await cell.Locator(".cm-content").PressAsync("Control+End");
        await page.Keyboard.InsertTextAsync("\n$\"{6 * 7} from my edit\"");
        await page.Keyboard.PressAsync("Control+Enter");
        await cell.GetByText(Result).WaitForAsync();
        return page;
    }
}
