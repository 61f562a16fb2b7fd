namespace Fundamentals.Consensus;

// Names follow Figures 2 and 13 of the extended Raft paper. Its candidateId and leaderId are Message.From here.

/// <summary>
/// A request to add or remove one member. The response is a <see cref="WriteAnswer"/> or a <see cref="Refusal"/>.
/// </summary>
/// <param name="Members">The members after the change.</param>
public sealed record ChangeMembers(IReadOnlyList<string> Members)
{
    /// <summary>Returns the label shown in diagrams.</summary>
    public override string ToString() => $"members {string.Join(" ", Members)}";
}

/// <summary>A new leader's first entry. It changes nothing, but committing it commits all earlier entries.</summary>
internal sealed record NoOp : ILabeled
{
    public string Label => "no-op";
}

/// <summary>
/// A candidate's request for a vote. The response is <see cref="VoteGranted"/> or <see cref="StaleTerm"/>. A node that
/// denies its vote for any other reason does not respond.
/// </summary>
/// <param name="Term">The term that the candidate wants to lead.</param>
/// <param name="LastLogIndex">The index of the candidate's last log entry.</param>
/// <param name="LastLogTerm">The term of that entry.</param>
/// <param name="IsPreVote">Whether this is a pre-vote, which changes neither the voter's term nor its vote.</param>
internal sealed record RequestVote(long Term, long LastLogIndex, long LastLogTerm, bool IsPreVote) : ILabeled
{
    public LogPosition LastLog => new(LastLogIndex, LastLogTerm);

    public string Label => IsPreVote ? $"PreVote (term {Term})" : $"RequestVote (term {Term})";
}

/// <summary>A positive response to RequestVote or a pre-vote: <c>voteGranted = true</c> in the Raft paper.</summary>
public sealed record VoteGranted : ILabeled
{
    /// <inheritdoc/>
    public string Label => "vote granted";
}

/// <summary>Rejects a request from an earlier term, which makes its sender step down.</summary>
/// <param name="Term">The responder's current term.</param>
internal sealed record StaleTerm(long Term) : ILabeled
{
    public string Label => $"rejected (currentTerm {Term})";
}

/// <summary>A leader's request. The response is <see cref="AppendEntriesResponse"/> or <see cref="StaleTerm"/>.</summary>
/// <param name="Term">The leader's term.</param>
/// <param name="Beat">The sequence number of the leader's latest heartbeat, which the response echoes.</param>
internal abstract record LeaderMessage(long Term, long Beat);

/// <summary>Replicates log entries to a follower. With no entries, it is a heartbeat.</summary>
/// <param name="Term">The leader's term.</param>
/// <param name="Beat">The sequence number of the leader's latest heartbeat.</param>
/// <param name="PrevLogIndex">The index of the entry just before the new ones, which the follower must have.</param>
/// <param name="PrevLogTerm">The term of that entry.</param>
/// <param name="Entries">The entries to store.</param>
/// <param name="LeaderCommit">The leader's commit index.</param>
internal sealed record AppendEntries(
    long Term, long Beat, long PrevLogIndex, long PrevLogTerm, IReadOnlyList<RaftEntry> Entries, long LeaderCommit)
    : LeaderMessage(Term, Beat), ILabeled
{
    public LogPosition PrevLog => new(PrevLogIndex, PrevLogTerm);

    public string Label => Entries.Count switch
    {
        0 => $"heartbeat (term {Term})",
        1 => $"AppendEntries (index {Entries[0].Index})",
        _ => $"AppendEntries (index {Entries[0].Index}-{Entries[^1].Index})",
    };
}

/// <summary>Sends a snapshot to a follower that needs entries the leader has already compacted.</summary>
internal sealed record InstallSnapshot(long Term, long Beat, Snapshot Snapshot) : LeaderMessage(Term, Beat), ILabeled
{
    public long LastIncludedIndex => Snapshot.Last.Index;

    public string Label => $"InstallSnapshot (index {LastIncludedIndex})";
}

/// <summary>A follower's response to <see cref="AppendEntries"/> or <see cref="InstallSnapshot"/>.</summary>
/// <param name="Term">The follower's current term.</param>
/// <param name="Beat">The heartbeat sequence number from the request.</param>
/// <param name="Success">Whether the follower has an entry that matches prevLogIndex and prevLogTerm.</param>
/// <param name="MatchIndex">On success, the last index known to match. Otherwise, the prevLogIndex to try next.</param>
internal sealed record AppendEntriesResponse(long Term, long Beat, bool Success, long MatchIndex) : ILabeled
{
    /// <summary>Gets the term of the follower's conflicting entry at prevLogIndex, or null if it has none.</summary>
    public long? ConflictTerm { get; init; }

    public string Label => this switch
    {
        { Success: true } => $"OK (matchIndex {MatchIndex})",
        { ConflictTerm: { } term } => $"log mismatch (conflictTerm {term})",
        _ => $"log mismatch (nextIndex {MatchIndex + 1})",
    };
}

/// <summary>A client request that a follower forwards to the leader, which responds to the client directly.</summary>
internal sealed partial record ForwardedRequest(string Client, object Request) : ILabeled
{
    public string Label => $"{Client}: {Message.LabelOf(Request)}";
}
