namespace Fundamentals.Playground.Missions;

/// <summary>The missions on primary-backup and quorum stores.</summary>
internal static class ReplicationMissions
{
    public static Mission StaleRead { get; } = new("stale-read", "Cause a stale read", Preset.ReadReplicas)
    {
        Brief = "Ann's shopping cart is stored on three nodes. Make Bob read an old cart after Ann's update has been "
            + "acknowledged.",
        Hint = "Followers serve reads from their own copy. Keep the next write from reaching one of them.",
        Lesson = "No request failed. The primary acknowledges a write before its followers have it, which is called "
            + "asynchronous replication, and a follower can't tell that it's behind.",
        Chapter = "02-cap",
        Goals = [new("A read misses an acknowledged write.", world => world.Judge.StaleReads.Count > 0)],
        Steps =
        [
            new("Cut tokyo off", "partition.tokyo"),
            new("Ann writes to paris", "write.paris"),
            new("Bob reads from tokyo", "read.tokyo"),
        ],
    };

    public static Mission Unavailable { get; } = new("unavailable", "Pay for consistency", Preset.CassandraQuorum)
    {
        Brief = "This store waits for two of its three replicas, so the same trick won't give you a stale read. Find "
            + "out what happens instead.",
        Hint = "Send a request to a node that can't reach any other replica.",
        Lesson = "The node was running, but it couldn't know whether its copy was current, so it rejected the "
            + "request. This is the CAP theorem: during a partition, a store that stays consistent has to give up "
            + "availability on at least one side.",
        Chapter = "02-cap",
        Goals =
        [
            new("With every node running, a request is rejected and the history stays linearizable.", world =>
                world.Requests.Any(request => request is { Error: "rejected", CrashedNodes: 0 })
                && world.Judge.IsLinearizable),
        ],
        Steps =
        [
            new("Partition tokyo", "partition.tokyo"),
            new("Write to paris", "write.paris"),
            new("Read from tokyo", "read.tokyo"),
        ],
    };

    public static Mission LostWrite { get; } = new("lost-write", "Lose an acknowledged write", Preset.RedisFailover)
    {
        Brief = "A monitor promotes a follower when the primary goes silent. Make the new primary forget a write that "
            + "Ann was told had succeeded.",
        Hint = "An isolated primary keeps acknowledging writes, and nobody else receives them.",
        Lesson = "The write existed only on the old primary, and the monitor promoted a follower that never had it. "
            + "Heal the network to watch the old primary discard it, then try the Synchronous standby preset.",
        Chapter = "06-replication",
        Goals =
        [
            new("The monitor promotes a follower.", world => NewPrimary(world) is not null),
            new("A read from the new primary misses an acknowledged write.", world =>
                world.Judge.StaleReads.Any(read =>
                    read.Route.Node == NewPrimary(world)
                    && read.Leaders.Contains(read.Route.Node, StringComparer.Ordinal))),
        ],
        Steps =
        [
            new("Partition paris", "partition.paris"),
            new("Write to paris", "write.paris"),
            new("Read from the new primary", world => NewPrimary(world) is { } node ? $"read.{node}" : null),
        ],
    };

    public static Mission QuorumAnomaly { get; } = new("quorum-anomaly", "Break R + W > N", Preset.PlainQuorum)
    {
        Brief = "The cart has N = 3 replicas. A write needs W = 2 of them to respond, and a read needs R = 2, so every "
            + "read overlaps every successful write. Make Bob read a new cart and then an older one anyway.",
        Hint = "A rejected write isn't rolled back. Leave one on a single replica, and let only the first of two "
            + "reads find it.",
        Lesson = "The rejected write stayed on one replica, so one read saw it and a later read didn't. Overlapping "
            + "quorums only cover writes that succeeded. Blocking read repair closes this gap by writing the value "
            + "back before it responds.",
        Chapter = "03-pacelc",
        Goals = [new("The history isn't linearizable.", world => !world.Judge.IsLinearizable)],
        Steps =
        [
            new("Partition paris", "partition.paris"),
            new("Write to paris", "write.paris"),
            new("Heal", "heal"),
            new("Read from paris", "read.paris"),
            new("Crash paris", "crash.paris"),
            new("Read from tokyo", "read.tokyo"),
        ],
    };

    private static string? NewPrimary(World world) =>
        world.Leaders.FirstOrDefault(node => node != world.Cluster.Nodes[0]);
}
