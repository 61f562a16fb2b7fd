using Chapters.Tests.Pages;
using Fundamentals.Charts;
using Microsoft.Playwright;

namespace Chapters.Tests;

/// <summary>The frozen first chapter as a reader works through it in Jupyter's own page, in a new container, without a network.</summary>
[Collection(NewContainer.Collection)]
[Trait("Runs", "InCi")]
public sealed class JupyterPageTests(NewContainer container)
{
    private const string Notebook = "00-start-here.ipynb";
    private const int CellsToTheSecondChart = 10;

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Run_FirstCellsWithoutANetwork_DrawsTheirChartsAndSavesNoLibrary()
    {
        var python = await Jupyter.RequirePythonAsync("notebook");
        Chromium.Require();
        Assert.SkipWhen(OperatingSystem.IsWindows(), "A container runs Linux.");
        using var folder = new TemporaryFolder();
        var notebooks = Path.Combine(FrozenCourse.Write(folder, Path.ChangeExtension(Notebook, null)), "notebooks");
        using var server = await NotebookServer.StartAsync(python, container, notebooks);
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await OfflineBrowser.LaunchAsync(playwright);
        var page = await browser.NewPageAsync();
        page.SetDefaultTimeout(OpenPage.Patience);
        var asked = new List<string>();
        page.Request += (_, request) => asked.Add(request.Url);

        await page.GotoAsync(server.AddressOf(Notebook));
        await page.Locator(".kernel_idle_icon").WaitForAsync();
        await page.Locator(".cell").First.ClickAsync();
        for (var cell = 0; cell < CellsToTheSecondChart; cell++)
            await page.Keyboard.PressAsync("Shift+Enter");

        var charts = page.Locator(".output .js-plotly-plot:has(.main-svg .points path)");
        await charts.Or(page.GetByText("The chart cannot be shown")).Nth(1).WaitForAsync();
        Assert.Equal(2, await charts.CountAsync());
        Assert.Single(asked, address => address.EndsWith(PlotlyJs.FileName, StringComparison.Ordinal));
        Assert.All(asked, address => Assert.True(new Uri(address) is { Host: "127.0.0.1" } or { Scheme: "data" or "blob" }, address));

        await page.RunAndWaitForResponseAsync(
            () => page.Keyboard.PressAsync("Control+s"), response => response.Request.Method == "PUT" && response.Url.Contains(Notebook, StringComparison.Ordinal));
        var saved = await File.ReadAllTextAsync(Path.Combine(notebooks, Notebook), TestContext.Current.CancellationToken);
        Assert.Contains("data-figure", saved, StringComparison.Ordinal);
        Assert.DoesNotContain($"plotly.js v{PlotlyJs.Version}", saved, StringComparison.Ordinal);
    }
}
