using Fundamentals.Exercises.Checking;

namespace Fundamentals.Exercises;

/// <summary>Exercises 17.1 to 17.4: designs that must meet targets on seeds that the chapter doesn't use.</summary>
internal static class DesignExercises
{
    private const Never PaymentInvariants = Never.ChargeTwice | Never.ChargeWithoutRecord | Never.LoseWrite;

    public static Exercise<Func<ServiceDesign>, ServiceTarget, Finding> Stock() => Create(
        "17.1",
        "Stock that survives a partition",
        [
            "Which requests have to reach the leader, and which could Frankfurt answer while it is cut off?",
            "Only reservations need the leader. Replicate them before acknowledging, read locally, and retry "
                + "a couple of times, which is enough to outlast an election.",
            "Use Raft with ReadFrom.LocalReplica, 2 retries and a backoff of 100 ms, and no fallback.",
        ],
        "Reservations go through one leader, and everything else stays in the region.",
        new(ShopService.Stock, Never.LoseWrite | Never.Oversell, ShopIncident.Partition, Availability: 0.96),
        new(ShopService.Stock, Never.LoseWrite | Never.Oversell, ShopIncident.PacketLoss, Availability: 0.96));

    public static Exercise<Func<ServiceDesign>, ServiceTarget, Finding> Feed() => Create(
        "17.2",
        "A feed that survives a cold cache",
        [
            "How many databases could share the misses, and how long does a query wait behind the others?",
            "Local reads spread the misses over three replicas. A limit on requests in flight keeps their queues "
                + "short, and a retry after a backoff gives a rejected request another chance.",
            "Use Crdt with ReadFrom.LocalReplica, a CacheTtl of 30 s, MaxInFlight = 3 and 2 retries with a backoff "
                + "of 50 ms.",
        ],
        "The replicas add capacity, and the limit keeps the queue short while the cache refills.",
        new(ShopService.Feed, Never.LoseWrite, ShopIncident.NormalDay, Availability: 0.98) { MaxCost = 500 },
        new(ShopService.Feed, Never.LoseWrite, ShopIncident.ColdCache, Availability: 0.98) { MaxP99Ms = 200 },
        // Reviews are rare, so these seeds are chosen to have some that a failover or last-writer-wins would lose.
        new(ShopService.Feed, Never.LoseWrite, ShopIncident.Partition, Availability: 0.98) { FirstSeed = 1717 });

    public static Exercise<Func<ServiceDesign>, ServiceTarget, Finding> Payments() => Create(
        "17.3",
        "Charge once and record it",
        [
            "What must be stored, and in how many regions, before it is safe to charge the card?",
            "Record the intent first, on a ledger that waits for a second region, and send a key. A queue in one region "
                + "can't keep that promise, so ride out the incidents with retries instead.",
            "Use Raft with ReadFrom.LocalReplica, RecordFirst, IdempotencyKey, 5 retries with a backoff of 100 ms, and "
                + "no fallback.",
        ],
        "No card is charged until two regions know about the order, and the key makes finishing it harmless.",
        new(ShopService.Payments, PaymentInvariants, ShopIncident.ServerCrashes, Availability: 0.9),
        new(ShopService.Payments, PaymentInvariants, ShopIncident.Partition, Availability: 0.9),
        new(ShopService.Payments, PaymentInvariants, ShopIncident.RegionLoss, Availability: 0.9),
        new(ShopService.Payments, PaymentInvariants, ShopIncident.ReadOnlyLedger, Availability: 0.9),
        new(ShopService.Payments, PaymentInvariants, ShopIncident.PacketLoss, Availability: 0.9));

    public static Exercise<Func<ShopDesign>, ulong, Finding> WholeShop() => new(
        "17.4",
        "The whole shop",
        nudge: "Which two services must wait for a second region before they confirm a write? Must their reads wait too?",
        idea: "Stock and payments must, and the other two can work locally. Then let those two read locally, so that a "
            + "region which can't reach the leader still answers reads.",
        nearly: "Start from ShopDesign.AllLocal, and take Stock and Payments from AllRaft, each with "
            + "Reads = ReadFrom.LocalReplica.")
    {
        Cases = [1701, 1702],
        Describe = seed => $"Scorecard.Of(your design, seed: {seed})",
        Ask = (answer, seed, _) => answer() is { } design ? JudgeShop(design, seed) : null,
        Right = _ => new("no violations, at least 97.5% available, cart p99 at most 20 ms, at most 1400 EUR"),
        WhenSolved = "Your shop pays for coordination only where an invariant needs it.",
    };

    private static Exercise<Func<ServiceDesign>, ServiceTarget, Finding> Create(
        string id, string title, string[] hints, string whenSolved, params ServiceTarget[] targets) =>
        new(id, title, hints[0], hints[1], hints[2])
        {
            Cases = targets,
            Describe = target => $"ShopIncident.{target.Incident}, seeds {target.FirstSeed} to {target.FirstSeed + 4}",
            Ask = (answer, target, _) => answer() is { } design ? target.Judge(design) : null,
            Right = target => new($"{target}"),
            WhenSolved = whenSolved,
        };

    private static Finding JudgeShop(ShopDesign design, ulong seed)
    {
        if (Scorecard.FindProblem(design) is { } problem)
            return new("a design that can't run", problem);
        var card = Scorecard.Of(design, seed);
        var mistake = card.AllRuns.Select(run => ServiceTarget.FindUnsafe(run, ShopDesign.RequiredOf(run.Service)))
            .FirstOrDefault(found => found is not null);
        var cartP99Ms = card[ShopService.Carts, ShopIncident.NormalDay].P99.TotalMilliseconds;
        mistake ??= card switch
        {
            _ when cartP99Ms > 20 => "Carts are too slow. Does any of their invariants need a trip to another region?",
            { Availability: < 0.975 } when design.Feed.IsOnlyInFrankfurt =>
                "Too many requests fail. The feed has no database left once Frankfurt is destroyed, and a cache only "
                + "postpones that outage. Give it a replica in another region.",
            { Availability: < 0.975 } => "Too many requests fail. ByIncident() shows where. Could reads stay in their "
                + "region, and does every service retry?",
            { Cost.Total: > 1400 } => "The shop costs too much. Which queues, caches or monitors could it do without?",
            _ => null,
        };
        return new(
            $"violations: {ServiceRun.Describe(card.AllRuns, forbidden: true)}, {card.Availability:0.00%} available, "
                + $"cart p99 {cartP99Ms:0} ms, {card.Cost}",
            mistake);
    }
}
