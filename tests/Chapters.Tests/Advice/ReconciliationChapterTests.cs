namespace Chapters.Tests.Advice;

/// <summary>Chapter 11's counter, set and escrow keep the guarantees that the text claims for them.</summary>
[Trait("Runs", "InCi")]
public sealed class ReconciliationChapterTests(ReconciliationChapterTests.Chapter chapter)
    : IClassFixture<ReconciliationChapterTests.Chapter>
{
    // Random edits during a partition. An add must survive unless a removal saw it on its own replica.
    private const string CountWrongCarts = """
        Enumerable.Range(1, 50).Count(seed =>
        {
            var (sim, replicas) = StartCluster(ORSet.Empty, (mine, theirs) => mine.Merge(theirs),
                new FaultPeriod("cut off", 0.3, 0.8), ["tokyo"], seed: (ulong)seed);
            var random = sim.Random("edits");
            HashSet<Addition> expected = [];
            for (var tag = 1; tag <= 20; tag++)
            {
                var (replica, item) = (replicas[random.Pick(cities)], random.Pick(["book", "pen", "lamp"]));
                if (random.Chance(0.4))
                {
                    expected.Add(new(item, tag));
                    replica.State = replica.State.Add(item, tag);
                }
                else
                {
                    expected.RemoveWhere(add => add.Item == item && replica.State.Adds.Contains(add));
                    replica.State = replica.State.Remove(item);
                }
                sim.RunFor(50.Milliseconds);
            }
            sim.RunFor(1.Seconds);
            return replicas.Values.Any(replica => !replica.State.Items.SetEquals(expected.Select(add => add.Item)));
        })
        """;

    [Fact]
    public async Task GCounter_DespiteLossesDuplicatesAndAPartition_CountsEveryViewOnce() =>
        Assert.Equal("ends at 120 of 120", await chapter.RunAsync("""
            string.Join(';', Enumerable.Range(1, 50).Select(seed => CountViews("", GCounter.Zero,
                (counter, city) => counter.Increment(city), (mine, theirs) => mine.Merge(theirs),
                counter => counter.Total, loss: 0.2, (ulong)seed).Outcome).Distinct())
            """));

    [Fact]
    public async Task ORSet_AfterRandomEdits_HoldsExactlyTheAddsThatNoRemovalObserved() =>
        Assert.Equal("0", await chapter.RunAsync(CountWrongCarts));

    [Theory]
    [InlineData("TrySell", "30")]
    [InlineData("TrySellFromShare", "0")]
    public async Task Sale_DuringAPartition_OversellsOnlyWithoutEscrow(string trySell, string oversoldRuns) =>
        Assert.Equal(oversoldRuns, await chapter.RunAsync(
            $"""Enumerable.Range(1, 30).Count(seed => RunSale("", {trySell}, (ulong)seed).IsFailure)"""));

    [Fact]
    public async Task Counter_WithTheLossInThePrompt_StillEndsRight() =>
        Assert.Contains("ends at 120 of 120", await chapter.RunAsync("CompareCounters(loss: 0.6)"));

    [Fact]
    public async Task Escrow_WithTheSharesInThePrompt_SellsEverySeat()
    {
        await chapter.RunAsync("""(shares["paris"], shares["oslo"], shares["tokyo"]) = (18, 9, 3);""");

        Assert.Contains("sells 30 seats", await chapter.RunAsync(chapter.Source("escrow-chart")));
    }

    public sealed class Chapter() : ReaderSession("11-reconciliation.ipynb")
    {
        public override async ValueTask InitializeAsync() => await RunCellsAsync(
            "setup", "system", "fork", "counters", "draw-counters", "gossip", "cluster", "count-views", "orset",
            "draw-seats", "last-seat", "escrow", "sale");
    }
}
