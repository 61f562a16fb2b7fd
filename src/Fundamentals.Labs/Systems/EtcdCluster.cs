using System.Buffers.Binary;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Fundamentals.Labs;

/// <summary>A cluster of etcd: one log of all writes, agreed on by Raft. Members are reached, also by each other, through the lab's proxies.</summary>
public sealed class EtcdCluster : RaftStore
{
    /// <summary>The program.</summary>
    public static readonly ServerProgram Program = new("etcd", Apt: "etcd-server", Brew: "etcd")
    {
        // Ubuntu 22.04 has 3.3, which rejects --pre-vote.
        MinimumVersion = new(3, 4),
    };

    private const string Token = "lab";

    private EtcdCluster(Lab lab, IEnumerable<LabServer> members)
        : base(lab, "etcd", members.Select(member => (member.Name, member.Port)))
    {
    }

    /// <summary>Starts a cluster, and waits until it has a leader.</summary>
    /// <param name="lab">The lab that it belongs to.</param>
    /// <param name="members">How many members, from 1 to 7.</param>
    /// <exception cref="LabException">etcd 3.4 or later is not on this machine, or does not start.</exception>
    public static async Task<EtcdCluster> StartAsync(Lab lab, int members = 3)
    {
        ArgumentNullException.ThrowIfNull(lab);
        ArgumentOutOfRangeException.ThrowIfLessThan(members, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(members, 7);
        var callers = new Dictionary<string, string>(StringComparer.Ordinal);
        string CallerOf(string request) => callers.GetValueOrDefault(HeaderOf(request), "?");
        var all = Enumerable.Range(1, members).Select(number =>
        {
            var (name, listens) = ($"etcd{number}", Lab.FreePort());
            // A member is known to all others by one address, so the proxy asks who calls.
            var peerUrl = Url(lab.Network.AddProxy(CallerOf, name, listens));
            callers[IdOf(peerUrl)] = name;
            return (Name: name, Listens: listens, PeerUrl: peerUrl, Port: Lab.FreePort());
        }).ToList();
        var starting = all.Select(member => lab.StartAsync(member.Name, Program, member.Port, folder =>
        [
            "--name", member.Name, "--data-dir", Path.Combine(folder, "data"),
            "--listen-peer-urls", Url(member.Listens), "--initial-advertise-peer-urls", member.PeerUrl,
            "--listen-client-urls", Url(member.Port), "--advertise-client-urls", Url(member.Port),
            "--initial-cluster", string.Join(',', all.Select(other => $"{other.Name}={other.PeerUrl}")), "--initial-cluster-token", Token,
            // As later versions do by themselves: a member that comes back does not make the others elect again.
            "--pre-vote", "--logger", "zap", "--log-level", "warn",
        ]));
        return new EtcdCluster(lab, await Task.WhenAll(starting));
    }

    /// <inheritdoc/>
    public override async Task<string?> LeaderAsync(string member)
    {
        using var http = LoopbackHttp.CreateClient(Url(PortOf(member)));
        var status = await RaftClient.AskAsync(http, "v3/maintenance/status", new { });
        if (!status.TryGetProperty("leader", out var leader))
            return null;
        var members = await RaftClient.AskAsync(http, "v3/cluster/member/list", new { });
        return members.GetProperty("members").EnumerateArray().First(one => one.GetProperty("ID").GetString() == leader.GetString()).GetProperty("name").GetString();
    }

    // What etcd makes of a member's address and the cluster's token when a cluster begins.
    private static string IdOf(string peerUrl) =>
#pragma warning disable CA5350 // etcd's choice; nothing is kept secret by it.
        BinaryPrimitives.ReadUInt64BigEndian(SHA1.HashData(Encoding.ASCII.GetBytes(peerUrl + Token))).ToString("x", CultureInfo.InvariantCulture);
#pragma warning restore CA5350

    // Members name themselves in a header of every request to each other.
    private static string HeaderOf(string request)
    {
        const string header = "X-Server-From: ";
        var at = request.IndexOf(header, StringComparison.OrdinalIgnoreCase);
        return at < 0 ? "" : request[(at + header.Length)..].Split('\r')[0];
    }
}
