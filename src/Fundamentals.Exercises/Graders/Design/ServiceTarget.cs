using Fundamentals.Exercises.Checking;

namespace Fundamentals.Exercises;

/// <summary>What an exercise asks of a service in one incident. The figures are means over five seeds.</summary>
internal sealed record ServiceTarget(ShopService Service, Never Invariants, ShopIncident Incident, double Availability)
{
    public int FirstSeed { get; init; } = 1701;

    public double? MaxP99Ms { get; init; }

    public double? MaxCost { get; init; }

    /// <summary>Explains an invariant that the run's design omits or violates, or returns null.</summary>
    public static string? FindUnsafe(ServiceRun run, Never required)
    {
        var design = run.Design;
        if ((required & ~design.Invariants) is not Never.None and var omitted)
            return $"{run.Service} must state these invariants too: {omitted}. Leaving one out doesn't make it hold.";
        var advice = (run.WorstViolation?.Kind, design.Replication) switch
        {
            (null, _) => null,
            (Never.ChargeTwice, _) when !design.IdempotencyKey =>
                "Payments get repeated, so the provider needs a way to tell.",
            (Never.ReadStale, _) => "Caches, local replicas and queued writes all allow stale reads.",
            (Never.ChargeWithoutRecord, _) when !design.RecordFirst =>
                "The card is charged before anything durable says so, and then nothing can finish the order."
                + (design.HasQueue ? " A crash can come before the queue has it." : ""),
            (Never.LoseWriteInDisaster or Never.ChargeWithoutRecord, not (ReplicationMode.Raft or ReplicationMode.SyncFailover))
                when run.Incident == ShopIncident.RegionLoss =>
                "The write was confirmed while only Frankfurt had it.",
            (Never.LoseWriteInDisaster, _) when run.Service != ShopService.Stock =>
                "It was waiting in Frankfurt's queue, which was destroyed too.",
            (_, ReplicationMode.AsyncFailover) => "A failover discards the old primary's unreplicated writes.",
            (_, ReplicationMode.MultiLeader) => "Last-writer-wins discards one of two concurrent writes.",
            (Never.Oversell, ReplicationMode.Crdt) =>
                "A CRDT keeps every write, but two regions can each sell the last unit.",
            _ when design.HasQueue && run.Service == ShopService.Stock =>
                "QueueWrites confirms a reservation before the database has checked that a unit is left.",
            _ => $"That happens during ShopIncident.{run.Incident}.",
        };
        return advice is null ? null : $"{run.Service} is unsafe: {run.WorstViolation!.Description}. {advice}";
    }

    public Finding Judge(ServiceDesign design)
    {
        if (design.FindProblem(Service) is { } problem)
            return new("a design that can't run", problem);
        var runs = Enumerable.Range(FirstSeed, 5)
            .Select(seed => ServiceRun.Of(Service, design, Incident, (ulong)seed)).ToList();
        var availability = runs.Average(run => run.Availability);
        var p99Ms = runs.Average(run => run.P99.TotalMilliseconds);
        var cost = runs.Average(run => run.Cost.Total);
        var mistake = runs.Select(run => FindUnsafe(run, Invariants)).FirstOrDefault(found => found is not null);
        if (availability < Availability)
            mistake ??= "Too many requests fail. " + AdviseOnAvailability(design);
        if (p99Ms > MaxP99Ms)
            mistake ??= "The slowest requests take too long. " + AdviseOnLatency(design);
        if (cost > MaxCost)
            mistake ??= "The service costs too much. Compare the parts of ServiceRun.Cost for other protocols.";
        return new(
            $"violations: {ServiceRun.Describe(runs, forbidden: true)}, {availability:0.00%} available, "
                + $"p99 {p99Ms:0} ms, {cost:0} EUR",
            mistake);
    }

    public override string ToString() => $"no violations, at least {Availability:0%} available"
        + (MaxP99Ms is null ? "" : $", p99 at most {MaxP99Ms} ms")
        + (MaxCost is null ? "" : $", at most {MaxCost} EUR");

    private static string AdviseOnLatency(ServiceDesign design) => design.MaxInFlight is null
        ? "They wait in the database's queue, and nothing limits how many requests are in flight."
        : "Keep the database's queue and the backoff short.";

    private string AdviseOnAvailability(ServiceDesign design) => design switch
    {
        { HasCache: false } when Service == ShopService.Feed => "The databases can't serve the feed without a cache.",
        { Reads: ReadFrom.Leader } when Incident != ShopIncident.ReadOnlyLedger =>
            "Every read depends on one database. Could a replica in each region serve them?",
        { Retries: > 0 } when design.Backoff > TimeSpan.Zero =>
            "Your retries and backoff aren't enough. Check whether they outlast the incident, and whether a retry can "
            + "reach a database that is able to serve it.",
        _ => "Give a failed attempt more chances before the deadline, with retries and a backoff.",
    };
}
