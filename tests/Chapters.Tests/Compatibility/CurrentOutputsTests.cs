using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests.Compatibility;

/// <summary>A run takes seconds, so the compatibility tests stay affordable only while these shortcuts work.</summary>
[Collection(Releases.Collection)]
public sealed class CurrentOutputsTests
{
    private const string Name = "solutions/02-cap";

    private readonly List<NotebookDocument> _runs = [];
    private readonly Releases _releases;
    private readonly CurrentOutputs _outputs;

    public CurrentOutputsTests(Releases releases)
    {
        _releases = releases;
        _outputs = new CurrentOutputs(notebook =>
        {
            _runs.Add(notebook);
            return Task.FromResult(notebook);
        });
    }

    // This release's setup.csx differs from the current one.
    [Fact]
    public async Task Of_TheCurrentCodeWithOtherProse_GivesTheCommittedOutputsWithoutARun()
    {
        var current = NotebookDocument.Load(Book.PathOf($"{Name}.ipynb"));
        var earlier = current.WithCells(current.Cells.Select(cell =>
            cell.Kind == CellKind.Code ? cell.WithOutputs([], executionCount: null) : cell.WithSource("Other prose.")));

        var result = await _outputs.OfAsync(_releases["4e19bcd"], Name, earlier);

        Assert.Empty(_runs);
        Assert.Equal(current.ToJson(), result.ToJson());
    }

    [Fact]
    public async Task Of_CodeThatTwoReleasesShare_RunsItOnce()
    {
        await _outputs.OfAsync(_releases[Releases.First], Name);
        await _outputs.OfAsync(_releases["4e19bcd"], Name);

        Assert.Single(_runs);
    }

    [Fact]
    public async Task Of_CodeThatDiffersBetweenReleases_RunsEachVersion()
    {
        await _outputs.OfAsync(_releases[Releases.First], "solutions/01-fallacies");
        await _outputs.OfAsync(_releases["4e19bcd"], "solutions/01-fallacies");

        Assert.Equal(2, _runs.Count);
    }
}
