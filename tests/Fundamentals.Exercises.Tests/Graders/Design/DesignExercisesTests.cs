using Fundamentals.Simulator;
using static Fundamentals.Exercises.ReplicationMode;

namespace Fundamentals.Exercises.Tests.Design;

public sealed class StockDesignTests() : AnswerTests<Func<ServiceDesign>>(Chapter17.Stock, cases: 2)
{
    private static readonly ServiceDesign Solution = new(Raft, ReadFrom.LocalReplica)
    {
        Invariants = Never.LoseWrite | Never.Oversell,
        Retries = 2,
        Backoff = 100.Milliseconds,
    };

    protected override Answers RightAnswers =>
        [() => Solution, () => Solution with { Replication = SyncFailover, Retries = 5, Backoff = 200.Milliseconds }];

    protected override Replies WrongAnswers =>
    [
        ("returned null", () => null!),
        ("Crdt has no single leader", () => new(Crdt, ReadFrom.Leader)),
        ("must state these invariants too: Oversell", () => Solution with { Invariants = Never.LoseWrite }),
        ("A failover discards", () => Solution with { Replication = AsyncFailover }),
        ("Last-writer-wins discards", () => Solution with { Replication = MultiLeader }),
        ("two regions can each sell", () => Solution with { Replication = Crdt }),
        ("QueueWrites confirms", () => Solution with { Fallback = FallbackMode.QueueWrites }),
        ("allow stale reads", () => Solution with { Invariants = Solution.Invariants | Never.ReadStale }),
        ("more chances", () => Solution with { Retries = 0, Backoff = default }),
        ("Every read depends", () => Solution with { Replication = SingleRegion, Reads = ReadFrom.Leader }),
    ];
}

[Trait("Runs", "InFull")]
public sealed class FeedDesignTests() : AnswerTests<Func<ServiceDesign>>(Chapter17.Feed, cases: 3)
{
    private static readonly ServiceDesign Solution = new(Crdt, ReadFrom.LocalReplica)
    {
        Invariants = Never.LoseWrite,
        CacheTtl = 30.Seconds,
        MaxInFlight = 3,
        Retries = 2,
        Backoff = 50.Milliseconds,
    };

    protected override Answers RightAnswers =>
    [
        () => Solution,
        () => Solution with { Replication = Raft },
        () => Solution with { Replication = SyncFailover, MaxInFlight = 4, Retries = 0, Backoff = default },
    ];

    protected override Replies WrongAnswers =>
    [
        ("without a cache", () => Solution with { CacheTtl = default }),
        ("take too long … nothing limits … ColdCache", () => Solution with { MaxInFlight = null }),
        ("take too long … backoff short", () => Solution with { MaxInFlight = 50 }),
        ("costs too much", () => Solution with { Fallback = FallbackMode.QueueWrites }),
        ("A failover discards", () => Solution with { Replication = AsyncFailover }),
        ("Last-writer-wins discards", () => Solution with { Replication = MultiLeader }),
        ("Every read depends", () => Solution with { Replication = SingleRegion, Reads = ReadFrom.Leader }),
    ];
}

[Trait("Runs", "InCi")]
public sealed class PaymentsDesignTests() : AnswerTests<Func<ServiceDesign>>(Chapter17.Payments, cases: 5)
{
    private static readonly ServiceDesign Solution = ShopDesign.AllRaft.Payments with { Reads = ReadFrom.LocalReplica, Retries = 5 };

    private static readonly ServiceDesign Queued = Solution with { Fallback = FallbackMode.QueueWrites };

    protected override Answers RightAnswers =>
        [() => Solution, () => Solution with { Replication = SyncFailover, Backoff = 200.Milliseconds }];

    protected override Replies WrongAnswers =>
    [
        ("the provider needs a way to tell", () => Solution with { IdempotencyKey = false }),
        ("before anything durable says so", () => Solution with { RecordFirst = false }),
        ("before the queue has it", () => Queued with { Replication = Crdt, RecordFirst = false }),
        ("only Frankfurt had it … RegionLoss", () => Solution with { Replication = Crdt }),
        ("Frankfurt's queue … RegionLoss", () => Queued),
        ("A failover discards … ServerCrashes", () => Solution with { Replication = AsyncFailover }),
        ("more chances", () => Solution with { Retries = 0, Backoff = default }),
    ];
}

[Trait("Runs", "InFull")]
public sealed class WholeShopTests() : AnswerTests<Func<ShopDesign>>(Chapter17.WholeShop, cases: 2)
{
    private static readonly ShopDesign Solution = ShopDesign.AllLocal with
    {
        Stock = ShopDesign.AllRaft.Stock with { Reads = ReadFrom.LocalReplica },
        Payments = ShopDesign.AllRaft.Payments with { Reads = ReadFrom.LocalReplica },
    };

    protected override Answers RightAnswers => [() => Solution];

    protected override Replies WrongAnswers =>
    [
        ("Feed: the design is null", () => Solution with { Feed = null! }),
        ("Stock is unsafe … only Frankfurt had it", () => Solution with { Stock = ShopDesign.OneRegion.Stock }),
        ("Stock is unsafe", () => ShopDesign.AllLocal),
        ("Carts are too slow", () => ShopDesign.AllRaft),
        ("Too many requests fail", () => Solution with { Stock = ShopDesign.AllRaft.Stock, Payments = ShopDesign.AllRaft.Payments }),
        ("feed has no database left", () => Solution with
        {
            Feed = ShopDesign.OneRegion.Feed with { CacheTtl = 1.Hours, Fallback = FallbackMode.ServeStale },
        }),
        ("Carts is unsafe … Last-writer-wins", () => Solution with { Carts = Solution.Carts with { Replication = MultiLeader } }),
        ("Payments is unsafe … before anything durable", () => Solution with { Payments = Solution.Payments with { RecordFirst = false } }),
        ("costs too much", () => Solution with { Carts = Solution.Carts with { Fallback = FallbackMode.QueueWrites } }),
        ("QueueWrites confirms", () => Solution with { Stock = Solution.Stock with { Fallback = FallbackMode.QueueWrites } }),
    ];
}
