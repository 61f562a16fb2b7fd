using Chapters.Tests.Pages;
using Microsoft.Playwright;

namespace Chapters.Tests.Packaging;

/// <summary>A new learner's first minutes in JupyterLab 4, with the tool's kernel and workspace and no network.</summary>
[Collection(InstalledTool.Collection)]
[Trait("Runs", "InFull")]
public sealed class JupyterLabTests(InstalledTool tool) : IDisposable
{
    private const string Chapter = "00-start-here.ipynb";
    private const int CellsToTheFirstChart = 8;

    private readonly TemporaryFolder _folder = new();

    [Fact]
    public async Task Chapter_HidesAnswers_RunsCells_FollowsLinks_AndSurvivesAnUpgrade()
    {
        var jupyterLab = Environment.GetEnvironmentVariable("FUNDAMENTALS_JUPYTERLAB");
        Assert.SkipWhen(jupyterLab is null, "Set FUNDAMENTALS_JUPYTERLAB to the path of jupyter-lab, as .ci/full does.");
        Chromium.Require();
        await tool.RunAsync(_folder.Path, "install");
        await tool.RunAsync(_folder.Path, "init", "mine");
        var port = Ports.Free();
        var token = Guid.NewGuid().ToString("N");
        using var server = Start(jupyterLab, port, token);
        await server.SaysAsync("is running at");
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await OfflineBrowser.LaunchAsync(playwright);
        var page = await browser.NewPageAsync();
        page.SetDefaultTimeout(OpenPage.Patience);
        await page.GotoAsync($"http://127.0.0.1:{port}/lab/tree/{Chapter}?token={token}");

        await RunTheFirstExperimentAsync(page);
        var explanation = page.Locator("details p", new() { HasText = "Ann still sees one book" });
        Assert.False(await explanation.IsVisibleAsync());
        await page.Locator(".jp-RenderedMarkdown summary").First.ClickAsync();
        await explanation.Locator("strong").WaitForAsync();
        await page.RunAndWaitForResponseAsync(
            () => page.Keyboard.PressAsync("Control+s"),
            response => response.Request.Method == "PUT" && response.Url.Contains($"contents/{Chapter}"));

        await FollowAsync(page, "docs/glossary.md", "Glossary");
        await OpenTabAsync(page, Chapter);
        await FollowAsync(page, $"solutions/{Chapter}", "Solutions");
        await OpenTabAsync(page, Chapter);
        await FollowAsync(page, "labs/1-one-setting.ipynb", "Akka.NET");
        await OpenTabAsync(page, Chapter);
        await FollowAsync(page, "07-consensus.ipynb", "Consensus");
        await FollowAsync(page, "src/Fundamentals/Consensus/", "namespace Fundamentals.Consensus");

        Assert.Contains($"Kept your work in: {Chapter}.", await tool.RunAsync(_folder["mine"], "init"));
    }

    public void Dispose() => _folder.Dispose();

    private static async Task RunTheFirstExperimentAsync(IPage page)
    {
        await page.GetByText("C# (Fundamentals) | Idle").WaitForAsync();
        await page.Locator(".jp-Cell .jp-InputPrompt").First.ClickAsync();
        for (var cell = 0; cell < CellsToTheFirstChart; cell++)
            await page.Keyboard.PressAsync("Shift+Enter");
        await page.Locator(".js-plotly-plot:has(.main-svg .points path)").WaitForAsync();
    }

    private static Task OpenTabAsync(IPage page, string name) => page.Locator(".lm-DockPanel-tabBar .lm-TabBar-tab", new() { HasText = name }).First.ClickAsync();

    private static async Task FollowAsync(IPage page, string target, string expectedText)
    {
        await page.Locator($".jp-RenderedMarkdown a[href*='{target}']:visible").First.ClickAsync();
        await page.Locator("h1:visible, .jp-FileEditor .cm-line:visible", new() { HasText = expectedText }).First.WaitForAsync();
    }

    // The shell sends the log to standard output, where ProgramRun can wait for it.
    private ProgramRun Start(string jupyterLab, int port, string token)
    {
        // Otherwise the cells that are scrolled out of view aren't in the page.
        _folder.Write("settings/@jupyterlab/notebook-extension/tracker.jupyterlab-settings", """{ "windowingMode": "none" }""");
        string[] arguments =
        [
            "-c", "exec \"$@\" 2>&1", "sh", jupyterLab, "--no-browser", "--allow-root", "--ip=127.0.0.1", $"--port={port}",
            $"--IdentityProvider.token={token}", $"--LabApp.user_settings_dir={_folder["settings"]}", "--LabApp.news_url=None",
            "--LabApp.check_for_updates_class=jupyterlab.NeverCheckForUpdate", "--LabApp.extension_manager=readonly", "mine",
        ];
        return new ProgramRun("sh", arguments, _folder.Path, tool.Variables);
    }
}
