using Fundamentals.Consensus;
using Fundamentals.Playground.Page;

namespace Fundamentals.Playground.Clusters;

/// <summary>Five Raft nodes.</summary>
internal sealed class RaftCluster : Cluster
{
    private const int ShownEntries = 5;

    // This is also how long an isolated leader stays in office, so it gives the player time to see two leaders.
    private const int MaxElectionTimeoutMs = 450;

    public override IReadOnlyList<string> Nodes => Cities;

    public override int StartupMs => 1_000;

    public override string Code => $$"""
        var options = new RaftOptions { MaxElectionTimeout = {{MaxElectionTimeoutMs}}.Milliseconds };
        var store = new ReplicatedStore(sim, nodes, peers => new RaftReplica(peers, options));
        """;

    public override ReplicatedStore Build(Simulation sim)
    {
        var options = new RaftOptions { MaxElectionTimeout = MaxElectionTimeoutMs.Milliseconds };
        return new(sim, Nodes, peers => new WatchedRaftReplica(new RaftReplica(peers, options), options, sim));
    }

    public override NodeSummary Describe(IReplica replica, string node)
    {
        var watched = (WatchedRaftReplica)replica;
        var raft = watched.Raft;
        var log = raft.Log.Entries.TakeLast(ShownEntries).Select(entry => new LogSlot(
            entry.Index,
            entry.Term,
            (entry.Request as WriteRequest)?.Value ?? "no-op",
            entry.Index <= raft.CommitIndex));
        var detail = $"term {raft.CurrentTerm}, commit index {raft.CommitIndex}";
        return new NodeSummary(watched.Role, raft.IsLeader, CartOf(replica), detail)
        {
            Term = raft.CurrentTerm,
            Log = [.. log],
            Timer = raft.IsLeader ? null : watched.Timer,
        };
    }
}
