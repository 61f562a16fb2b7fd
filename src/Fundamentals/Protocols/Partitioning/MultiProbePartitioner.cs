namespace Fundamentals.Partitioning;

/// <summary>
/// Multi-probe consistent hashing: each node has one point on the ring, and each key is hashed to several positions
/// (probes). The key goes to the node that is closest clockwise to any of its probes.
/// </summary>
/// <remarks>
/// <para>With k probes and many nodes, the peak-to-average load is k/(k - 1), or 1.05 for 21 probes. An ordinary ring
/// needs hundreds of points per node for that. Key movement is minimal, and the order in which nodes were added doesn't
/// matter.</para>
/// <para>Some nodes are still underloaded, because a node with a short arc gets few keys however many probes there are.
/// The relative standard deviation is about k/(k - 1) * sqrt(1/(2k - 1) - 1/k^2), or 16% for 21 probes. A lookup costs
/// k searches.</para>
/// <para>See Appleton and O'Reilly, "Multi-probe consistent hashing" (arXiv:1505.00062, 2015).</para>
/// </remarks>
internal sealed class MultiProbePartitioner : Partitioner
{
    /// <summary>The default number of probes: the paper's 21, for a peak load of 1.05 times the average.</summary>
    public const int DefaultProbes = 21;

    /// <summary>A larger number is almost certainly a mistake.</summary>
    private const int MaxProbes = 10_000;

    private readonly RingPoint[] _points;
    private readonly RingIndex _index;
    private readonly RingOptions _options;

    private MultiProbePartitioner(NodeRoster roster, RingPoint[] points, RingOptions options, int probes)
        : base(roster)
    {
        _points = points;
        _index = new RingIndex(points);
        _options = options;
        Probes = probes;
    }

    /// <summary>Gets the number of probes per key.</summary>
    public int Probes { get; }

    /// <summary>Creates a partitioner with the default number of probes.</summary>
    /// <param name="nodes">The nodes' names. May be empty.</param>
    /// <exception cref="ArgumentException">A name is blank or repeated.</exception>
    public static MultiProbePartitioner Of(params string[] nodes) => Of((IEnumerable<string>)nodes);

    /// <summary>Creates a partitioner with a given number of probes.</summary>
    /// <param name="nodes">The nodes' names. May be empty.</param>
    /// <param name="probes">
    /// The number of probes per key, from 1 to 10,000. With 1, this is a ring with one point per node.
    /// </param>
    /// <param name="hash">The hash function for keys and node names. Default: <see cref="KeyHash.Default"/>.</param>
    /// <exception cref="ArgumentException">A name is blank or repeated.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The number of probes is out of range.</exception>
    public static MultiProbePartitioner Of(IEnumerable<string> nodes, int probes = DefaultProbes, KeyHash? hash = null)
    {
        if (probes is < 1 or > MaxProbes)
            throw new ArgumentOutOfRangeException(nameof(probes), probes, $"The number of probes must be from 1 to {MaxProbes}: a key without a position has no place, and each costs a search.");
        var roster = NodeRoster.Of(nodes);
        var options = new RingOptions { VirtualNodes = 1, Hash = hash ?? KeyHash.Default };
        return new MultiProbePartitioner(roster, RingPoints.Of(roster, options), options, probes);
    }

    /// <inheritdoc/>
    public override string NodeFor(ReadOnlySpan<char> key)
    {
        Roster.RequireAny("partitioner");
        var keyHash = _options.Hash.Of(key);
        var best = string.Empty;
        var shortest = ulong.MaxValue;
        for (var probe = 0; probe < Probes; probe++)
        {
            var position = SplitMix64.Probe(keyHash, probe);
            ref readonly var point = ref _points[_index.FirstAtOrAfter(position)];
            var distance = point.Position - position; // unsigned overflow wraps around the ring
            if (probe == 0 || distance < shortest)
                (best, shortest) = (point.Node, distance);
        }

        return best;
    }

    /// <inheritdoc cref="IPartitioner.Add"/>
    public override MultiProbePartitioner Add(string node) =>
        new(Roster.Add(node, weight: 1), RingPoints.With(_points, node, weight: 1, _options), _options, Probes);

    /// <inheritdoc cref="IPartitioner.Remove"/>
    public override MultiProbePartitioner Remove(string node) =>
        new(Roster.Remove(node), RingPoints.Without(_points, node), _options, Probes);

    /// <summary>Returns a summary of the algorithm and its nodes.</summary>
    public override string ToString() => $"{Probes} probes over {Roster.Count} nodes: {Roster}";
}
