using Fundamentals.Consensus;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Consensus;

/// <summary>One real Raft node, paris. Its peers grant every vote and otherwise send only what the test says.</summary>
internal sealed class ScriptedCluster
{
    private readonly Dictionary<string, Peer> _peers = new(StringComparer.Ordinal);

    public ScriptedCluster()
    {
        Simulation.AddNode("paris", Node);
        foreach (var name in new[] { "tokyo", "oslo", "ann" })
        {
            _peers[name] = new Peer();
            Simulation.AddNode(name, _peers[name]);
        }

        Simulation.RunFor(1.Milliseconds);
    }

    public Simulation Simulation { get; } = new(seed: 1);

    public RaftReplica Node { get; } = new(new Peers("paris", ["tokyo", "oslo"]));

    public IEnumerable<T> ReceivedBy<T>(string peer) => _peers[peer].Received.OfType<T>();

    /// <summary>Sends a message to the node and waits one round trip.</summary>
    public void Send(string from, object body)
    {
        Simulation.At(Simulation.Now, () => _peers[from].Send("paris", body));
        Simulation.RunFor(3.Milliseconds);
    }

    /// <summary>Acknowledges the last AppendEntries that a peer received, and returns the response.</summary>
    public AppendEntriesResponse Acknowledge(string peer)
    {
        var request = ReceivedBy<AppendEntries>(peer).Last();
        var matchIndex = request.PrevLogIndex + request.Entries.Count;
        var response = new AppendEntriesResponse(request.Term, request.Beat, Success: true, matchIndex);
        Send(peer, response);
        return response;
    }

    /// <summary>Runs until the node leads a new term.</summary>
    public void Elect()
    {
        var (term, deadline) = (Node.CurrentTerm, Simulation.Now + 2.Seconds);
        Simulation.RunWhile(() => !(Node.IsLeader && Node.CurrentTerm > term) && Simulation.Now < deadline);
        Simulation.RunFor(3.Milliseconds);
        Assert.Equal((true, term + 1), (Node.IsLeader, Node.CurrentTerm));
    }

    private sealed class Peer() : Protocol(Peers.None)
    {
        public List<object> Received { get; } = [];

        protected override void Receive(Message message)
        {
            Received.Add(message.Body);
            if (message.Body is RequestVote)
                Reply(message, new VoteGranted());
        }
    }
}
