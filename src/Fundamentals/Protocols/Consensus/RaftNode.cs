namespace Fundamentals.Consensus;

/// <summary>
/// A Raft server. The nodes elect a leader, replicate its log and apply the committed entries in order, so that clients
/// see a single service that stays available while a majority is up.
/// </summary>
/// <remarks>
/// <para>Safety: all nodes apply the same commands in the same order, and every history is linearizable, despite lost,
/// duplicated or delayed messages, partitions, crashes, pauses and clock errors. Only
/// <see cref="RaftOptions.LeaseReads"/> depends on clocks, whose drift must stay within
/// <see cref="RaftOptions.MaxDrift"/>. Liveness: once a leader and a majority can communicate, every node that can
/// reach the leader serves requests.</para>
/// <para>Limits: nothing is served without a majority, or by a node that can reach a majority but not the leader.
/// Elections can take arbitrarily long if message delays are unbounded. A request that times out may have taken effect.
/// Safety depends on the term, vote and log surviving a crash, so remove a node that has lost its disk before adding it
/// again, preferably under a new name, because an old vote may still be in flight.</para>
/// <para>See Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm" (USENIX ATC 2014), and
/// Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (Stanford 2014), for membership changes (section
/// 4.1), reads (6.4) and pre-vote (9.6). Elections are in <c>RaftElection</c>, and the leader's rules in
/// <c>RaftLeadership</c>.</para>
/// </remarks>
public class RaftNode : Protocol, IDurable, IHasState
{
    // Enough for a diagram, and it keeps the cost of recording state independent of the log's length.
    private const int DescribedEntries = 32;

    private readonly ReplicatedService _service;
    private readonly RaftElection _election;
    private RaftLeadership? _leadership;

    /// <summary>Creates a node with an empty log.</summary>
    /// <param name="peers">This node's name and the names of all other current or future members.</param>
    /// <param name="service">The state machine to replicate.</param>
    /// <param name="options">The settings, or null for the defaults.</param>
    /// <param name="rules">The safety rules, or null for Raft's own.</param>
    /// <exception cref="ArgumentException">
    /// The options are inconsistent, or list a member twice or one that isn't among the nodes.
    /// </exception>
    public RaftNode(Peers peers, ReplicatedService service, RaftOptions? options = null, RaftRules? rules = null)
        : base(peers)
    {
        _service = service ?? throw new ArgumentNullException(nameof(service));
        Options = RaftOptions.Checked(options ?? new RaftOptions());
        Rules = rules ?? new RaftRules();
        var members = Options.Members ?? Nodes;
        if (ValidateMembers(members) is { } error)
            throw new ArgumentException(error, nameof(options));
        Disk = new RaftDisk(new Snapshot(default, members, service.Initial));
        State = service.Initial;
        _election = new RaftElection(this);
        Every(Options.HeartbeatInterval, "heartbeat", () => IsLeader, () => _leadership?.BroadcastHeartbeat());
        Every(Options.HeartbeatInterval, "snapshot",
            () => CommitIndex - Log.Snapshot.Last.Index >= Options.SnapshotThreshold, TakeSnapshot);
    }

    /// <summary>Gets this node's name.</summary>
    public string Name => Me;

    /// <summary>Gets the latest term this node has seen: the paper's <c>currentTerm</c>. Starts at 0.</summary>
    public long CurrentTerm => Disk.CurrentTerm;

    /// <summary>Gets a value indicating whether this node believes it is the leader. It may have been replaced.</summary>
    public bool IsLeader => _leadership is not null;

    /// <summary>Gets the name of the leader this node is following, or null if it knows of none.</summary>
    public string? Leader { get; private set; }

    /// <summary>Gets this node's log, including uncommitted entries.</summary>
    public RaftLog Log => Disk.Log;

    /// <summary>
    /// Gets the highest log index known to be committed: the paper's <c>commitIndex</c>. Starts at 0. Entries are
    /// applied as soon as they commit, so this is also <c>lastApplied</c>.
    /// </summary>
    public long CommitIndex { get; private set; }

    /// <summary>Gets the cluster's members, according to this node's log.</summary>
    public IReadOnlyList<string> Members => Log.Members;

    /// <summary>Gets the current state of this node's state machine.</summary>
    public object State { get; private set; }

    private IReadOnlyList<string> Nodes => [.. Peers.Append(Me).Order(StringComparer.Ordinal)];

    /// <summary>Gets or sets a callback that runs just before each entry is applied.</summary>
    internal Action<RaftNode, RaftEntry>? OnApplying { get; set; }

    internal RaftOptions Options { get; }

    internal RaftRules Rules { get; }

    /// <summary>Gets the persistent state. Pass it to a new instance to restart a node without its memory.</summary>
    internal RaftDisk Disk { get; init; }

    /// <summary>Describes the node's role, its term and the end of its log.</summary>
    public NodeState DescribeState() => new(Value: null)
    {
        Role = IsLeader ? "leader" : Leader is null ? "electing" : "follower",
        Term = CurrentTerm,
        Log =
        [
            .. Log.Entries.TakeLast(DescribedEntries).Select(entry =>
                new LogSlot(entry.Index, entry.Term, Message.LabelOf(entry.Request), entry.Index <= CommitIndex)),
        ],
    };

    /// <summary>Starts as a follower, and resets the volatile state to the latest snapshot.</summary>
    protected override void Start()
    {
        Disk.SaveTermAndVote(CurrentTerm, Rules.VoteAfterCrash(Disk.VotedFor));
        (State, CommitIndex) = (Log.Snapshot.State, Log.Snapshot.Last.Index);
        (_leadership, Leader) = (null, null);
        if (Math.Max(CommitIndex, Rules.LastAfterCrash(Log.Last.Index)) is var last && last < Log.Last.Index)
            Log.TruncateFrom(last + 1);
        _election.ResetTimer(hasRecentLeader: Rules.WaitsAfterCrash(Options.LeaseReads));
    }

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        ArgumentNullException.ThrowIfNull(message);
        switch (message.Body)
        {
            case RequestVote request:
                _election.HandleRequestVote(message, request);
                break;
            case StaleTerm { Term: var term } when term > CurrentTerm:
                BecomeFollower(term);
                break;
            case LeaderMessage { Term: var term } when term < CurrentTerm:
                Reply(message, new StaleTerm(CurrentTerm));
                break;
            case AppendEntries append:
                BecomeFollower(append.Term, message.From);
                Reply(message, HandleAppendEntries(append));
                break;
            case InstallSnapshot install:
                BecomeFollower(install.Term, message.From);
                Reply(message, HandleInstallSnapshot(install));
                break;
            case AppendEntriesResponse response when response.Term == CurrentTerm:
                _leadership?.HandleResponse(message.From, response);
                break;
            case VoteGranted or StaleTerm or AppendEntriesResponse:
                break; // The response is stale.
            case ForwardedRequest forwarded when Disk.IsNew(message):
                HandleClientRequest(message with { From = forwarded.Client, Body = forwarded.Request }, forwardTo: null);
                break;
            case not ForwardedRequest when Disk.IsNew(message):
                HandleClientRequest(message, forwardTo: Leader);
                break;
        }
    }

    private void HandleClientRequest(Message request, string? forwardTo)
    {
        if (_leadership is not null)
            _leadership.HandleClientRequest(request, isRead: _service.IsRead(request.Body));
        else if (forwardTo is not null)
            Send(forwardTo, new ForwardedRequest(request.From, request.Body), request.Request);
        else
            Reply(request, new Refusal($"{Me} has no known leader", HadNoEffect: true));
    }

    /// <summary>Becomes a follower in the current term or a later one, of the given leader if one is known.</summary>
    internal void BecomeFollower(long term, string? leader = null)
    {
        if (term > CurrentTerm)
        {
            if (IsLeader)
                Node.Note($"steps down, because term {term} is newer than {CurrentTerm}");
            Disk.SaveTermAndVote(term, null);
            _election.CancelVoteRequests();
        }

        Leader = leader;
        var leadership = _leadership;
        _leadership = null;
        if (leadership is not null || leader is not null)
            _election.ResetTimer(hasRecentLeader: leader is not null);
        leadership?.StepDown();
    }

    /// <summary>Returns why a list of members is invalid, or null if it is valid.</summary>
    internal string? ValidateMembers(IReadOnlyList<string> members)
    {
        if (members.Count == 0)
            return "A cluster needs at least one member.";
        if (members.Except(Nodes).FirstOrDefault() is { } unknown)
            return $"The member '{unknown}' is not one of the nodes: {string.Join(", ", Nodes)}.";
        var duplicate = members.GroupBy(member => member, StringComparer.Ordinal).FirstOrDefault(same => same.Count() > 1);
        return duplicate is null ? null : $"The member '{duplicate.Key}' is named twice, so its vote would count twice.";
    }

    internal void ForgetLeader() => Leader = null;

    internal void BecomeLeader()
    {
        _election.Stop();
        Node.Note($"leader (term {CurrentTerm})");
        Leader = Me;
        _leadership = new RaftLeadership(this);
        _leadership.Begin();
    }

    /// <summary>The AppendEntries receiver of Figure 2, after the term check.</summary>
    private AppendEntriesResponse HandleAppendEntries(AppendEntries append)
    {
        if (append.PrevLogIndex > Log.Last.Index || !Rules.MayAppend(Log.Has(append.PrevLog)))
            return Reject(append);
        Log.Merge(append.Entries);

        // The log matches the leader's only up to matchIndex, so any later entries must not be committed.
        var matchIndex = append.PrevLogIndex + append.Entries.Count;
        CommitUpTo(Math.Min(append.LeaderCommit, matchIndex));
        return new AppendEntriesResponse(CurrentTerm, append.Beat, Success: true, matchIndex);
    }

    /// <summary>Tells the leader where to retry: at the end of a short log, or before the conflicting term.</summary>
    private AppendEntriesResponse Reject(AppendEntries append)
    {
        var retryIndex = Math.Min(append.PrevLogIndex - 1, Log.Last.Index);
        var rejection = new AppendEntriesResponse(CurrentTerm, append.Beat, Success: false, retryIndex);
        if (append.PrevLogIndex > Log.Last.Index || Log.Has(append.PrevLog))
            return rejection;
        var conflictTerm = Log[append.PrevLogIndex].Term;
        return rejection with { ConflictTerm = conflictTerm, MatchIndex = Log.LastUpToTerm(conflictTerm - 1).Index };
    }

    /// <summary>The InstallSnapshot receiver of Figure 13, with the whole snapshot in one chunk.</summary>
    private AppendEntriesResponse HandleInstallSnapshot(InstallSnapshot install)
    {
        var snapshot = install.Snapshot;
        if (snapshot.Last.Index > CommitIndex)
        {
            Log.ApplySnapshot(snapshot);
            (State, CommitIndex) = (snapshot.State, snapshot.Last.Index);
        }

        return new AppendEntriesResponse(CurrentTerm, install.Beat, Success: true, snapshot.Last.Index);
    }

    /// <summary>Advances commitIndex and applies each newly committed entry to the state machine.</summary>
    internal void CommitUpTo(long index)
    {
        while (CommitIndex < index)
        {
            var entry = Log[++CommitIndex];
            OnApplying?.Invoke(this, entry);
            object result = new WriteAnswer();
            if (entry.Request is not (NoOp or ChangeMembers))
                (State, result) = _service.Apply(State, entry.Client, entry.Request);
            _leadership?.OnApplied(entry, result);
        }
    }

    /// <summary>Serves a read from the state machine's current state.</summary>
    internal void ReplyToRead(Message read) => Reply(read, _service.Apply(State, read.From, read.Body).Answer);

    private void TakeSnapshot() =>
        Log.ApplySnapshot(new Snapshot(Log.PositionAt(CommitIndex), Log.MembersAt(CommitIndex).Members, State));
}
