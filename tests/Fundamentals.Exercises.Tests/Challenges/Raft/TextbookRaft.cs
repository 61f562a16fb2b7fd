using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Challenges.Raft;

/// <summary>Choices that a correct <see cref="TextbookRaft"/> is free to make.</summary>
internal sealed record TextbookOptions
{
    public int MinTimeoutMs { get; init; } = 150;

    public int MaxTimeoutMs { get; init; } = 300;

    public int HeartbeatMs { get; init; } = 50;

    public int MaxBatch { get; init; } = int.MaxValue;

    public bool AppendsNoOp { get; init; }

    /// <summary>Whether entries travel only with heartbeats. Otherwise, heartbeats are empty.</summary>
    public bool WaitsForHeartbeat { get; init; }

    public bool ForwardsRequests { get; init; }

    /// <summary>Whether the leader advances nextIndex as it sends, instead of waiting for the reply.</summary>
    public bool Pipelines { get; init; }

    /// <summary>Whether a leader steps down if no majority has replied within its election timeout.</summary>
    public bool ChecksQuorum { get; init; }

    /// <summary>Whether reads bypass the log. It needs <see cref="AppendsNoOp"/>.</summary>
    public bool UsesReadIndex { get; init; }
}

/// <summary>
/// Figure 2, by default with nothing added: nextIndex goes back one entry at a time, and reads go through the log. It
/// persists only when it sends to another server, so it may forget a term or an entry that it has told no one about.
/// </summary>
internal sealed class TextbookRaft(Peers peers, NodeDisk disk, TextbookOptions options, Bug bug = Bug.None)
    : RaftServer(peers)
{
    private readonly List<string> _votes = [];
    private readonly Dictionary<string, int> _nextIndex = [];
    private readonly Dictionary<string, int> _matchIndex = [];
    private readonly Dictionary<string, string> _values = [];
    private readonly Dictionary<string, (int SequenceNum, string Result)> _sessions = [];
    private readonly Dictionary<int, Message> _waiting = [];
    private readonly HashSet<string> _responsive = [];
    private readonly Dictionary<string, int> _confirmedRound = [];
    private List<Entry> _log = [];
    private int _round;
    private int _term;
    private string? _votedFor;
    private string? _leader;
    private int _commitIndex;
    private bool _isCandidate;
    private bool _isLeader;
    private bool _isLogDirty;
    private IDisposable? _electionTimer;

    public override ServerStatus Status => new(_term, _isLeader, _log, _commitIndex);

    private int Majority => ((Peers.Count + 1) / 2) + 1;

    protected override void Start()
    {
        _term = bug == Bug.ForgetsTerm ? 0 : disk.Read("term", 0);
        _votedFor = bug == Bug.ForgetsVote ? null : disk.Read<string?>("vote", null);
        _log = bug == Bug.ForgetsLog ? [] : disk.Read("log", _log);
        ResetElectionTimer();
        var interval = options.HeartbeatMs.Milliseconds;
        Every(interval, "heartbeat", () => _isLeader, () => Broadcast(options.WaitsForHeartbeat));
    }

    protected override void Receive(Message message)
    {
        if (message.Body is Rpc rpc && rpc.Term > _term)
        {
            (_term, _isCandidate, _leader) = (rpc.Term, false, null);
            _isLeader &= bug == Bug.LeaderDoesNotStepDown;
            _votedFor = bug == Bug.NeverClearsVote ? _votedFor : null;
        }

        switch (message.Body)
        {
            case RequestVote request:
                var replyTerm = bug == Bug.VotesInAnEarlierTerm ? request.Term : _term;
                SendRpc(message.From, new Vote(replyTerm, GrantVote(message.From, request)));
                break;
            case Vote vote when _isCandidate && (vote.Term == _term || bug == Bug.CountsStaleVotes):
                if (vote.Granted || bug == Bug.CountsRefusals)
                    CountVote(message.From);
                break;
            case AppendEntries request:
                var success = Append(message.From, request);
                SendRpc(message.From, new Appended(_term, success, request.LastIndex, request.Round));
                break;
            case Appended reply when _isLeader && (reply.Term == _term || bug == Bug.AcceptsStaleReplies):
                OnAppended(message.From, reply);
                break;
            case ClientRequest when options.ForwardsRequests && !_isLeader && _leader is not null:
                Send(_leader, new Forwarded(message));
                break;
            case ClientRequest:
                OnRequest(message);
                break;
            case Forwarded forwarded:
                OnRequest(forwarded.Original);
                break;
        }
    }

    private int TermAt(int index) => index == 0 ? 0 : _log[index - 1].Term;

    private void SendRpc(string to, Rpc rpc)
    {
        disk.Write("term", _term);
        disk.Write("vote", bug == Bug.ForgetsOwnVote && _votedFor == Me ? null : _votedFor);
        if (_isLogDirty)
            disk.Write("log", _log);
        _isLogDirty = false;
        Send(to, rpc);
    }

    private void ResetElectionTimer()
    {
        var rangeMs = options.MaxTimeoutMs - options.MinTimeoutMs;
        var extraMs = bug == Bug.FixedElectionTimeout ? 0 : Node.Random.Next(rangeMs);
        _electionTimer?.Dispose();
        _electionTimer = After((options.MinTimeoutMs + extraMs).Milliseconds, "election timeout", OnElectionTimeout);
    }

    private void OnElectionTimeout()
    {
        if (!_isLeader || bug != Bug.LeaderStopsItsTimer)
            ResetElectionTimer();
        if (!_isLeader)
        {
            Campaign();
        }
        else if (options.ChecksQuorum && 1 + _responsive.Count < Majority)
        {
            _isLeader = false;
            _votedFor = bug == Bug.ClearsVoteOnLosingQuorum ? null : _votedFor;
        }

        _responsive.Clear();
    }

    private void Campaign()
    {
        (_term, _isCandidate, _leader) = (_term + 1, true, null);
        _votedFor = bug == Bug.DoesNotRecordOwnVote ? null : Me;
        _votes.RemoveAll(voter => bug != Bug.KeepsVotesAcrossTerms || voter == Me);
        _votes.Add(Me);
        foreach (var peer in Peers)
            SendRpc(peer, new RequestVote(_term, _log.Count, TermAt(_log.Count)));
    }

    private bool GrantVote(string candidate, RequestVote request)
    {
        var (byTerm, byLength) = (request.LastLogTerm - TermAt(_log.Count), request.LastLogIndex - _log.Count);
        var isUpToDate = bug switch
        {
            Bug.NoUpToDateCheck => true,
            Bug.ComparesOnlyLogLength => byLength >= 0,
            Bug.ComparesOnlyLastTerm => byTerm >= 0,
            Bug.RequiresTermAndLength => byTerm >= 0 && byLength >= 0,
            _ => byTerm > 0 || (byTerm == 0 && byLength >= 0),
        };
        var isStale = request.Term < _term && bug != Bug.VotesInAnEarlierTerm;
        if (isStale || !isUpToDate || ((_votedFor ?? candidate) != candidate && bug != Bug.VotesTwice))
            return false;
        _votedFor = candidate;
        ResetElectionTimer();
        return true;
    }

    private void CountVote(string voter)
    {
        if (!_votes.Contains(voter) || bug == Bug.CountsDuplicateVotes)
            _votes.Add(voter);
        if (_votes.Count < Majority)
            return;
        (_isLeader, _isCandidate) = (true, false);
        _responsive.UnionWith(_votes.Where(name => name != Me));
        foreach (var peer in Peers)
        {
            _nextIndex[peer] = _log.Count + 1;
            _matchIndex[peer] = bug == Bug.KeepsMatchIndexAcrossTerms ? _matchIndex.GetValueOrDefault(peer) : 0;
        }

        if (options.AppendsNoOp)
            AppendOwn(null);
        Broadcast(withEntries: true);
    }

    private void AppendOwn(ClientRequest? command)
    {
        _log.Add(new Entry(_term, command));
        _isLogDirty |= bug != Bug.LeaderForgetsOwnEntries;
    }

    private void Broadcast(bool withEntries)
    {
        foreach (var peer in _isLeader ? Peers : Peers.None)
            Replicate(peer, withEntries);
    }

    private void Replicate(string peer, bool withEntries)
    {
        var prev = Math.Min(_nextIndex[peer] - 1, _log.Count);
        Entry[] entries = [.. _log.Skip(prev).Take(withEntries ? options.MaxBatch : 0)];
        SendRpc(peer, new AppendEntries(_term, prev, TermAt(prev), entries, _commitIndex, _round));
        if (options.Pipelines && _matchIndex[peer] > 0)
            _nextIndex[peer] += entries.Length;
    }

    private bool Append(string leader, AppendEntries request)
    {
        if (request.Term < _term && bug != Bug.AcceptsStaleLeader)
            return false;
        (_isCandidate, _leader) = (false, leader);
        if (bug == Bug.ClearsVoteOnHeartbeat)
            _votedFor = null;
        var index = request.PrevLogIndex;
        var matches = index <= _log.Count && (TermAt(index) == request.PrevLogTerm || bug == Bug.NoPrevLogTermCheck);
        if (bug != Bug.HeartbeatDoesNotResetTimer && (matches || bug != Bug.RejectionDoesNotResetTimer))
            ResetElectionTimer();
        if (!matches)
            return false;

        var length = _log.Count;
        foreach (var entry in request.Entries)
        {
            if (++index <= _log.Count && TermAt(index) == entry.Term && bug != Bug.TruncatesWithoutConflict)
                continue;
            var stale = _log.Count - index + 1;
            _log.RemoveRange(index - 1, bug == Bug.KeepsEntriesAfterConflict ? Math.Min(1, stale) : stale);
            _log.Insert(index - 1, entry);
            _isLogDirty = true;
        }

        _isLogDirty &= bug != Bug.ForgetsOverwrittenEntries || _log.Count != length;
        if (request.Entries.Length > 0 || bug != Bug.IgnoresCommitInHeartbeat)
            Commit(Math.Min(request.LeaderCommit, bug == Bug.CommitsBeyondLastNewEntry ? _log.Count : index));
        return true;
    }

    private void OnAppended(string peer, Appended reply)
    {
        _responsive.Add(peer);
        if (reply.Success)
        {
            var match = bug == Bug.MatchIndexFromLogLength ? _log.Count : reply.LastIndex;
            _matchIndex[peer] = Math.Max(_matchIndex[peer], match);
            _nextIndex[peer] = Math.Max(_matchIndex[peer] + 1, options.Pipelines ? _nextIndex[peer] : 0);
            _confirmedRound[peer] = Math.Max(_confirmedRound.GetValueOrDefault(peer), reply.Round);
            var stored = Math.Min(_log.Count, _matchIndex.Values.OrderDescending().ElementAt(Majority - 2));
            if (TermAt(stored) == _term || bug == Bug.CommitsOldTermByCounting)
                Commit(stored);
        }
        else
        {
            var isPipelining = options.Pipelines && _matchIndex[peer] > 0;
            _nextIndex[peer] = isPipelining ? _matchIndex[peer] + 1 : Math.Max(1, _nextIndex[peer] - 1);
        }

        var stalls = bug == Bug.SendsEntriesOnlyWhenPrompted && reply.Success;
        if (_nextIndex[peer] <= _log.Count && !options.WaitsForHeartbeat && !stalls)
            Replicate(peer, withEntries: true);
    }

    private void Read(Message message, string key)
    {
        var (term, round) = (_term, ++_round);
        Broadcast(withEntries: false);
        Until(
            () => _isLeader && _term == term && (TermAt(_commitIndex) == term || bug == Bug.ReadsBeforeNoOpCommits)
                && 1 + _confirmedRound.Values.Count(confirmed => confirmed >= round) >= Majority,
            () => Reply(message, new ClientResponse(true, _values.GetValueOrDefault(key, ""))));
    }

    private void OnRequest(Message message)
    {
        var request = (ClientRequest)message.Body;
        if (!_isLeader)
        {
            Reply(message, new ClientResponse(false));
        }
        else if (bug == Bug.ReadsLocally && request.Kind == RequestKind.Get)
        {
            Reply(message, new ClientResponse(true, _values.GetValueOrDefault(request.Key, "")));
        }
        else if (options.UsesReadIndex && request.Kind == RequestKind.Get)
        {
            Read(message, request.Key);
        }
        else if (bug == Bug.DeduplicatesOnlyOnArrival && IsDuplicate(request))
        {
            Reply(message, new ClientResponse(true, _sessions[request.ClientId].Result));
        }
        else
        {
            AppendOwn(request);
            _waiting[_log.Count] = message;
            if (bug == Bug.RespondsBeforeCommit && request.Kind != RequestKind.Get)
                Reply(message, new ClientResponse(true));
            if (!options.WaitsForHeartbeat)
                Broadcast(withEntries: true);
        }
    }

    private bool IsDuplicate(ClientRequest request) => _sessions.TryGetValue(request.ClientId, out var session)
        && (bug == Bug.DeduplicatesOnlyLatestRequest
            ? request.SequenceNum == session.SequenceNum
            : request.SequenceNum <= session.SequenceNum);

    private void Commit(int index)
    {
        while (_commitIndex < index)
        {
            var command = _log[_commitIndex++].Command;
            var result = command is null ? null : Execute(command);
            if (_waiting.Remove(_commitIndex, out var message) && result is not null)
                Reply(message, new ClientResponse(message.Body.Equals(command) || bug == Bug.RespondsByIndex, result));
        }
    }

    private string? Execute(ClientRequest request)
    {
        if (IsDuplicate(request) && bug is not (Bug.NoDeduplication or Bug.DeduplicatesOnlyOnArrival))
        {
            return bug switch
            {
                Bug.IgnoresRetries => null,
                Bug.RetriedGetHasNoValue => "",
                _ => _sessions[request.ClientId].Result,
            };
        }

        var value = request.Kind == RequestKind.Put ? "" : _values.GetValueOrDefault(request.Key, "");
        _values[request.Key] = value + request.Value;
        if (_isLeader || bug != Bug.DeduplicatesOnlyOnLeader)
            _sessions[request.ClientId] = (request.SequenceNum, value);
        return value;
    }

    private abstract record Rpc(int Term);

    private sealed record RequestVote(int Term, int LastLogIndex, int LastLogTerm) : Rpc(Term);

    private sealed record Vote(int Term, bool Granted) : Rpc(Term);

    private sealed record AppendEntries(
        int Term, int PrevLogIndex, int PrevLogTerm, Entry[] Entries, int LeaderCommit, int Round) : Rpc(Term)
    {
        public int LastIndex => PrevLogIndex + Entries.Length;
    }

    private sealed record Appended(int Term, bool Success, int LastIndex, int Round) : Rpc(Term);

    private sealed record Forwarded(Message Original);
}
