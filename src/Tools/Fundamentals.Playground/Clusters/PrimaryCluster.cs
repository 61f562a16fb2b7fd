using Fundamentals.Playground.Page;

namespace Fundamentals.Playground.Clusters;

/// <summary>Primary-backup replication, with a failover monitor if the options name one.</summary>
internal sealed class PrimaryCluster(PrimaryOptions options) : Cluster
{
    private const int LeaseMs = 300;

    public override IReadOnlyList<string> Nodes { get; } = [.. Cities.Take(3)];

    public override bool HasMonitor => options.FailoverMonitor is not null;

    public override string Code => HasMonitor
        ? $$"""
            var options = new PrimaryOptions
            {
                SyncFollowers = {{options.SyncFollowers}},
                Timeout = {{TimeoutMs}}.Milliseconds,
                FailoverMonitor = "monitor",
                LeaseDuration = {{LeaseMs}}.Milliseconds,
                EnforceLease = {{(options.EnforceLease ? "true" : "false")}},
            };
            var store = new ReplicatedStore(sim, nodes, peers => new PrimaryReplica(peers, "paris", options));
            var replicas = new Peers("monitor", nodes);
            sim.AddNode("monitor", new FailoverMonitor(replicas, "paris", options.LeaseDuration, quorum: {{Quorum}}));
            """
        : $$"""
            var options = new PrimaryOptions { Timeout = {{TimeoutMs}}.Milliseconds };
            var store = new ReplicatedStore(sim, nodes, peers => new PrimaryReplica(peers, "paris", options));
            """;

    // To keep every synchronous write, the monitor must hear from both followers before it promotes one.
    private int Quorum => options.SyncFollowers + 1;

    public override ReplicatedStore Build(Simulation sim)
    {
        var timed = options with { Timeout = TimeoutMs.Milliseconds, LeaseDuration = LeaseMs.Milliseconds };
        var store = new ReplicatedStore(sim, Nodes, peers => new PrimaryReplica(peers, Nodes[0], timed));
        if (HasMonitor)
            sim.AddNode(Monitor, new FailoverMonitor(new(Monitor, [.. Nodes]), Nodes[0], timed.LeaseDuration, Quorum));
        return store;
    }

    public override NodeSummary Describe(IReplica replica, string node)
    {
        var primary = (PrimaryReplica)replica;
        var discarded = primary.Discarded.Count > 0 ? $", {primary.Discarded.Count} discarded" : string.Empty;
        var role = primary.IsPrimary ? "primary" : "follower";
        return new NodeSummary(role, primary.IsPrimary, CartOf(replica), $"log position {primary.Log.Count}{discarded}");
    }
}
