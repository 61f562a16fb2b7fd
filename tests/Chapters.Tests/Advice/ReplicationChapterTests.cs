namespace Chapters.Tests.Advice;

/// <summary>Chapter 06's short replica, lease and fence keep the guarantees that the text claims for them.</summary>
[Trait("Runs", "InCi")]
public sealed class ReplicationChapterTests(ReplicationChapterTests.Chapter chapter)
    : IClassFixture<ReplicationChapterTests.Chapter>
{
    // Each seed picks a different length for the partition, and different times for the orders.
    private const string RandomPartitions = """
        int CountBadRuns<TReplica>(int syncFollowers, string[] cutOff, Func<Shop, bool> isBad, bool isCareful = false)
            where TReplica : ReplicaBase, new() => Enumerable.Range(1, 60).Count(seed =>
        {
            var (random, monitor) = (new Random(seed), isCareful ? new CarefulMonitor() : new ShopMonitor());
            var run = BuildShop<TReplica>(syncFollowers, monitor, isTraced: false);
            CutOff(run, cutOff, seconds: 3 * random.NextDouble());
            for (var i = 0; i < 40; i++)
            {
                var isEast = i % 2 == 0;
                PlaceOrder(run, $"{i}", 4500 * random.NextDouble(), () => isEast ? "East 1" : monitor.Primary);
            }
            run.Sim.RunUntil(6.Seconds);
            return isBad(run);
        });

        bool LosesAnOrder(Shop run) => run.Confirmed.Exists(order => !run.West.Log.Contains(order.Item));

        bool HasSplitBrain(Shop run) =>
            run.Confirmed.SkipWhile(order => order.Replica == "East 1").Any(order => order.Replica == "East 1");
        """;

    [Theory]
    [InlineData("""CountBadRuns<Replica>(0, ["East 1"], LosesAnOrder)""", true)]
    [InlineData("""CountBadRuns<Replica>(1, ["East 1"], LosesAnOrder)""", false)]
    [InlineData("CountBadRuns<Replica>(1, eastCoast, LosesAnOrder)", true)]
    [InlineData("CountBadRuns<Replica>(1, eastCoast, LosesAnOrder, isCareful: true)", false)]
    [InlineData("CountBadRuns<Replica>(2, eastCoast, LosesAnOrder)", false)]
    [InlineData("CountBadRuns<Replica>(0, eastCoast, HasSplitBrain)", true)]
    [InlineData("CountBadRuns<LeasedReplica>(0, eastCoast, HasSplitBrain)", false)]
    [InlineData("CountBadRuns<LeasedReplica>(0, eastCoast, LosesAnOrder)", true)]
    public async Task RandomPartitions_GoWrong_OnlyWhereTheTextSays(string countBadRuns, bool goesWrong) =>
        Assert.Equal(goesWrong, await chapter.RunAsync(countBadRuns) != "0");

    [Fact]
    public async Task CountLosses_ChangedAsThePromptSays_GrowsOnlyWithoutALease() =>
        Assert.Equal("9 430", await chapter.RunAsync("""
            CountLosses<LeasedReplica>(0, eastCoast, seconds: 43).Lost + " "
                + CountLosses<Replica>(0, eastCoast, seconds: 43).Lost
            """));

    [Fact]
    public async Task FencingListing_OldHolderWritesAfterTheNewOneRecordsItsToken_ChangesNoRow()
    {
        var statements = ReaderSession.ListingOf("06-replication.ipynb", "fencing-why").Split("\n\n");

        Assert.Equal("1 1 0 1 0", await chapter.RunAsync($$"""
            var orders = new SqliteConnection("Data Source=:memory:");
            orders.Open();
            int Execute(string sql, int token)
            {
                using var command = new SqliteCommand(sql, orders);
                command.Parameters.AddWithValue("@id", 1);
                command.Parameters.AddWithValue("@status", $"set with {token}");
                command.Parameters.AddWithValue("@token", token);
                return command.ExecuteNonQuery();
            }

            Execute("CREATE TABLE orders AS SELECT 1 AS id, 'paid' AS status, 0 AS token", 0);
            var (claim, save) = (@"{{statements[0]}}", @"{{statements[1]}}");
            $"{Execute(claim, 33)} {Execute(claim, 34)} {Execute(save, 33)} {Execute(save, 34)} {Execute(claim, 33)}"
            """));
    }

    public sealed class Chapter() : ReaderSession("06-replication.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync(
                "setup", "system", "messages", "replica-state", "replica-timer", "replica-base", "replica",
                "build-shop", "monitor-base", "monitor", "place-order", "count-losses", "careful-monitor",
                "leased-replica");
            await RunAsync(RandomPartitions);
        }
    }
}
