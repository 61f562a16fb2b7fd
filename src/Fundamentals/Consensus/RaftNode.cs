namespace Fundamentals.Consensus;

/// <summary>
/// One of several nodes that agree on a log of requests and carry them out in that order: to their clients they are one
/// service that does not fail as long as a majority is there. One of them leads, as long as the others hear it.
/// </summary>
/// <remarks>
/// <para>Promises: all nodes carry out the same requests in the same order, and every history is linearizable, whatever is
/// lost, duplicated, delayed or cut off, and whoever crashes, pauses or is slow, however wrong clocks are. With
/// <see cref="RaftOptions.LeaseReads"/> clocks must run as evenly as <see cref="RaftOptions.MaxDrift"/> says. As soon as a
/// majority and its leader reach each other, requests at those who hear the leader are answered.</para>
/// <para>Does not promise: an answer without a majority, as no such protocol can; nor an election within any time, if messages
/// take as long as they like; nor an answer at a node that hears a majority and not its leader. A request whose answer got lost
/// may have been carried out. Safety is gone if a node forgets what is in <see cref="RaftDisk"/>. Who has lost its disk must go
/// from the members first, and come back as a new one; best under a new name, since an old vote may still be under way.</para>
/// <para>From: Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm" (USENIX ATC 2014); Ongaro,
/// "Consensus: Bridging Theory and Practice" (dissertation, Stanford 2014) for members (4.1), reads (6.4) and
/// pre-vote (9.6).</para>
/// </remarks>
public class RaftNode : Protocol
{
    private readonly ReplicatedService _service;
    private readonly RaftElection _election;
    private RaftLeadership? _leadership;

    /// <summary>Makes a node with an empty log.</summary>
    /// <param name="peers">Its name, and those of all others that are or may become members.</param>
    /// <param name="service">What they carry out together.</param>
    /// <param name="options">The knobs; by default as <see cref="RaftOptions"/> says.</param>
    /// <param name="rules">The rules; by default the right ones.</param>
    /// <exception cref="ArgumentException">The options do not go together, or name a member twice or one that is none of the nodes.</exception>
    public RaftNode(Peers peers, ReplicatedService service, RaftOptions? options = null, RaftRules? rules = null)
        : base(peers)
    {
        _service = service ?? throw new ArgumentNullException(nameof(service));
        Options = RaftOptions.Checked(options ?? new RaftOptions());
        Rules = rules ?? new RaftRules();
        var members = Options.Members ?? Nodes;
        if (WhatIsWrong(members) is { } wrong)
            throw new ArgumentException(wrong, nameof(options));
        Disk = new RaftDisk(new Snapshot(default, members, service.Initial));
        State = service.Initial;
        _election = new RaftElection(this);
        Every(Options.Heartbeat, "heartbeat", () => IsLeader, () => _leadership?.Beat());
        Every(Options.Heartbeat, "snapshot", () => Committed - Log.Snapshot.Last.Index >= Options.SnapshotEvery, TakeSnapshot);
    }

    /// <summary>Gets its name.</summary>
    public string Name => Me;

    /// <summary>Gets the latest term that it has heard of.</summary>
    public long Term => Disk.Term;

    /// <summary>Gets a value indicating whether it leads, or believes so.</summary>
    public bool IsLeader => _leadership is not null;

    /// <summary>Gets whom it hears as the leader; null for nobody.</summary>
    public string? Leader { get; private set; }

    /// <summary>Gets its log.</summary>
    public RaftLog Log => Disk.Log;

    /// <summary>Gets up to which index it knows that entries are committed. It has carried them out.</summary>
    public long Committed { get; private set; }

    /// <summary>Gets who is a member, by its log.</summary>
    public IReadOnlyList<string> Members => Log.Members;

    /// <summary>Gets what the service remembers here.</summary>
    public object State { get; private set; }

    private IReadOnlyList<string> Nodes => [.. Peers.Append(Me).Order(StringComparer.Ordinal)];

    /// <summary>Gets or sets who is told of each entry that it carries out.</summary>
    internal Action<RaftNode, RaftEntry>? Watcher { get; set; }

    internal RaftOptions Options { get; }

    internal RaftRules Rules { get; }

    /// <summary>Gets all that it has of the time before a crash; a node that comes back without its memory is given the old one.</summary>
    internal RaftDisk Disk { get; init; }

    /// <summary>The node starts, or starts again: what is not on disk is gone.</summary>
    protected override void Start()
    {
        Disk.Vote(Term, Rules.VoteAfterCrash(Disk.VotedFor));
        (State, Committed) = (Log.Snapshot.State, Log.Snapshot.Last.Index);
        (_leadership, Leader) = (null, null);
        if (Math.Max(Committed, Rules.LastAfterCrash(Log.Last.Index)) is var last && last < Log.Last.Index)
            Log.DropFrom(last + 1);
        _election.Wait(hearsLeader: Rules.WaitsAfterCrash(Options.LeaseReads));
    }

    /// <inheritdoc/>
    protected override void Receive(Message message)
    {
        ArgumentNullException.ThrowIfNull(message);
        switch (message.Body)
        {
            case VoteRequest request:
                _election.Consider(message, request);
                break;
            case TermIsOver { Term: var term } when term > Term:
                Follow(term);
                break;
            case LeaderMessage { Term: var term } when term < Term:
                Reply(message, new TermIsOver(Term));
                break;
            case Append append:
                Follow(append.Term, message.From);
                Reply(message, Take(append));
                break;
            case Install install:
                Follow(install.Term, message.From);
                Reply(message, Take(install));
                break;
            case Appended appended when appended.Term == Term:
                _leadership?.Take(message.From, appended);
                break;
            case Vote or TermIsOver or Appended:
                break; // too late
            case PassedOn passed when Disk.IsNew(message):
                Serve(message with { From = passed.Client, Body = passed.Request }, passOnTo: null);
                break;
            case not PassedOn when Disk.IsNew(message):
                Serve(message, passOnTo: Leader);
                break;
        }
    }

    private void Serve(Message request, string? passOnTo)
    {
        if (_leadership is not null)
            _leadership.Serve(request, isRead: _service.IsRead(request.Body));
        else if (passOnTo is not null)
            Send(passOnTo, new PassedOn(request.From, request.Body), request.Request);
        else
            Reply(request, new Refusal($"{Me} hears no leader", HadNoEffect: true));
    }

    /// <summary>Follows in a term, which is its own or a later one, and the leader that speaks, if one does.</summary>
    internal void Follow(long term, string? leader = null)
    {
        if (term > Term)
        {
            Disk.Vote(term, null);
            _election.Withdraw();
        }

        Leader = leader;
        var ended = _leadership;
        _leadership = null;
        if (ended is not null || leader is not null)
            _election.Wait(hearsLeader: leader is not null);
        ended?.End();
    }

    /// <summary>Tells what is wrong with a list of members; null if nothing is.</summary>
    internal string? WhatIsWrong(IReadOnlyList<string> members)
    {
        if (members.Count == 0)
            return "There must be a member at least.";
        if (members.Except(Nodes).FirstOrDefault() is { } stranger)
            return $"The member '{stranger}' is none of the nodes: {string.Join(", ", Nodes)}.";
        var twice = members.GroupBy(member => member, StringComparer.Ordinal).FirstOrDefault(same => same.Count() > 1);
        return twice is null ? null : $"The member '{twice.Key}' is named twice, and would count as two.";
    }

    internal void LoseLeader() => Leader = null;

    internal void Lead()
    {
        _election.Stop();
        Node.Note($"leads term {Term}");
        Leader = Me;
        _leadership = new RaftLeadership(this);
        _leadership.Begin();
    }

    private Appended Take(Append append)
    {
        if (append.Before.Index > Log.Last.Index || !Rules.MayAppend(Log.Has(append.Before)))
            return new Appended(Term, append.Beat, Fits: false, Math.Min(append.Before.Index - 1, Log.Last.Index));
        Log.Take(append.Entries);

        // Up to here its log is as the leader's; what it may have after that is not known to be right.
        var same = append.Before.Index + append.Entries.Count;
        Commit(Math.Min(append.Committed, same));
        return new Appended(Term, append.Beat, Fits: true, same);
    }

    private Appended Take(Install install)
    {
        var snapshot = install.Snapshot;
        if (snapshot.Last.Index > Committed)
        {
            Log.Replace(snapshot);
            (State, Committed) = (snapshot.State, snapshot.Last.Index);
        }

        return new Appended(Term, install.Beat, Fits: true, snapshot.Last.Index);
    }

    /// <summary>Carries out what is committed, and has the leader answer its clients.</summary>
    internal void Commit(long index)
    {
        while (Committed < index)
        {
            var entry = Log[++Committed];
            Watcher?.Invoke(this, entry);
            object answer = new WriteAnswer();
            if (entry.Request is not (NewTerm or ChangeMembers))
                (State, answer) = _service.Serve(State, entry.Client, entry.Request);
            _leadership?.Answer(entry, answer);
        }
    }

    /// <summary>Answers a read from what the service remembers now.</summary>
    internal void Answer(Message read) => Reply(read, _service.Serve(State, read.From, read.Body).Answer);

    private void TakeSnapshot() => Log.Replace(new Snapshot(Log.PositionAt(Committed), Log.MembersAt(Committed).Members, State));
}
