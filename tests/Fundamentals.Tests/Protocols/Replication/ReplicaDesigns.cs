using Fundamentals.Partitioning;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Replication;

/// <summary>Each replica that describes itself by its keys, for tests that apply to all of them.</summary>
internal static class ReplicaDesigns
{
    public static IReadOnlyList<string> Nodes { get; } = Keys.Numbered("node-", 5);

    public static ShardedOptions Sharding { get; } = new(ModuloPartitioner.Of(Nodes));

    public static TheoryData<string> Names =>
        ["quorum", "anti-entropy", "sloppy quorum", "majority", "available", "causal", "primary", "sharded"];

    public static Func<Peers, IReplica> Named(string name) => name switch
    {
        "quorum" => peers => new QuorumReplica(peers),
        "anti-entropy" => peers => new QuorumReplica(peers, new() { AntiEntropyInterval = 50.Milliseconds }),
        "sloppy quorum" => peers => new QuorumReplica(peers, new() { SloppyQuorum = true }),
        "majority" => peers => new MajorityReplica(peers),
        "available" => peers => new AvailableReplica(peers),
        "causal" => peers => new CausalReplica(peers),
        "primary" => peers => new PrimaryReplica(peers, Nodes[0]),
        "sharded" => peers => new ShardedReplica(peers, Sharding),
        _ => throw new ArgumentException($"There is no design named '{name}'.", nameof(name)),
    };
}
