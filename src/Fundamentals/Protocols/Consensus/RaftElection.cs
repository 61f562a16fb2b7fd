namespace Fundamentals.Consensus;

/// <summary>
/// Leader election (section 5.2): the election timer, the candidate's rules and the RequestVote handler.
/// </summary>
internal sealed class RaftElection(RaftNode node)
{
    private IDisposable? _timer;
    private IDisposable? _voteRequests;

    /// <summary>
    /// Gets a value indicating whether a leader may have been in contact within the minimum election timeout. With
    /// pre-vote enabled, such a node ignores vote requests (dissertation, section 4.2.3).
    /// </summary>
    public bool HasRecentLeader { get; private set; }

    /// <summary>Restarts the election timer and abandons any election in progress.</summary>
    public void ResetTimer(bool hasRecentLeader)
    {
        Stop();
        HasRecentLeader = hasRecentLeader;
        _timer = node.After(node.Options.MinElectionTimeout, "min election timeout", OnMinElectionTimeout);
    }

    public void Stop()
    {
        _timer?.Dispose();
        CancelVoteRequests();
    }

    /// <summary>Stops collecting votes, so that any that arrive later are ignored.</summary>
    public void CancelVoteRequests() => _voteRequests?.Dispose();

    /// <summary>Adds a fresh random delay, so that nodes rarely time out together and split the vote.</summary>
    private void OnMinElectionTimeout()
    {
        HasRecentLeader = false;
        node.ForgetLeader();
        var jitter = (node.Options.MaxElectionTimeout - node.Options.MinElectionTimeout) * node.Node.Random.NextDouble();
        _timer = node.After(jitter, "election timeout", OnElectionTimeout);
    }

    private bool IsMember => node.Members.Contains(node.Me);

    // Until its removal commits, a node may have the only log that can win an election, so it must still campaign,
    // without counting its own vote (dissertation, section 4.2.2).
    private bool IsRemovalPending =>
        node.Log.ConfigurationIndex > node.CommitIndex
        && node.Log.MembersAt(node.Log.ConfigurationIndex - 1).Members.Contains(node.Me);

    private void OnElectionTimeout()
    {
        ResetTimer(hasRecentLeader: false);
        if (!IsMember && !IsRemovalPending)
            return;

        // A departing node may never learn that its removal committed. Pre-vote keeps it from deposing later leaders.
        if (node.Options.PreVote || !IsMember)
            RequestVotes(node.CurrentTerm + 1, isPreVote: true, onMajority: BecomeCandidate);
        else
            BecomeCandidate();
    }

    /// <summary>Starts an election: increments currentTerm, votes for itself and requests the other votes.</summary>
    private void BecomeCandidate()
    {
        node.Disk.SaveTermAndVote(node.CurrentTerm + 1, node.Me);
        ResetTimer(hasRecentLeader: false);
        RequestVotes(node.CurrentTerm, isPreVote: false, onMajority: node.BecomeLeader);
    }

    private void RequestVotes(long term, bool isPreVote, Action onMajority)
    {
        var request = new RequestVote(term, node.Log.Last.Index, node.Log.Last.Term, isPreVote);
        var others = node.Members.Where(member => member != node.Me).ToList();
        var votesNeeded = node.Rules.Majority(node.Members.Count) - (IsMember ? 1 : 0);
        _voteRequests = node.CollectReplies<VoteGranted>(
            others, request, votesNeeded, retryInterval: node.Options.HeartbeatInterval, timeout: null,
            then: _ => onMajority());
    }

    /// <summary>The RequestVote receiver of Figure 2, which also handles pre-votes.</summary>
    public void HandleRequestVote(Message message, RequestVote request)
    {
        if (node.Options.PreVote && (HasRecentLeader || node.IsLeader))
            return;
        if (request.Term < node.CurrentTerm)
        {
            node.Reply(message, new StaleTerm(node.CurrentTerm));
            return;
        }

        var isNewTerm = request.Term > node.CurrentTerm;
        if (isNewTerm && !request.IsPreVote)
            node.BecomeFollower(request.Term);

        // A pre-vote isn't binding, so it ignores votedFor. If an earlier vote could block it, the only node whose log
        // can win might never learn that the term is taken.
        var votedFor = isNewTerm || request.IsPreVote ? null : node.Disk.VotedFor;
        var mayVote = node.Rules.MayVote(votedFor, message.From, request.LastLog, node.Log.Last);
        NoteObjection(message.From, request, votedFor, mayVote);
        if (!mayVote)
            return;
        if (!request.IsPreVote)
        {
            node.Disk.SaveTermAndVote(request.Term, message.From);
            ResetTimer(hasRecentLeader: false);
        }

        node.Reply(message, new VoteGranted());
    }

    // Only a broken rule votes despite an objection.
    private void NoteObjection(string candidate, RequestVote request, string? votedFor, bool mayVote)
    {
        var objection = votedFor is not null && votedFor != candidate ? $"it has voted for {votedFor}"
            : request.LastLog < node.Log.Last ? "its own log is newer"
            : null;
        var (verb, conjunction) = mayVote ? ("votes for", "although") : ("refuses", "because");
        if (objection is not null)
            node.Node.Note($"{verb} {candidate}, {conjunction} {objection}");
    }
}
