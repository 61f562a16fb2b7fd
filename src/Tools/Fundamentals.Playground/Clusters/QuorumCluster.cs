using Fundamentals.Clocks;
using Fundamentals.Playground.Page;

namespace Fundamentals.Playground.Clusters;

/// <summary>A leaderless store. It has at least three nodes, so with a smaller N some only coordinate.</summary>
internal sealed class QuorumCluster(QuorumSizes sizes, ReadRepair repair) : Cluster
{
    private DateTimeOffset _start;

    public override IReadOnlyList<string> Nodes { get; } = [.. Cities.Take(Math.Max(3, sizes.N))];

    public override string Code => $$"""
        var options = new QuorumOptions
        {
            ReplicationFactor = {{sizes.N}},
            ReadQuorum = {{sizes.R}},
            WriteQuorum = {{sizes.W}},
            ReadRepair = ReadRepair.{{repair}},
            Timeout = {{TimeoutMs}}.Milliseconds,
        };
        var store = new ReplicatedStore(sim, nodes, peers => new QuorumReplica(peers, options));
        """;

    public override ReplicatedStore Build(Simulation sim)
    {
        _start = sim.Options.Start;
        var options = new QuorumOptions
        {
            ReplicationFactor = sizes.N,
            ReadQuorum = sizes.R,
            WriteQuorum = sizes.W,
            ReadRepair = repair,
            Timeout = TimeoutMs.Milliseconds,
        };
        return new ReplicatedStore(sim, Nodes, peers => new QuorumReplica(peers, options));
    }

    public override NodeSummary Describe(IReplica replica, string node)
    {
        if (!replica.Owns(CartKey))
            return new NodeSummary("coordinator", IsLeader: false, "no copy", "not a replica");
        var version = ((QuorumReplica)replica).Versions.GetValueOrDefault(CartKey) is LastWrite<HybridTimestamp> write
            ? $"timestamp {(int)(write.Stamp.Physical - _start).TotalMilliseconds}"
            : "no version";
        return new NodeSummary("replica", IsLeader: false, CartOf(replica), version);
    }
}
