using Fundamentals.Simulator;
using static Fundamentals.Exercises.Challenges.RaftScenario;

namespace Fundamentals.Exercises.Challenges;

/// <summary>The scenarios of stage 4.2, in which no server crashes.</summary>
internal static class ReplicationScenarios
{
    public static IReadOnlyList<Scenario> All { get; } =
    [
        Directed("Commands without faults", servers: 3, seeds: 2, StreamOfCommands),
        Directed("The last command's messages are lost", servers: 3, seeds: 2, LostLastCommand),
        Directed("A follower falls behind and runs for election", servers: 3, seeds: 3, LaggingFollower),
        Directed("A leader in a minority", servers: 5, seeds: 3, LeaderInMinority),
        Directed("A deposed leader's messages arrive late", servers: 3, seeds: 3, DeposedLeader),
        Directed("A longer log with an older term", servers: 3, seeds: 4, LongerButOlderLog),
        Directed("Only the deposed leader can win", servers: 3, seeds: 2, IndispensableLeader),
        Directed("Old messages arrive again", servers: 3, seeds: 2, DelayedDuplicates),
        Directed("Several rejections arrive at once", servers: 3, seeds: 2, BurstOfRejections),
        Directed("A reply arrives two terms late", servers: 5, seeds: 6, LateReply),
        Directed("Figure 8", servers: 3, seeds: 4, Figure8),
        .. LongLogScenarios.All,
        Random(servers: 3, seeds: 24, crashes: false, SubmitDuringFaults),
        Random(servers: 5, seeds: 8, crashes: false, SubmitDuringFaults),
    ];

    /// <summary>Keeps sending commands to every server that claims to be the leader.</summary>
    public static void SubmitDuringFaults(ClusterDriver cluster)
    {
        while (cluster.Run.Now < FaultPeriod)
        {
            cluster.Wait(1 + cluster.Random.Next(250));
            foreach (var leader in cluster.All.Where(server => cluster[server].IsLeader))
                cluster.Submit(leader);
        }

        HealAndCommit(cluster);
    }

    public static void HealAndCommit(ClusterDriver cluster)
    {
        cluster.Heal();
        cluster.CommitLatest(cluster.All);
        cluster.Commit(cluster.All);
    }

    /// <summary>Isolates the leader with entries that only it has, and returns its name.</summary>
    public static string StrandEntries(ClusterDriver cluster, int count)
    {
        var leader = cluster.Commit(cluster.All);
        cluster.Separate(leader);
        cluster.Submit(leader, count);
        cluster.Wait(10);
        return leader;
    }

    /// <summary>
    /// Plays Figure 8 of the paper, on three servers and with partitions instead of crashes, until the re-elected
    /// leader has heard that a majority stores some of its old entries. Returns that leader, if it gets that far.
    /// </summary>
    /// <remarks>If the count exceeds a leader's batch size, it sends some of the entries without its no-op.</remarks>
    public static string? ReplicateOldEntries(ClusterDriver cluster, int count)
    {
        var first = StrandEntries(cluster, count);
        if (cluster.WaitForAny(cluster.Others(first), server => server.IsLeader) is not { } second)
            return null;
        var follower = cluster[cluster.Others(first, second)[0]];
        var length = follower.Log.Count;
        cluster.Separate(second);
        cluster.Submit(second);
        if (!cluster.TryElect(first) || !cluster.WaitFor(() => follower.Log.Count > length, 3000 + (100 * count)))
            return null;
        cluster.Faults.PartitionOneWay(first, follower.Name);
        cluster.Wait(20);
        return first;
    }

    // The shorter gaps make a reply arrive just after the leader has appended another entry.
    private static void StreamOfCommands(ClusterDriver cluster)
    {
        var leader = cluster.Commit(cluster.All);
        foreach (var gapMs in (int[])[0, 0, 1, 30, 9, 30, 7, 3, 30])
        {
            cluster.Submit(leader);
            cluster.Wait(gapMs);
        }

        cluster.Commit(cluster.All);
    }

    // The partitions are rarely long enough for an election, so this leader's heartbeats have to repair the loss.
    private static void LostLastCommand(ClusterDriver cluster)
    {
        var leader = cluster.Commit(cluster.All);
        var followers = cluster.Others(leader);
        (string[] From, string[] To)[] losses =
            [([leader], followers), ([leader], [followers[0]]), (followers, [leader])];
        foreach (var (from, to) in losses)
        {
            using (cluster.Faults.PartitionOneWay(from, to))
            {
                cluster.Submit(leader);
                cluster.Wait(cluster.IsEvenSeed ? 60 : 20);
            }

            cluster.CommitLatest(cluster.All);
        }
    }

    private static void LaggingFollower(ClusterDriver cluster)
    {
        var follower = cluster.Others(cluster.Commit(cluster.All))[0];
        cluster.Separate(follower);
        var leader = cluster.Commit(cluster.Others(follower));
        cluster.Separate(leader);
        cluster.TryElect(follower, withinMs: 2000);
        cluster.Commit(cluster.Others(leader));
        HealAndCommit(cluster);
    }

    // The minority ends up with uncommitted entries that directly follow committed ones from the same term.
    private static void LeaderInMinority(ClusterDriver cluster)
    {
        cluster.Commit(cluster.All);
        var leader = cluster.Commit(cluster.All);
        string[] minority = [leader, cluster.Others(leader)[0]];
        var majority = cluster.Others(minority);
        cluster.Separate(minority);
        cluster.Faults.Duplicate(leader, 1.Milliseconds);
        cluster.Submit(leader);
        cluster.Wait(30);
        cluster.Faults.EndAll();
        cluster.Separate(minority);
        cluster.Submit(leader, count: 4);
        cluster.Submit(cluster.Commit(majority));
        var second = cluster.Commit(majority);

        // A third leader starts with a nextIndex in the middle of the minority's uncommitted entries.
        if (cluster.IsEvenSeed)
        {
            cluster.Separate(second);
            cluster.Commit(cluster.Others(second));
        }

        HealAndCommit(cluster);
    }

    private static void DeposedLeader(ClusterDriver cluster)
    {
        var leader = cluster.Commit(cluster.All);
        var others = cluster.Others(leader);
        cluster.Faults.Hold([leader], others);
        cluster.Submit(leader, count: 3);
        cluster.Commit(others);
        HealAndCommit(cluster);
    }

    // The first leader must lose the election, and has to vote for a shorter log.
    private static void LongerButOlderLog(ClusterDriver cluster)
    {
        var first = StrandEntries(cluster, count: 6);
        var second = cluster.Commit(cluster.Others(first));
        cluster.Separate(second);
        cluster.TryElect(first, withinMs: 2000);
        cluster.Commit(cluster.Others(second));
        HealAndCommit(cluster);
    }

    // The first leader has the longest log, so once it has stepped down, only its own election timer restores progress.
    private static void IndispensableLeader(ClusterDriver cluster)
    {
        var first = StrandEntries(cluster, count: 1);
        var second = cluster.AwaitLeader(cluster.Others(first));
        cluster.Faults.Isolate(second);
        cluster.Wait(1500);
        cluster.Separate(second);
        cluster.Commit(cluster.Others(second));
        HealAndCommit(cluster);
    }

    private static void DelayedDuplicates(ClusterDriver cluster)
    {
        var leader = cluster.Commit(cluster.All);
        cluster.Faults.Duplicate(cluster.Others(leader)[0], 250.Milliseconds);
        for (var i = 0; i < 6; i++)
        {
            cluster.Submit(leader);
            cluster.Wait(60);
        }

        cluster.Heal();
        cluster.Wait(250);
        cluster.Commit(cluster.All);
    }

    // The rejections push nextIndex below the conflict, so the next request can end before the stale entries.
    private static void BurstOfRejections(ClusterDriver cluster)
    {
        var first = StrandEntries(cluster, count: 2);
        var second = cluster.Commit(cluster.Others(first));
        cluster.Separate(second);
        if (cluster.WaitForAny(cluster.Others(first, second), server => server.IsLeader) is { } third)
        {
            using (cluster.Faults.Hold(third, first))
                cluster.Wait(130);
            cluster.Wait(1);
            using (cluster.Faults.PartitionOneWay(third, first))
                cluster.Wait(11);
            cluster.Wait(100);
        }

        HealAndCommit(cluster);
    }

    // A follower acknowledges entries that are later overwritten. Their leader gets the reply after its re-election.
    private static void LateReply(ClusterDriver cluster)
    {
        var leader = cluster.Commit(cluster.All);
        var follower = cluster.Others(leader)[0];
        var majority = cluster.Others(leader, follower);
        var length = cluster[leader].Log.Count + 4;
        cluster.Separate(leader, follower);
        cluster.Submit(leader, count: 4);
        cluster.WaitFor(() => cluster[follower].Log.Count >= length, withinMs: 1000);

        // If the reply arrives on time, the leader has to forget it at its next election.
        if (cluster.IsEvenSeed)
            cluster.Wait(10);
        cluster.Faults.Hold(leader, follower);
        cluster.Faults.Pause(follower);
        cluster.AwaitLeader(majority);
        cluster.Faults.Heal();
        var second = cluster.Commit(cluster.Others(follower));
        cluster.Separate(second);
        if (second != leader && cluster.TryElect(leader))
        {
            cluster.Separate(leader, follower, ClusterDriver.Except(majority, second)[0]);
            cluster.Submit(leader, Math.Max(1, length - cluster[leader].Log.Count));
            cluster.Wait(60);
            cluster.Faults.Release();
            cluster.Wait(60);
        }

        HealAndCommit(cluster);
    }

    private static void Figure8(ClusterDriver cluster)
    {
        if (ReplicateOldEntries(cluster, count: 10) is { } leader)
        {
            cluster.Separate(leader);
            cluster.Commit(cluster.Others(leader));
        }

        HealAndCommit(cluster);
    }
}
