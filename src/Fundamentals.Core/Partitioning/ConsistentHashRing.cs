namespace Fundamentals.Partitioning;

/// <summary>
/// A consistent hash ring. Nodes and keys are hashed onto a circle of 2^64 positions, and a key belongs to the first
/// point at or after its position, going clockwise. Each node has many points (virtual nodes), in proportion to its
/// weight.
/// </summary>
/// <remarks>
/// <para>Key movement is minimal: keys move only to a node that joins or from a node that leaves. The order in which
/// nodes were added doesn't matter.</para>
/// <para>The load is only roughly even. With v points on each of n nodes, the nodes' shares have a relative standard
/// deviation of sqrt((n - 1) / (nv + 1)), or about 10% for 100 points. A ring doesn't help with a hot key.</para>
/// <para>A lookup is a binary search, which an index narrows to O(1) on average. See Karger et al., "Consistent Hashing
/// and Random Trees" (STOC 1997), section 4. Virtual nodes and preference lists follow DeCandia et al., "Dynamo" (SOSP
/// 2007), sections 4.2 and 4.3.</para>
/// </remarks>
public sealed class ConsistentHashRing : Partitioner
{
    private readonly RingPoint[] _points;
    private readonly RingIndex _index;
    private readonly Lazy<Dictionary<string, double>> _shares;

    private ConsistentHashRing(NodeRoster roster, RingPoint[] points, RingOptions options)
        : base(roster)
    {
        _points = points;
        _index = new RingIndex(points);
        Points = Array.AsReadOnly(points);
        _shares = new(() => RingRanges.Shares(points));
        Options = options;
    }

    /// <summary>Gets the options that the ring was built with.</summary>
    public RingOptions Options { get; }

    /// <summary>Gets all points, clockwise from position 0. Ties are ordered by node name.</summary>
    public IReadOnlyList<RingPoint> Points { get; }

    /// <summary>Creates a ring of nodes with weight 1, using the default options.</summary>
    /// <param name="nodes">The nodes' names. May be empty.</param>
    /// <exception cref="ArgumentException">A name is blank or repeated.</exception>
    public static ConsistentHashRing Of(params string[] nodes) => Of((IEnumerable<string>)nodes);

    /// <summary>Creates a ring of nodes with weight 1. O(P log P) for P points.</summary>
    /// <param name="nodes">The nodes' names. May be empty.</param>
    /// <param name="options">
    /// The number of virtual nodes and the hash function. Default: <see cref="RingOptions.Default"/>.
    /// </param>
    /// <exception cref="ArgumentException">A name is blank or repeated.</exception>
    public static ConsistentHashRing Of(IEnumerable<string> nodes, RingOptions? options = null) =>
        Of(NodeRoster.Of(nodes), options ?? RingOptions.Default);

    /// <summary>Creates a ring of weighted nodes, using the default options.</summary>
    /// <param name="nodes">The nodes' names and relative weights.</param>
    /// <exception cref="ArgumentException">A name is blank or repeated, or a weight isn't positive.</exception>
    public static ConsistentHashRing Weighted(params (string Node, double Weight)[] nodes) =>
        Weighted((IEnumerable<(string, double)>)nodes);

    /// <summary>Creates a ring of weighted nodes.</summary>
    /// <param name="nodes">The nodes' names and relative weights.</param>
    /// <param name="options">
    /// The virtual nodes per unit of weight, and the hash function. Default: <see cref="RingOptions.Default"/>.
    /// </param>
    /// <exception cref="ArgumentException">A name is blank or repeated, or a weight isn't positive.</exception>
    public static ConsistentHashRing Weighted(IEnumerable<(string Node, double Weight)> nodes, RingOptions? options = null) =>
        Of(NodeRoster.Of(nodes), options ?? RingOptions.Default);

    /// <inheritdoc/>
    public override string NodeFor(ReadOnlySpan<char> key) => NodeAt(Options.Hash.Of(key));

    /// <summary>Returns the node that owns a position on the ring. Doesn't allocate.</summary>
    /// <param name="position">The position.</param>
    /// <exception cref="InvalidOperationException">There are no nodes.</exception>
    public string NodeAt(ulong position) => _points[FirstAtOrAfter(position)].Node;

    /// <summary>
    /// Returns the nodes that should store a key's replicas: the first distinct nodes clockwise from the key. The first
    /// is <see cref="NodeFor"/>, and the second takes over the key if the first is removed.
    /// </summary>
    /// <param name="key">The key.</param>
    /// <param name="count">The replication factor, from 1 to the number of nodes.</param>
    /// <exception cref="ArgumentOutOfRangeException">The count is less than 1 or exceeds the number of nodes.</exception>
    /// <exception cref="InvalidOperationException">There are no nodes.</exception>
    public IReadOnlyList<string> PreferenceList(ReadOnlySpan<char> key, int count)
    {
        var start = FirstAtOrAfter(Options.Hash.Of(key));
        Roster.RequireCount(count);
        return [.. NodesClockwiseFrom(start).Take(count)];
    }

    /// <summary>Returns a ring with an added node of weight 1. O(P) for P points.</summary>
    /// <inheritdoc cref="IPartitioner.Add"/>
    public override ConsistentHashRing Add(string node) => Add(node, weight: 1);

    /// <summary>Returns a ring with an added node. O(P) for P points.</summary>
    /// <param name="node">The new node's name.</param>
    /// <param name="weight">
    /// The node's relative weight. It gets weight * <see cref="RingOptions.VirtualNodes"/> points, rounded half up,
    /// which must be at least 1.
    /// </param>
    /// <exception cref="ArgumentException">The name is blank or in use, or the weight isn't positive.</exception>
    public ConsistentHashRing Add(string node, double weight) =>
        new(Roster.Add(node, weight), RingPoints.With(_points, node, weight, Options), Options);

    /// <inheritdoc cref="IPartitioner.Remove"/>
    public override ConsistentHashRing Remove(string node) => new(Roster.Remove(node), RingPoints.Without(_points, node), Options);

    /// <summary>Returns a node's weight.</summary>
    /// <param name="node">One of <see cref="Partitioner.Nodes"/>.</param>
    /// <exception cref="ArgumentException">There is no such node.</exception>
    public double WeightOf(string node) => Roster.WeightOf(node);

    /// <summary>Returns the fraction of the ring that a node owns, from 0 to 1. The first call is O(P).</summary>
    /// <param name="node">One of <see cref="Partitioner.Nodes"/>.</param>
    /// <exception cref="ArgumentException">There is no such node.</exception>
    public double OwnedShare(string node)
    {
        Roster.IndexOfKnown(node);
        return _shares.Value[node];
    }

    /// <summary>
    /// Returns the ranges whose owner differs between this ring and another, in clockwise order. Adjacent ranges with
    /// the same source and destination are merged. A key moves if and only if its position is in one of them. O(P).
    /// </summary>
    /// <param name="after">The ring after the change.</param>
    /// <exception cref="ArgumentException">The rings use different hash functions.</exception>
    /// <exception cref="InvalidOperationException">One of the rings has no nodes.</exception>
    public IReadOnlyList<RangeMove> RangesMovedTo(ConsistentHashRing after)
    {
        ArgumentNullException.ThrowIfNull(after);
        if (Options.Hash != after.Options.Hash)
            throw new ArgumentException($"This ring hashes keys with {Options.Hash}, the other with {after.Options.Hash}: no position is the same key in both. Build both with the same hash.", nameof(after));
        Roster.RequireAny("ring");
        after.Roster.RequireAny("ring");
        return RingRanges.Moved(_points, after._points);
    }

    /// <summary>Gets the underlying array, for classes with their own search. It must not be modified.</summary>
    internal RingPoint[] SortedPoints => _points;

    /// <summary>Returns a summary of the algorithm and its nodes.</summary>
    public override string ToString() => $"ring of {Roster.Count} nodes with {_points.Length} points: {Roster}";

    private static ConsistentHashRing Of(NodeRoster roster, RingOptions options) =>
        new(roster, RingPoints.Of(roster, options), options);

    /// <summary>Returns the index of the first point at or after a position, clockwise.</summary>
    internal int FirstAtOrAfter(ulong position)
    {
        Roster.RequireAny("ring");
        return _index.FirstAtOrAfter(position);
    }

    /// <summary>Walks clockwise from a point, and returns each node the first time that it appears.</summary>
    internal IEnumerable<string> NodesClockwiseFrom(int start)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        for (var index = start; seen.Count < Nodes.Count; index = (index + 1) % _points.Length)
        {
            if (seen.Add(_points[index].Node))
                yield return _points[index].Node;
        }
    }
}

/// <summary>Options for a <see cref="ConsistentHashRing"/>.</summary>
public sealed record RingOptions
{
    /// <summary>The maximum number of points per node. A larger number is almost certainly a mistake.</summary>
    internal const int MaxPointsPerNode = 1_000_000;

    /// <summary>Gets the default options.</summary>
    public static RingOptions Default { get; } = new();

    /// <summary>
    /// Gets the number of points on the ring for a node of weight 1, from 1 to 1,000,000. Each takes 20 to 24 bytes.
    /// Default: 100, which makes shares vary by about 10%. Four times as many halve the variation.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The number is not from 1 to 1,000,000.</exception>
    public int VirtualNodes
    {
        get;
        init => field = value is >= 1 and <= MaxPointsPerNode
            ? value
            : throw new ArgumentOutOfRangeException(nameof(value), value, $"VirtualNodes must be from 1 to {MaxPointsPerNode}: a node without points gets no keys.");
    }

    = 100;

    /// <summary>Gets the hash function for both keys and points. Default: <see cref="KeyHash.Default"/>.</summary>
    /// <exception cref="ArgumentNullException">The hash is null.</exception>
    public KeyHash Hash { get; init => field = value ?? throw new ArgumentNullException(nameof(value)); } = KeyHash.Default;
}
