namespace Chapters.Tests.Advice;

/// <summary>Chapter 16's retry loop, coordinator and snapshot store keep the guarantees that the text claims.</summary>
[Trait("Runs", "InCi")]
public sealed class TransactionChapterTests(TransactionChapterTests.Chapter chapter)
    : IClassFixture<TransactionChapterTests.Chapter>
{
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

    // With a lost or repeated message, a copy may be taken without a sale. The text names that assumption.
    [Theory]
    [InlineData("", "sold + stock > 8 || stock < 0")]
    [InlineData(", [.. lossy, FaultKind.Duplicate]", "sold + stock != 8 || stock < 0")]
    public async Task BuyAndBuyAtomically_UnderUnstagedFaults_NeverOversell(string except, string isBroken) =>
        Assert.Empty(await chapter.RunAsync($$"""
            Unstaged.FailingSeeds({{Sweep.Of(300, 20)}}, 200.Milliseconds, faults =>
            {
                var sim = new Simulation(faults.Seed, new() { Trace = false });
                using var sqlite = CreateBooksTable(copies: 8);
                sim.AddDurableService("Database", db => BookDatabase(db, sqlite));
                sim.AddNode("bystander", new Participant(true)); // The faults need two nodes.
                var sold = 0;
                foreach (var (i, start) in faults.CallTimes(12).Index())
                {
                    sim.AddClient($"customer {i}", async app =>
                    {
                        await app.Delay(start);
                        var sale = i % 3 == 0 ? BuyAtomically(new(app), default) : Buy(new(app), default);
                        try { if (await sale == "bought") sold++; }
                        catch (TimeoutException) { }
                    });
                }
                faults.Inject(sim, ["Database", "bystander"]{{except}});
                sim.Run();
                var stock = sim.StateOf<Book>("Database").Stock;
                return {{isBroken}};
            })
            """) ?? "");

    [Fact]
    public async Task CommitOrder_UnderUnstagedFaults_EndsTheSameInBothDatabases()
    {
        await chapter.RunCellsAsync("coordinator", "recovery");

        Assert.Empty(await chapter.RunAsync($$"""
            Unstaged.FailingSeeds({{Sweep.Of(2000, 200)}}, 200.Milliseconds, faults =>
            {
                var sim = new Simulation(faults.Seed, new() { Link = new() { Latency = 10.Milliseconds }, Trace = false });
                var canPay = faults.Seed % 5 != 0;
                var (stock, wallet) = (new Participant(true), new Participant(canPay));
                sim.AddNode("Stock", stock);
                sim.AddNode("Wallets", wallet);
                sim.AddNode("Coordinator", new Coordinator(CommitOrder, RecoverAfterCrash));
                faults.Inject(sim, ["Coordinator", .. databases]);
                sim.RunUntil(10.Seconds);
                return (stock.State, wallet.State, canPay)
                    is not (("aborted", "aborted", _) or ("committed", "committed", true));
            })
            """) ?? "");
    }

    // The text names the assumption that a global entry isn't lost.
    [Theory]
    [InlineData("", "false")]
    [InlineData(", lossy", "true")]
    [Trait("Runs", "InFull")]
    public async Task OrderShard_UnderUnstagedFaults_EventuallyFindsEverySavedOrder(string except, string useGlobalIndex) =>
        Assert.Empty(await chapter.RunAsync($$"""
            Unstaged.FailingSeeds({{Sweep.Of(200, 20)}}, 200.Milliseconds, faults =>
            {
                var (sim, isMissing) = (new Simulation(faults.Seed, new() { Trace = false }), false);
                var shards = ModuloPartitioner.Of(["a", "b", "c"]);
                sim.AddNodes(shards.Nodes, _ => new OrderShard(shards));
                foreach (var (i, start) in faults.CallTimes(10).Index())
                {
                    sim.AddClient($"customer {i}", async app =>
                    {
                        await app.Delay(start);
                        try { await app.Call(shards.NodeFor(app.Name), new PlaceOrder($"book {i}")); }
                        catch (TimeoutException) { return; }
                        await app.Delay(1.Seconds);
                        var shard = shards.NodeFor({{useGlobalIndex}} ? $"book {i}" : app.Name);
                        if (!await app.Call<bool>(shard, new HasOrders($"book {i}", {{useGlobalIndex}})))
                            isMissing = true;
                    });
                }
                faults.Inject(sim, shards.Nodes{{except}});
                sim.Run();
                return isMissing;
            })
            """) ?? "");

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
    [InlineData("stale-retry", "book with { Version = current.Version }", "current", "Bob → Database: save 1 if v2")]
    [InlineData("commit-run", "true", "false", "prepared, locked from 10 ms; aborted from")]
    [InlineData("read-skew-run", "Isolation.ReadCommitted", "Isolation.Snapshot", "Report reads gift = 50 from its snapshot")]
    [InlineData("dirty-cycle", "Isolation.ReadUncommitted", "Isolation.ReadCommitted", "Write skew")]
    [InlineData("dirty-cycle", "Isolation.ReadUncommitted", "Isolation.Serializable", "no cycle to draw")]
    [InlineData("give-up-run", "abortsWhenInDoubt: true", "abortsWhenInDoubt: false", "logs abort")]
    public async Task Cell_ChangedAsThePromptSays_ShowsTheAnswer(string cell, string before, string after, string expected) =>
        Assert.Contains(expected, await chapter.RunAsync(Change(cell, before, after)));

    [Theory]
    [InlineData("stockSeenByBob - 1", "bob.Read(\"stock\") - 1", "Non-repeatable read|Read skew")]
    [InlineData("stockSeenByAnn - 1", "stockSeenByAnn", "No lost update")]
    public async Task TwoOrders_EditedSoThatNoSaleIsLost_ReportNoOverwrite(string before, string after, string title)
    {
        var text = await chapter.RunAsync(
            Change("lost-run", before, after).Edit("RunTwoOrders", "RunEditedOrders"));

        Assert.Matches($"^({title}) at read committed", text);
        Assert.DoesNotContain("overwrites", text);
    }

    [Fact]
    public async Task Payments_AtTheSerializableLevel_AbortThePhoneForItsRead() => Assert.Contains(
        "aborts Phone and discards its writes, because Laptop has set cash",
        await chapter.RunAsync("TransactionTimeline.Of(RunTwoPayments(Isolation.Serializable))"));

    // No two of these baskets share two books, so only all three together can form a cycle.
    [Theory]
    [InlineData("in basket)", "2")]
    [InlineData("in basket.Order(StringComparer.Ordinal))", "3")]
    public async Task BuyBasket_WithThreeCustomersInARing_CommitsAllOnlyIfSorted(string loop, string commits) =>
        Assert.Equal(commits, await chapter.RunAsync($$"""
            {{Change("basket", "in basket)", loop)}}
            var ring = new Simulation(seed: 1, latency: 5.Milliseconds, timeout: 1.Seconds);
            AddRows(ring, "row Dune", "row Emma", "row Kim");
            foreach (var basket in new[] { "Dune Emma", "Emma Kim", "Kim Dune" })
                ring.AddUser(basket, customer => BuyBasket(new(customer), basket.Split(' ')));
            ring.Run();
            Count(ring, "commits")
            """));

    // In Czech, "ch" is a letter that comes after "h".
    [Fact]
    public async Task BuyBasket_ForCustomersInTwoCultures_CommitsBothOnlyWithTheAnswersOrder()
    {
        var answer = chapter.Source("deadlock-answer").Split("Loop over `")[1].Split('`')[0];

        Assert.Equal(("1", "2"), (await CountCommitsAsync("basket.Order()"), await CountCommitsAsync(answer)));

        Task<string?> CountCommitsAsync(string titles) => chapter.RunAsync($$"""
            {{Change("basket", "in basket)", $"in {titles})")}}
            var abroad = new Simulation(seed: 1, latency: 5.Milliseconds, timeout: 1.Seconds);
            AddRows(abroad, "row Chocolat", "row Dune");
            foreach (var culture in new[] { "en-US", "cs-CZ" })
            {
                abroad.AddUser(culture, async customer =>
                {
                    System.Globalization.CultureInfo.CurrentCulture = new(culture);
                    return await BuyBasket(new(customer), ["Dune", "Chocolat"]);
                });
            }
            abroad.Run();
            Count(abroad, "commits")
            """);
    }

    [Fact]
    public async Task FlashSale_WithTheStubsRetryKeptInTheSolution_StillPasses()
    {
        const string save = """app.Call<bool>("store", new SaveBook(sold))""";
        var trySave = chapter.Source("ex4-stub").Split("\n\n")[1];
        var solution = ReaderSession.SourceOf("solutions/16-transactions.ipynb", "ex4-solution");

        Assert.Contains("Your design survived", await chapter.RunAsync(
            $"{trySave}\n{solution.Edit(save, "TrySave(app, sold)")}"));
    }

    private string Change(string cell, string before, string after) =>
        chapter.Source(cell).Edit(before, after);

    public sealed class Chapter() : ReaderSession("16-transactions.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync(
                "setup", "lost-run", "payments", "write-skew-run", "sale-results", "occ-run", "rush", "race",
                "stale-retry", "draw-locks", "rush-totals", "participant", "coordinator", "order", "dirty-run",
                "read-skew-run", "mvcc", "levels", "hot-run", "lost-cycle", "explore");
            await RunAsync($"""
                {Source("shard")}
                {UnstagedFaults.Cell}
                FaultKind[] lossy = [FaultKind.Partition, FaultKind.PartitionOneWay, FaultKind.Isolate, FaultKind.Crash];
                """);
        }
    }
}
