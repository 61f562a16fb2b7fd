using System.Text.Json.Nodes;
using Fundamentals.Cli.Editor;
using Fundamentals.Cli.Verifying;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Publishing.Pictures;

namespace Fundamentals.Publishing.Tests;

public sealed class PublishedNotebookTests
{
    [Fact]
    public async Task CreateAsync_FoldedCell_KeepsItsMetadata()
    {
        var cell = NotebookText.Code("40 + 2", "hide-input");
        cell["metadata"]!["jupyter"] = new JsonObject { ["source_hidden"] = true };
        var before = NotebookDocument.Parse(NotebookText.Of(cell), Path.GetFullPath("a.ipynb"));
        var cancellation = TestContext.Current.CancellationToken;
        var run = await NotebookRunner.RunAsync(before, new NotebookRunOptions(), cancellation);
        await using var artist = new Artist(program: null);

        var published = await new PublishedNotebook(before, run.Document, artist).CreateAsync(cancellation);

        var saved = NotebookDocument.Parse(published.ToJson(), before.Path).Cells[0];
        Assert.Single(saved.Outputs);
        Assert.True(JsonNode.DeepEquals(cell["metadata"], saved.Metadata), saved.Metadata.ToJsonString());
    }

    [Fact]
    public async Task CreateAsync_Diagram_IsSavedOnce_StillVerifies_AndGetsItsHtmlBackInAWorkspace()
    {
        var code = NotebookText.Code($"""
            #r "{AppContext.BaseDirectory}Fundamentals.Charts.dll"
            using Fundamentals.Charts;
            ChartFormatter.Register();
            new SystemDiagram("Ann's café", "One server.").Service("left", (0, 0)).Draw()
            """);
        var before = NotebookDocument.Parse(NotebookText.Of(code), Path.GetFullPath("a.ipynb"));
        var cancellation = TestContext.Current.CancellationToken;
        var run = await NotebookRunner.RunAsync(before, new NotebookRunOptions(), cancellation);
        await using var artist = new Artist(program: null);

        var published = await new PublishedNotebook(before, run.Document, artist).CreateAsync(cancellation);

        var (saved, live) = (published.Cells[0], run.Document.Cells[0]);
        Assert.Equal(["image/svg+xml", MimeBundle.PlainText], BundleOf(saved.Outputs[0]).Data.Keys);
        Assert.Null(OutputComparison.FirstDifference(saved, live));
        Assert.Null(OutputComparison.FirstDifference(live, live));
        var restored = BundleOf(EditorPictures.AddForm(saved.Outputs[0])).TextOf(MimeBundle.Html);
        Assert.NotNull(restored);
        Assert.Equal(BundleOf(live.Outputs[0]).TextOf(MimeBundle.Html), restored);

        static MimeBundle BundleOf(CellOutput output) => Assert.IsType<ResultOutput>(output).Data;
    }
}
