namespace Chapters.Tests.Advice;

/// <summary>Chapter 16's retry loop, coordinator and snapshot store keep the guarantees that the text claims.</summary>
[Trait("Runs", "InCi")]
public sealed class TransactionChapterTests(TransactionChapterTests.Chapter chapter)
    : IClassFixture<TransactionChapterTests.Chapter>
{
    // Messages are lost, repeated and late, and three crashes hit any of the nodes. One wallet in five can't pay.
    private const string ListEndings = """
        string.Join("; ", Enumerable.Range(1, 500).Select(seed =>
        {
            var link = new LinkOptions { Latency = Latency.LogNormal(10.Milliseconds, 1), Loss = 0.1, Duplication = 0.1 };
            var sim = new Simulation((ulong)seed, new() { Link = link, Trace = false });
            var canPay = seed % 5 != 0;
            var (stock, wallet) = (new Participant(true), new Participant(canPay));
            sim.AddNode("Stock", stock);
            sim.AddNode("Wallets", wallet);
            sim.AddNode("Coordinator", new Coordinator(CommitOrder, RecoverAfterCrash));
            var random = sim.Random("crashes");
            for (var crash = 0; crash < 3; crash++)
            {
                var (node, atMs) = (random.Pick<string>(["Coordinator", .. databases]), 200 * crash + 1 + random.Next(140));
                sim.At(atMs.Milliseconds, () => sim.Faults.Crash(node));
                sim.At((atMs + 50).Milliseconds, () => sim.Faults.Restart(node));
            }
            sim.RunUntil(10.Seconds);
            return $"{stock.State} {wallet.State}{(canPay ? "" : " unpaid")}";
        }).Distinct().Order())
        """;

    [Fact]
    public async Task Buy_InARush_SellsExactlyTheStockAndNobodyGivesUp() =>
        Assert.Equal("3 17 0 0", await chapter.RunAsync("""
            string.Join("; ", Enumerable.Range(1, 50)
                .Select(seed => RunRush("", Buy, customers: 20, copies: 3, (ulong)seed))
                .Select(run => $"{run.Bought} {run.SoldOut} {run.GaveUp} {run.StockLeft}").Distinct())
            """));

    [Theory]
    [InlineData("BuyWithNewVersion", 20, 3, "run.Bought > 3")]
    [InlineData("Buy", 50, 50, "run.GaveUp > 10 && run.Bought + run.StockLeft == 50")]
    [InlineData("BuyAtomically", 50, 50, "run.Bought == 50 && run.StockLeft == 0")]
    [InlineData("BuyAtomically", 20, 3, "run.Bought == 3 && run.StockLeft == 0")]
    public async Task Checkout_WithEverySeed_EndsAsTheTextSays(string buy, int customers, int copies, string claim)
    {
        // Another test repairs BuyWithNewVersion.
        await chapter.RunCellsAsync("stale-retry");

        Assert.Equal("0", await chapter.RunAsync($"""
            Enumerable.Range(1, 15)
                .Select(seed => RunRush("", {buy}, {customers}, {copies}, (ulong)seed))
                .Count(run => !({claim}))
            """));
    }

    [Fact]
    public async Task CommitOrder_UnderLossesAndCrashes_EndsTheSameInBothDatabases()
    {
        await chapter.RunCellsAsync("recovery");

        Assert.Equal("aborted aborted; aborted aborted unpaid; committed committed", await chapter.RunAsync(ListEndings));
    }

    [Fact]
    public async Task Recovery_IgnoresTheLog_LetsTheDatabasesDisagree()
    {
        await chapter.RunAsync(Change("recovery", "coordinator.LoggedDecision ?? ", ""));

        Assert.Contains("committed aborted", await chapter.RunAsync(ListEndings));
    }

    [Fact]
    public async Task SnapshotStore_OnRandomSchedules_AgreesWithTheLibrary() =>
        Assert.Equal("0", await chapter.RunAsync("""
            Enumerable.Range(1, 200).Count(seed =>
            {
                var random = new Random(seed);
                var (ours, theirs) = (new SnapshotStore(), new MultiVersionStore(Isolation.Snapshot, ("cash", 50), ("gift", 50)));
                List<(int Snapshot, StoreTransaction Transaction)> open = [];
                for (var step = 0; step < 30; step++)
                {
                    while (open.Count < 3)
                        open.Add((ours.TakeSnapshot(), theirs.Begin("transaction")));
                    var (snapshot, transaction) = open[random.Next(3)];
                    var key = random.Next(2) == 0 ? "cash" : "gift";
                    open.Remove((snapshot, transaction));
                    if (ours.Read(key, snapshot) != transaction.Read(key))
                        return true;
                    transaction.Write(key, step);
                    if (ours.TryCommit(snapshot, new() { [key] = step }) != transaction.TryCommit())
                        return true;
                }
                return false;
            })
            """));

    [Theory]
    [InlineData("write-skew-run", "Isolation.Snapshot", "Isolation.Serializable", "aborts Phone and discards its writes, because Laptop has set cash")]
    [InlineData("stale-retry", "book with { Version = current.Version }", "current", "Bob → Database: save 1 if v2")]
    [InlineData("commit-run", "true", "false", "replaces “prepared, locked” with “aborted”")]
    [InlineData("read-skew-run", "Isolation.ReadCommitted", "Isolation.Snapshot", "Report reads gift = 50 from its snapshot")]
    [InlineData("dirty-cycle", "Isolation.ReadUncommitted", "Isolation.ReadCommitted", "Write skew")]
    [InlineData("give-up-run", "abortsWhenInDoubt: true", "abortsWhenInDoubt: false", "logs abort")]
    public async Task Cell_ChangedAsThePromptSays_ShowsTheAnswer(string cell, string before, string after, string expected) =>
        Assert.Contains(expected, await chapter.RunAsync(Change(cell, before, after)));

    private string Change(string cell, string before, string after)
    {
        Assert.Contains(before, chapter.Source(cell));
        return chapter.Source(cell).Replace(before, after, StringComparison.Ordinal);
    }

    public sealed class Chapter() : ReaderSession("16-transactions.ipynb")
    {
        public override async ValueTask InitializeAsync() => await RunCellsAsync(
            "setup", "lost-run", "write-skew-run", "connection", "database", "sale", "sale-results", "occ-run", "rush",
            "stale-retry", "participant", "machine", "coordinator-log", "coordinator", "order", "dirty-run",
            "read-skew-run", "mvcc", "levels", "hot-run", "lost-cycle", "explore");
    }
}
