using System.Text.RegularExpressions;

namespace Fundamentals.Cli.Tests.Pages;

/// <summary>
/// Written pages in a browser without a network. That all is drawn where nothing is missing, a short run sees on the pages of
/// the book: <c>EveryPageTests</c> in Chapters.Tests.
/// </summary>
[Trait("Runs", "InCi")]
public sealed partial class BrowserTests(PageWithCharts written) : IClassFixture<PageWithCharts>, IDisposable
{
    private readonly TemporaryFolder _folder = new();

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Page_WithCharts_DrawsEveryOneWithoutANetwork()
    {
        Chromium.Require();

        var (dom, console) = await Chromium.OpenAsync(await written.PathAsync());

        Assert.Contains("data-ready=\"true\"", dom, StringComparison.Ordinal);
        Assert.Equal(2, Figure().Count(dom));
        Assert.Equal(2, Drawn().Count(dom));
        Assert.Equal(2, PlotlySvg().Count(dom));
        Assert.DoesNotContain("data-errors", dom, StringComparison.Ordinal);
        Assert.Empty(console);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Page_WithATraceTypeThatNoChapterUses_LoadsTheWholeLibrary()
    {
        Chromium.Require();
        const string Pie = """
            {"nbformat": 4, "nbformat_minor": 5, "metadata": {}, "cells": [
              {"cell_type": "code", "id": "pie", "metadata": {}, "execution_count": 1, "source": "pie", "outputs": [
                {"output_type": "display_data", "metadata": {}, "data": {
                  "application/vnd.plotly.v1+json": {"data": [{"type": "pie", "values": [1, 2, 3]}], "layout": {}}}}]}]}
            """;
        _folder.Write("pie.ipynb", Pie);
        var result = await CliProcess.RunAsync(_folder.Path, "run", "--no-execute", "pie.ipynb");
        Assert.Equal((0, ""), (result.ExitCode, result.Error));

        var (dom, _) = await Chromium.OpenAsync(_folder["book/pie.html"]);

        Assert.Equal(3, dom.Split("<g class=\"slice\"").Length - 1);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Page_WithoutPlotly_ShowsTheTextOfEachChart()
    {
        Chromium.Require();
        var page = await written.PathAsync();
        foreach (var file in Directory.EnumerateFiles(Path.GetDirectoryName(page)!, "*", SearchOption.AllDirectories).Where(file => !Path.GetFileName(file).StartsWith("plotly", StringComparison.Ordinal)))
        {
            var copy = _folder[Path.GetRelativePath(Path.GetDirectoryName(page)!, file)];
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }

        var (dom, _) = await Chromium.OpenAsync(_folder["a.html"]);

        Assert.Equal(0, Drawn().Count(dom));
        Assert.Equal(2, Failed().Count(dom));
        Assert.Equal(2, OpenDescription().Count(dom));
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Index_InABrowser_HasNoErrors()
    {
        Chromium.Require();

        var (dom, console) = await Chromium.OpenAsync(Path.Combine(Path.GetDirectoryName(await written.PathAsync())!, "index.html"));

        Assert.Contains("data-ready=\"true\"", dom, StringComparison.Ordinal);
        Assert.DoesNotContain("data-errors", dom, StringComparison.Ordinal);
        Assert.Empty(console);
    }

    public void Dispose() => _folder.Dispose();

    [GeneratedRegex("<figure class=\"chart\"", RegexOptions.None, 1000)]
    private static partial Regex Figure();

    [GeneratedRegex("<figure [^>]*data-drawn=\"true\"", RegexOptions.None, 1000)]
    private static partial Regex Drawn();

    [GeneratedRegex("<figure [^>]*data-failed=", RegexOptions.None, 1000)]
    private static partial Regex Failed();

    [GeneratedRegex("<details class=\"description\" open", RegexOptions.None, 1000)]
    private static partial Regex OpenDescription();

    // plotly.js stacks several pictures of this class in each chart: the first is the one with the paper.
    [GeneratedRegex("svg-container\"[^>]*><svg class=\"main-svg\"", RegexOptions.None, 1000)]
    private static partial Regex PlotlySvg();
}
