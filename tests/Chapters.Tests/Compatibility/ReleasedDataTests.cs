using System.Text.Json.Nodes;
using Chapters.Tests.Playground;
using Fundamentals.Notebooks.Dependencies;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests.Compatibility;

/// <summary>Links and records from a release mean what they meant then.</summary>
[Collection(Releases.Collection)]
public sealed class ReleasedDataTests(Releases releases)
{
    public static TheoryData<string, string> PlaygroundRuns =>
    [
        .. from commit in Releases.WithSamples.Select<TheoryDataRow<string>, string>(row => row.Data)
           from run in Release.ReadSample(commit, "links")["playground"]!.AsObject()
           select (commit, run.Key),
    ];

    [Theory]
    [MemberData(nameof(PlaygroundRuns))]
    public void PlaygroundLink_Opened_ReplaysTheSameRun(string commit, string name)
    {
        var run = Release.ReadSample(commit, "links")["playground"]![name]!;

        var frame = Play.Open(string.Empty).Do("open", (string)run["link"]!);

        Assert.Equal(TextsOf(run["values"]), frame.Nodes.Select(node => node.State.Value));
        // Wording may change, so this compares each line's time and the numbers in it.
        Assert.Equal(
            TextsOf(run["log"]).Select(CellResults.Of),
            frame.Log.Select(line => CellResults.Of(FormattableString.Invariant($"{line.AtMs:N0} ms {line.Text}"))));
    }

    [Theory]
    [MemberData(nameof(Releases.WithSamples), MemberType = typeof(Releases))]
    public void Mutations_OfEveryReleasedNotebook_AreReadWhole(string commit)
    {
        var notebooks = Directory.GetFiles(releases[commit].NotebookFolder, "*.ipynb", SearchOption.AllDirectories)
            .Select(NotebookDocument.Load).Where(notebook => notebook.Metadata["mutations"] is not null).ToList();

        Assert.NotEmpty(notebooks);
        Assert.All(notebooks, notebook => Assert.Equal(
            notebook.Metadata["mutations"]!["cells"]!.AsObject()
                .SelectMany(cell => TextsOf(cell.Value).Select(mutated => (cell.Key, mutated))),
            MutationRecord.Read(notebook)?.SelectMany(cell => cell.Select(mutated => (cell.Key, mutated)))));
    }

    // The page uses a saved edit only while this hash matches the book's cell.
    [Theory]
    [MemberData(nameof(Releases.WithSamples), MemberType = typeof(Releases))]
    public void SavedEdits_OfUnchangedCells_StillMatchTheirHash(string commit)
    {
        var originals = Release.ReadSample(commit, "export")["cells"]!.AsArray()
            .Select(cell => cell!["work"]!["edit"]?["base"])
            .Where(original => (string?)original?["hash"] is { Length: > 0 }).ToList();

        Assert.NotEmpty(originals);
        Assert.All(originals, original =>
            Assert.Equal((string?)original!["hash"], MutationRecord.HashOf((string)original["code"]!)));
    }

    private static IEnumerable<string> TextsOf(JsonNode? list) => list!.AsArray().GetValues<string>();
}
