namespace Fundamentals.Consensus;

/// <summary>Raft's safety rules, one method each. Override a method to see which guarantee depends on it.</summary>
/// <remarks>
/// Section numbers refer to Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended
/// Version)" (2014), or to Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (Stanford 2014).
/// </remarks>
public class RaftRules
{
    /// <summary>Returns the quorum size, including the node that is counting. Any two majorities overlap.</summary>
    /// <param name="members">The number of members.</param>
    public virtual int Majority(int members) => members / 2 + 1;

    /// <summary>
    /// Decides whether to grant a vote. A node votes for one candidate per term (section 5.2), and only if the
    /// candidate's log is at least as up-to-date as its own (section 5.4.1).
    /// </summary>
    /// <param name="votedFor">The candidate this node has voted for in this term, or null.</param>
    /// <param name="candidate">The node requesting the vote.</param>
    /// <param name="candidateLog">The candidate's lastLogIndex and lastLogTerm.</param>
    /// <param name="log">The index and term of the voter's last entry.</param>
    public virtual bool MayVote(string? votedFor, string candidate, LogPosition candidateLog, LogPosition log) =>
        (votedFor is null || votedFor == candidate) && candidateLog >= log;

    /// <summary>
    /// Returns votedFor after a restart. It survives because a node persists its vote before responding.
    /// </summary>
    /// <param name="votedFor">The vote before the crash, or null.</param>
    public virtual string? VoteAfterCrash(string? votedFor) => votedFor;

    /// <summary>
    /// Returns the last log index after a restart. Nothing is lost, because a node persists an entry before
    /// acknowledging it (Figure 2).
    /// </summary>
    /// <param name="last">The last log index before the crash.</param>
    public virtual long LastAfterCrash(long last) => last;

    /// <summary>
    /// Decides whether a restarted node waits out the minimum election timeout before voting. It may have acknowledged
    /// a heartbeat just before the crash, and the leader's lease depends on it not voting.
    /// </summary>
    /// <param name="leaseReads">Whether lease reads are enabled.</param>
    public virtual bool WaitsAfterCrash(bool leaseReads) => leaseReads;

    /// <summary>Decides whether a follower accepts entries: the AppendEntries consistency check (section 5.3).</summary>
    /// <param name="hasWhatIsBefore">Whether its entry at prevLogIndex has the term prevLogTerm.</param>
    public virtual bool MayAppend(bool hasWhatIsBefore) => hasWhatIsBefore;

    /// <summary>
    /// Decides whether an entry stored on a majority can be committed. An entry from an earlier term could still be
    /// overwritten, so it commits only along with an entry from the leader's current term (section 5.4.2).
    /// </summary>
    /// <param name="entryTerm">The entry's term.</param>
    /// <param name="leaderTerm">The leader's current term.</param>
    public virtual bool MayCommit(long entryTerm, long leaderTerm) => entryTerm == leaderTerm;

    /// <summary>
    /// Decides whether the leader can serve a read. A majority must first confirm that it was still the leader when the
    /// read arrived (section 8).
    /// </summary>
    /// <param name="asked">The sequence number of the heartbeat sent when the read arrived.</param>
    /// <param name="confirmed">The sequence number of the latest heartbeat acknowledged by a majority.</param>
    public virtual bool MayRead(long asked, long confirmed) => confirmed >= asked;

    /// <summary>
    /// Returns the lease duration, measured from when the leader sent a heartbeat that a majority acknowledged. Those
    /// followers won't vote until the minimum election timeout has passed, but their clocks may run fast while the
    /// leader's runs slow (dissertation, section 6.4.1).
    /// </summary>
    /// <param name="shortestTimeout">The minimum election timeout.</param>
    /// <param name="maxDrift">The bound on clock drift, as a fraction.</param>
    public virtual TimeSpan Lease(TimeSpan shortestTimeout, double maxDrift) => shortestTimeout * ((1 - maxDrift) / (1 + maxDrift));

    /// <summary>
    /// Decides whether the leader can start a membership change. Only one node may join or leave, so that old and new
    /// majorities overlap. The previous change and an entry from the current term must both be committed (dissertation,
    /// section 4.1, and the 2015 correction on the raft-dev list).
    /// </summary>
    /// <param name="changed">The number of nodes added or removed.</param>
    /// <param name="lastIsCommitted">Whether the previous change is committed.</param>
    /// <param name="termHasCommitted">Whether an entry from the current term is committed.</param>
    public virtual bool MayChangeMembers(int changed, bool lastIsCommitted, bool termHasCommitted) => changed <= 1 && lastIsCommitted && termHasCommitted;

    /// <summary>Names the rules.</summary>
    public override string ToString() => GetType() == typeof(RaftRules) ? "Raft" : GetType().Name;
}
