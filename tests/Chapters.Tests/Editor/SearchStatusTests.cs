using System.Collections.Immutable;
using Chapters.Tests.Live;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests.Editor;

[Trait("Runs", "InFull")]
public sealed class SearchStatusTests
{
    private const string Chapter = "00-start-here.ipynb";

    [Fact]
    public async Task Search_ThatGoesOn_CountsInTheCellsStatusBarAndSavesNothing()
    {
        await using var server = new CodeServer();
        await server.InstallAsync();
        var window = await server.OpenAsync(Chapter);
        await window.TrustAsync();
        var count = window.Page.Locator(".cell-status-item:visible", new() { HasText = "so far" });
        var line = await window.ScrollToAsync(window.Line("record Replicate"));

        await window.RunInsteadAsync(line, LiveSearchTests.EndlessSearch);

        var first = await count.InnerTextAsync();
        Assert.StartsWith("Survived", first, StringComparison.Ordinal);
        await window.UntilAsync(async () => await count.InnerTextAsync() != first);

        await window.Page.GetByLabel("Interrupt").First.ClickAsync();

        await window.UntilAsync(async () => await count.CountAsync() == 0);
        var saved = await window.SavedAsync(Chapter, notebook => OutputsOf(notebook).OfType<ErrorOutput>().Any());
        Assert.Equal("Interrupted", Assert.IsType<ErrorOutput>(Assert.Single(OutputsOf(saved))).Name);
    }

    private static ImmutableArray<CellOutput> OutputsOf(NotebookDocument notebook) =>
        notebook.Cells.Single(cell => cell.Id == "messages").Outputs;
}
