namespace Chapters.Tests.Advice;

/// <summary>Chapter 06's short replica, lease and fence keep the guarantees that the text claims for them.</summary>
[Trait("Runs", "InCi")]
public sealed class ReplicationChapterTests(ReplicationChapterTests.Chapter chapter)
    : IClassFixture<ReplicationChapterTests.Chapter>
{
    private const string OnlyTheMonitor = "\"Monitor\"";
    private const string EveryNode = "\"East 2\", \"West\", \"Monitor\"";

    // Each seed picks a different length for the partition, and different times for the orders.
    private const string RandomPartitions = """
        Simulation Untraced() => new(1, new() { Trace = false, CallTimeout = 0.2.Seconds, Link = new() { InOrder = true } });

        string[] replicas = ["East 1", "East 2", "West"];

        void CutOff(Shop run, string[] side, double seconds) => new FaultSchedule(new ScheduledFault(
            Fault.Partition(side, replicas.Append("Monitor").Except(side)), 1.1.Seconds, seconds.Seconds)).Install(run.Sim);

        // The order is named "{customer}'s {replica}".
        void PlaceOrder(Shop run, string customer, double atMs, Func<string?> findReplica) => run.Sim.At(atMs.Milliseconds, () =>
        {
            if (findReplica() is { } replica)
                run.Sim.AddClient(customer, at: replica, 0.Seconds, app => run.PlaceOrder(app, replica));
        });

        int CountBadRuns<TReplica>(int syncFollowers, string[] cutOff, Func<Shop, bool> isBad, bool isCareful = false)
            where TReplica : ReplicaBase, new() => Enumerable.Range(1, 60).Count(seed =>
        {
            var (random, monitor) = (new Random(seed), isCareful ? new CarefulMonitor() : new ShopMonitor());
            var run = BuildShop<TReplica>(Untraced(), syncFollowers, monitor);
            CutOff(run, cutOff, seconds: 3 * random.NextDouble());
            for (var i = 0; i < 40; i++)
            {
                var isEast = i % 2 == 0;
                PlaceOrder(run, $"{i}", 4500 * random.NextDouble(), () => isEast ? "East 1" : monitor.Primary);
            }
            run.Sim.RunUntil(6.Seconds);
            return isBad(run);
        });

        bool LosesAnOrder(Shop run) => run.HasLostAnOrder();

        bool HasSplitBrain(Shop run) =>
            run.Confirmed.SkipWhile(order => order.EndsWith("East 1")).Any(order => order.EndsWith("East 1"));
        """;

    // The recommended setup: a zone for each replica, with the monitor in West's, as in the chapter.
    private const string RecommendedSetup = """
        string RunWithZoneCutOff<TReplica>(string[] zone, ShopMonitor monitor, int ordersPerSecond)
            where TReplica : ReplicaBase, new()
        {
            var run = BuildShop<TReplica>(Untraced(), syncFollowers: 1, monitor);
            CutOff(run, zone, seconds: 4);
            for (var i = 0; i < 2 * ordersPerSecond; i++)
            {
                PlaceOrder(run, $"early {i}", 1000 + 1000.0 * i / ordersPerSecond, () => "East 1");
                PlaceOrder(run, $"late {i}", 3000 + 1000.0 * i / ordersPerSecond,
                    () => monitor.Primary ?? "East 1");
            }
            run.Sim.RunUntil(7.Seconds);
            var isOpen = run.Confirmed.Count(order => order.StartsWith("late")) == 2 * ordersPerSecond;
            return $"{(run.HasLostAnOrder() ? "loses orders" : "loses nothing")}, {(isOpen ? "open" : "closed")}";
        }

        bool LeasesOverlap(double primaryDrift)
        {
            var run = BuildShop<LeasedReplica>(Untraced(), syncFollowers: 0, new ShopMonitor());
            run.Sim.Faults.Drift("East 1", primaryDrift);
            CutOff(run, eastCoast, seconds: 4);
            run.Sim.RunWhile(() => CountLeases(run) < 2 && run.Sim.Now < 5.Seconds);
            return CountLeases(run) > 1;
        }

        // The primary writes a timestamp every second, and West's newest one is checked every second.
        bool Alerts(int thresholdMs, int stallMs, int ordersPerSecond, int stallAtMs, int checkAtMs)
        {
            var run = BuildShop<Replica>(Untraced(), syncFollowers: 0, new ShopMonitor());
            run.Sim.AddClient("writer", at: "East 1", 0.Seconds, async app =>
            {
                for (var i = 0; ; i++, await app.Delay(1.Seconds / (1 + ordersPerSecond)))
                    app.Send("East 1", new Order(i % (1 + ordersPerSecond) == 0 ? $"{app.Now}" : "lamp"));
            });
            if (stallMs > 0)
                run.Sim.At(stallAtMs.Milliseconds, () => run.Sim.Faults.Hold("East 1", "West"));
            run.Sim.At((stallAtMs + stallMs).Milliseconds, run.Sim.Faults.Release);
            return Enumerable.Range(1, 7).Any(second =>
            {
                run.Sim.RunUntil(second.Seconds + checkAtMs.Milliseconds);
                var writtenAt = TimeSpan.Parse(run.Replicas["West"].Log.Last(item => item != "lamp"));
                return run.Sim.Now - writtenAt > thresholdMs.Milliseconds;
            });
        }

        string HowOftenAlerts(int thresholdMs, int stallMs)
        {
            var alerts = from rate in new[] { 0, 49 }
                         from stallAtMs in new[] { 2000, 2100, 2500, 2990 }
                         from checkAtMs in new[] { 10, 250, 500, 990 }
                         select Alerts(thresholdMs, stallMs, rate, stallAtMs, checkAtMs);
            return alerts.Distinct().ToList() switch { [true] => "always", [false] => "never", _ => "sometimes" };
        }
        """;

    private const string UnstagedRuns = """
        // Customers order from any replica. A late duplicate of the log would break the text's assumption that it
        // arrives in order, so only the monitor's messages are duplicated.
        Shop StartUnstaged<TReplica>(Unstaged faults, int syncFollowers, ShopMonitor monitor, params FaultKind[] except)
            where TReplica : ReplicaBase, new()
        {
            var run = BuildShop<TReplica>(Untraced(), syncFollowers, monitor);
            faults.Inject(run.Sim, [.. replicas, "Monitor"], [FaultKind.Duplicate, .. except]);
            run.Sim.Faults.Duplicate("Monitor", faults.Random.Pick([1, 20, 150, 1500]).Milliseconds);
            foreach (var (i, at) in faults.CallTimes(60).Index())
                PlaceOrder(run, $"{i}", at.TotalMilliseconds, () => faults.Random.Pick(["East 1", .. replicas]));
            return run;
        }

        bool FailoversLoseAnOrder(Unstaged faults, ShopMonitor monitor)
        {
            var run = StartUnstaged<Replica>(faults, syncFollowers: 1, monitor);
            run.Sim.RunWhile(() => !run.HasLostAnOrder() && run.Sim.Now < 13.Seconds);
            return run.HasLostAnOrder();
        }

        bool StaysDown(Unstaged faults, ShopMonitor monitor)
        {
            var run = StartUnstaged<LeasedReplica>(faults, syncFollowers: 1, monitor);
            PlaceOrder(run, "afterward", atMs: 14_000, () => monitor.Primary);
            run.Sim.RunUntil(15.Seconds);
            return !run.Confirmed.Exists(order => order.StartsWith("afterward"));
        }

        // The text asks for a monotonic clock, so the clocks drift but don't step.
        bool ReplacedPrimaryConfirms<TReplica>(Unstaged faults) where TReplica : ReplicaBase, new()
        {
            var run = StartUnstaged<TReplica>(faults, syncFollowers: 0, new ShopMonitor(), FaultKind.Skew);
            var (newestEpoch, hasConfirmed) = (1, false);
            run.Sim.Network.Install(message =>
            {
                if (message.Body is Promote promote)
                    newestEpoch = promote.Epoch;
                if (message.Body is "Confirmed")
                    hasConfirmed |= run.Replicas[message.From].Epoch < newestEpoch;
                return null;
            });
            run.Sim.RunUntil(13.Seconds);
            return hasConfirmed;
        }

        // Workers compete for the lock, and each status that they save is unique.
        bool EarlierHolderOverwrites(Unstaged faults, OrderTable table)
        {
            var sim = new Simulation(faults.Seed, new() { Trace = false });
            sim.AddNode("Lock", new LockService(leaseLength));
            sim.AddNode("Database", table);
            faults.Inject(sim, ["Lock", "Database"]);
            foreach (var (i, at) in faults.CallTimes(30).Index())
            {
                var pause = faults.Random.Next(3000).Milliseconds;
                sim.At(at, () => sim.AddClient($"{i}", async worker =>
                {
                    try { await SetOrderStatus(worker, $"{i}", pause); }
                    catch (TimeoutException) { } // The lock was taken.
                }));
            }
            var tokens = new Dictionary<string, int> { [table.Status] = 0 };
            sim.Network.Install(message =>
            {
                if (message.Body is Save save)
                    tokens[save.Status] = save.Token;
                return null;
            });
            for (var held = 0; sim.Step(); held = tokens[table.Status])
            {
                if (tokens[table.Status] < held)
                    return true;
            }
            return false;
        }

        bool HandoffFails(Unstaged faults)
        {
            var sim = new Simulation(faults.Seed, new() { Trace = false });
            var (owner, standIn) = (new CartNode(), new CartNode());
            sim.AddNode("B", owner);
            sim.AddNode("D", standIn);
            sim.AddClient("Ann", ann => ann.Call("D", new Put("lamp", "B")));
            sim.RunFor(10.Milliseconds);
            faults.Inject(sim, ["B", "D"]);
            sim.RunFor(15.Seconds);
            return owner.DescribeState().Value is not "lamp" || standIn.DescribeState().Value is not null;
        }

        bool RootsMisjudge(Unstaged faults)
        {
            string[] Draw() => [.. Enumerable.Range(0, faults.Random.Next(4)).Select(_ => faults.Random.Pick(["a", "b"]))];
            var (one, other) = (Draw(), Draw());
            return HashOf(one) == HashOf(other) != one.SequenceEqual(other);
        }
        """;

    // Section 4's last design, and that design without each of the two lines that the text points out.
    private const string SearchedFailovers = """
        class LongestLogMonitor : CarefulMonitor
        {
            protected override void PromoteOneOf(List<LogStatus> responses) =>
                base.PromoteOneOf(responses.ConvertAll(log => log with { LogEpoch = 1 }));
        }

        // After a poll, it goes on following the old primary until it hears from the new one.
        class UnfencedReplica : Replica
        {
            protected override void OnReplicate(string primary, Replicate message)
            {
                var polledEpoch = Epoch;
                if (!IsPrimary)
                    Epoch = LogEpoch;
                base.OnReplicate(primary, message);
                Epoch = Math.Max(Epoch, polledEpoch);
            }
        }

        // The search would rarely get as far as a second failover by itself, so a partition causes the first.
        Shop RunFailover<TReplica>(Simulation sim, ShopMonitor monitor, params string[] cutFromEast1)
            where TReplica : ReplicaBase, new()
        {
            var run = BuildShop<TReplica>(sim, syncFollowers: 1, monitor);
            IDisposable? partition = null;
            if (cutFromEast1 is not [])
                sim.At(100.Milliseconds, () => partition = sim.Faults.Partition(["East 1"], cutFromEast1));
            sim.At(2.5.Seconds, () => partition?.Dispose());
            AddCustomer("Ann", atMs: 200, () => "East 1");
            AddCustomer("Mei", atMs: 1300, () => "East 1");
            AddCustomer("Bob", atMs: 1600, () => monitor.Primary ?? "West");
            sim.Never("a confirmed order is lost", run.HasLostAnOrder);
            sim.RunFor(5.Seconds);
            return run;

            void AddCustomer(string name, int atMs, Func<string> findReplica) =>
                sim.AddUser(name, after: atMs.Milliseconds, async user =>
                {
                    if (await user.Call<string>(findReplica(), new Order(name)) == "Confirmed")
                        run.Confirmed.Add(name);
                });
        }

        string SearchFailovers<TReplica>(Func<ShopMonitor> createMonitor, params string[] cutFromEast1)
            where TReplica : ReplicaBase, new()
        {
            var search = FaultSearch.Run(sim => { RunFailover<TReplica>(sim, createMonitor(), cutFromEast1); });
            return search.Failure ?? "nothing is lost";
        }
        """;

    [Theory]
    [InlineData("")]
    [InlineData(EveryNode)]
    [InlineData(OnlyTheMonitor)]
    public async Task LastDesign_UnderTheSearch_LosesNothing(string cutFromEast1) => Assert.Equal(
        "nothing is lost",
        await chapter.RunAsync($"SearchFailovers<Replica>(() => new CarefulMonitor(), [{cutFromEast1}])"));

    [Theory]
    [InlineData("Replica", "ShopMonitor", "")]
    [InlineData("Replica", "LongestLogMonitor", EveryNode)]
    [InlineData("UnfencedReplica", "CarefulMonitor", OnlyTheMonitor)]
    public async Task LastDesign_WithoutARule_LosesAnOrder(string replica, string monitor, string cutFromEast1) =>
        Assert.Contains(
            "a confirmed order is lost",
            await chapter.RunAsync($"SearchFailovers<{replica}>(() => new {monitor}(), [{cutFromEast1}])"));

    // East 1 comes back with two unconfirmed orders, just after its successor has confirmed Bob's and crashed.
    [Theory]
    [InlineData("CarefulMonitor", "Bob's book")]
    [InlineData("LongestLogMonitor", "Ann's lamp, Mei's rug")]
    public async Task SecondFailover_OldPrimaryHasTheLongestLog_KeepsBobsOrderOnlyByEpoch(string monitor, string log) =>
        Assert.Equal(log, await chapter.RunAsync($$"""
            var twice = BuildShop<LeasedReplica>(Untraced(), syncFollowers: 1, new {{monitor}}());
            twice.Sim.At(1100.Milliseconds, () => twice.Sim.Faults.Isolate("East 1"));
            twice.Sim.AddClient("Ann", at: "East 1", 1200.Milliseconds, app => twice.PlaceOrder(app, "lamp"));
            twice.Sim.AddClient("Mei", at: "East 1", 1300.Milliseconds, app => twice.PlaceOrder(app, "rug"));
            twice.Sim.AddClient("Bob", at: "West", 2600.Milliseconds, app => twice.PlaceOrder(app, "book"));
            twice.Sim.At(3.Seconds, () => twice.Sim.Faults.Crash("West"));
            twice.Sim.At(3.5.Seconds, twice.Sim.Faults.Heal);
            twice.Sim.RunFor(7.Seconds);
            string.Join(", ", twice.NewestLog)
            """));

    [Theory]
    [InlineData("faults => FailoversLoseAnOrder(faults, new CarefulMonitor())")]
    [InlineData("faults => StaysDown(faults, new CarefulMonitor())")]
    [InlineData("faults => StaysDown(faults, new ShopMonitor())")]
    [InlineData("ReplacedPrimaryConfirms<LeasedReplica>")]
    [InlineData("faults => EarlierHolderOverwrites(faults, new FencedOrderTable())")]
    [InlineData("HandoffFails")]
    [InlineData("RootsMisjudge")]
    public async Task UnstagedFaults_BreakNoGuarantee(string breaksGuarantee) =>
        Assert.Equal("", await FailingSeedsAsync(Sweep.Of(200, 20), breaksGuarantee));

    [Theory]
    [InlineData("faults => FailoversLoseAnOrder(faults, new ShopMonitor())")]
    [InlineData("ReplacedPrimaryConfirms<Replica>")]
    [InlineData("faults => EarlierHolderOverwrites(faults, new OrderTable())")]
    [Trait("Runs", "InFull")]
    public async Task UnstagedFaults_WithoutTheChaptersRemedy_BreakTheGuarantee(string breaksGuarantee) =>
        Assert.NotEqual("", await FailingSeedsAsync(500, breaksGuarantee));

    [Theory]
    [InlineData("""<Replica>(["East 1"], new CarefulMonitor()""", "loses nothing, open")]
    [InlineData("""<Replica>(["East 2"], new CarefulMonitor()""", "loses nothing, open")]
    [InlineData("<Replica>(westCoast, new CarefulMonitor()", "loses nothing, open")]
    [InlineData("""<LeasedReplica>(["East 1"], new CarefulMonitor()""", "loses nothing, open")]
    [InlineData("<LeasedReplica>(westCoast, new CarefulMonitor()", "loses nothing, closed")]
    [InlineData("<Replica>(westCoast, new ShopMonitor()", "loses orders, closed")]
    public async Task ThreeZones_OneIsCutOff_LoseNothingIfTheFailoverHearsFromTwo(string setup, string expected)
    {
        foreach (var ordersPerSecond in (int[])[1, 100])
            Assert.Equal(expected, await chapter.RunAsync($"RunWithZoneCutOff{setup}, {ordersPerSecond})"));
    }

    [Theory]
    [InlineData("-0.15", "False")]
    [InlineData("-0.4", "True")]
    public async Task LeaseMargin_PrimarysClockRunsSlow_CoversOnlyAModestDrift(string drift, string overlaps) =>
        Assert.Equal(overlaps, await chapter.RunAsync($"LeasesOverlap({drift}).ToString()"));

    [Theory]
    [InlineData(2000, 3000, "always")]
    [InlineData(2000, 0, "never")]
    [InlineData(1000, 0, "sometimes")]
    [InlineData(5000, 3000, "never")]
    public async Task StalenessAlert_IdleOrBusy_SeesOnlyTheStallAtTwoSeconds(int thresholdMs, int stallMs, string fires) =>
        Assert.Equal(fires, await chapter.RunAsync($"HowOftenAlerts({thresholdMs}, {stallMs})"));

    // West then responds to two polls at once.
    [Fact]
    public async Task CarefulMonitor_WestPausesDuringThePartition_LosesNothing() =>
        Assert.Equal("100 False", await chapter.RunAsync("""
            var paused = BuildShop<Replica>(Untraced(), syncFollowers: 1, new CarefulMonitor());
            CutOff(paused, eastCoast, seconds: 10);
            new FaultSchedule(new ScheduledFault(Fault.Pause("West"), 5.Seconds, 150.Milliseconds)).Install(paused.Sim);
            for (var i = 0; i < 100; i++)
                PlaceOrder(paused, $"order {i}", 1150 + 100 * i, () => "East 1");
            paused.Sim.RunUntil(13.Seconds);
            $"{paused.Confirmed.Count} {LosesAnOrder(paused)}"
            """));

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

    [Theory]
    [InlineData("the east coast", "0.5 s", 0, false)]
    [InlineData("only the West replica", "2 s", 0, false)]
    [InlineData("only East 1", "2 s", 2, true)]
    public async Task Comparison_InAnotherPartition_CountsTheDesignsThatLoseOrders(
        string cutOff, string duration, int losingDesigns, bool isGoalMet)
    {
        await chapter.RunCellsAsync("coast-cut-off");

        var shown = await chapter.MoveAsync(("Cut off", cutOff), ("Duration", duration));

        Assert.StartsWith($"Confirmed orders are lost in {losingDesigns} of 5 designs", shown.Text);
        Assert.Equal(isGoalMet, shown.IsGoalMet);
    }

    [Fact]
    public async Task Follower_GivenALateCopyOfAShorterLog_KeepsTheConfirmedOrder() =>
        Assert.Equal("lamp", await chapter.RunAsync("""
            var late = new Simulation(seed: 1, latency: 1.Milliseconds, timeout: 200.Milliseconds);
            var lateShop = BuildShop<LeasedReplica>(late, syncFollowers: 1, new CarefulMonitor());
            late.At(900.Milliseconds, () => late.Faults.Duplicate("East 1", 150.Milliseconds));
            late.At(1050.Milliseconds, () => late.Faults.EndAll());
            late.AddClient("Ann", at: "East 1", 1100.Milliseconds, app => lateShop.PlaceOrder(app, "lamp"));
            late.At(1200.Milliseconds, () => late.Faults.Crash("East 1"));
            late.RunFor(7.Seconds);
            string.Join(", ", lateShop.NewestLog.Intersect(lateShop.Confirmed)).Replace("Ann's ", "")
            """));

    [Fact]
    public async Task Comparison_InALongerPartition_LosesMoreOnlyWithoutALease() => Assert.Matches(
        "Asynchronous, east, 200 lost.*With a lease, east, 9 lost",
        await chapter.RunAsync(chapter.Source("coast-cut-off").Edit("10], start: 10", "20], start: 20")));

    [Fact]
    public async Task FencingListing_OldHolderWritesAfterTheNewOneRecordsItsToken_ChangesNoRow()
    {
        var statements = ReaderSession.ListingOf("06-replication.ipynb", "fencing-why").Split("\n\n");

        Assert.Equal("1 1 0 1 0", await chapter.RunAsync($$"""
            var orders = new SqliteConnection("Data Source=:memory:");
            orders.Open();
            int Execute(string sql, int token, int id = 1)
            {
                using var command = new SqliteCommand(sql, orders);
                command.Parameters.AddWithValue("@id", id);
                command.Parameters.AddWithValue("@status", $"set with {token}");
                command.Parameters.AddWithValue("@token", token);
                return command.ExecuteNonQuery();
            }

            Execute("CREATE TABLE orders AS SELECT 1 AS id, 'paid' AS status, 0 AS token", 0);
            Execute("INSERT INTO orders VALUES (2, 'paid', 0)", 0);
            var (claim, save) = (@"{{statements[0]}}", @"{{statements[1]}}");
            $"{Execute(claim, 33)} {Execute(claim, 34)} {Execute(save, 33)} {Execute(save, 34)} {Execute(claim, 33)}"
            """));

        // Another order's lock has lower tokens, and its holder repeats a claim whose response was lost.
        Assert.Equal("1 1 1", await chapter.RunAsync("""
            $"{Execute(claim, 5, id: 2)} {Execute(claim, 5, id: 2)} {Execute(save, 5, id: 2)}"
            """));
    }

    // The faults of the solution to "break the failover", against the repair that it describes.
    [Theory]
    [InlineData("false", "1 True")]
    [InlineData("true", "1 False")]
    public async Task ConfirmingAlone_WhenAWarningIsLost_NeedsTheMonitorsResponse(string waits, string expected)
    {
        var solution = ReaderSession.SourceOf("solutions/06-replication.ipynb", "break-solution");

        var result = await chapter.RunAsync($$"""
            {{solution.Split("Chapter06.")[0]}}
            class WarningReplica : LeasedReplica, IStateMachine
            {
                public new void Receive(INode node, Message message)
                {
                    var waitsForMonitor = {{waits}};
                    var mustWarn = SyncFollowers > 0 && Log is not [] && CountFollowersWith(Log.Length) == 0;
                    if (mustWarn)
                        node.Send("Monitor", "followers are behind");
                    if (waitsForMonitor ? message.Body is "recorded" : mustWarn)
                        SyncFollowers = 0;
                    base.Receive(node, message);
                }
            }
            class WarnedMonitor : CarefulMonitor, IStateMachine
            {
                public new void Receive(INode node, Message message)
                {
                    if (message.Body is "followers are behind" && message.From == Primary)
                    {
                        Replicas = [Primary];
                        node.Send(Primary, "recorded");
                    }
                    base.Receive(node, message);
                }
            }
            var patient = new Simulation(seed: 1, latency: 1.Milliseconds, timeout: 2.Seconds);
            var alone = BuildShop<WarningReplica>(patient, syncFollowers: 1, new WarnedMonitor());
            patient.Network.Install(message =>
                message.Body is "followers are behind" && patient.Now < 1.2.Seconds
                    ? DeliveryDecision.Drop("lost")
                    : null);
            AddFaults(patient);
            PlaceOrder(alone, "Ann", atMs: 1000, () => "East 1");
            patient.RunFor(8.Seconds);
            $"{alone.Confirmed.Count} {alone.HasLostAnOrder()}"
            """);

        Assert.Equal(expected, result);
    }

    [Fact]
    public async Task Lease_CheckedAgainAfterThePause_IsNotGreen()
    {
        const string Write = "worker.Send(";
        const string Check = "if (worker.Now >= leaseExpiry) return \"gives up\";";
        await chapter.RunAsync(chapter.Source("set-status").Edit(Write, Check + Write));

        var verdict = await chapter.JudgeAsync(chapter.Source("unfenced"), "pause-length");

        await chapter.RunCellsAsync("set-status", "unfenced");
        Assert.Equal("breakable", verdict);
    }

    private Task<string?> FailingSeedsAsync(int seeds, string breaksGuarantee) =>
        chapter.RunAsync($"Unstaged.FailingSeeds({seeds}, 10.Seconds, {breaksGuarantee})");

    public sealed class Chapter() : ReaderSession("06-replication.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync(
                "setup", "replica-base", "replica", "async-order", "monitor", "draw-failover",
                "leased-replica", "lease-picture", "careful-monitor", "coast-cut-off", "lock-service",
                "set-status", "draw-workers", "unfenced", "fenced", "cart-messages", "cart-node", "merkle-hash");
            await RunAsync(string.Join('\n', UnstagedFaults.Cell, RandomPartitions, RecommendedSetup, UnstagedRuns));
            await RunAsync(SearchedFailovers);
        }
    }
}
