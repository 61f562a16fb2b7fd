using static Fundamentals.Exercises.Challenges.RaftScenario;
using static Fundamentals.Exercises.Challenges.ReplicationScenarios;

namespace Fundamentals.Exercises.Challenges;

/// <summary>The scenarios of stage 4.2 in which a repair takes many batches and outlasts an election timeout.</summary>
internal static class LongLogScenarios
{
    public static IReadOnlyList<Scenario> All { get; } =
    [
        Create("A follower is hundreds of entries behind", FarBehind),
        Create("Two logs differ in hundreds of entries", LongDivergence),
        Create("A paused follower rejects hundreds of requests at once", FloodOfRejections),
        Create("Figure 8 with hundreds of entries", cluster => ReplicateOldEntries(cluster, LongLog)),
    ];

    private static Scenario Create(string name, Action<ClusterDriver> script) =>
        Directed(name, servers: 3, seeds: 1, script).WithLongLogs();

    private static void FarBehind(ClusterDriver cluster)
    {
        var follower = cluster.Others(cluster.Commit(cluster.All))[0];
        cluster.Separate(follower);
        cluster.CommitMany(cluster.Others(follower), LongLog);
        HealAndCommit(cluster);
    }

    // The third leader has to find the start of the conflict, and can't commit anything until it has repaired it.
    private static void LongDivergence(ClusterDriver cluster)
    {
        var first = StrandEntries(cluster, LongLog);
        var second = cluster.CommitMany(cluster.Others(first), LongLog);
        cluster.Separate(second);
        cluster.Commit(cluster.Others(second));
        HealAndCommit(cluster);
    }

    // The rejections push nextIndex far below the conflict, so that even a large batch ends before the stale entries.
    // Going back a whole term at a time has the same effect.
    private static void FloodOfRejections(ClusterDriver cluster)
    {
        cluster.CommitMany(cluster.All, LongLog);
        var first = StrandEntries(cluster, count: 2);
        var second = cluster.Commit(cluster.Others(first));
        cluster.Separate(second);
        var leader = cluster.AwaitLeader(cluster.Others(second));
        cluster.Faults.Heal();
        var requests = 0;
        using (cluster.Faults.Pause(first))
        {
            cluster.Run.OnSend += (_, to, _) => requests += to == first ? 1 : 0;
            cluster.WaitFor(() => requests >= LongLog, withinMs: LongLog * 100);
        }

        using (cluster.Faults.PartitionOneWay(leader, first))
            cluster.Wait(11);
        cluster.Wait(250);
    }
}
