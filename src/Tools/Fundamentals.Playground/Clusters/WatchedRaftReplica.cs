using Fundamentals.Consensus;
using Fundamentals.Playground.Page;

namespace Fundamentals.Playground.Clusters;

/// <summary>
/// Sits between a Raft node and the simulator to see the election timer, which the node keeps to itself. It passes
/// every call on unchanged, so the run is the same without it.
/// </summary>
internal sealed class WatchedRaftReplica(RaftReplica raft, RaftOptions options, Simulation sim) : IReplica, INode
{
    // A node waits for the minimum timeout first, and only then draws the random remainder.
    private const string MinimumTimer = "min election timeout";
    private const string RemainderTimer = "election timeout";
    private const string Follower = "follower";

    private readonly IStateMachine _machine = raft;
    private INode _node = null!;

    public RaftReplica Raft => raft;

    public string Role { get; private set; } = Follower;

    /// <summary>Gets the last election timer that the node set. A leader has stopped it.</summary>
    public TimerView? Timer { get; private set; }

    public IReadOnlyDictionary<string, string> Contents => raft.Contents;

    public string Name => _node.Name;

    public DateTimeOffset Now => _node.Now;

    public RandomStream Random => _node.Random;

    public void Start(INode node)
    {
        (_node, Role) = (node, Follower);
        _machine.Start(this);
    }

    public void Receive(INode node, Message message)
    {
        var (term, timer) = (raft.CurrentTerm, Timer);
        _machine.Receive(this, message);

        // Votes move a campaign on. Any other message that raises the term or restarts the timer ends it.
        if (raft.IsLeader)
            Role = "leader";
        else if (raft.CurrentTerm != term || !ReferenceEquals(Timer, timer))
            Role = message.Body is VoteGranted ? "candidate" : Follower;
    }

    public void TimerFired(INode node, object timer)
    {
        _machine.TimerFired(this, timer);
        if (timer.ToString() == RemainderTimer)
            Role = "pre-candidate";
        else if (Role == "leader" && !raft.IsLeader)
            Role = Follower;
    }

    public IDisposable SetTimer(TimeSpan after, object timer)
    {
        var (nowMs, dueMs) = (sim.Now.TotalMilliseconds, (sim.Now + after).TotalMilliseconds);
        var remainder = 1 - options.MinElectionTimeout / options.MaxElectionTimeout;
        Timer = timer.ToString() switch
        {
            MinimumTimer => new TimerView(nowMs, dueMs, From: 1, To: remainder),
            RemainderTimer => new TimerView(nowMs, dueMs, From: remainder, To: 0),
            _ => Timer,
        };
        return _node.SetTimer(after, timer);
    }

    public void Send(string to, object body, long request = 0) => _node.Send(to, body, request);

    public long NewRequest() => _node.NewRequest();

    public void Reply(Message request, object body) => _node.Reply(request, body);

    public void Note(string state) => _node.Note(state);
}
