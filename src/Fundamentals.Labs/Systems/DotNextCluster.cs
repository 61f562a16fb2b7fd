using System.Globalization;
using System.Net;
using DotNext.Net.Cluster;

namespace Fundamentals.Labs;

/// <summary>
/// Nodes of DotNext, an implementation of Raft in .NET that needs no installation. All are in this process, each with a real
/// network between.
/// </summary>
public sealed class DotNextCluster : RaftStore
{
    private readonly IReadOnlyList<DotNextNode> _nodes;

    private DotNextCluster(Lab lab, IReadOnlyList<DotNextNode> nodes)
        : base(lab, "DotNext", nodes.Select(node => (node.Name, node.Port))) => _nodes = nodes;

    /// <summary>Starts a cluster, and waits until it has a leader.</summary>
    /// <param name="lab">The lab that it belongs to.</param>
    /// <param name="members">How many members, from 1 to 7.</param>
    public static async Task<DotNextCluster> StartAsync(Lab lab, int members = 3)
    {
        ArgumentNullException.ThrowIfNull(lab);
        ArgumentOutOfRangeException.ThrowIfLessThan(members, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(members, 7);
        var names = new Dictionary<EndPoint, string>();
        // A node names itself in what it sends first, by a number that it makes of its address.
        string CallerOf(string first) => names.FirstOrDefault(node => first.Contains(IdOf(node.Key), StringComparison.Ordinal)).Value ?? "?";
        var all = Enumerable.Range(1, members).Select(number =>
        {
            var (name, listens) = (string.Create(CultureInfo.InvariantCulture, $"node{number}"), Lab.FreePort());
            var address = new IPEndPoint(IPAddress.Loopback, lab.Network.AddProxy(CallerOf, name, listens));
            names[address] = name;
            return (Name: name, Listens: listens, Address: address);
        }).ToList();
        var nodes = all.ConvertAll(node => new DotNextNode(node.Name, node.Listens, node.Address, names, lab.FolderOf(node.Name)));
        var cluster = new DotNextCluster(lab, nodes);
        foreach (var node in nodes)
        {
            lab.Add(node);
            await node.StartAsync(leader => cluster.ConnectHttp(node.Name, leader));
        }

        await cluster.WaitForLeaderAsync();
        return cluster;
    }

    /// <inheritdoc/>
    public override Task<string?> LeaderAsync(string member)
    {
        PortOf(member);
        return Task.FromResult(_nodes.First(node => node.Name == member).Leader);
    }

    private static string IdOf(EndPoint address)
    {
        var id = new byte[ClusterMemberId.Size];
        ClusterMemberId.FromEndPoint(address).Format(id);
        return System.Text.Encoding.Latin1.GetString(id);
    }
}
