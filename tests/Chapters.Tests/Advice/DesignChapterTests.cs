namespace Chapters.Tests.Advice;

/// <summary>Chapter 17's checkout keeps the ledger and the provider in agreement, wherever it crashes.</summary>
[Trait("Runs", "InCi")]
public sealed class DesignChapterTests(DesignChapterTests.Chapter chapter) : IClassFixture<DesignChapterTests.Chapter>
{
    // The run has no randomness, so every crash point stands in for every seed.
    private const string ListOutcomes = """
        string.Join("; ",
            from isDeclined in new[] { false, true }
            from step in Enumerable.Range(1, 4)
            select CheckoutRun.Of(Checkout, step, RecoverPendingOrders, isDeclined))
        """;

    // A stand-in for CheckoutServer whose ledger and provider are nodes that a nemesis can reach.
    private const string FaultyShop = """
        class CallHandler : IStateMachine
        {
            public void Receive(INode node, Message message) => node.Reply(message, ((Func<object>)message.Body)());
        }

        class FaultyShop(Unstaged faults, TimeSpan keyLifetime)
        {
            public Dictionary<string, OrderState> Orders { get; } = [];
            public List<string> Charges { get; } = [];
            readonly Dictionary<string, (bool IsApproved, TimeSpan Expiry)> keys = [];

            public bool Charge(string orderId, string? key, TimeSpan now)
            {
                if (key is not null && keys.TryGetValue(key, out var known) && now < known.Expiry)
                    return known.IsApproved;
                var isApproved = faults.Random.Chance(0.7);
                if (isApproved)
                    Charges.Add(orderId);
                keys[key ?? ""] = (isApproved, now + keyLifetime);
                return isApproved;
            }

            public bool Disagrees(string orderId) => Orders.TryGetValue(orderId, out var status) && status == OrderState.Pending
                || Charges.Count(charged => charged == orderId) != (status == OrderState.Paid ? 1 : 0);
        }

        class FaultyServer(FaultyShop shop, Client client)
        {
            public Task<OrderState> InsertOrderIfMissingAsync(string orderId, OrderState status) =>
                CallAsync<OrderState>("ledger", () => shop.Orders[orderId] = shop.Orders.GetValueOrDefault(orderId, status));
            public Task SetOrderStatusAsync(string orderId, OrderState status) =>
                CallAsync<OrderState>("ledger", () => shop.Orders[orderId] = status);
            public Task<string[]> ListPendingOrdersAsync() => CallAsync<string[]>("ledger", () =>
                shop.Orders.Where(order => order.Value == OrderState.Pending).Select(order => order.Key).ToArray());
            public Task<bool> ChargeCardAsync(string orderId, string? idempotencyKey) =>
                CallAsync<bool>("provider", () => shop.Charge(orderId, idempotencyKey, client.Now));

            // One call in ten is given up at once, as if the server had crashed with the request in flight.
            Task<T> CallAsync<T>(string to, Func<object> call) =>
                client.Call<T>(to, call, client.Random.Chance(0.1) ? 1.Milliseconds : 100.Milliseconds);
        }
        """;

    // Twelve clicks on four orders race with each other and with the job. The chapter's functions are put in front.
    private const string RaceUnderFaults = """
        var shop = new FaultyShop(faults, keyLifetime);
        var sim = new Simulation(faults.Seed, new() { Trace = false, Link = new() { Latency = 10.Milliseconds } });
        sim.AddNode("ledger", new CallHandler());
        sim.AddNode("provider", new CallHandler());
        faults.Inject(sim, ["ledger", "provider"]);
        void Start(string name, TimeSpan at, Func<FaultyServer, Task> handle) => sim.AddClient(name, async client =>
        {
            await client.Delay(at);
            try { await handle(new FaultyServer(shop, client)); }
            catch (TimeoutException) { }
        });
        string[] orderIds = ["a", "b", "c", "d"];
        foreach (var (click, at) in faults.CallTimes(12).Index())
            Start($"click {click}", at, server => Checkout(server, orderIds[click / 3]));
        for (var poll = 0; poll < 30; poll++)
            Start($"job {poll}", poll * 200.Milliseconds, RecoverPendingOrders);
        sim.RunFor(10.Seconds);
        return orderIds.Any(shop.Disagrees);
        """;

    [Fact]
    public async Task Checkout_WithLateRepeatedAndParallelCalls_ChargesOnceIfPaidAndOtherwiseNever() =>
        Assert.Equal("", await FindFailingSeedsAsync(Sweep.Of(500), keyLifetime: "1.Hours"));

    [Fact]
    public async Task Checkout_RepeatedAfterItsKeyHasExpired_FailsAsTheTextWarns()
    {
        Assert.NotEqual("", await FindFailingSeedsAsync(500, keyLifetime: "150.Milliseconds"));
        Assert.Contains("before the key expires", chapter.Source("recovered-why"));
    }

    [Fact]
    public async Task Checkout_WithoutTheIntentRecord_LeavesAChargeWithNoOrder()
    {
        await chapter.RunAsync(chapter.Source("checkout")
            .Replace("await shop.InsertOrderIfMissingAsync(orderId, OrderState.Pending)", "OrderState.Pending", StringComparison.Ordinal)
            .Replace("SetOrderStatusAsync", "InsertOrderIfMissingAsync", StringComparison.Ordinal));

        Assert.Matches("1 charge, no order +1 charge, no order", await chapter.RunAsync(chapter.Source("every-step")));
    }

    [Fact]
    public async Task Checkout_CrashingBeforeAnyStep_ChargesOnceIfPaidAndOtherwiseNever()
    {
        await chapter.RunCellsAsync("checkout");

        Assert.Equal(
            "0 charges, no order; 1 charge, order Paid; 1 charge, order Paid; 1 charge, order Paid; "
            + "0 charges, no order; 0 charges, order Canceled; 0 charges, order Canceled; 0 charges, order Canceled",
            await chapter.RunAsync(ListOutcomes));
    }

    [Fact]
    public async Task Checkout_WithoutTheKeyAsThePromptSays_ChargesTwiceOnlyAfterTheThirdCrash()
    {
        await chapter.RunAsync(chapter.Source("checkout").Replace("idempotencyKey: orderId", "idempotencyKey: null", StringComparison.Ordinal));

        Assert.StartsWith(
            "0 charges, no order; 1 charge, order Paid; 2 charges, order Paid; 1 charge, order Paid;",
            await chapter.RunAsync(ListOutcomes));
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task WholeShop_AfterAnyChoices_ShowsTheTotalsOfTheExercisesScorecard()
    {
        await chapter.RunCellsAsync("replicate", "shop-score");
        var expected = await chapter.RunAsync("""
            var card = Scorecard.Of(ShopDesign.AllLocal with { Payments = ShopDesign.AllRaft.Payments });
            $"Whole shop +{card.Violations} +{card.Availability:0.0%} +{card.Cost.Total:0} EUR"
            """);
        await chapter.RunCellsAsync("whole-shop");

        var shown = await chapter.MoveAsync(("Carts", "CRDT"), ("Stock", "CRDT"), ("Payments", "Raft"), ("Feed", "CRDT"));

        Assert.Matches(expected!, shown.Text);
        Assert.False(shown.IsGoalMet);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task WorstMoment_OfAFeedThatIsAlreadyOverloaded_DoesNotBlameThePartition()
    {
        await chapter.RunCellsAsync("standard");

        Assert.StartsWith("Before Partition: ", await chapter.RunAsync(
            chapter.Source("partition").Replace("ShopService.Stock", "ShopService.Feed", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("status", "FaultKind.Slow", "Invariant broken: a canceled order is charged.")]
    [InlineData("status", "FaultKind.Crash, FaultKind.Partition, FaultKind.PartitionOneWay", "none")]
    [InlineData("void", ".. Enum.GetValues<FaultKind>()", "none")]
    public async Task Order_CanceledAfterATimeout_IsChargedOnlyIfASlowChargeIsNotVoided(
        string onTimeout, string kinds, string failure) => Assert.Equal(failure, await chapter.RunAsync($$"""
            FaultSearch.Run(sim => RunOrder(sim, new("{{onTimeout}}")), new()
            {
                Kinds = [{{kinds}}], Duration = 600.Milliseconds, MeanInterval = 50.Milliseconds,
                MaxFaultDuration = 200.Milliseconds, MaxDuplicateDelay = {{(onTimeout == "void" ? 1 : 0)}}.Seconds,
            }, seeds: {{Sweep.Of(3000, 300)}}).Failure ?? "none"
            """));

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Stock_WhenARegionIsLost_IsSafeOnlyWithRaft()
    {
        await chapter.RunCellsAsync("standard", "replicate");

        Assert.Equal("Raft", await chapter.RunAsync("""
            string.Join(", ", modes.Values.Where(mode =>
                ServiceRun.Of(ShopService.Stock, Replicate(standard, mode), ShopIncident.RegionLoss).Violations == 0))
            """));
    }

    private Task<string?> FindFailingSeedsAsync(int seeds, string keyLifetime) => chapter.RunAsync($$"""
        bool BreaksInvariant(Unstaged faults, TimeSpan keyLifetime)
        {
            {{chapter.Source("checkout").Replace("CheckoutServer", "FaultyServer", StringComparison.Ordinal)}}
            {{RaceUnderFaults}}
        }
        Unstaged.FailingSeeds({{seeds}}, 2.Seconds, faults => BreaksInvariant(faults, {{keyLifetime}}))
        """);

    public sealed class Chapter() : ReaderSession("17-design.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync("setup", "deadline-provider", "deadline-shop", "deadline-draw", "deadline-scenario");
            await RunAsync($"{UnstagedFaults.Cell}\n{FaultyShop}");
        }
    }
}
