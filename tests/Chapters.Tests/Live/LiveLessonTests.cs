using Chapters.Tests.Controls;
using Chapters.Tests.Lessons;
using Chapters.Tests.Pages;
using Chapters.Tests.Pages.Presenter;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Live;

[Trait("Runs", "InFull")]
public sealed class LiveLessonTests(PublishedEngine engine)
{
    [Fact]
    public async Task Publish_TheTemplate_HasARoundHintsATickATimerAndItsEpisode()
    {
        Chromium.Require();
        await engine.ReadyAsync();
        using var workspace = new LessonWorkspace();
        await workspace.RunAsync("new-lesson", "team/payout");
        workspace.AddEpisode("team/payout.ipynb");
        var port = Ports.Free();
        var site = $"http://localhost:{port}/";
        string[] options = ["--live", engine.Folder, "--port", $"{port}"];
        using var server = workspace.Start(["publish", "team/payout.ipynb", .. options]);
        await server.SaysAsync("Open:");
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await OfflineBrowser.LaunchAsync(playwright);
        var open = await OpenPage.OfAsync(browser);
        await open.OpenAsync($"{site}payout.html", new() { Predicts = true });
        var page = open.Page;

        await Expect(page.GetByText("A timeout doesn't tell")).ToBeHiddenAsync();
        await Expect(page.GetByText("Once a round trip")).ToBeHiddenAsync();
        await AttackedPayment.LoseResponseAsync(page.Locator("[data-key=round] control-panel"));
        await page.GetByText("A timeout doesn't tell").WaitForAsync();
        await SolveAsync(page);

        await open.GoAsync($"{site}index.html");
        await page.Locator(".chapters .done", new() { HasText = "Solved" }).WaitForAsync();
        await open.GoAsync($"{site}payout.html?present");
        await open.AtAsync("1.0");
        await open.NextUntilAsync(page.GetByRole(AriaRole.Timer));
        await page.GetByText("About 5 min").Filter(new() { Visible = true }).First.WaitForAsync();
        await open.GoAsync($"{site}payout.html?play");
        await page.GetByText("Make the shop retry").First.WaitForAsync();
        Assert.Empty(open.Problems);
    }

    private static async Task SolveAsync(IPage page)
    {
        var (help, repair) = (page.Locator(".exercise-help"), page.Locator(".cell[data-key=repair]"));
        await Expect(page.GetByText("have in common")).ToBeHiddenAsync();
        await help.GetByRole(AriaRole.Button, new() { Name = "Hint" }).ClickAsync();
        await help.GetByText("have in common").WaitForAsync();
        await help.GetByRole(AriaRole.Button, new() { Name = "Show solution" }).ClickAsync();
        var solution = await help.Locator(".solution pre").InnerTextAsync();

        await repair.Locator(".edit").ClickAsync();
        await repair.Locator(".cm-content").FillAsync(solution);
        await repair.Locator(".run").ClickAsync();

        await repair.GetByText("✔ Solved", new() { Exact = true }).WaitForAsync();
    }
}
