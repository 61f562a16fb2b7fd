using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests;

/// <summary>The notebook that uses Plotly.NET.Interactive. <c>verify</c> runs it only when it is named.</summary>
public sealed class PlotYourOwnExperimentTests : IDisposable
{
    private const string Notebook = "extras/plot-your-own-experiment.ipynb";
    private readonly NotebookDocument _committed = NotebookDocument.Load(Book.PathOf(Notebook));
    private readonly TemporaryFolder _folder = new();

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Verify_TheNotebook_IsAsCommitted()
    {
        var cli = Path.Combine(AppContext.BaseDirectory, "Fundamentals.Cli.dll");
        using var run = new ProgramRun("dotnet", [cli, "verify", Book.PathOf(Notebook)], Book.Root);

        var (exitCode, output, error) = await run.EndAsync();

        Assert.True(exitCode == 0, output + error);
    }

    [Fact]
    public void Prose_EveryNumber_IsInACell() => Assert.Empty(ProseNumbers.Unfounded(_committed));

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Execute_OnOurKernel_DisplaysTheChartAsTheTextSays()
    {
        using var kernel = await TemporaryKernel.OursAsync();
        await AssertDisplaysTheChartAsync(kernel);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Execute_OnDotNetInteractive_DisplaysTheChartAsTheTextSays()
    {
        using var kernel = await TemporaryKernel.DotNetInteractiveAsync();
        await AssertDisplaysTheChartAsync(kernel);
    }

    public void Dispose() => _folder.Dispose();

    // Runs the notebook, and then follows its advice for working offline.
    private async Task AssertDisplaysTheChartAsync(TemporaryKernel kernel)
    {
        var committed = _committed.Cells.Single(cell => cell.Id == "chart");
        var path = _folder.Write("extended.ipynb", WithLastCell("ChartFormatter.Register();\nchart"));

        var cells = (await kernel.ExecuteAsync(path, Book.FolderOf(Notebook))).Cells;

        var chart = cells.Single(cell => cell.Id == "chart");
        Assert.Equal(Assert.Single(committed.Charts()), Assert.Single(chart.Charts()));
        // Only the package's HTML uses RequireJS, and only ours looks for the kernel's copy of plotly.js.
        Assert.Contains("requirejs.config", HtmlOf(chart), StringComparison.Ordinal);
        Assert.Contains("api/kernelspecs", HtmlOf(cells[^1]), StringComparison.Ordinal);
    }

    private string WithLastCell(string code)
    {
        var notebook = JsonNode.Parse(_committed.ToJson())!;
        var cells = notebook["cells"]!.AsArray();
        var added = cells.First(cell => (string?)cell!["cell_type"] == "code")!.DeepClone();
        (added["id"], added["source"]) = ("added", code);
        cells.Add(added);
        return notebook.ToJsonString();
    }

    private static string? HtmlOf(Cell cell) => Assert.Single(cell.Bundles()).TextOf(MimeBundle.Html);
}
