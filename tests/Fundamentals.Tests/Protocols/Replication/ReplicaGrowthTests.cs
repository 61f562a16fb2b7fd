using Fundamentals.Partitioning;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Replication;

/// <summary>Allocations stand in for time here, because they don't depend on the machine.</summary>
public sealed class ReplicaGrowthTests
{
    private const int FewWrites = 50;
    private const int Scale = 8;

    // Sorted collections add a logarithm. Quadratic work would grow by Scale times Scale.
    private const double MaxGrowth = 2 * Scale;

    [Theory]
    [MemberData(nameof(ReplicaDesigns.Names), MemberType = typeof(ReplicaDesigns))]
    public void RecordedRun_WithMoreKeys_AllocatesInProportion(string design)
    {
        var createReplica = ReplicaDesigns.Named(design);
        BytesOfRun(FewWrites, createReplica);

        var growth = BytesOfRun(Scale * FewWrites, createReplica) / BytesOfRun(FewWrites, createReplica);

        Assert.InRange(growth, 1, MaxGrowth);
    }

    [Fact]
    public void RunLog_WithMoreKeys_AllocatesInProportion()
    {
        const int Writes = 100;
        var createReplica = ReplicaDesigns.Named("available");
        BytesOfRun(Writes, createReplica, hasLog: true);

        var small = BytesOfRun(Writes, createReplica, hasLog: true);
        var large = BytesOfRun(Scale * Writes, createReplica, hasLog: true);

        Assert.InRange(large / small, 1, MaxGrowth);
    }

    [Fact]
    public void QuorumStore_WithManyNodes_HashesEachPointOnce()
    {
        const int NodeCount = 40;
        var hash = new CountingHash();
        var ring = new RingOptions { Hash = hash };

        Run(NodeCount, FewWrites, peers => new QuorumReplica(peers, new() { Ring = ring with { } }));

        var hashedPoints = hash.Inputs.Count(input => input.StartsWith("node-", StringComparison.Ordinal));
        Assert.Equal(NodeCount * ring.VirtualNodes, hashedPoints);
    }

    [Fact]
    public void QuorumStores_WithOtherNodesOrOptions_KeepTheirOwnPlacement()
    {
        (string[] Nodes, RingOptions Ring)[] stores =
        [
            (["a", "b", "c", "d"], RingOptions.Default),
            (["a", "b", "c", "e"], RingOptions.Default),
            (["a", "b", "c", "e"], new RingOptions { VirtualNodes = 1 }),
        ];
        foreach (var (nodes, options) in stores)
        {
            var replica = new QuorumReplica(new Peers("a", nodes[1..]), new() { Ring = options });
            var ring = ConsistentHashRing.Of(nodes, options);
            foreach (var key in Keys.Numbered("key-", 100))
                Assert.Equal(ring.PreferenceList(key, 3).Contains("a", StringComparer.Ordinal), replica.Owns(key));
        }
    }

    private static double BytesOfRun(int writeCount, Func<Peers, IReplica> createReplica, bool hasLog = false)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        Run(ReplicaDesigns.Nodes.Count, writeCount, createReplica, hasLog);
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }

    private static void Run(int nodeCount, int writeCount, Func<Peers, IReplica> createReplica, bool hasLog = false)
    {
        var sim = new Simulation(seed: 1);
        sim.RecordState();
        if (hasLog)
            RunLog.Record(sim);
        var store = new ReplicatedStore(sim, Keys.Numbered("node-", nodeCount), createReplica);
        store.AddClient("ann", "node-0", async ann =>
        {
            foreach (var key in Keys.Numbered("cart ", writeCount))
                await ann.Write(key, "1 book");
        });
        sim.Run();
    }

    private sealed record CountingHash : KeyHash
    {
        public List<string> Inputs { get; } = [];

        public override ulong OfUtf8(ReadOnlySpan<byte> utf8)
        {
            Inputs.Add(System.Text.Encoding.UTF8.GetString(utf8));
            return Default.OfUtf8(utf8);
        }
    }
}
