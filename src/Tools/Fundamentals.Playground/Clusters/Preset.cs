namespace Fundamentals.Playground.Clusters;

/// <summary>A configuration that resembles a real system.</summary>
/// <param name="Id">Its name in links, and the anchor of its heading in docs/playground.md.</param>
/// <param name="Family">The kind of system.</param>
/// <param name="Title">Its name in the menu.</param>
/// <param name="Resembles">The real configuration that it models.</param>
/// <param name="Differs">Where the resemblance ends.</param>
/// <param name="Create">Creates the cluster.</param>
/// <param name="Quorum">The initial N, R and W, or null if the system has none.</param>
internal sealed record Preset(
    string Id,
    string Family,
    string Title,
    string Resembles,
    string Differs,
    Func<Setup, Cluster> Create,
    QuorumSizes? Quorum = null)
{
    private const string PrimaryBackup = "Primary-backup";
    private const string Leaderless = "Leaderless quorums";

    public static Preset ReadReplicas { get; } = new(
        "read-replicas", PrimaryBackup, "Read replicas",
        "PostgreSQL with asynchronous standbys that serve reads. The primary acknowledges a write before any "
        + "follower has it.",
        "Followers here forward writes to the primary, while a PostgreSQL standby rejects them. There's no failover.",
        _ => new PrimaryCluster(new PrimaryOptions()));

    public static Preset RedisFailover { get; } = new(
        "redis-failover", PrimaryBackup, "Redis failover",
        "Redis with Sentinel. Replication is asynchronous, a monitor promotes a follower when the primary goes "
        + "silent, and by default an isolated primary keeps accepting writes.",
        "Sentinel runs as several monitors that vote, and Redis replicas reject writes instead of forwarding them. "
        + "Nodes here keep all their data when they crash.",
        _ => new PrimaryCluster(new PrimaryOptions { FailoverMonitor = Cluster.Monitor, EnforceLease = false }));

    public static Preset SynchronousStandby { get; } = new(
        "synchronous-standby", PrimaryBackup, "Synchronous standby",
        "PostgreSQL with one synchronous standby and a failover manager. A write waits for one follower, and the "
        + "primary stops serving when its lease expires.",
        "PostgreSQL waits for the standby without a time limit, while this primary returns an error. The monitor "
        + "here is a single node.",
        _ => new PrimaryCluster(new PrimaryOptions { FailoverMonitor = Cluster.Monitor, SyncFollowers = 1 }));

    public static Preset CassandraOne { get; } = new(
        "cassandra-one", Leaderless, "Cassandra ONE",
        "Cassandra at consistency level ONE. Any node coordinates a request, one replica's response is enough, and "
        + "the latest timestamp wins.",
        "There's no hinted handoff or repair here, so a replica that misses a write stays stale until the next one. "
        + "The clocks are perfect.",
        setup => new QuorumCluster(setup.Quorum!, ReadRepair.None),
        new QuorumSizes(3, 1, 1));

    public static Preset CassandraQuorum { get; } = new(
        "cassandra-quorum", Leaderless, "Cassandra QUORUM",
        "Cassandra at consistency level QUORUM, with its default blocking read repair.",
        "This coordinator asks every replica for the value, while Cassandra asks just enough of them and compares "
        + "digests. There's no hinted handoff, and the clocks are perfect.",
        setup => new QuorumCluster(setup.Quorum!, ReadRepair.Blocking),
        new QuorumSizes(3, 2, 2));

    public static Preset PlainQuorum { get; } = new(
        "plain-quorum", Leaderless, "Plain quorum",
        "Cassandra at QUORUM on a table with read_repair = 'NONE'. Reads return the newest version they find and "
        + "don't write it back.",
        "There's no hinted handoff or anti-entropy, and the clocks are perfect.",
        setup => new QuorumCluster(setup.Quorum!, ReadRepair.None),
        new QuorumSizes(3, 2, 2));

    public static Preset Etcd { get; } = new(
        "etcd", "Raft", "etcd",
        "A five-node etcd cluster. It runs Raft with pre-vote, a leader steps down when it loses its majority, and "
        + "reads are linearizable.",
        "etcd's default election timeout is several times longer. There are no watches, leases or membership "
        + "changes here.",
        _ => new RaftCluster());

    public static Preset Memcached { get; } = new(
        "memcached", "Consistent hashing", "memcached",
        "memcached with consistent hashing in the client. Each key lives on one node, and nodes never talk to each "
        + "other, so no data moves when the ring changes.",
        "Real clients put far more virtual nodes on the ring and don't all learn of a change at once. Nothing "
        + "expires here, and a node keeps its data when it crashes.",
        _ => new RingCluster());

    public static IReadOnlyList<Preset> All { get; } =
        [ReadReplicas, RedisFailover, SynchronousStandby, CassandraOne, CassandraQuorum, PlainQuorum, Etcd, Memcached];

    /// <exception cref="PlaygroundException">There is no such preset.</exception>
    public static Preset Named(string id) => All.FirstOrDefault(preset => preset.Id == id)
        ?? throw new PlaygroundException("This edition has no preset with that name. Choose one from the menu.");
}
