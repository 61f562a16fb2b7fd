namespace Chapters.Tests.Advice;

/// <summary>Chapter 03's short quorum code keeps the guarantees that the text claims for it, and no others.</summary>
[Trait("Runs", "InCi")]
public sealed class QuorumChapterTests(QuorumChapterTests.Chapter chapter) : IClassFixture<QuorumChapterTests.Chapter>
{
    // Three clients write and read the card at once, on a network whose delays vary a lot.
    private const string CountViolations = """
        int CountViolations(Func<Client, Task<Copy>> read) => Enumerable.Range(1, 300).Count(seed =>
        {
            var link = new LinkOptions { Latency = Latency.LogNormal(5.Milliseconds, 2) };
            var sim = new Simulation((ulong)seed, new() { Link = link, Trace = false, CallTimeout = 1.Hours });
            foreach (var city in cities)
                sim.AddNode(city, new CardReplica());
            List<(long Start, long End, Copy Copy)> reads = [];
            foreach (var id in new[] { 1, 2, 3 })
            {
                sim.AddClient($"client {id}", async app =>
                {
                    for (var i = 0; i < 12; i++)
                    {
                        if (i % 4 == 0)
                            await WriteWithNextVersion(app, $"{id}-{i}", id);
                        var start = sim.EventCount;
                        var copy = await read(app);
                        reads.Add((start, sim.EventCount, copy));
                    }
                });
            }
            sim.RunUntilIdle();
            return reads.Any(first => reads.Any(next =>
                (first.End < next.Start && next.Copy.Version < first.Copy.Version)
                || (first.Copy.Version == next.Copy.Version && first.Copy != next.Copy)));
        });
        """;

    [Fact]
    public async Task ReadCard_AfterACompletedWrite_IsStaleOnlyWithoutAStrictQuorum() =>
        Assert.Equal("1/1 1/2 2/1", await chapter.RunAsync("""
            string.Join(' ',
                from w in Enumerable.Range(1, 3)
                from r in Enumerable.Range(1, 3)
                where CountStaleReads(w, r, runs: 300) > 0
                select $"{w}/{r}")
            """));

    [Fact]
    public async Task ConcurrentWriters_ReadsNeverGoBackward_OnlyWithReadRepair()
    {
        await chapter.RunAsync(CountViolations);

        Assert.Equal("0", await chapter.RunAsync("CountViolations(ReadWithRepair)"));
        Assert.NotEqual("0", await chapter.RunAsync("CountViolations(app => ReadCard(app, r: 2))"));
    }

    [Fact]
    public async Task SlowClock_ChangedAsThePromptSays_KeepsTheFreeze()
    {
        var changed = chapter.Source("slow-clock").Replace("-500", "-200", StringComparison.Ordinal);

        Assert.Contains("checkout sees “frozen”", await chapter.RunAsync(changed));
    }

    public sealed class Chapter() : ReaderSession("03-pacelc.ipynb")
    {
        public override async ValueTask InitializeAsync() => await RunCellsAsync(
            "setup", "system", "replica", "ask-all", "replay", "freeze-then-pay", "draw", "count-stale", "reactivate",
            "read-twice", "repaired", "next-version");
    }
}
