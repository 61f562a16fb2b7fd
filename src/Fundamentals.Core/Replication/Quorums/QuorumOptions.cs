namespace Fundamentals.Replication;

/// <summary>
/// Settings for a quorum store. The default is a plain quorum with N = 3 and R = W = 2. Read repair, sloppy quorums
/// and anti-entropy are off by default, so that an experiment can show one mechanism at a time.
/// </summary>
public sealed record QuorumOptions
{
    private readonly int? _readQuorum;
    private readonly int? _writeQuorum;

    /// <summary>
    /// Gets settings that make the store linearizable: a write queries a read quorum before choosing its version, and a
    /// read writes its result back before responding. Both rules are required. While they are on, a replica refuses any
    /// change that would break linearizability, such as raising N without R and W, which are 2.
    /// </summary>
    public static QuorumOptions Linearizable { get; } = new()
    {
        ReadQuorum = 2,
        WriteQuorum = 2,
        ConflictResolution = ConflictRule.LamportClock,
        VersionFromQuorum = true,
        ReadRepair = ReadRepair.Blocking,
        IsFromLinearizable = true,
    };

    /// <summary>Gets N, the number of replicas of each key, from 1 to the number of nodes. Default: 3.</summary>
    public int ReplicationFactor { get; init; } = 3;

    /// <summary>
    /// Gets R, the number of replicas that must respond to a read, from 1 to N. A request can override it. Default: a
    /// majority of N.
    /// </summary>
    public int ReadQuorum { get => _readQuorum ?? Majority; init => _readQuorum = value; }

    /// <summary>
    /// Gets W, the number of replicas that must acknowledge a write, from 1 to N. A request can override it. Default:
    /// a majority of N.
    /// </summary>
    public int WriteQuorum { get => _writeQuorum ?? Majority; init => _writeQuorum = value; }

    /// <summary>Gets how conflicting versions are resolved. Default: last write wins, by wall clock.</summary>
    public ConflictRule ConflictResolution { get; init; } = ConflictRule.PhysicalClock;

    /// <summary>
    /// Gets a value indicating whether a write first queries R replicas and picks a version higher than theirs. This
    /// costs an extra round trip and requires a Lamport or hybrid logical clock. Default: false.
    /// </summary>
    public bool VersionFromQuorum { get; init; }

    /// <summary>Gets whether and when a read updates the stale replicas it finds. Default: no read repair.</summary>
    public ReadRepair ReadRepair { get; init; }

    /// <summary>
    /// Gets a value indicating whether the next nodes on the ring substitute for unresponsive replicas and deliver
    /// their writes later (hinted handoff). It has no effect unless there are more than N nodes. Default: false.
    /// </summary>
    public bool SloppyQuorum { get; init; }

    /// <summary>
    /// Gets how long a coordinator waits for a replica before it tries the next node in the preference list. Must be
    /// positive, and less than <see cref="Timeout"/>. Default: 50 ms.
    /// </summary>
    public TimeSpan StandInAfter { get; init => field = Require.Positive(value, nameof(StandInAfter)); } = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// Gets the time between attempts to deliver hints. Must be positive, or null to disable delivery. Attempts
    /// continue while the replica is unreachable, which keeps RunUntilIdle from returning. Default: 200 ms.
    /// </summary>
    public TimeSpan? HintedHandoffInterval { get; init => field = Require.Positive(value, nameof(HintedHandoffInterval)); } = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// Gets how long a coordinator waits for each quorum before it fails the request. Must be positive.
    /// Default: 300 ms.
    /// </summary>
    public TimeSpan Timeout { get; init => field = Require.Positive(value, nameof(Timeout)); } = TimeSpan.FromMilliseconds(300);

    /// <summary>
    /// Gets how often each node compares its data with a random peer. Must be positive. Anti-entropy never stops, so
    /// use RunFor instead of RunUntilIdle. Default: null (disabled).
    /// </summary>
    public TimeSpan? AntiEntropyInterval { get; init => field = Require.Positive(value, nameof(AntiEntropyInterval)); }

    /// <summary>
    /// Gets how long after a delete its tombstone is purged, by each node's clock. A replica that is unreachable for
    /// longer can bring the deleted value back. Must be positive. Default: null (never).
    /// </summary>
    public TimeSpan? TombstonesKeptFor { get; init => field = Require.Positive(value, nameof(TombstonesKeptFor)); }

    /// <summary>Gets the settings of the hash ring that places keys when there are more than N nodes.</summary>
    public RingOptions Ring { get; init => field = value ?? throw new ArgumentNullException(nameof(value)); } = RingOptions.Default;

    internal bool PurgesTombstones => TombstonesKeptFor < TimeSpan.MaxValue;

    private bool IsFromLinearizable { get; init; }

    private int Majority => (ReplicationFactor / 2) + 1;

    /// <summary>Throws unless the options are valid for a store with this many nodes.</summary>
    internal static QuorumOptions Checked(QuorumOptions options, int nodes)
    {
        var (n, r, w) = (options.ReplicationFactor, options.ReadQuorum, options.WriteQuorum);
        Require.That(n >= 1 && n <= nodes, $"ReplicationFactor (N) must be from 1 to the number of nodes, {nodes}", options);
        Require.That(r >= 1 && r <= n, $"ReadQuorum (R) must be from 1 to N = {n}", options);
        Require.That(w >= 1 && w <= n, $"WriteQuorum (W) must be from 1 to N = {n}", options);
        Require.That(Enum.IsDefined(options.ConflictResolution), "ConflictResolution must be a defined ConflictRule value", options);
        Require.That(Enum.IsDefined(options.ReadRepair), "ReadRepair must be None, Asynchronous or Blocking", options);
        Require.That(
            !options.VersionFromQuorum || options.ConflictResolution is ConflictRule.LamportClock or ConflictRule.HybridLogicalClock,
            "VersionFromQuorum requires ConflictResolution to be LamportClock or HybridLogicalClock",
            options);
        var triesOtherNodes = options.SloppyQuorum || options.ConflictResolution is ConflictRule.Siblings;
        Require.That(
            !triesOtherNodes || nodes == n || options.StandInAfter < options.Timeout,
            "StandInAfter must be less than Timeout, or a request fails before it tries another node",
            options);
        if (options is { IsFromLinearizable: true, VersionFromQuorum: true, ReadRepair: ReadRepair.Blocking })
            options.RequireLinearizable(nodes);
        return options;
    }

    private void RequireLinearizable(int nodes)
    {
        Forbid(ReadQuorum + WriteQuorum <= ReplicationFactor, "R + W ≤ N, so raise ReadQuorum or WriteQuorum");
        Forbid(SloppyQuorum && nodes > ReplicationFactor, "SloppyQuorum, because VersionFromQuorum can miss a write");
        Forbid(PurgesTombstones, "TombstonesKeptFor, because a deleted value can come back");

        void Forbid(bool isSet, string setting) => Require.That(
            !isSet,
            $"Linearizable doesn't hold with {setting}. For a weaker store, start from new QuorumOptions()",
            this);
    }
}

/// <summary>
/// How a quorum store resolves conflicting versions: last write wins by one of three clocks, or siblings.
/// </summary>
public enum ConflictRule
{
    /// <summary>
    /// Last write wins, by the coordinator's wall clock, as in Cassandra. Clock skew can lose acknowledged writes.
    /// </summary>
    PhysicalClock,

    /// <summary>
    /// Last write wins, by a hybrid logical clock, which stays ahead of every version that the coordinator has seen. A
    /// coordinator with a slow clock can still lose its write to an earlier one that it hasn't seen.
    /// </summary>
    HybridLogicalClock,

    /// <summary>
    /// Last write wins, by a Lamport clock, which ignores real time. If neither coordinator has seen the other's write,
    /// the one with the higher counter wins, even if it wrote first.
    /// </summary>
    LamportClock,

    /// <summary>
    /// Concurrent writes are kept as siblings, using dotted version vectors as in Riak. A write replaces only the
    /// versions that its client has read, so a client resolves a conflict by reading all siblings and writing back.
    /// </summary>
    Siblings,
}

/// <summary>Whether and when a read updates stale replicas (DeCandia et al., "Dynamo", SOSP 2007, section 5).</summary>
public enum ReadRepair
{
    /// <summary>No read repair. A stale replica stays stale until a write, a hint or anti-entropy updates it.</summary>
    None,

    /// <summary>
    /// The coordinator responds first, keeps collecting responses from the other replicas, and then sends the newest
    /// version to the stale ones.
    /// </summary>
    Asynchronous,

    /// <summary>
    /// The coordinator responds only once W replicas have the result, as in Cassandra, so with R + W &gt; N no later
    /// read returns anything older. This costs a round trip unless W replicas already returned it. It is the write-back
    /// of Attiya, Bar-Noy and Dolev, "Sharing Memory Robustly in Message-Passing Systems" (JACM 42(1), 1995).
    /// </summary>
    Blocking,
}
