namespace Chapters.Tests.Advice;

/// <summary>Chapter 10's short partitioners and its migration keep the guarantees that the text claims for them.</summary>
[Trait("Runs", "InCi")]
public sealed class PartitioningChapterTests(PartitioningChapterTests.Chapter chapter)
    : IClassFixture<PartitioningChapterTests.Chapter>
{
    // Counts the clusters in which a joining node makes some key move between two old nodes.
    private const string CountReshuffles = """
        int CountReshuffles(Func<string[], Func<string, string>> build) => Enumerable.Range(1, 50).Count(seed =>
        {
            string[] old = [.. Keys.Numbered($"cluster-{seed}-", 2 + seed % 7)];
            var (before, after) = (build(old), build([.. old, "new"]));
            return keys.Take(200).Any(key => after(key) != before(key) && after(key) != "new");
        });

        Func<string, string> UseRing(List<RingPoint> points) => key => FindOnRing(points, key);
        """;

    [Theory]
    [InlineData("names => UseRing(BuildRing(names))", "0")]
    [InlineData("names => UseRing(BuildVnodeRing(names, 20))", "0")]
    [InlineData("names => key => FindByRendezvous(names, key)", "0")]
    [InlineData("names => key => FindByJumping(names, key)", "0")]
    [InlineData("names => key => FindByModulo(names, key)", "50")]
    public async Task NodeJoins_KeysMoveBetweenOldNodes_OnlyWithModulo(string build, string expected)
    {
        await chapter.RunAsync(CountReshuffles);

        Assert.Equal(expected, await chapter.RunAsync($"CountReshuffles({build})"));
    }

    [Fact]
    public async Task FindOnRing_WithVnodes_AgreesWithTheLibrary() => Assert.Equal("0", await chapter.RunAsync("""
        var (shortRing, libraryRing) = (BuildVnodeRing(nodes, 100), ConsistentHashRing.Of(nodes));
        keys.Count(key => FindOnRing(shortRing, key) != libraryRing.NodeFor(key))
        """));

    [Fact]
    public async Task Salting_ChangedAsThePromptSays_StillOverloadsANode()
    {
        await chapter.RunAsync(chapter.Source("salting").Replace("= 20;", "= 2;", StringComparison.Ordinal));

        Assert.Equal("2 5000 True", await chapter.RunAsync("""
            $"{counters.Count} {ReadViews("deal-views")} {MeasureLoad(5, counters).Any(node => node.Carts + node.Views > capacity)}"
            """));
    }

    [Fact]
    public async Task Migration_WithAWriteAfterEveryStep_IsSafeOnlyIfItCopiesAfterStopping() =>
        Assert.Equal("0 6", await chapter.RunAsync("""
            int CountLosses(params string[] ending) => Enumerable.Range(1, 6).Count(copies =>
            {
                string[] plan = [.. Enumerable.Repeat("copy", copies), .. ending];
                string[] items = [.. Keys.Numbered("item-", plan.Length)];
                return RunPlan(plan, items).Cart != string.Join(", ", items.Prepend("milk"));
            });

            $"{CountLosses("stop", "copy", "start")} {CountLosses("copy", "stop", "start")}"
            """));

    public sealed class Chapter() : ReaderSession("10-partitioning.ipynb")
    {
        public override async ValueTask InitializeAsync() => await RunCellsAsync(
            "setup", "modulo-by-hand", "draw-moves", "ring-by-hand", "vnodes", "measure-load", "draw-load",
            "rendezvous-scores", "jump-moves", "shard-server", "migrate");
    }
}
