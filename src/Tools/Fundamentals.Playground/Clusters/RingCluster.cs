using Fundamentals.Partitioning;
using Fundamentals.Playground.Page;

namespace Fundamentals.Playground.Clusters;

/// <summary>Independent cache nodes. Clients find a key's node on a consistent-hash ring.</summary>
internal sealed class RingCluster : Cluster
{
    private const int VirtualNodes = 5;

    /// <summary>Gets the nodes that are on the ring at the start.</summary>
    public static IReadOnlyList<string> FirstMembers { get; } = [.. Cities.Take(3)];

    public ConsistentHashRing Ring { get; set; } =
        ConsistentHashRing.Of(FirstMembers, new RingOptions { VirtualNodes = VirtualNodes });

    public override IReadOnlyList<string> Nodes => Cities;

    // These hash to positions far enough apart for their labels, and two to each of the first nodes.
    public override IReadOnlyList<string> Targets { get; } = ["price", "login", "coupon", "user", "photo", "cart"];

    public override IReadOnlyList<string> InitialWrites => Targets;

    public override string Code => $$"""
        // Each node is a store of its own: a primary without followers.
        var store = new ReplicatedStore(sim, nodes, peers => new PrimaryReplica(new Peers(peers.Me, []), peers.Me));
        var ring = ConsistentHashRing.Of(nodes.Take(3), new RingOptions { VirtualNodes = {{VirtualNodes}} });
        """;

    public override ReplicatedStore Build(Simulation sim) =>
        new(sim, Nodes, peers => new PrimaryReplica(new Peers(peers.Me, []), peers.Me));

    public override Route RouteTo(string target) => new(Ring.NodeFor(target), $"ring.NodeFor(\"{target}\")", target);

    public override string ValueOf(int number) => $"v{number}";

    public bool Contains(string node) => Ring.Nodes.Contains(node, StringComparer.Ordinal);

    public override NodeSummary Describe(IReplica replica, string node)
    {
        var contents = replica.Contents;
        var owned = Targets.Where(key => Ring.NodeFor(key) == node).ToList();
        var held = owned.Count(contents.ContainsKey);
        var (missing, leftOver) = (owned.Count - held, contents.Count - held);
        var detail = missing > 0 ? $"{missing} missing" : leftOver > 0 ? $"{leftOver} left over" : string.Empty;
        var role = Contains(node) ? "member" : "standby";
        return new NodeSummary(role, IsLeader: false, held == 1 ? "1 key" : $"{held} keys", detail);
    }

    public RingView Describe(ReplicatedStore store) => new(
        Ring.Nodes,
        [.. Ring.Points.Select(point => new RingPointView(point.Node, ShareOf(point.Position)))],
        [.. Targets.Select(key => DescribeKey(store, key))]);

    private RingKeyView DescribeKey(ReplicatedStore store, string key)
    {
        var owner = Ring.NodeFor(key);
        var value = store[owner].Contents.GetValueOrDefault(key);
        var isStale = Nodes.Any(node => VersionIn(store[node].Contents.GetValueOrDefault(key)) > VersionIn(value));
        return new RingKeyView(key, ShareOf(Ring.Options.Hash.Of(key)), owner, value, isStale);
    }

    private static double ShareOf(ulong position) => Math.Round(position / (double)ulong.MaxValue, 4);
}
