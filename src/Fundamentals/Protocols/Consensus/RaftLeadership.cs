namespace Fundamentals.Consensus;

/// <summary>
/// The leader's rules and volatile state from Figure 2. Each election win creates a new instance, which is discarded
/// when the leader steps down.
/// </summary>
internal sealed class RaftLeadership(RaftNode node)
{
    private readonly Dictionary<string, Progress> _followers = new(StringComparer.Ordinal);
    private readonly Dictionary<long, Message> _pendingWrites = [];
    private readonly long _noOpIndex = node.Log.Last.Index + 1;
    private long _beat;
    private long _expiredBeat;
    private bool _hasSteppedDown;

    /// <summary>Appends a no-op entry, whose commit also commits all entries from earlier terms (section 8).</summary>
    public void Begin()
    {
        AppendToLog("", new NoOp());
        BroadcastHeartbeat();
        AdvanceCommitIndex(); // The leader may be the only member.
    }

    /// <summary>
    /// Sends a heartbeat, and steps down unless a majority acknowledges it within the maximum election timeout, because
    /// there may be another leader by then. This is known as CheckQuorum.
    /// </summary>
    public void BroadcastHeartbeat()
    {
        var beat = StartHeartbeatRound();
        node.After(node.Options.MaxElectionTimeout, "check quorum", () =>
        {
            if (_hasSteppedDown || ConfirmedBeat >= beat)
                return;
            node.Node.Note("steps down, because no majority has answered its heartbeat");
            node.BecomeFollower(node.CurrentTerm);
        });

        // The lease starts at the send, not at the responses, because followers may receive the heartbeat immediately.
        // A timer can end it here, where events run in order. After a pause, a real server might serve a read before
        // the timer fires, so it must check a monotonic clock instead.
        if (node.Options.LeaseReads)
        {
            var lease = node.Rules.Lease(node.Options.MinElectionTimeout, node.Options.MaxDrift);
            node.After(lease, "lease expiry", () => _expiredBeat = Math.Max(_expiredBeat, beat));
        }
    }

    public void HandleClientRequest(Message request, bool isRead)
    {
        if (isRead)
            HandleRead(request);
        else if (request.Body is not ChangeMembers change || ValidateChange(request, change))
            HandleWrite(request);
        AdvanceCommitIndex();
    }

    /// <summary>
    /// Serves a read without logging it (dissertation, section 6.4). It waits until readIndex is applied, and until a
    /// heartbeat round or the lease proves that no other node was the leader when the read arrived.
    /// </summary>
    private void HandleRead(Message request)
    {
        // A new leader doesn't know what is committed until its own no-op is.
        var readIndex = Math.Max(node.CommitIndex, _noOpIndex);
        var beat = node.Options.LeaseReads ? 0 : StartHeartbeatRound();
        node.Until(() => _hasSteppedDown || (node.CommitIndex >= readIndex && MayRead(beat)), () =>
        {
            if (_hasSteppedDown)
                node.Reply(request, new Refusal($"{node.Me} is no longer the leader", HadNoEffect: true));
            else
                node.ReplyToRead(request);
        });
    }

    private bool MayRead(long beat) =>
        node.Options.LeaseReads ? ConfirmedBeat > _expiredBeat : node.Rules.MayRead(beat, ConfirmedBeat);

    private bool ValidateChange(Message request, ChangeMembers change)
    {
        var changed = change.Members.Except(node.Members).Concat(node.Members.Except(change.Members)).ToList();
        var lastIsCommitted = node.Log.ConfigurationIndex <= node.CommitIndex;
        var termHasCommitted = node.CommitIndex >= _noOpIndex;
        var error = node.ValidateMembers(change.Members);
        if (error is null && !node.Rules.MayChangeMembers(changed.Count, lastIsCommitted, termHasCommitted))
        {
            error = "Change one member at a time, after the previous change and an entry from the leader's term are "
                + $"committed. This request changes {string.Join(", ", changed)}.";
        }

        if (error is not null)
            node.Reply(request, new Refusal(error, HadNoEffect: true));
        return error is null;
    }

    /// <summary>Updates a follower's matchIndex and nextIndex from its response.</summary>
    public void HandleResponse(string from, AppendEntriesResponse response)
    {
        if (!node.Members.Contains(from))
            return;
        var follower = ProgressOf(from);
        if (response.Beat < follower.FirstBeat)
            return; // Sent before the node was removed and added again, possibly with an empty disk.
        follower.AckedBeat = Math.Max(follower.AckedBeat, response.Beat);
        if (response.Success && response.MatchIndex >= follower.NextIndex)
        {
            (follower.MatchIndex, follower.NextIndex) = (response.MatchIndex, response.MatchIndex + 1);
            AdvanceCommitIndex();
            if (!_hasSteppedDown && follower.LastSentIndex < node.Log.Last.Index)
                SendAppendEntries(from);
        }
        else if (!response.Success)
        {
            DecrementNextIndex(from, response);
        }
    }

    /// <summary>Retries after a log mismatch, skipping all conflicting entries of a term (section 5.3).</summary>
    private void DecrementNextIndex(string name, AppendEntriesResponse rejection)
    {
        // If the leader also has entries from the conflicting term, the logs match up to the last of them.
        var last = node.Log.LastUpToTerm(rejection.ConflictTerm ?? 0);
        var nextIndex = 1 + (last.Term == rejection.ConflictTerm ? last.Index : rejection.MatchIndex);
        var follower = ProgressOf(name);
        if (nextIndex <= follower.MatchIndex || nextIndex >= follower.NextIndex)
            return; // The rejection is stale.
        follower.NextIndex = nextIndex;
        SendAppendEntries(name);
    }

    /// <summary>Responds to the client of an applied entry, and steps down if the entry removed this leader.</summary>
    public void OnApplied(RaftEntry entry, object result)
    {
        if (_pendingWrites.Remove(entry.Index, out var request))
            node.Reply(request, result);
        if (entry.Request is ChangeMembers change && !change.Members.Contains(node.Me))
            node.BecomeFollower(node.CurrentTerm);
    }

    /// <summary>Fails the pending writes. Their outcome is unknown, because a later leader may commit them.</summary>
    public void StepDown()
    {
        _hasSteppedDown = true;
        foreach (var request in _pendingWrites.Values)
            node.Reply(request, new Refusal($"{node.Me} is no longer the leader", HadNoEffect: false));
    }

    private void HandleWrite(Message request)
    {
        _pendingWrites.Add(AppendToLog(request.From, request.Body), request);
        BroadcastAppendEntries();
    }

    private long AppendToLog(string client, object request)
    {
        var entry = new RaftEntry(node.Log.Last.Index + 1, node.CurrentTerm, client, request);
        node.Log.Append(entry);

        // Forget a removed node's progress, because it may rejoin with an empty disk.
        if (request is ChangeMembers)
        {
            _beat++; // Distinguishes responses to requests sent before and after the change.
            foreach (var removed in _followers.Keys.Except(node.Members).ToList())
                _followers.Remove(removed);
        }

        return entry.Index;
    }

    private long StartHeartbeatRound()
    {
        _beat++;
        BroadcastAppendEntries();
        return _beat;
    }

    private void BroadcastAppendEntries()
    {
        foreach (var member in node.Members)
        {
            if (member != node.Me)
                SendAppendEntries(member);
        }
    }

    /// <summary>
    /// Sends the entries from nextIndex on, or the snapshot if they were compacted. If the message is lost, the next
    /// heartbeat sends them again.
    /// </summary>
    private void SendAppendEntries(string name)
    {
        var (follower, log) = (ProgressOf(name), node.Log);
        if (follower.NextIndex <= log.Snapshot.Last.Index)
        {
            follower.LastSentIndex = log.Snapshot.Last.Index;
            node.Send(name, new InstallSnapshot(node.CurrentTerm, _beat, log.Snapshot));
            return;
        }

        var entries = log.EntriesFrom(follower.NextIndex, node.Options.MaxEntriesPerMessage);
        follower.LastSentIndex = follower.NextIndex - 1 + entries.Count;
        var previous = log.PositionAt(follower.NextIndex - 1);
        node.Send(name, new AppendEntries(node.CurrentTerm, _beat, previous.Index, previous.Term, entries, node.CommitIndex));
    }

    /// <summary>
    /// Commits up to the highest index stored on a majority, if that entry is from this term (section 5.4.2).
    /// </summary>
    private void AdvanceCommitIndex()
    {
        var index = QuorumValue(node.Log.Last.Index, static follower => follower.MatchIndex);
        if (index > node.CommitIndex && node.Rules.MayCommit(node.Log[index].Term, node.CurrentTerm))
            node.CommitUpTo(index);
    }

    /// <summary>Gets the sequence number of the latest heartbeat that a majority has acknowledged.</summary>
    private long ConfirmedBeat => QuorumValue(_beat, static follower => follower.AckedBeat);

    /// <summary>Returns the highest value that a majority of the members has reached.</summary>
    private long QuorumValue(long leaderValue, Func<Progress, long> valueOf)
    {
        var members = node.Members;
        Span<long> values = stackalloc long[members.Count];
        for (var i = 0; i < values.Length; i++)
            values[i] = members[i] == node.Me ? leaderValue : valueOf(ProgressOf(members[i]));
        values.Sort();
        return values[^node.Rules.Majority(values.Length)];
    }

    private Progress ProgressOf(string name)
    {
        if (!_followers.TryGetValue(name, out var follower))
            _followers.Add(name, follower = new Progress { NextIndex = _noOpIndex, FirstBeat = _beat });
        return follower;
    }

    /// <summary>The leader's record of one follower's progress.</summary>
    private sealed class Progress
    {
        /// <summary>Gets or sets the highest index known to be replicated on the follower.</summary>
        public long MatchIndex { get; set; }

        /// <summary>
        /// Gets or sets the index of the next entry to send, which is a guess until the follower responds.
        /// </summary>
        public long NextIndex { get; set; }

        /// <summary>Gets or sets the last index covered by the latest message to the follower.</summary>
        public long LastSentIndex { get; set; }

        /// <summary>Gets or sets the sequence number of the latest heartbeat that it has acknowledged.</summary>
        public long AckedBeat { get; set; }

        /// <summary>Gets the heartbeat sequence number at which the leader started replicating to it.</summary>
        public long FirstBeat { get; init; }
    }
}
