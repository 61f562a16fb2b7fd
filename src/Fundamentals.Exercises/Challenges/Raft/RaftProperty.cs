namespace Fundamentals.Exercises.Challenges;

/// <summary>A property of Raft, with the mistakes that usually violate it.</summary>
internal sealed record RaftProperty(string Name, string Statement, string Advice)
{
    public static RaftProperty ValidStatus { get; } = new(
        "Valid status",
        "Status returns a log without nulls, and a LastApplied that never decreases while the server runs",
        "Status must return the server's current term, role, log and lastApplied.");

    public static RaftProperty MonotonicTerms { get; } = new(
        "Monotonic terms",
        "a server's term never decreases, even across a restart",
        "Adopt a message's term only if it's higher than currentTerm. From stage 4.3 on, write currentTerm to the "
        + "disk whenever it changes, and read it back in Start.");

    public static RaftProperty ElectionSafety { get; } = new(
        "Election Safety",
        "at most one leader per term",
        "Some server probably voted twice in this term. Check that votedFor is cleared only when the term increases, "
        + "and not when a candidate or leader steps down within its term. A candidate must record its vote for "
        + "itself, and from stage 4.3 on, every vote must be on the disk.");

    public static RaftProperty ElectionQuorum { get; } = new(
        "Election quorum",
        "a server leads a term only after hearing from a majority in that term",
        "Count each voter once, ignore votes from earlier terms, and require more than half of all servers. A leader "
        + "that adopts a higher term must become a follower. A voter must refuse a request from an earlier term.");

    public static RaftProperty LeaderAppendOnly { get; } = new(
        "Leader Append-Only",
        "a leader never changes or removes entries in its own log",
        "Reject an AppendEntries from an earlier term before you touch the log.");

    public static RaftProperty LogMatching { get; } = new(
        "Log Matching",
        "two logs with the same term at some index are identical up to that index",
        "A follower must reject entries unless it has an entry at prevLogIndex whose term is prevLogTerm. It must "
        + "store each entry at the index that the leader meant, and delete a conflicting entry and all that follow.");

    public static RaftProperty LeaderCompleteness { get; } = new(
        "Leader Completeness",
        "a new leader has every committed entry",
        "Vote only for a candidate whose log is at least as up-to-date as yours. Compare the terms of the last "
        + "entries first, and the lengths only if those terms are equal.");

    public static RaftProperty StateMachineSafety { get; } = new(
        "State Machine Safety",
        "all servers apply the same entry at each index, and keep it",
        "A follower may commit only up to the last entry that this AppendEntries has shown to match. It may delete "
        + "entries only if they conflict with the current leader's, because a request can be delayed or duplicated.");

    public static RaftProperty Durability { get; } = new(
        "Durability",
        "a majority stores every applied entry",
        "Set matchIndex from what the follower acknowledged, not from the leader's current log, and ignore replies "
        + "from earlier terms. Delete entries only on a conflict. From stage 4.3 on, write every change of the log "
        + "to the disk.");

    public static RaftProperty CommitRule { get; } = new(
        "Commit rule",
        "an entry is applied only when no server that lacks it can win an election",
        "This is Figure 8 of the Raft paper. A leader may commit by counting replicas only if the entry is from its "
        + "current term. Earlier entries are committed along with that one.");

    public static RaftProperty ElectionLiveness { get; } = new(
        "Election liveness",
        "a connected majority agrees on a term and its leader",
        "Pick a new random timeout for every election, and keep the timer running after a lost election or a step "
        + "down. Adopt any higher term, in replies too, and clear votedFor when you do. Once there are logs, a higher "
        + "last term must win a vote even if that log is shorter.");

    public static RaftProperty StableLeadership { get; } = new(
        "Stable leadership",
        "without faults, the leader keeps its job",
        "The leader must keep sending heartbeats, and each one must reset the follower's election timer. A leader "
        + "must not start an election itself.");

    public static RaftProperty ClientLiveness { get; } = new(
        "Client liveness",
        "a client that keeps retrying gets a successful response from a connected majority",
        "Use Reply to send a ClientResponse once the request has been applied. A retry needs a response too, even if "
        + "the original has already been applied.");

    public static RaftProperty Linearizability { get; } = new(
        "Linearizability",
        "every request takes effect exactly once, between its first attempt and its successful response",
        "If a value appears twice, skip duplicates as you apply entries, on every server. If a write is missing, check "
        + "that a Get can't be served from stale state, and that you acknowledge a request only when that same "
        + "request is applied. With ReadIndex, a new leader must first commit an entry from its own term.");

    public static RaftProperty ReplicationLiveness(string advice) => new(
        "Replication liveness",
        "every server in a connected majority applies the latest command, without further requests",
        advice);

    public Violation ViolatedBy(string evidence) => new(new Property(Name, Statement), evidence, Advice);
}
