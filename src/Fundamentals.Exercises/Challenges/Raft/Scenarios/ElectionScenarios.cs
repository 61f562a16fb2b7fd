using Fundamentals.Simulator;
using static Fundamentals.Exercises.Challenges.RaftScenario;

namespace Fundamentals.Exercises.Challenges;

/// <summary>The scenarios of stage 4.1, in which no client sends a command and no server crashes.</summary>
internal static class ElectionScenarios
{
    private const int LongestElectionTimeoutMs = 600;

    public static IReadOnlyList<Scenario> All { get; } =
    [
        Directed("The first election", servers: 3, seeds: 3, FirstElection),
        Directed("The leader is isolated", servers: 3, seeds: 4, IsolatedLeader),
        Directed("A paused leader wakes up", servers: 3, seeds: 2, PausedLeader),
        Directed("A split vote", servers: 3, seeds: 4, SplitVote),
        Directed("A rival's request arrives late", servers: 3, seeds: 8, LateRival),
        Directed("A minority with duplicated messages", servers: 5, seeds: 3, DuplicatedVotes),
        Directed("A candidate reaches one voter at a time", servers: 5, seeds: 2, OneVoterAtATime),
        Directed("A vote arrives a term late", servers: 3, seeds: 12, LateVote),
        Directed("A leader loses its majority, and a rival wakes up", servers: 3, seeds: 6, SleepingRival),
        Directed("A candidate asks for votes in an earlier term", servers: 3, seeds: 4, OutdatedCandidate),
        Random(servers: 3, seeds: 24, crashes: false, ElectAfterFaults),
        Random(servers: 5, seeds: 12, crashes: false, ElectAfterFaults),
    ];

    /// <summary>Holds one candidate's requests until another has won the same term.</summary>
    public static void TwoCandidates(ClusterDriver cluster, bool restart)
    {
        var term = cluster.All.Max(server => cluster[server].Term);
        if (cluster.WaitForAny(cluster.All, server => server.Term > term) is { } first)
        {
            var others = cluster.Others(first);
            cluster.Faults.Hold([first], others);
            cluster.Faults.PartitionOneWay(others, [first]);
            if (cluster.WaitForAny(others, server => server.IsLeader) is { } winner)
            {
                // Some designs forget their vote on the first heartbeat, and others refuse to vote after it.
                if (cluster.IsEvenSeed)
                    cluster.Wait(10);
                if (restart)
                    cluster.Restart(others);
                cluster.Faults.EndAll();
                if (!restart)
                    cluster.Separate(winner);
                cluster.Wait(20);
            }
        }

        HealAndElect(cluster);
    }

    private static void FirstElection(ClusterDriver cluster)
    {
        cluster.AwaitLeader(cluster.All);
        cluster.Wait(500);
        var leader = cluster[cluster.AwaitLeader(cluster.All)];
        var term = leader.Term;
        if (cluster.WaitFor(() => !leader.IsLeader || leader.Term != term, withinMs: 2000))
            cluster.Run.Fail(RaftProperty.StableLeadership.ViolatedBy($"{leader.Name} stopped leading term {term}"));
    }

    private static void IsolatedLeader(ClusterDriver cluster)
    {
        var first = cluster.AwaitLeader(cluster.All);
        cluster.Separate(first);
        var second = cluster.AwaitLeader(cluster.Others(first));

        // The first leader has to step down, and then take part in an election.
        cluster.Separate(second);
        cluster.AwaitLeader(cluster.Others(second));

        // No server has a majority, so every election fails.
        foreach (var server in cluster.Others(second))
            cluster.Faults.Isolate(server);
        cluster.Wait(1000);
        cluster.Heal();
        var third = cluster.AwaitLeader(cluster.All);
        cluster.Separate(third);
        cluster.AwaitLeader(cluster.Others(third));
    }

    // The old leader can learn of the new term only from a follower's reply.
    private static void PausedLeader(ClusterDriver cluster)
    {
        var first = cluster.AwaitLeader(cluster.All);
        cluster.Separate(first);
        cluster.Faults.Pause(first);
        var second = cluster.AwaitLeader(cluster.Others(first));
        cluster.Faults.EndAll();
        cluster.Faults.Partition(first, second);
        cluster.Wait(200);
        HealAndElect(cluster);
    }

    // Two candidates get each other's requests before either has won.
    private static void SplitVote(ClusterDriver cluster)
    {
        if (cluster.WaitForAny(cluster.All, server => server.Term > 0) is { } first)
        {
            cluster.Faults.Hold([first], cluster.Others(first));
            cluster.WaitForAny(cluster.Others(first), server => server.Term > 0);
            cluster.Wait(4);
        }

        HealAndElect(cluster);
        cluster.Wait(20);
    }

    private static void LateRival(ClusterDriver cluster) => TwoCandidates(cluster, restart: false);

    private static void DuplicatedVotes(ClusterDriver cluster)
    {
        string[] minority = [cluster.All[0], cluster.All[1]];
        cluster.Separate(minority);
        cluster.Faults.Duplicate(minority[0], 2.Milliseconds);
        cluster.Wait(1500);
        cluster.AwaitLeader(cluster.Others(minority));
        HealAndElect(cluster);
    }

    private static void OneVoterAtATime(ClusterDriver cluster)
    {
        var candidate = cluster.All[0];
        using (cluster.Favor(candidate))
        {
            foreach (var voter in cluster.Others(candidate))
            {
                cluster.Separate(candidate, voter);
                cluster.Wait(800);
            }
        }

        HealAndElect(cluster);
    }

    private static void LateVote(ClusterDriver cluster)
    {
        if (cluster.WaitForAny(cluster.All, server => server.Term > 0) is { } candidate)
        {
            var (others, term) = (cluster.Others(candidate), cluster[candidate].Term);
            var (voter, bystander) = (others[0], others[1]);
            using var rule = cluster.Favor(candidate);
            var partition = cluster.Faults.Partition(candidate, bystander);
            cluster.WaitFor(() => cluster[voter].Term >= term);
            cluster.Faults.Hold(candidate, voter);
            cluster.Faults.Pause(voter);
            cluster.Wait(10);

            // With pre-vote, the candidate needs the bystander to start another term.
            if (cluster.IsEvenSeed)
                partition.Dispose();
            cluster.WaitFor(() => cluster[candidate].Term > term, withinMs: 1500);
            cluster.Faults.Release();
            cluster.Wait(20);
        }

        HealAndElect(cluster);
    }

    // With CheckQuorum, the leader steps down within its term. A rival that slept through the election then campaigns
    // for that same term. With pre-vote, it has to fall asleep while the replies to its poll are on their way.
    private static void SleepingRival(ClusterDriver cluster)
    {
        if (cluster.WaitForAny(cluster.All, server => server.HasSent) is { } first)
        {
            var isPolling = cluster[first].Term == 0;
            var rival = isPolling ? first : cluster.Others(first)[0];
            var pause = cluster.Faults.Pause(rival);
            cluster.Wait(isPolling ? 11 : 0);
            cluster.Separate(rival);
            var leader = cluster[cluster.AwaitLeader(cluster.Others(rival))];
            var voter = cluster.Others(rival, leader.Name)[0];
            cluster.Faults.Isolate(voter);

            // Waiting the whole time also lets the others time out, which with pre-vote leaves their term unchanged.
            cluster.WaitFor(() => !leader.IsLeader && !cluster.IsEvenSeed, withinMs: 1500);
            cluster.Separate(cluster.IsEvenSeed ? leader.Name : voter);
            pause.Dispose();
            cluster.Wait(600);
        }

        HealAndElect(cluster);
    }

    // The leader learns of a much later term from a reply, so it hasn't voted in that term when its follower wakes up
    // and campaigns for an earlier one.
    private static void OutdatedCandidate(ClusterDriver cluster)
    {
        var loner = cluster[cluster.All[0]];
        cluster.Separate(loner.Name);
        var leader = cluster[cluster.AwaitLeader(cluster.Others(loner.Name))];
        var follower = cluster.Others(loner.Name, leader.Name)[0];
        cluster.WaitFor(() => loner.Term > leader.Term + 1);

        cluster.Wait(10);
        cluster.Separate(follower);
        var pause = cluster.Faults.Pause(follower);
        var cut = cluster.Faults.Partition(leader.Name, loner.Name);
        cluster.Wait(LongestElectionTimeoutMs);
        cut.Dispose();
        cluster.WaitFor(() => leader.Term >= loner.Term, withinMs: 1000);

        cluster.Separate(loner.Name);
        pause.Dispose();
        cluster.Wait(20);
        HealAndElect(cluster);
    }

    private static void ElectAfterFaults(ClusterDriver cluster)
    {
        cluster.Run.Simulation.RunUntil(FaultPeriod);
        HealAndElect(cluster);
    }

    private static void HealAndElect(ClusterDriver cluster)
    {
        cluster.Heal();
        cluster.AwaitLeader(cluster.All);
    }
}
