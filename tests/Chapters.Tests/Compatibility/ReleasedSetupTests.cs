using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests.Compatibility;

/// <summary>Every released setup.csx still loads the libraries. The other tests use the current one.</summary>
[Collection(Releases.Collection)]
[Trait("Runs", "InFull")]
public sealed class ReleasedSetupTests(Releases releases)
{
    private const string Chapter = "02-cap.ipynb";

    /// <summary>Gets one release for each setup.csx that differs from the current one, with each kernel.</summary>
    /// <remarks>.NET Interactive is slow and no longer changes, so it runs the chapter only on its day.</remarks>
    public static TheoryData<string, bool> Setups =>
    [
        .. from commit in Releases.WithBook.DistinctBy(SetupOf)
           where SetupOf(commit) != WithoutComments(File.ReadAllText(Book.PathOf("setup.csx")))
           from isDotNetInteractive in (bool[])[false, true]
           where !isDotNetInteractive || Rotation.Includes(Chapter)
           select (commit, isDotNetInteractive),
    ];

    // Some reference Fundamentals.dll but not the libraries that it forwards to, which each kernel then has to find.
    // This chapter uses types from Core, Checkers and Protocols.
    [Theory]
    [MemberData(nameof(Setups))]
    public async Task Chapter_WithItsReleasedSetup_RunsOnAJupyterKernel(string commit, bool isDotNetInteractive)
    {
        using var kernel = await (isDotNetInteractive
            ? TemporaryKernel.DotNetInteractiveAsync()
            : TemporaryKernel.OursAsync());
        var folder = releases[commit].NotebookFolder;
        // 'dotnet tool run' looks for its manifest in the kernel's working directory.
        File.Copy(
            Path.Combine(Book.Root, ".config", "dotnet-tools.json"), Path.Combine(folder, "dotnet-tools.json"),
            overwrite: true);

        var executed = await kernel.ExecuteAsync(Path.Combine(folder, Chapter), folder);

        Assert.NotEmpty(executed.Cells.SelectMany(cell => cell.Charts()));
    }

    // This setup.csx imports the former namespaces, which only our own kernel follows.
    [Fact]
    public async Task Notebook_WithTheFirstReleasesSetup_GivesTheSameResults()
    {
        const string name = "solutions/10-partitioning";
        var notebook = releases[Releases.First].Load(name);

        ReleasedNotebookTests.AssertSameResults(Releases.First, name, notebook, await releases.RunAsync(notebook));
    }

    [Fact]
    public async Task FormerNamespaces_ImportedWithTheCurrentOnes_AreNotAmbiguous()
    {
        var former = UpgradingPage.Pairs("Former").Where(move => move.Second != "Fundamentals.Histories");
        var code = $$"""
            #!import "setup.csx"
            {{string.Concat(former.Select(move => $"using {move.First};"))}}
            using static Fundamentals.Replication.CausalReplica;
            IPlacement placement = new BoundedLoads(Fundamentals.Hashing.ConsistentHashRing.Of("a", "b"));
            Type[] types = [typeof(RegisterModel), typeof(CausalWrites), typeof(Fundamentals.Integrations.Tracing.Traced)];
            placement.Nodes.Count + types.Length
            """;
        var notebook = NotebookDocument.Parse(NotebookText.Of(NotebookText.Code(code)), "namespaces.ipynb");

        var executed = await releases.RunAsync(releases[Releases.First].SaveWithCurrentSetup(notebook));

        Assert.Equal("5", CellResults.Of(executed.Cells[0]));
    }

    private static string SetupOf(string commit) => WithoutComments(Release.ReadFile(commit, "notebooks/setup.csx"));

    private static string WithoutComments(string script) =>
        string.Join('\n', script.Split('\n').Where(line => !line.StartsWith("//", StringComparison.Ordinal)));
}
