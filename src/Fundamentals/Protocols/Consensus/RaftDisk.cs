namespace Fundamentals.Consensus;

/// <summary>
/// The "persistent state" of Figure 2 (currentTerm, votedFor and the log), plus the IDs of the requests received. Only
/// this survives a crash, and a node updates it before sending any message that depends on it.
/// </summary>
internal sealed class RaftDisk(Snapshot beginning)
{
    private readonly HashSet<long> _seenRequestIds = [];

    /// <summary>Gets the latest term that this node has seen.</summary>
    public long CurrentTerm { get; private set; }

    /// <summary>Gets the candidate that received this node's vote in the current term, or null.</summary>
    public string? VotedFor { get; private set; }

    public RaftLog Log { get; } = new(beginning);

    /// <summary>Stores currentTerm and votedFor together.</summary>
    public void SaveTermAndVote(long term, string? candidate) => (CurrentTerm, VotedFor) = (term, candidate);

    /// <summary>
    /// Records a request and returns false if it is a network duplicate, which must neither restore an old value nor
    /// execute a request that was refused. This set grows forever. A real service bounds it by having clients number
    /// their requests, and keeping each client's latest number in the replicated state (dissertation, section 6.3).
    /// </summary>
    public bool IsNew(Message request) => _seenRequestIds.Add(request.Id);
}
