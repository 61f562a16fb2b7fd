using Chapters.Tests.SavedWork;
using Chapters.Tests.Pages;
using Fundamentals.Cli.Workspaces;
using Fundamentals.Notebooks.Documents;
using Microsoft.Playwright;

namespace Chapters.Tests.Packaging;

/// <summary>A new learner's first minutes in JupyterLab 4, with the tool's kernel and workspace and no network.</summary>
[Collection(InstalledTool.Collection)]
[Trait("Runs", "InFull")]
public sealed class JupyterLabTests(InstalledTool tool) : IDisposable
{
    private const string Chapter = "00-start-here.ipynb";
    private const int CellsToTheFirstChart = 8;
    private const string FirstChart = """LineChart.Of(new Axis("ms"), new Axis("books"), new Series("left", [(1, 1), (9, 2)]))""";

    private readonly TemporaryFolder _folder = new();

    [Fact]
    public async Task Chapter_HidesAnswers_RunsCells_FollowsLinks_AndSurvivesAnUpgrade()
    {
        var jupyterLab = RequireJupyterLab();
        await tool.RunAsync(_folder.Path, "install");
        await tool.RunAsync(_folder.Path, "init", "mine");
        Freeze(Chapter, "07-consensus.ipynb");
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
        await FollowAsync(page, "src/Fundamentals/Protocols/Consensus/", "namespace Fundamentals.Consensus");

        Assert.Contains($"Kept your earlier version of: {Chapter}", await tool.RunAsync(_folder["mine"], "init"));
    }

    [Theory]
    [InlineData(false, "Dark")]
    [InlineData(true, "Light")]
    public async Task SavedDiagrams_FitTheWindow_WithAltText_InJupyterLabsTheme(bool isTrusted, string theme)
    {
        var jupyterLab = RequireJupyterLab();
        // Without a kernel, a dialog would cover the notebook.
        await tool.RunAsync(_folder.Path, "install");
        var notebook = _folder.Write("mine/diagrams.ipynb", await RunDiagramCellsAsync(remark: $"{isTrusted} {theme}"));
        var jupyterTrust = Path.Combine(Path.GetDirectoryName(jupyterLab)!, "jupyter-trust");
        if (isTrusted)
            await tool.SucceedAsync(jupyterTrust, _folder.Path, notebook);
        _folder.Write(
            "settings/@jupyterlab/apputils-extension/themes.jupyterlab-settings",
            $$"""{ "theme": "JupyterLab {{theme}}" }""");
        var (port, token, isDark) = (Ports.Free(), Guid.NewGuid().ToString("N"), theme == "Dark");
        using var server = Start(jupyterLab, port, token);
        await server.SaysAsync("is running at");
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await OfflineBrowser.LaunchAsync(playwright);

        // The window is narrower than a diagram, and the system's theme is the opposite of JupyterLab's.
        var page = await browser.NewPageAsync(new()
        {
            ViewportSize = new() { Width = 800, Height = 1000 },
            ColorScheme = isDark ? ColorScheme.Light : ColorScheme.Dark,
        });
        page.SetDefaultTimeout(OpenPage.Patience);
        await page.GotoAsync($"http://127.0.0.1:{port}/lab/tree/diagrams.ipynb?token={token}");

        foreach (var altText in new[] { "Ann & Bob.", "Uniqueness: paris and tokyo" })
        {
            var image = page.Locator(".jp-OutputArea").GetByAltText(altText);
            var width = await image.EvaluateAsync<int>("image => image.decode().then(() => image.naturalWidth)");
            var box = (await image.BoundingBoxAsync())!;
            Assert.InRange(box.Width, Math.Min(width, 300), Math.Min(width + 1, 800 - box.X));
            Assert.Equal(isDark, await IsCornerDarkAsync(image));
        }

        // JupyterLab removes style sheets from the outputs of an untrusted notebook.
        Assert.Equal(isTrusted, await page.Locator(".jp-OutputArea style").CountAsync() > 0);
    }

    [Fact]
    public async Task Controls_AreJupytersOwnWidgets_AndUpdateThePicture()
    {
        var jupyterLab = RequireJupyterLab();
        await tool.RunAsync(_folder.Path, "install");
        var cells = NotebookText.Of(NotebookText.Code("""
            Interact(ui =>
            {
                var total = ui.Slider("Count", 1, 5, start: 1) * ui.Choice("Price", [10, 20], start: 10);
                ui.Goal("Get a refund.", ui.Toggle("Refund"));
                return $"{total} euros";
            });
            """));
        NotebookDocument.Parse(cells, "controls.ipynb")
            .WithMetadata("kernelspec", NotebookDocument.Load(Book.PathOf(Chapter)).Metadata["kernelspec"]!.DeepClone())
            .Save(_folder.Write("mine/controls.ipynb", ""));
        var (port, token) = (Ports.Free(), Guid.NewGuid().ToString("N"));
        using var server = Start(jupyterLab, port, token);
        await server.SaysAsync("is running at");
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await OfflineBrowser.LaunchAsync(playwright);
        var page = await browser.NewPageAsync();
        page.SetDefaultTimeout(OpenPage.Patience);
        await page.GotoAsync($"http://127.0.0.1:{port}/lab/tree/controls.ipynb?token={token}");
        await page.GetByText("C# (Fundamentals) | Idle").WaitForAsync();
        await page.Locator(".jp-Cell .jp-InputPrompt").First.ClickAsync();
        await page.Keyboard.PressAsync("Control+Enter");
        var outputs = page.Locator(".jp-OutputArea").First;

        await outputs.GetByRole(AriaRole.Slider).PressAsync("ArrowRight");
        await outputs.GetByText("20 euros").WaitForAsync();
        await outputs.GetByRole(AriaRole.Combobox).SelectOptionAsync("20");
        await outputs.GetByText("40 euros").WaitForAsync();
        await outputs.GetByRole(AriaRole.Checkbox).CheckAsync();
        await outputs.GetByText("★ Reached.").WaitForAsync();
        await outputs.GetByRole(AriaRole.Button, new() { Name = "Reset" }).ClickAsync();
        await outputs.GetByText("10 euros").WaitForAsync();
        await outputs.GetByRole(AriaRole.Checkbox, new() { Checked = false }).WaitForAsync();

        await page.RunAndWaitForResponseAsync(
            () => page.Keyboard.PressAsync("Control+s"),
            response => response.Request.Method == "PUT"
                && response.Url.Contains("controls.ipynb", StringComparison.Ordinal));
        await page.ReloadAsync();
        await outputs.GetByText("Run this cell again").WaitForAsync();
        Assert.Equal(0, await outputs.GetByRole(AriaRole.Slider).CountAsync());
    }

    public void Dispose() => _folder.Dispose();

    private static string RequireJupyterLab()
    {
        var jupyterLab = Environment.GetEnvironmentVariable("FUNDAMENTALS_JUPYTERLAB");
        Assert.SkipWhen(jupyterLab is null, "Set FUNDAMENTALS_JUPYTERLAB to the path of jupyter-lab, as .ci/full does.");
        Chromium.Require();
        return jupyterLab;
    }

    // The first challenge starts with a node that fails its check. Jupyter trusts a notebook by its content, so each
    // test needs its own remark.
    private static async Task<string> RunDiagramCellsAsync(string remark)
    {
        var challenge = NotebookDocument.Load(Book.PathOf("challenges/1-unique-ids.ipynb"));
        var cells = challenge.Cells.Where(cell => cell.Id is "setup" or "naive-node" or "naive-check").ToList();
        var diagram = challenge.Cells.Single(cell => cell.Id == "progress")
            .WithSource($"""new SystemDiagram("Ann & Bob").Service("shop", at: (0, 0)).Draw() // {remark}""");
        var run = await NotebookRunner.RunAsync(
            challenge.WithCells([.. cells, diagram]), new(), TestContext.Current.CancellationToken);
        Assert.Null(run.Failure);
        return run.Document.ToJson();
    }

    // Only a screenshot shows which theme an SVG image has chosen.
    private static async Task<bool> IsCornerDarkAsync(ILocator image)
    {
        await image.EvaluateAsync("image => image.scrollIntoView({ block: 'center', inline: 'start' })");
        var box = (await image.BoundingBoxAsync())!;
        var pixel = await image.Page.ScreenshotAsync(
            new() { Clip = new() { X = box.X + 8, Y = box.Y + 8, Width = 1, Height = 1 } });
        return await image.Page.EvaluateAsync<bool>(
            """
            async png => {
              const context = new OffscreenCanvas(1, 1).getContext("2d");
              context.drawImage(await createImageBitmap(await (await fetch(png)).blob()), 0, 0);
              return context.getImageData(0, 0, 1, 1).data[0] < 128;
            }
            """,
            $"data:image/png;base64,{Convert.ToBase64String(pixel)}");
    }

    private static async Task RunTheFirstExperimentAsync(IPage page)
    {
        await page.GetByText("C# (Fundamentals) | Idle").WaitForAsync();
        await page.Locator(".jp-Cell .jp-InputPrompt").First.ClickAsync();
        for (var cell = 0; cell < CellsToTheFirstChart; cell++)
            await page.Keyboard.PressAsync("Shift+Enter");
        await page.Locator(".js-plotly-plot:has(.main-svg .js-line)").WaitForAsync();
    }

    private static Task OpenTabAsync(IPage page, string name) => page.Locator(".lm-DockPanel-tabBar .lm-TabBar-tab", new() { HasText = name }).First.ClickAsync();

    private static async Task FollowAsync(IPage page, string target, string expectedText)
    {
        await page.Locator($".jp-RenderedMarkdown a[href*='{target}']:visible").First.ClickAsync();
        await page.Locator("h1:visible, .jp-FileEditor .cm-line:visible", new() { HasText = expectedText }).First.WaitForAsync();
    }

    // Replaces the workspace's chapters with what init makes of the frozen ones.
    private void Freeze(params string[] chapters)
    {
        using var release = Release.Unpack(FrozenCourse.Commit);
        var names = Directory.GetFiles(_folder["mine"], "*", SearchOption.AllDirectories)
            .Select(path => Path.GetRelativePath(_folder["mine"], path))
            .ToDictionary(name => release[Path.GetExtension(name) == ".ipynb" ? $"notebooks/{name}" : name]);
        foreach (var chapter in chapters)
        {
            var text = release.Read($"notebooks/{chapter}")
                .Replace("src/Fundamentals/Consensus/", "src/Fundamentals/Protocols/Consensus/");
            var released = NotebookDocument.Parse(text, release[$"notebooks/{chapter}"]);
            var runnable = released.WithCells(released.Cells.Select(WithChart));
            LearnerNotebook.From(runnable, chapter, new WorkspaceLinks(names)).Save(_folder[$"mine/{chapter}"]);
        }

        static Cell WithChart(Cell cell) => cell.Id == "first-failure" ? cell.WithSource(FirstChart) : cell;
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
