namespace Fundamentals.Playground.Missions;

/// <summary>The missions on Raft.</summary>
internal static class RaftMissions
{
    public static Mission TwoLeaders { get; } = new("two-leaders", "Get two Raft leaders", Preset.Etcd)
    {
        Brief = "Raft elects at most one leader per term. Get two at the same time anyway, and see what damage the "
            + "extra one can do.",
        Hint = "A leader that's cut off takes a while to notice. If it steps down before the others have elected a "
            + "new one, heal the network and try again.",
        Lesson = "Both nodes believed they were the leader, but in different terms. A write commits only when a "
            + "majority has it, and the majority had moved on, so the old leader couldn't acknowledge anything.",
        Chapter = "07-consensus",
        Goals =
        [
            new("Two nodes are leaders at once.", world => world.Leaders.Count > 1, DescribeLeaders),
            new("While there are two, a write to one of them fails.", world => world.Requests.Any(write =>
                write is { IsWrite: true, Error: not null, Leaders.Count: > 1 }
                && write.Leaders.Contains(write.Route.Node, StringComparer.Ordinal))),
            new("A later write succeeds, and the history is still linearizable.", world =>
                world.Requests.SkipWhile(request => request.Leaders.Count < 2)
                    .Any(write => write is { IsWrite: true, Succeeded: true })
                && world.Judge.IsLinearizable),
        ],
        Steps =
        [
            new("Partition the leader", world => On("partition", NewestLeader(world))),
            new("Write to the old leader", world =>
                On("write", world.Leaders.Count > 1 ? world.Leaders.MinBy(node => TermOf(world, node)) : null)),
            new("Write to the new leader", world => On("write", NewestLeader(world))),
        ],
    };

    public static Mission Majority { get; } = new("majority", "Find Raft's limit", Preset.Etcd)
    {
        Brief = "How many of these five nodes can crash before the cluster stops accepting writes?",
        Hint = "A write needs a majority of all five nodes, including the ones that are down. If you crash the "
            + "leader, wait for the election before you write.",
        Lesson = "Three of five nodes are a majority, so the cluster tolerates two crashes. With three down, it "
            + "stops rather than risk a conflicting decision. Tolerating f crashes takes 2f + 1 nodes.",
        Chapter = "07-consensus",
        Goals =
        [
            new("Crash as many nodes as you can, and still get a write acknowledged.", world =>
                world.Requests.Any(write => write is { IsWrite: true, Succeeded: true, CrashedNodes: 2 })),
            new("Crash one more, and see a write to a running node fail.", world =>
                world.Requests.Any(write =>
                    write is { IsWrite: true, Error: not null, CrashedNodes: 3, NodeWasUp: true })
                && world.Judge.IsLinearizable),
        ],
        Steps =
        [
            new("Crash a follower", CrashFollower),
            new("Crash a second follower", CrashFollower),
            new("Write to the leader", world => On("write", NewestLeader(world))),
            new("Crash a third follower", CrashFollower),
            new("Write again", world =>
                On("write", NewestLeader(world) ?? world.Cluster.Nodes.FirstOrDefault(node => !world.IsDown(node)))),
        ],
    };

    private static string DescribeLeaders(World world)
    {
        var leaders = world.Leaders.OrderBy(node => TermOf(world, node))
            .Select(node => $"{node} (term {TermOf(world, node)})");
        return $"{string.Join(" and ", leaders)} both believe they're the leader. That won't last, so write now.";
    }

    private static string? On(string verb, string? node) => node is null ? null : $"{verb}.{node}";

    private static long TermOf(World world, string node) => world.StateOf(node).Term!.Value;

    private static string? NewestLeader(World world) => world.Leaders.MaxBy(node => TermOf(world, node));

    private static string? CrashFollower(World world) =>
        On("crash", world.Cluster.Nodes.LastOrDefault(node => !world.IsDown(node) && node != NewestLeader(world)));
}
