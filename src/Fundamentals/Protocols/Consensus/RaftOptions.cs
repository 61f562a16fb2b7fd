namespace Fundamentals.Consensus;

/// <summary>Settings for <see cref="RaftNode"/>. All nodes in a cluster must use the same settings.</summary>
public sealed record RaftOptions
{
    /// <summary>
    /// Gets the lower bound of the election timeout, which is how long a follower waits to hear from the leader before
    /// it starts an election. Must be positive. Default: 150 ms.
    /// </summary>
    public TimeSpan MinElectionTimeout { get; init => field = Require.Positive(value, nameof(MinElectionTimeout)); } = TimeSpan.FromMilliseconds(150);

    /// <summary>
    /// Gets the upper bound of the election timeout. A node picks a random timeout between the bounds each time it
    /// waits. Must be at least <see cref="MinElectionTimeout"/>. Default: 300 ms.
    /// </summary>
    public TimeSpan MaxElectionTimeout { get; init => field = Require.Positive(value, nameof(MaxElectionTimeout)); } = TimeSpan.FromMilliseconds(300);

    /// <summary>
    /// Gets the time between heartbeats from the leader. Must be positive and less than
    /// <see cref="MinElectionTimeout"/>, ideally much less. Default: 50 ms.
    /// </summary>
    public TimeSpan HeartbeatInterval { get; init => field = Require.Positive(value, nameof(HeartbeatInterval)); } = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// Gets a value indicating whether a node checks that it could win before it starts an election, and ignores vote
    /// requests while it hears from a leader. This stops a rejoining node from disrupting a healthy leader
    /// (dissertation, sections 4.2.3 and 9.6). Default: true.
    /// </summary>
    public bool PreVote { get; init; } = true;

    /// <summary>
    /// Gets a value indicating whether the leader serves reads locally while it holds a lease. Requires
    /// <see cref="PreVote"/> and clock drift within <see cref="MaxDrift"/>. Default: false.
    /// </summary>
    public bool LeaseReads { get; init; }

    /// <summary>
    /// Gets the assumed bound on clock drift, as a fraction from 0 to below 1. Only leases use it. Default: 0.01.
    /// </summary>
    public double MaxDrift { get; init => field = Require.Probability(value, nameof(MaxDrift)); } = 0.01;

    /// <summary>
    /// Gets how many committed entries a node accumulates before it compacts them into a snapshot. Must be at least 1.
    /// Default: 1,000.
    /// </summary>
    public int SnapshotThreshold { get; init => field = Require.AtLeastOne(value, nameof(SnapshotThreshold)); } = 1_000;

    /// <summary>Gets the maximum number of entries per AppendEntries. Must be at least 1. Default: 100.</summary>
    public int MaxEntriesPerMessage { get; init => field = Require.AtLeastOne(value, nameof(MaxEntriesPerMessage)); } = 100;

    /// <summary>Gets the initial members. Other nodes wait to be added. Default: null, meaning all nodes.</summary>
    public IReadOnlyList<string>? Members { get; init; }

    internal static RaftOptions Checked(RaftOptions options)
    {
        Require.That(options.MaxElectionTimeout >= options.MinElectionTimeout, "MaxElectionTimeout must not be less than MinElectionTimeout", options);
        Require.That(options.HeartbeatInterval < options.MinElectionTimeout, "HeartbeatInterval must be less than MinElectionTimeout, or followers will time out on a healthy leader", options);
        Require.That(options.PreVote || !options.LeaseReads, "LeaseReads needs PreVote: a lease is safe only if followers refuse to vote while they hear from the leader", options);
        Require.That(options.Members is null or { Count: > 0 }, "Members must list at least one node, or be null", options);
        return options;
    }
}
