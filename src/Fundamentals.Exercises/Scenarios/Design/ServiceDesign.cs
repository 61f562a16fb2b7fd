using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>How one of the shop's services stores its data, and what it does when a call fails.</summary>
/// <param name="Replication">The protocol that the service's database runs.</param>
/// <param name="Reads">Which replica serves reads.</param>
public sealed record ServiceDesign(ReplicationMode Replication, ReadFrom Reads)
{
    /// <summary>Gets what must never happen. The shop's own requirements apply even if they are left out.</summary>
    public Never Invariants { get; init; }

    /// <summary>Gets how long each region caches a read, up to 1 hour. Default: zero, for no cache.</summary>
    public TimeSpan CacheTtl { get; init; }

    /// <summary>Gets the timeout of each call, from 200 ms to 2 s. Default: 500 ms.</summary>
    public TimeSpan Timeout { get; init; } = 500.Milliseconds;

    /// <summary>Gets how often a failed request is retried within its deadline, from 0 to 5. Default: 0.</summary>
    public int Retries { get; init; }

    /// <summary>
    /// Gets the longest wait before the first retry, up to 2 s. It doubles with each retry, and the actual wait is a
    /// random part of it (full jitter). Default: zero.
    /// </summary>
    public TimeSpan Backoff { get; init; }

    /// <summary>
    /// Gets how many requests each region may have in flight to the database, at least 1. An attempt over the limit
    /// fails immediately. Default: null, for no limit.
    /// </summary>
    public int? MaxInFlight { get; init; }

    /// <summary>Gets whether each charge carries its order as an idempotency key. For payments only.</summary>
    public bool IdempotencyKey { get; init; }

    /// <summary>
    /// Gets whether an order is recorded as pending before its card is charged, and a recovery job finishes the orders
    /// that stay pending. For payments only. Default: false, so the card is charged first.
    /// </summary>
    public bool RecordFirst { get; init; }

    /// <summary>Gets what the service does when the last attempt has failed. Default: it returns an error.</summary>
    public FallbackMode Fallback { get; init; }

    internal bool HasCache => CacheTtl > TimeSpan.Zero;

    internal bool HasQueue => Fallback.HasFlag(FallbackMode.QueueWrites);

    internal bool HasLeader => Replication is not (ReplicationMode.MultiLeader or ReplicationMode.Crdt);

    internal bool IsOnlyInFrankfurt => Replication is ReplicationMode.SingleRegion or ReplicationMode.MultiZone;

    internal bool HasMonitor => Replication is ReplicationMode.AsyncFailover or ReplicationMode.SyncFailover;

    /// <summary>Says why the design makes no sense for a service, or returns null if it does.</summary>
    internal string? FindProblem(ShopService service) => (FindBadValue() ?? FindConflict(service)) is { } problem
        ? $"{service}: {problem}"
        : null;

    private string? FindBadValue() => this switch
    {
        _ when !Enum.IsDefined(Replication) || !Enum.IsDefined(Reads) || (uint)Fallback > 3 || (uint)Invariants > 63 =>
            "Replication, Reads, Fallback and Invariants take only the named values of their enums.",
        _ when CacheTtl < TimeSpan.Zero || CacheTtl > 1.Hours => "CacheTtl must be from zero (no cache) to 1 hour.",
        _ when Timeout < 200.Milliseconds || Timeout > ShopModel.Deadline =>
            "Timeout must be from 200 ms, which a call between regions can take, to the customer's deadline of 2 s.",
        _ when Backoff < TimeSpan.Zero || Backoff > ShopModel.Deadline =>
            "Backoff must be from zero to the customer's deadline of 2 s.",
        { Retries: < 0 or > 5 } => $"Retries is {Retries}, but must be from 0 to 5.",
        { MaxInFlight: < 1 } => $"MaxInFlight is {MaxInFlight}, but must be at least 1, or null for no limit.",
        _ => null,
    };

    private string? FindConflict(ShopService service) => this switch
    {
        { HasLeader: false, Reads: ReadFrom.Leader } =>
            $"{Replication} has no single leader to read from. Use ReadFrom.LocalReplica.",
        { IsOnlyInFrankfurt: true, Reads: ReadFrom.LocalReplica } =>
            $"{Replication} has no replicas in the other regions. Use ReadFrom.Leader.",
        { Retries: 0 } when Backoff > TimeSpan.Zero => "Backoff has no effect without retries. Set Retries too.",
        { HasCache: false } when Fallback.HasFlag(FallbackMode.ServeStale) =>
            "ServeStale needs a cache to serve from. Set CacheTtl, or remove that fallback.",
        _ when service != ShopService.Stock && Invariants.HasFlag(Never.Oversell) =>
            "Never.Oversell applies only to Stock. Remove it from Invariants.",
        _ when service == ShopService.Payments => null,
        { IdempotencyKey: true } =>
            "IdempotencyKey applies only to Payments. Remove it, since this service's writes are already idempotent.",
        { RecordFirst: true } => "RecordFirst applies only to Payments. Remove it, since this service calls no provider.",
        _ when (Invariants & (Never.ChargeTwice | Never.ChargeWithoutRecord)) != Never.None =>
            "Invariants about charges apply only to Payments. Remove them from Invariants.",
        _ => null,
    };
}

/// <summary>The protocol that a service's database runs. Most have a replica in every region.</summary>
public enum ReplicationMode
{
    /// <summary>One database, in Frankfurt.</summary>
    SingleRegion,

    /// <summary>A primary that acknowledges writes at once and replicates them 200 ms later, with automatic failover.</summary>
    AsyncFailover,

    /// <summary>A primary that waits for one follower before it acknowledges, with automatic failover.</summary>
    SyncFailover,

    /// <summary>A Raft cluster.</summary>
    Raft,

    /// <summary>Every replica accepts writes, and the last writer wins.</summary>
    MultiLeader,

    /// <summary>Every replica accepts writes, and each value is an OR-Set that merges them.</summary>
    Crdt,

    /// <summary>A Raft cluster in three availability zones of Frankfurt, with no replica in the other regions.</summary>
    MultiZone,
}

/// <summary>Which replica serves a read that the cache can't.</summary>
public enum ReadFrom
{
    /// <summary>The leader or primary, which has every write that was acknowledged and not lost.</summary>
    Leader,

    /// <summary>The replica in the customer's region, which may lag.</summary>
    LocalReplica,
}

/// <summary>What a service does when a request's last attempt has failed. Combine values with <c>|</c>.</summary>
[Flags]
public enum FallbackMode
{
    /// <summary>Returns an error.</summary>
    None = 0,

    /// <summary>Answers a read with the last value that this region cached, even if it has expired.</summary>
    ServeStale = 1,

    /// <summary>Acknowledges a write once the region's durable queue has it, and retries it from there.</summary>
    QueueWrites = 2,
}

/// <summary>Things that must never happen. Combine values with <c>|</c>.</summary>
[Flags]
public enum Never
{
    /// <summary>No invariant.</summary>
    None = 0,

    /// <summary>A read misses a write that was acknowledged before the read began.</summary>
    ReadStale = 1,

    /// <summary>The provider charged an order that no replica of the ledger shows as paid at the end.</summary>
    ChargeWithoutRecord = 2,

    /// <summary>An acknowledged write is in no replica at the end, although none was destroyed.</summary>
    LoseWrite = 4,

    /// <summary>More reservations were confirmed for a product than there are units.</summary>
    Oversell = 8,

    /// <summary>The provider charged an order more than once.</summary>
    ChargeTwice = 16,

    /// <summary>An acknowledged write is in no surviving replica after a region has been destroyed.</summary>
    LoseWriteInDisaster = 32,
}
