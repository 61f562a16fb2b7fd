namespace Fundamentals.Partitioning;

/// <summary>
/// Ketama, the hash ring that memcached clients use. It has 2^32 positions and 160 points per server: four from each
/// MD5 digest of the server's name followed by "-0", "-1" and so on. A key's position is the first four bytes of its
/// own digest.
/// </summary>
/// <remarks>
/// <para>Keys map to the same servers as in a real client. You have to choose the <see cref="KetamaClient"/>, because
/// clients format server names differently. In spymemcached's unweighted ring, key movement is minimal.</para>
/// <para>With weights it isn't. A server gets floor(40 n * its share of the total weight) digests, so adding or
/// removing one can change the others' points. libmemcached uses this formula even for equal weights, in single
/// precision. As a result, clusters of 25, 47, 50, 55, 61, 71, 94 or 100 servers get 156 points each, and resizing to
/// or from those sizes moves extra keys.</para>
/// <para>See Jones, libketama (Last.fm, 2007); libmemcached's hosts.cc; twemproxy's nc_ketama.c and nc_conf.c; and
/// spymemcached's KetamaNodeLocator and KetamaNodeKeyFormatter. MD5 is used only to spread keys, not for
/// security.</para>
/// </remarks>
public sealed class KetamaRing : Partitioner
{
    private const int DigestsPerServer = 40;
    private const int PointsPerDigest = 4;
    private static readonly KetamaHash Hash = new();

    private readonly bool _isWeighted;
    private readonly RingPoint[] _points;

    private KetamaRing(KetamaClient client, NodeRoster roster, bool isWeighted)
        : base(roster)
    {
        Client = client;
        _isWeighted = isWeighted;
        Validate(client, roster.Names);

        // With 1,000 servers, about three pairs of points collide. The sort is stable, so the order of servers decides.
        var total = roster.Members.Sum(member => member.Weight);
        var servers = client == KetamaClient.Spymemcached ? roster.Members.Reverse() : roster.Members;
        _points = [.. servers.SelectMany(member => PointsOf(member, total)).OrderBy(point => point.Position)];
        Points = Array.AsReadOnly(_points);
    }

    /// <summary>Gets the client library whose placement this ring reproduces.</summary>
    public KetamaClient Client { get; }

    /// <summary>Gets all points in clockwise order. Positions range from 0 to 2^32 - 1.</summary>
    public IReadOnlyList<RingPoint> Points { get; }

    /// <summary>Creates an unweighted ring, with 160 points per server, or 156 where libmemcached rounds down.</summary>
    /// <param name="client">The client library to match. All clients that share a cache must build the same ring.</param>
    /// <param name="servers">The servers as <c>host:port</c>, where the port defaults to 11211. May be empty.</param>
    /// <exception cref="ArgumentException">A server's name is blank or repeated.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The client isn't a defined value.</exception>
    public static KetamaRing Of(KetamaClient client, params IEnumerable<string> servers) => new(client, NodeRoster.Of(servers), isWeighted: false);

    /// <summary>Creates a ring whose servers have weights, such as their memory size.</summary>
    /// <param name="client">The client library to match.</param>
    /// <param name="servers">
    /// The servers as <c>host:port</c>, with positive weights. Among n servers, one with less than 1/(40 n) of the
    /// total weight gets no keys.
    /// </param>
    /// <exception cref="ArgumentException">
    /// A server's name is blank or repeated, or a weight isn't a positive number.
    /// </exception>
    /// <exception cref="ArgumentOutOfRangeException">The client isn't a defined value.</exception>
    public static KetamaRing Weighted(KetamaClient client, params IEnumerable<(string Server, double Weight)> servers) =>
        new(client, NodeRoster.Of(servers), isWeighted: true);

    /// <summary>Returns a key's position, from 0 to 2^32 - 1. Doesn't allocate.</summary>
    /// <param name="key">The key, including any prefix that the client adds.</param>
    public static uint PositionOf(ReadOnlySpan<char> key) => (uint)Hash.Of(key);

    /// <inheritdoc/>
    public override string NodeFor(ReadOnlySpan<char> key) => PointFor(key).Node;

    /// <summary>Returns the point that owns a key: the first at or after its position. Doesn't allocate.</summary>
    /// <param name="key">The key.</param>
    /// <exception cref="InvalidOperationException">There are no servers.</exception>
    public RingPoint PointFor(ReadOnlySpan<char> key) => _points[RingPoints.FirstAtOrAfter(Roster, _points, PositionOf(key))];

    /// <summary>Returns a ring with an added server of weight 1.</summary>
    /// <inheritdoc cref="IPartitioner.Add"/>
    public override KetamaRing Add(string node) => new(Client, Roster.Add(node, weight: 1), _isWeighted);

    /// <summary>Returns a weighted ring with an added server, even if this ring is unweighted.</summary>
    /// <param name="node">The new node's name.</param>
    /// <param name="weight">The node's relative weight. Must be positive.</param>
    /// <exception cref="ArgumentException">The name is blank or in use, or the weight isn't positive.</exception>
    public KetamaRing Add(string node, double weight) => new(Client, Roster.Add(node, weight), isWeighted: true);

    /// <inheritdoc cref="IPartitioner.Remove"/>
    public override KetamaRing Remove(string node) => new(Client, Roster.Remove(node), _isWeighted);

    /// <summary>Returns a summary of the algorithm and its nodes.</summary>
    public override string ToString() => $"ketama ring of {Roster.Count} nodes with {_points.Length} points: {Roster}";

    /// <summary>Returns the form of a server's name that the client hashes.</summary>
    private static string NameOf(KetamaClient client, string server)
    {
        const string DefaultPort = ":11211";
        var name = server.EndsWith(DefaultPort, StringComparison.Ordinal) ? server[..^DefaultPort.Length] : server;
        return client == KetamaClient.Libmemcached || name.Contains(':') ? name : name + DefaultPort;
    }

    private static void Validate(KetamaClient client, IReadOnlyList<string> servers)
    {
        if (!Enum.IsDefined(client))
            throw new ArgumentOutOfRangeException(nameof(client), client, "There is no such client. Take KetamaClient.Libmemcached or KetamaClient.Spymemcached.");
        var duplicates = servers.GroupBy(server => NameOf(client, server), StringComparer.Ordinal).FirstOrDefault(same => same.Count() > 1);
        if (duplicates is not null)
            throw new ArgumentException($"{string.Join(" and ", duplicates.Select(server => $"'{server}'"))} are the same server: 11211 is memcached's usual port. Name it once.", nameof(servers));
    }

    private IEnumerable<RingPoint> PointsOf(NodeRoster.Member member, double total)
    {
        var name = NameOf(Client, member.Node);
        var digests = _isWeighted || Client == KetamaClient.Libmemcached ? DigestCount(member.Weight, total) : DigestsPerServer;
        for (var number = 0; number < digests; number++)
        {
            var digest = Md5.Of(Encoding.UTF8.GetBytes($"{name}-{number}"));
            for (var part = 0; part < PointsPerDigest; part++)
                yield return new RingPoint((uint)(digest >> (32 * part)), member.Node);
        }
    }

    /// <summary>
    /// Repeats libmemcached's single-precision arithmetic exactly, because its rounding affects the count.
    /// </summary>
    private int DigestCount(double weight, double total)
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
/// The memcached clients that <see cref="KetamaRing"/> can match. They format server names differently before hashing
/// them, so with eight servers on the default port 11211, two different clients agree on only about one key in eight.
/// </summary>
public enum KetamaClient
{
    /// <summary>
    /// libmemcached with <c>MEMCACHED_BEHAVIOR_KETAMA_WEIGHTED</c> (<c>MEMCACHED_BEHAVIOR_KETAMA</c> alone builds a
    /// different ring), and twemproxy with <c>distribution: ketama</c> and <c>hash: md5</c>. Names omit the port only
    /// if it is 11211: <c>10.0.1.1</c>, <c>10.0.1.1:11212</c>.
    /// </summary>
    Libmemcached,

    /// <summary>
    /// spymemcached with <c>KetamaConnectionFactory</c>, unless its <c>KetamaNodeKeyFormatter</c> uses libmemcached's
    /// format, and libketama. Names always include the port: <c>10.0.1.1:11211</c>. If spymemcached was given a host
    /// name, it hashes <c>name/address:port</c>, so pass the server in that form.
    /// </summary>
    Spymemcached,
}
