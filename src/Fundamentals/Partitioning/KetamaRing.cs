using System.Text;

namespace Fundamentals.Partitioning;

/// <summary>
/// Ketama, the ring of memcached's clients: 2^32 positions, MD5, and 160 points for each server, four from each digest of
/// its name with "-0", "-1" and so on. A key is at the first four bytes of its own digest.
/// </summary>
/// <remarks>
/// <para>It promises to find a key on the server where a client puts it, and asks for the client, since they do not agree on
/// a server's name: see <see cref="KetamaClient"/>. In spymemcached's ring without weights only what must move does.</para>
/// <para>It does not promise that with weights: a server's points are floor(40 n * its share of all weights) digests, so a
/// server more or less may change by one digest what each of the others has. libmemcached reckons so for equal weights,
/// too, and in single precision: each of 25, 47, 50, 55, 61, 71, 94 or 100 servers has 156 points, and at those sizes some keys
/// move that need not.</para>
/// <para>Jones, libketama (Last.fm, 2007); libmemcached, hosts.cc; twemproxy, nc_ketama.c and nc_conf.c; spymemcached,
/// classes KetamaNodeLocator and KetamaNodeKeyFormatter. MD5 is used here to spread keys, which it does well, not to keep
/// secrets, which it no longer can.</para>
/// </remarks>
public sealed partial class KetamaRing : Partitioner
{
    private const int DigestsPerServer = 40;
    private const int PointsPerDigest = 4;
    private static readonly KetamaHash Hash = new();

    private readonly bool _isWeighted;
    private readonly bool _keepsNames; // Set only by the former overloads that take no client.
    private readonly RingPoint[] _points;

    private KetamaRing(KetamaClient client, NodeRoster roster, bool isWeighted, bool keepsNames = false)
        : base(roster)
    {
        Client = client;
        _isWeighted = isWeighted;
        _keepsNames = keepsNames;
        if (!keepsNames)
            Check(client, roster.Names);

        // Among 1,000 servers some three pairs of points meet. Sorted stably, the first of these servers is found there.
        var total = roster.Members.Sum(member => member.Weight);
        var servers = client == KetamaClient.Spymemcached ? roster.Members.Reverse() : roster.Members;
        _points = [.. servers.SelectMany(member => PointsOf(member, total)).OrderBy(point => point.Position)];
        Points = Array.AsReadOnly(_points);
    }

    /// <summary>Gets the client whose ring it is.</summary>
    public KetamaClient Client { get; }

    /// <summary>Gets all points in clockwise order; their positions are from 0 to 2^32 - 1.</summary>
    public IReadOnlyList<RingPoint> Points { get; }

    /// <summary>Makes the ring of a client whose servers all weigh the same: 160 points for each, or 156 where libmemcached rounds down.</summary>
    /// <param name="client">Whose ring it is to be. Clients that share a cache must have the same.</param>
    /// <param name="servers">Distinct servers as <c>host:port</c>; without a port it is 11211. None at all make an empty ring.</param>
    /// <exception cref="ArgumentException">A server is missing or there twice.</exception>
    /// <exception cref="ArgumentOutOfRangeException">There is no such client.</exception>
    public static KetamaRing Of(KetamaClient client, params IEnumerable<string> servers) => new(client, NodeRoster.Of(servers), isWeighted: false);

    /// <summary>Makes the ring of a client whose servers have weights, such as their memory.</summary>
    /// <param name="client">Whose ring it is to be.</param>
    /// <param name="servers">Distinct servers as <c>host:port</c>, each with a positive weight. Of n servers one with less than 1/(40 n) of all weights gets no point, and no key.</param>
    /// <exception cref="ArgumentException">A server is missing or there twice, or a weight is not a positive number.</exception>
    /// <exception cref="ArgumentOutOfRangeException">There is no such client.</exception>
    public static KetamaRing Weighted(KetamaClient client, params IEnumerable<(string Server, double Weight)> servers) =>
        new(client, NodeRoster.Of(servers), isWeighted: true);

    /// <summary>The position of a key, from 0 to 2^32 - 1. Allocates nothing.</summary>
    /// <param name="key">Any key, with the client's prefix if it has one.</param>
    public static uint PositionOf(ReadOnlySpan<char> key) => (uint)Hash.Of(key);

    /// <inheritdoc/>
    public override string NodeFor(ReadOnlySpan<char> key) => PointFor(key).Node;

    /// <summary>The point that a key belongs to: the first at its position or after it. Allocates nothing.</summary>
    /// <param name="key">Any key.</param>
    /// <exception cref="InvalidOperationException">There are no servers.</exception>
    public RingPoint PointFor(ReadOnlySpan<char> key) => _points[RingPoints.FirstAtOrAfter(Roster, _points, PositionOf(key))];

    /// <summary>Adds a server of weight 1.</summary>
    /// <inheritdoc cref="IPartitioner.Add"/>
    public override KetamaRing Add(string node) => new(Client, Roster.Add(node, weight: 1), _isWeighted, _keepsNames);

    /// <summary>Adds a server with a weight; from then on the ring is one with weights.</summary>
    /// <param name="node">Its name, not yet among <see cref="Partitioner.Nodes"/>.</param>
    /// <param name="weight">Its share relative to the others, a positive number.</param>
    /// <exception cref="ArgumentException">The name is missing or already there, or the weight is not a positive number.</exception>
    public KetamaRing Add(string node, double weight) => new(Client, Roster.Add(node, weight), isWeighted: true, _keepsNames);

    /// <inheritdoc cref="IPartitioner.Remove"/>
    public override KetamaRing Remove(string node) => new(Client, Roster.Remove(node), _isWeighted, _keepsNames);

    /// <summary>Counts the points, counts and names the servers.</summary>
    public override string ToString() => $"ketama ring of {Roster.Count} nodes with {_points.Length} points: {Roster}";

    /// <summary>What the client hashes as the name of a server.</summary>
    private static string NameOf(KetamaClient client, string server)
    {
        const string DefaultPort = ":11211";
        var name = server.EndsWith(DefaultPort, StringComparison.Ordinal) ? server[..^DefaultPort.Length] : server;
        return client == KetamaClient.Libmemcached || name.Contains(':') ? name : name + DefaultPort;
    }

    private static void Check(KetamaClient client, IReadOnlyList<string> servers)
    {
        if (!Enum.IsDefined(client))
            throw new ArgumentOutOfRangeException(nameof(client), client, "There is no such client. Take KetamaClient.Libmemcached or KetamaClient.Spymemcached.");
        var twice = servers.GroupBy(server => NameOf(client, server), StringComparer.Ordinal).FirstOrDefault(same => same.Count() > 1);
        if (twice is not null)
            throw new ArgumentException($"{string.Join(" and ", twice.Select(server => $"'{server}'"))} are the same server: 11211 is memcached's usual port. Name it once.", nameof(servers));
    }

    private IEnumerable<RingPoint> PointsOf(NodeRoster.Member member, double total)
    {
        var name = _keepsNames ? member.Node : NameOf(Client, member.Node);
        var digests = _isWeighted || Client == KetamaClient.Libmemcached ? DigestsOf(member.Weight, total) : DigestsPerServer;
        for (var number = 0; number < digests; number++)
        {
            var digest = Md5.Of(Encoding.UTF8.GetBytes($"{name}-{number}"));
            for (var part = 0; part < PointsPerDigest; part++)
                yield return new RingPoint((uint)(digest >> (32 * part)), member.Node);
        }
    }

    /// <summary>libmemcached's arithmetic, step by step in single precision: its roundings decide whether a digest more is due.</summary>
    private int DigestsOf(double weight, double total)
    {
        var share = (float)weight / (float)total;
        return (int)MathF.Floor((share * (DigestsPerServer * PointsPerDigest) / PointsPerDigest * Roster.Count) + 1e-10f);
    }

    private sealed record KetamaHash : KeyHash
    {
        public override ulong OfUtf8(ReadOnlySpan<byte> utf8) => (uint)Md5.Of(utf8);
    }
}

/// <summary>
/// The clients of memcached that place keys by <see cref="KetamaRing"/>. They hash the names of the servers, and do not
/// write them alike: of eight servers on the usual port 11211, two clients that differ find one key in eight on the same.
/// </summary>
public enum KetamaClient
{
    /// <summary>
    /// libmemcached with <c>MEMCACHED_BEHAVIOR_KETAMA_WEIGHTED</c> (<c>MEMCACHED_BEHAVIOR_KETAMA</c> alone makes another ring),
    /// and twemproxy with <c>distribution: ketama</c> and <c>hash: md5</c>. The name leaves out port 11211, and no other:
    /// <c>10.0.1.1</c>, <c>10.0.1.1:11212</c>.
    /// </summary>
    Libmemcached,

    /// <summary>
    /// spymemcached with <c>KetamaConnectionFactory</c>, unless its <c>KetamaNodeKeyFormatter</c> is set to the format of
    /// libmemcached; and libketama, whose list of servers has the ports. The name always has the port:
    /// <c>10.0.1.1:11211</c>. For a server that was given by name, spymemcached writes <c>name/address:port</c>; so must you.
    /// </summary>
    Spymemcached,
}
