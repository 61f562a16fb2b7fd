namespace Fundamentals.Partitioning;

/// <summary>
/// Cassandra's token ring. A key's token is its signed Murmur3 hash, and the key belongs to the node with the first
/// token at or after it. Replicas go to different racks where possible.
/// </summary>
/// <remarks>
/// <para>Given the same tokens and racks, keys and replicas are placed as in Cassandra with Murmur3Partitioner (the
/// default since 1.2) and NetworkTopologyStrategy in one data center. Key movement is minimal.</para>
/// <para>How even the load is depends on the tokens. Cassandra picks them at random or, since 4.0, to balance the
/// ranges (allocate_tokens_for_local_replication_factor). Here, a node without explicit tokens gets hashes of its name,
/// so that runs are repeatable.</para>
/// <para>See Lakshman and Malik, "Cassandra: A Decentralized Structured Storage System" (LADIS 2009), sections 5.1 and
/// 5.2; and Apache Cassandra's NetworkTopologyStrategy and Murmur3Partitioner classes.</para>
/// </remarks>
public sealed class TokenRing : Partitioner
{
    /// <summary>The default number of tokens per node, which matches num_tokens since Cassandra 4.0.</summary>
    public const int DefaultTokens = 16;

    /// <summary>The default rack, named as in Cassandra.</summary>
    public const string DefaultRack = "rack1";

    /// <summary>
    /// Flipping this bit converts between signed tokens and unsigned positions, preserving their order.
    /// </summary>
    private const ulong SignBit = 1UL << 63;

    private static readonly TokenHash Hash = new();

    private readonly ImmutableArray<TokenNode> _members;
    private readonly Dictionary<string, string> _racks;
    private readonly int _rackCount;
    private readonly RingPoint[] _points;

    private TokenRing(ImmutableArray<TokenNode> members)
        : base(NodeRoster.Of(members.Select(member => member.Name)))
    {
        _members = members;
        _racks = members.ToDictionary(member => member.Name, member => member.Rack, StringComparer.Ordinal);
        _rackCount = members.Select(member => member.Rack).Distinct(StringComparer.Ordinal).Count();
        _points = [.. members.SelectMany(member => member.Tokens.Select(token => new RingPoint((ulong)token ^ SignBit, member.Name)))];
        Array.Sort(_points, RingPoint.Clockwise);
        RequireDistinct(_points, nameof(members));
    }

    /// <summary>Gets the nodes with their racks and tokens, in the order they were added.</summary>
    public IReadOnlyList<TokenNode> Members => _members;

    /// <summary>Creates a ring of nodes in one rack, each with <see cref="DefaultTokens"/> tokens.</summary>
    /// <param name="nodes">The nodes' names. May be empty.</param>
    /// <exception cref="ArgumentException">A name is blank or repeated.</exception>
    public static TokenRing Of(params string[] nodes)
    {
        ArgumentNullException.ThrowIfNull(nodes);
        return OfMembers(nodes.Select(node => WithHashedTokens(node, DefaultRack)));
    }

    /// <summary>Creates a ring from explicit racks and tokens, such as those of a real cluster.</summary>
    /// <param name="members">The nodes. May be empty.</param>
    /// <exception cref="ArgumentException">
    /// A name or rack is blank, a name or token is repeated, or a node has no tokens.
    /// </exception>
    public static TokenRing OfMembers(params IEnumerable<TokenNode> members)
    {
        ArgumentNullException.ThrowIfNull(members);
        return new TokenRing([.. members.Select(Checked)]);
    }

    /// <summary>Returns the token of a partition key that is a single text column.</summary>
    /// <param name="key">The key.</param>
    public static long TokenOf(ReadOnlySpan<char> key) => (long)(Hash.Of(key) ^ SignBit);

    /// <inheritdoc/>
    public override string NodeFor(ReadOnlySpan<char> key) => _points[FirstAtOrAfter(Hash.Of(key))].Node;

    /// <summary>Returns the node that owns a token. Doesn't allocate.</summary>
    /// <param name="token">The token.</param>
    /// <exception cref="InvalidOperationException">There are no nodes.</exception>
    public string NodeForToken(long token) => _points[FirstAtOrAfter((ulong)token ^ SignBit)].Node;

    /// <summary>Returns the nodes that store a key's replicas. The first is <see cref="NodeFor"/>.</summary>
    /// <inheritdoc cref="ReplicasForToken"/>
    /// <param name="key">The key.</param>
    /// <param name="count">The replication factor.</param>
    public IReadOnlyList<string> ReplicasFor(ReadOnlySpan<char> key, int count) => ReplicasForToken(TokenOf(key), count);

    /// <summary>
    /// Returns the nodes that store a token's replicas. Going clockwise, it picks the first node of each rack. If there
    /// are fewer racks than replicas, the first other nodes that it passes make up the difference.
    /// </summary>
    /// <param name="token">The token.</param>
    /// <param name="count">
    /// The replication factor, from 1 to the number of nodes. Cassandra accepts a larger one and places fewer replicas.
    /// </param>
    /// <exception cref="ArgumentOutOfRangeException">The count is less than 1 or exceeds the number of nodes.</exception>
    /// <exception cref="InvalidOperationException">There are no nodes.</exception>
    public IReadOnlyList<string> ReplicasForToken(long token, int count)
    {
        var index = FirstAtOrAfter((ulong)token ^ SignBit);
        Roster.RequireCount(count);
        var found = new List<string>(count);
        var racks = new HashSet<string>(StringComparer.Ordinal);
        var repeatsLeft = count - _rackCount;
        for (; found.Count < count; index = (index + 1) % _points.Length)
        {
            var node = _points[index].Node;
            if (racks.Add(_racks[node]))
            {
                found.Add(node);
            }
            else if (repeatsLeft > 0 && !found.Contains(node, StringComparer.Ordinal))
            {
                found.Add(node);
                repeatsLeft--;
            }
        }

        return found.AsReadOnly();
    }

    /// <summary>Returns a ring with an added node in the default rack, with tokens hashed from its name.</summary>
    /// <inheritdoc cref="IPartitioner.Add"/>
    public override TokenRing Add(string node) => Add(node, DefaultRack);

    /// <summary>Returns a ring with an added node, with tokens hashed from its name.</summary>
    /// <param name="node">The new node's name.</param>
    /// <param name="rack">The node's rack.</param>
    /// <exception cref="ArgumentException">The name is blank or in use, or the rack is blank.</exception>
    public TokenRing Add(string node, string rack) => Add(WithHashedTokens(node, rack));

    /// <summary>Returns a ring with an added node that has explicit tokens.</summary>
    /// <param name="member">The node.</param>
    /// <exception cref="ArgumentException">
    /// The name or rack is blank, the name or a token is in use, or the node has no tokens.
    /// </exception>
    public TokenRing Add(TokenNode member) => new(_members.Add(Checked(member)));

    /// <inheritdoc cref="IPartitioner.Remove"/>
    public override TokenRing Remove(string node) => new(_members.RemoveAt(Roster.IndexOfKnown(node)));

    /// <summary>Returns a summary of the algorithm and its nodes.</summary>
    public override string ToString() => $"token ring of {Roster.Count} nodes in {_rackCount} racks with {_points.Length} tokens: {Roster}";

    private static TokenNode WithHashedTokens(string node, string rack) =>
        new(node, rack, [.. Enumerable.Range(0, DefaultTokens).Select(number => TokenOf($"{node}_{number}"))]);

    private static TokenNode Checked(TokenNode member)
    {
        ArgumentNullException.ThrowIfNull(member);
        NodeRoster.CheckName(member.Name);
        if (string.IsNullOrWhiteSpace(member.Rack))
            throw new ArgumentException($"The rack of node '{member.Name}' is missing. Give it one, such as \"{DefaultRack}\".", nameof(member));
        if (member.Tokens is not { Count: > 0 })
            throw new ArgumentException($"Node '{member.Name}' has no tokens, so it would get no keys. Give it at least one.", nameof(member));
        return member with { Tokens = Array.AsReadOnly<long>([.. member.Tokens]) };
    }

    private static void RequireDistinct(RingPoint[] points, string parameter)
    {
        for (var index = 1; index < points.Length; index++)
        {
            if (points[index].Position == points[index - 1].Position)
                throw new ArgumentException($"Token {(long)(points[index].Position ^ SignBit)} is there twice, at '{points[index - 1].Node}' and '{points[index].Node}'. Tokens must be unique: only one node can own a range.", parameter);
        }
    }

    private int FirstAtOrAfter(ulong position) => RingPoints.FirstAtOrAfter(Roster, _points, position);

    private sealed record TokenHash : KeyHash
    {
        public override ulong OfUtf8(ReadOnlySpan<byte> utf8) => (ulong)Murmur3.CassandraToken(utf8) ^ SignBit;
    }
}

/// <summary>A node of a <see cref="TokenRing"/>.</summary>
/// <param name="Name">The node's name.</param>
/// <param name="Rack">The node's failure domain: a rack or a cloud availability zone.</param>
/// <param name="Tokens">
/// The node's positions on the ring, at least one. Each owns the range from the previous token on the ring (exclusive)
/// to itself (inclusive).
/// </param>
public sealed record TokenNode(string Name, string Rack, IReadOnlyList<long> Tokens)
{
    /// <summary>Returns the name, rack and token count as text.</summary>
    public override string ToString() => $"{Name} in {Rack} with {Tokens.Count} tokens";
}
