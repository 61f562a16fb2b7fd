using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Consensus;

/// <summary>
/// Raft's leader election, without a log (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", USENIX
/// ATC 2014, section 5.2): in each term a node votes once, and who has the votes of a majority leads it.
/// </summary>
internal sealed class LeaderElection : Protocol
{
    private static readonly TimeSpan BetweenHeartbeats = 50.Milliseconds;
    private static readonly Latency ElectionTimeout = Latency.Uniform(150.Milliseconds, 300.Milliseconds);

    private readonly bool _votesOnce;
    private string? _votedFor;
    private IDisposable? _election;

    public LeaderElection(Peers peers, bool votesOnce = true)
        : base(peers)
    {
        _votesOnce = votesOnce;
        Every(BetweenHeartbeats, "heartbeat", () => IsLeader, SendHeartbeats);
    }

    public long Term { get; private set; }

    public bool IsLeader { get; private set; }

    protected override void Start() => Follow(Term);

    protected override void Receive(Message message)
    {
        var term = ((InTerm)message.Body).Term;
        if (term > Term)
            Follow(term);
        switch (message.Body)
        {
            case RequestVote or Heartbeat when term < Term:
                Reply(message, new IsOver(Term));
                break;
            case RequestVote when _votedFor is null || _votedFor == message.From || !_votesOnce:
                _votedFor = message.From;
                StandLater();
                Reply(message, new Vote(Term));
                break;
            case Heartbeat:
                Follow(term);
                break;
        }
    }

    private void Follow(long term)
    {
        if (term > Term)
            (Term, _votedFor) = (term, null);
        IsLeader = false;
        StandLater();
    }

    /// <summary>Whoever hears of no leader and no better candidate for a while stands for election: each waits for another time, or all would stand at once.</summary>
    private void StandLater()
    {
        _election?.Dispose();
        _election = After(ElectionTimeout.Sample(Node.Random), "election", Stand);
    }

    private void Stand()
    {
        var term = ++Term;
        _votedFor = Me;
        StandLater();
        CollectReplies<Vote>(Peers, new RequestVote(term), quorum: (Peers.Count + 1) / 2, retryInterval: BetweenHeartbeats, timeout: 150.Milliseconds, then: _ =>
        {
            if (Term == term)
                Lead();
        });
    }

    private void Lead()
    {
        _election?.Dispose();
        IsLeader = true;
        Node.Note($"leads term {Term}");
        SendHeartbeats();
    }

    private void SendHeartbeats()
    {
        foreach (var peer in Peers)
            Send(peer, new Heartbeat(Term));
    }

    private abstract record InTerm(long Term);

    private sealed record RequestVote(long Term) : InTerm(Term);

    private sealed record Vote(long Term) : InTerm(Term);

    private sealed record Heartbeat(long Term) : InTerm(Term);

    private sealed record IsOver(long Term) : InTerm(Term);
}
