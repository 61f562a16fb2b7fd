using Fundamentals.Simulator;
using static Fundamentals.Exercises.ReplicationMode;
using static Fundamentals.Exercises.ShopIncident;
using static Fundamentals.Exercises.ShopService;

namespace Fundamentals.Exercises.Tests.Design;

public sealed class ServiceRunTests
{
    private static readonly ServiceDesign Basic = new(SingleRegion, ReadFrom.Leader);

    [Theory]
    [InlineData("London", "Washington DC")]
    [InlineData("Washington DC", "London")]
    public void OfPartition_OnRaft_RefusesOnlyTheRegionThatIsCutOff(string cutOff, string other)
    {
        var run = ServiceRun.OfPartition(ShopService.Stock, ShopDesign.AllRaft.Stock!, cutOff);

        Assert.Equal(0, run.SuccessRateIn(cutOff).Min(rate => rate.Fraction));
        Assert.Equal(1, run.SuccessRateIn("Frankfurt", other).Min(rate => rate.Fraction));
    }

    [Fact]
    public void Of_DesignThatMakesNoSense_SaysWhichServiceAndWhy()
    {
        (ServiceDesign Design, string Says)[] cases =
        [
            (new(MultiLeader, ReadFrom.Leader), "MultiLeader has no single leader"),
            (new(SingleRegion, ReadFrom.LocalReplica), "SingleRegion has no replicas"),
            (new((ReplicationMode)9, ReadFrom.Leader), "Replication, Reads, Fallback and Invariants"),
            (Basic with { Backoff = 1.Seconds }, "Backoff has no effect"),
            (Basic with { Backoff = -1.Seconds }, "Backoff must be"),
            (Basic with { Fallback = FallbackMode.ServeStale }, "ServeStale needs a cache"),
            (Basic with { IdempotencyKey = true }, "IdempotencyKey applies only to Payments"),
            (Basic with { RecordFirst = true }, "RecordFirst applies only to Payments"),
            (new(MultiZone, ReadFrom.LocalReplica), "MultiZone has no replicas"),
            (Basic with { Invariants = Never.Oversell }, "Never.Oversell applies only to Stock"),
            (Basic with { Invariants = Never.ChargeTwice }, "Invariants about charges"),
            (Basic with { Retries = 6 }, "Retries is 6"),
            (Basic with { MaxInFlight = 0 }, "MaxInFlight is 0"),
            (Basic with { Timeout = 199.Milliseconds }, "Timeout must be"),
            (Basic with { CacheTtl = TimeSpan.MaxValue }, "CacheTtl must be"),
        ];

        Assert.All(cases, one => Assert.StartsWith(
            $"Carts: {one.Says}",
            Assert.Throws<ArgumentException>(() => ServiceRun.Of(Carts, one.Design, NormalDay)).Message));
    }

    [Theory]
    [Trait("Runs", "InFull")]
    [InlineData(Carts)]
    [InlineData(Stock)]
    [InlineData(Payments)]
    [InlineData(Feed)]
    public void Of_AnyOneChoiceChanged_ChangesWhatCustomersSee(ShopService service)
    {
        var basis = new ServiceDesign(Raft, ReadFrom.Leader) { Retries = 1, CacheTtl = 200.Milliseconds };
        basis = service == Feed ? basis with { CacheTtl = 4.Seconds } : basis;
        ServiceDesign[] designs =
        [
            basis,
            basis with { Replication = SingleRegion },
            basis with { Replication = AsyncFailover },
            basis with { Replication = SyncFailover },
            basis with { Reads = ReadFrom.LocalReplica },
            basis with { Reads = ReadFrom.LocalReplica, Replication = Crdt },
            basis with { CacheTtl = 30.Seconds },
            basis with { Timeout = 900.Milliseconds },
            basis with { Retries = 3 },
            basis with { Backoff = 500.Milliseconds },
            basis with { MaxInFlight = 1 },
            basis with { Fallback = FallbackMode.QueueWrites },
        ];

        Assert.Distinct(designs.Select(design => ServiceRun.Of(service, design, Partition))
            .Select(run => $"{run} {run.Latencies.Sum(latency => latency.Ticks)}"));
    }

    [Fact]
    public void Of_ServeStale_TradesErrorsForStaleReads()
    {
        var cached = Basic with { CacheTtl = 200.Milliseconds };

        var failing = ServiceRun.Of(Stock, cached, Partition);
        var serving = ServiceRun.Of(Stock, cached with { Fallback = FallbackMode.ServeStale }, Partition);

        Assert.True(serving.Availability > failing.Availability);
        Assert.True(serving.Count(Never.ReadStale) > failing.Count(Never.ReadStale));
    }

    [Theory]
    [InlineData(SingleRegion)]
    [InlineData(SyncFailover)]
    [InlineData(Raft)]
    [InlineData(MultiZone)]
    public void Of_StockOnASafeProtocol_NeverLosesOrOversells(ReplicationMode replication) => Assert.All(
        from seed in Enumerable.Range(1, Sweep.Of(50))
        from incident in new[] { Partition, PacketLoss, ServerCrashes }
        select ServiceRun.Of(Stock, new(replication, ReadFrom.Leader) { Retries = 2 }, incident, (ulong)seed),
        run => Assert.Equal(0, run.Violations));

    [Theory]
    [InlineData(SyncFailover)]
    [InlineData(Raft)]
    public void Of_PaymentsRecordedFirstInTwoRegions_AreSafeInEveryIncident(ReplicationMode replication) => Assert.All(
        from seed in Enumerable.Range(1, Sweep.Of(30))
        from incident in Enum.GetValues<ShopIncident>()
        select ServiceRun.Of(Payments, ShopDesign.AllRaft.Payments with { Replication = replication }, incident, (ulong)seed),
        run => Assert.Equal(0, run.Violations));

    [Fact]
    public void Of_QueueInsteadOfRecordingFirst_SurvivesAReadOnlyLedgerButNoCrashOrDisaster()
    {
        var queued = ShopDesign.AllRaft.Payments with { RecordFirst = false, Fallback = FallbackMode.QueueWrites };
        for (var seed = 1UL; seed <= (ulong)Sweep.Of(30); seed++)
        {
            Assert.Equal(0, ServiceRun.Of(Payments, queued, ReadOnlyLedger, seed).Violations);
            Assert.NotEqual(0, ServiceRun.Of(Payments, queued, ServerCrashes, seed).Count(Never.ChargeWithoutRecord));
        }

        Assert.NotEqual(0, ServiceRun.Of(Payments, queued, RegionLoss).Count(Never.LoseWriteInDisaster));
    }

    // Without the early return, this run charges one order twice.
    [Fact]
    public void Of_RecordFirstWithoutAKey_DoesNotChargeAnOrderThatIsAlreadyPaid() => Assert.Equal(
        0,
        ServiceRun.Of(Payments, new(Raft, ReadFrom.Leader) { Retries = 2, RecordFirst = true }, Partition, seed: 2)
            .Count(Never.ChargeTwice));

    [Fact]
    public void Of_RegionLoss_SparesOnlyProtocolsThatWaitForASecondRegion() => Assert.Equal(
        [SyncFailover, Raft],
        Enum.GetValues<ReplicationMode>().Where(replication => Enumerable.Range(1, Sweep.Of(20)).All(seed =>
            ServiceRun.Of(Carts, PlainDesignOf(replication), RegionLoss, (ulong)seed).Count(Never.LoseWriteInDisaster) == 0)));

    [Fact]
    public void Of_AnAsynchronousLeaderThatCrashes_UsuallyLosesAConfirmedWrite()
    {
        var seeds = Sweep.Of(50);

        var lossyRuns = Enumerable.Range(1, seeds).Count(seed =>
            ServiceRun.Of(Carts, PlainDesignOf(AsyncFailover), ServerCrashes, (ulong)seed).Count(Never.LoseWrite) > 0);

        Assert.InRange(lossyRuns, (seeds / 2) + 1, seeds);
    }

    [Theory]
    [InlineData(SingleRegion)]
    [InlineData(MultiZone)]
    public void Of_RegionLossThatLeavesNoReplica_IsAnOutageHoweverLongTheCacheLasts(ReplicationMode replication)
    {
        var feed = PlainDesignOf(replication) with { CacheTtl = 1.Hours, Fallback = FallbackMode.ServeStale };

        var run = ServiceRun.Of(Feed, feed, RegionLoss);

        Assert.Equal([0], run.SuccessRate.Where(point => point.Second >= 8).Select(point => point.Fraction).Distinct());
    }

    [Fact]
    public void Of_ColdCacheAndReadOnlyLedger_BreakTheFirstDraftButNotItsFixes()
    {
        var draft = new ServiceDesign(AsyncFailover, ReadFrom.Leader) { Retries = 2 };
        var feed = draft with { CacheTtl = 30.Seconds };
        var (limited, keyed) = (feed with { MaxInFlight = 3 }, draft with { IdempotencyKey = true });
        for (var seed = 1UL; seed <= (ulong)Sweep.Of(30); seed++)
        {
            Assert.InRange(ServiceRun.Of(Feed, feed, ColdCache, seed).SuccessRate[^1].Fraction, 0, 0.4);
            Assert.Equal(1, ServiceRun.Of(Feed, limited, ColdCache, seed).SuccessRate[^1].Fraction);
            Assert.NotEqual(0, ServiceRun.Of(Payments, draft, ReadOnlyLedger, seed).Count(Never.ChargeTwice));
            Assert.Equal(0, ServiceRun.Of(Payments, keyed, ReadOnlyLedger, seed).Count(Never.ChargeTwice));
        }
    }

    [Fact]
    public void Cost_OfOneRegion_IsMeteredFromTheRequests()
    {
        var requests = Deployment.Run(Carts, Basic, NormalDay, seed: 1).Requests;
        const double runsPerMonth = 30 * 24 * 3600 / 12.0;

        var cost = ServiceRun.Of(Carts, Basic, NormalDay).Cost;

        Assert.Equal(100, cost.Machines);
        Assert.Equal(220, ServiceRun.Of(Carts, Basic with { Fallback = FallbackMode.QueueWrites }, NormalDay).Cost.Machines);

        // A call is two envelopes and one record.
        var bytes = requests.Count(one => one.Region > 0) * ((2 * 158) + 1000);
        Assert.Equal(0.02 * bytes * runsPerMonth / 1e9, cost.Traffic, tolerance: 0.02);
        Assert.Equal(0.40 * requests.Count * 0.002 / 3600 * runsPerMonth, cost.DatabaseWork, tolerance: 1e-6);
    }

    [Fact]
    public void DrawWorstMoment_OfALostReservation_ShowsWhatEachReplicaHeld() => Assert.Matches(
        @"(?s)including (#\d+).*on 1 of 3 replicas.*never heard of reservation \1.*lacks reservation \1.*One sale too many",
        ServiceRun.Of(Stock, new(AsyncFailover, ReadFrom.Leader), Partition).DrawWorstMoment().AltText);

    [Fact]
    public void DrawWorstMoment_OfACrdtThatOversells_CountsEverySaleThatTheSellerLacks() => Assert.Matches(
        @"(?s)has 12 copies.*One sale too many.*lon-db: 11 sold.*the 2 sales that lon-db hasn't seen",
        ServiceRun.Of(Stock, new(Crdt, ReadFrom.LocalReplica) { Retries = 2 }, Partition).DrawWorstMoment().AltText);

    [Fact]
    public void DrawWorstMoment_AfterAFailover_ShowsOnlyOneLeader() => Assert.Matches(
        @"(?s)\(1\)[^\n]*fra-db: leader.*\(2\)[^\n]*fra-db: lease expired[^;]*; lon-db: leader",
        ServiceRun.Of(Stock, new(AsyncFailover, ReadFrom.Leader), Partition).DrawWorstMoment().AltText);

    [Fact]
    public void DrawWorstMoment_OfARegionLoss_ShowsThePaymentUntilItsReplicaIsDestroyed() => Assert.Matches(
        @"(?s)\(1\)[^\n]*fra-db: paid.*\(2\)[^\n]*lon-db: empty; was-db: empty; fra-db: destroyed, down",
        ServiceRun.Of(Payments, ShopDesign.AllLocal.Payments, RegionLoss).DrawWorstMoment().AltText);

    [Fact]
    public void RequestsIn_StockOnACrdt_MarksEachSaleThatOversells()
    {
        var run = ServiceRun.Of(Stock, ShopDesign.AllLocal.Stock, Partition);

        var marked = run.RequestsIn("Frankfurt", "London", "Washington DC").Where(request => request.IsViolation).ToList();

        Assert.NotEmpty(marked);
        Assert.Equal(run.Count(Never.Oversell), marked.Count(request => request.IsServed));
    }

    [Fact]
    public void SuccessRateIn_APartition_ShowsWhichSideIsServed()
    {
        static double InSeventhSecond(ReplicationMode mode, string city) =>
            ServiceRun.Of(Stock, PlainDesignOf(mode), Partition).SuccessRateIn(city).Single(point => point.Second == 6).Fraction;

        Assert.Equal((1, 0), (InSeventhSecond(SingleRegion, "Frankfurt"), InSeventhSecond(SingleRegion, "London")));
        Assert.Equal((0, 1), (InSeventhSecond(Raft, "Frankfurt"), InSeventhSecond(Raft, "London")));
        Assert.Throws<ArgumentException>(() => InSeventhSecond(Raft, "Paris"));
    }

    [Fact]
    public void SuccessRateIn_APartition_NeedsTwoRetriesForTheElectionAndMoreOnlyWhereItIsCutOff()
    {
        static double Served(int retries, int second, params string[] cities) => Enumerable.Range(1, Sweep.Of(20, 4)).Average(seed =>
            ServiceRun.Of(Stock, ShopDesign.AllRaft.Stock with { Reads = ReadFrom.LocalReplica, Retries = retries }, Partition, (ulong)seed)
                .SuccessRateIn(cities).Single(point => point.Second == second).Fraction);

        Assert.InRange(Served(retries: 2, second: 5, "London", "Washington DC"), 0.9, 1);
        Assert.InRange(Served(retries: 5, second: 6, "Frankfurt") - Served(retries: 2, second: 6, "Frankfurt"), 0.15, 1);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public void WorstMoment_OfAnyDesign_DrawsItsRequest() => Assert.All(Sweep.RowsOf(
        from service in Enum.GetValues<ShopService>()
        from replication in Enum.GetValues<ReplicationMode>()
        from incident in Enum.GetValues<ShopIncident>()
        from isDegraded in new[] { false, true }
        let plain = PlainDesignOf(replication)
        let degraded = plain with
        {
            Invariants = Never.ReadStale,
            CacheTtl = 5.Seconds,
            MaxInFlight = 1,
            Fallback = FallbackMode.QueueWrites | FallbackMode.ServeStale,
        }
        select (service, incident, Design: isDegraded ? degraded : plain)),
        one =>
        {
            var run = ServiceRun.Of(one.service, one.Design, one.incident);
            Assert.Contains("A customer in ", run.DrawWorstMoment().AltText);
        });

    private static ServiceDesign PlainDesignOf(ReplicationMode replication) =>
        new(replication, replication is MultiLeader or Crdt ? ReadFrom.LocalReplica : ReadFrom.Leader);
}
