using Fundamentals.Exercises.Challenges;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>
/// The stages of challenge 4, Raft. Each takes a function that creates a <see cref="RaftServer"/> from its peers and
/// its disk, and calls it at every start and restart.
/// </summary>
public static class Challenge4
{
    /// <summary>Gets stage 4.1: elect at most one leader per term, and replace a leader that is cut off.</summary>
    public static Exercise<Func<Peers, NodeDisk, RaftServer>> Election { get; } = CreateStage(
        "C4.1",
        "Leader election",
        ElectionScenarios.All,
        "Your servers elect one leader per term, and replace it when it's cut off.",
        "Any message can arrive late or twice. What should a server do with one from an earlier term, or a later one?",
        "On any message with a higher term, adopt the term, clear votedFor and become a follower. Reject requests "
        + "and ignore replies with a lower term. Reset the election timer when you start an election, grant a vote "
        + "or hear from the current leader.",
        "Grant a vote if request.Term == currentTerm and votedFor is null or the sender. As a candidate, add the "
        + "sender to a set of voters if reply.VoteGranted and reply.Term == currentTerm, and call BecomeLeader once "
        + "the set, which includes you, reaches Majority.");

    /// <summary>Gets stage 4.2: replicate commands, so that all servers apply the same entry at each index.</summary>
    public static Exercise<Func<Peers, NodeDisk, RaftServer>> Replication { get; } = CreateStage(
        "C4.2",
        "Log replication",
        [.. ReplicationScenarios.All, .. Directed(ElectionScenarios.All)],
        "Your servers apply the same commands in the same order, even in Figure 8.",
        "When a reply arrives, the leader's log may have grown since it sent the request. What does the reply prove?",
        "A successful reply proves that the follower matches up to prevLogIndex plus the number of entries in that "
        + "request, so send that index back. A follower deletes entries only where their terms conflict, and commits "
        + "no further than that same index, on heartbeats too. Heartbeats also resend what a follower lacks. "
        + "A voter compares last terms first, then lengths.",
        "On success, set matchIndex[peer] = Math.Max(matchIndex[peer], reply.MatchIndex) and nextIndex[peer] one "
        + "higher. On failure, lower nextIndex[peer], but not below matchIndex[peer] + 1, and resend. Commit the "
        + "highest n with TermAt(n) == currentTerm that a majority stores, counting the leader.");

    /// <summary>Gets stage 4.3: keep every guarantee through crashes, which discard all but the disk.</summary>
    public static Exercise<Func<Peers, NodeDisk, RaftServer>> Persistence { get; } = CreateStage(
        "C4.3",
        "Persistence",
        [.. PersistenceScenarios.All, .. Directed(ReplicationScenarios.All), .. Directed(ElectionScenarios.All)],
        "Your servers keep their promises through crashes.",
        "Which of a server's fields have other servers already relied on when it crashes?",
        "Figure 2 lists three persistent fields: currentTerm, votedFor and log. Write them after every change, and "
        + "read them in Start. The leader's own appends and a candidate's vote for itself count too.",
        "In Persist, call disk.Write(\"log\", log), and likewise for the other two. In Restore, use "
        + "log = disk.Read(\"log\", new List<Entry>()). Call Persist wherever you adopt a term, start an election, "
        + "grant a vote or change the log.");

    /// <summary>Gets stage 4.4: serve a linearizable key-value store that applies each retried request once.</summary>
    public static Exercise<Func<Peers, NodeDisk, RaftServer>> KeyValueStore { get; } = CreateStage(
        "C4.4",
        "A linearizable key-value store",
        [
            .. StoreScenarios.All,
            .. Directed(PersistenceScenarios.All),
            .. Directed(ReplicationScenarios.All),
            .. Directed(ElectionScenarios.All),
        ],
        "You have built a linearizable, fault-tolerant key-value store.",
        "A request can be in the log twice, put there by two different leaders. Which servers need to notice?",
        "Make deduplication part of the state machine: as every server applies an entry, it records the client's "
        + "highest sequence number and its result. Send Gets through the log too. Respond when that same request is "
        + "applied, because another leader's entry may take its index.",
        "In Apply, execute the request only if its SequenceNum is higher than the one in sessions[ClientId], and "
        + "store the result there. Keep waiting messages in a dictionary keyed by the ClientRequest, and Reply with "
        + "the session's result when you apply an equal request.");

    /// <summary>Gets all stages, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } = [Election, Replication, Persistence, KeyValueStore];

    /// <summary>Gets which stages are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress => ChapterProgress.Of("Challenge 4, Raft", All, ProgressFile.Here);

    private static Stage<Func<Peers, NodeDisk, RaftServer>> CreateStage(
        string id, string title, IReadOnlyList<Scenario> scenarios, string whenSolved, params string[] hints) =>
        new(id, title, hints[0], hints[1], hints[2])
        {
            Scenarios = scenarios,
            WhenSolved = whenSolved,
            CreateNode = (create, peers, disk) => create(peers, disk),
        };

    // Later stages repeat the directed scenarios. Their own random scenarios cover the earlier random ones.
    private static IEnumerable<Scenario> Directed(IEnumerable<Scenario> scenarios) =>
        scenarios.Where(scenario => scenario.Link == ClusterDriver.ReliableLink);
}
