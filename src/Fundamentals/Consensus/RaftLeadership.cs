namespace Fundamentals.Consensus;

/// <summary>What a node knows and does while it leads a term: it begins with its election, and is forgotten when it ends.</summary>
internal sealed class RaftLeadership(RaftNode node)
{
    private readonly Dictionary<string, Follower> _followers = new(StringComparer.Ordinal);
    private readonly Dictionary<long, Message> _asked = [];
    private readonly long _first = node.Log.Last.Index + 1;
    private long _beat;
    private long _expired;
    private bool _isOver;

    /// <summary>Puts a first entry into the log: once that is committed, so is all before it, whichever term it is of.</summary>
    public void Begin()
    {
        Log("", new NewTerm());
        Beat();
        CommitWhatMajorityHas(); // it may be the only member
    }

    /// <summary>Says that it is there. Whoever does not hear from a majority for long enough that there may be another leader stops.</summary>
    public void Beat()
    {
        var beat = SendBeat();
        node.After(node.Options.LongestTimeout, "majority?", () =>
        {
            if (!_isOver && ConfirmedBeat < beat)
                node.Follow(node.Term);
        });

        // It counts from now, not from the answers: the others may have heard it at once. That a timer ends it will do here, where
        // all comes in order. On a real machine a request may be served before that after a pause: compare a monotonic clock there.
        if (node.Options.LeaseReads)
            node.After(node.Rules.Lease(node.Options.ShortestTimeout, node.Options.MaxDrift), "lease ends", () => _expired = Math.Max(_expired, beat));
    }

    public void Serve(Message request, bool isRead)
    {
        if (isRead)
            Read(request);
        else if (request.Body is not ChangeMembers change || MayChange(request, change))
            Write(request);
        CommitWhatMajorityHas();
    }

    /// <summary>Answers once all is carried out that was committed when the read came, and it is certain that nobody else led then.</summary>
    private void Read(Message request)
    {
        var index = Math.Max(node.Committed, _first); // before its first entry is committed, it does not know what is
        var beat = node.Options.LeaseReads ? 0 : SendBeat();
        node.Until(() => _isOver || (node.Committed >= index && MayRead(beat)), () =>
        {
            if (_isOver)
                node.Reply(request, new Refusal($"{node.Me} leads no longer", HadNoEffect: true));
            else
                node.Answer(request);
        });
    }

    private bool MayRead(long beat) => node.Options.LeaseReads ? ConfirmedBeat > _expired : node.Rules.MayRead(beat, ConfirmedBeat);

    private bool MayChange(Message request, ChangeMembers change)
    {
        var changed = change.Members.Except(node.Members).Concat(node.Members.Except(change.Members)).ToList();
        var (lastIsCommitted, termHasCommitted) = (node.Log.MembersSince <= node.Committed, node.Committed >= _first);
        var wrong = node.WhatIsWrong(change.Members);
        if (wrong is null && !node.Rules.MayChangeMembers(changed.Count, lastIsCommitted, termHasCommitted))
            wrong = $"Members come or go one at a time, once the last change and an entry of the leader's term are committed; here {string.Join(", ", changed)} would.";
        if (wrong is not null)
            node.Reply(request, new Refusal(wrong, HadNoEffect: true));
        return wrong is null;
    }

    /// <summary>Takes a follower's answer.</summary>
    public void Take(string from, Appended answer)
    {
        if (!node.Members.Contains(from))
            return;
        var follower = Find(from);
        follower.Beat = Math.Max(follower.Beat, answer.Beat);
        if (answer.Fits && answer.Index >= follower.Next)
        {
            (follower.Has, follower.Next) = (answer.Index, answer.Index + 1);
            CommitWhatMajorityHas();
            if (!_isOver && follower.Sent < node.Log.Last.Index)
                SendTo(from);
        }
        else if (!answer.Fits && answer.Index >= follower.Has && answer.Index + 1 < follower.Next)
        {
            follower.Next = answer.Index + 1;
            SendTo(from);
        }
    }

    /// <summary>An entry is carried out: answers who asked for it. A leader that is no member any more has done its last duty.</summary>
    public void Answer(RaftEntry entry, object answer)
    {
        if (_asked.Remove(entry.Index, out var request))
            node.Reply(request, answer);
        if (entry.Request is ChangeMembers change && !change.Members.Contains(node.Me))
            node.Follow(node.Term);
    }

    /// <summary>It is over. What is in the log may be committed yet, by another leader.</summary>
    public void End()
    {
        _isOver = true;
        foreach (var request in _asked.Values)
            node.Reply(request, new Refusal($"{node.Me} leads no longer", HadNoEffect: false));
    }

    private void Write(Message request)
    {
        _asked.Add(Log(request.From, request.Body), request);
        SendToAll();
    }

    private long Log(string client, object request)
    {
        var entry = new RaftEntry(node.Log.Last.Index + 1, node.Term, client, request);
        node.Log.Append(entry);

        // Who comes back later may have another disk by then.
        if (request is ChangeMembers)
        {
            foreach (var gone in _followers.Keys.Except(node.Members).ToList())
                _followers.Remove(gone);
        }

        return entry.Index;
    }

    private long SendBeat()
    {
        _beat++;
        SendToAll();
        return _beat;
    }

    private void SendToAll()
    {
        foreach (var member in node.Members)
        {
            if (member != node.Me)
                SendTo(member);
        }
    }

    /// <summary>Sends a follower what it is not known to have. If that gets lost, the next heartbeat brings it again.</summary>
    private void SendTo(string name)
    {
        var (follower, log) = (Find(name), node.Log);
        if (follower.Next <= log.Snapshot.Last.Index)
        {
            follower.Sent = log.Snapshot.Last.Index;
            node.Send(name, new Install(node.Term, _beat, log.Snapshot));
            return;
        }

        var entries = log.From(follower.Next, node.Options.EntriesPerMessage);
        follower.Sent = follower.Next - 1 + entries.Count;
        node.Send(name, new Append(node.Term, _beat, log.PositionAt(follower.Next - 1), entries, node.Committed));
    }

    private void CommitWhatMajorityHas()
    {
        var index = OfMajority(node.Log.Last.Index, static follower => follower.Has);
        if (index > node.Committed && node.Rules.MayCommit(node.Log[index].Term, node.Term))
            node.Commit(index);
    }

    /// <summary>Gets the number of the last heartbeat that a majority has answered.</summary>
    private long ConfirmedBeat => OfMajority(_beat, static follower => follower.Beat);

    /// <summary>Finds the highest number that a majority of the members has reached.</summary>
    private long OfMajority(long mine, Func<Follower, long> reached)
    {
        var members = node.Members;
        Span<long> numbers = stackalloc long[members.Count];
        for (var i = 0; i < numbers.Length; i++)
            numbers[i] = members[i] == node.Me ? mine : reached(Find(members[i]));
        numbers.Sort();
        return numbers[^node.Rules.Majority(numbers.Length)];
    }

    private Follower Find(string name)
    {
        if (!_followers.TryGetValue(name, out var follower))
            _followers.Add(name, follower = new Follower { Next = _first });
        return follower;
    }

    /// <summary>What a leader knows of a follower.</summary>
    private sealed class Follower
    {
        /// <summary>Gets or sets up to which index its log is known to be as the leader's.</summary>
        public long Has { get; set; }

        /// <summary>Gets or sets the index of the next entry to send: the one after that, or a guess until something is known.</summary>
        public long Next { get; set; }

        /// <summary>Gets or sets up to which index entries were sent last.</summary>
        public long Sent { get; set; }

        /// <summary>Gets or sets the number of the last heartbeat that it has answered.</summary>
        public long Beat { get; set; }
    }
}
