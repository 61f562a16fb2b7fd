namespace Fundamentals.Partitioning;

/// <summary>
/// Decides where each of many requests, or keys, goes, by a ring and by how many each node has at that moment. Unlike a
/// partitioner it changes with everything it places, and the same key may go to another node the next time. Not safe for
/// several threads at once.
/// </summary>
public abstract partial class RingPlacement
{
    private readonly int[] _owners;
    private readonly int[] _loads;

    private protected RingPlacement(ConsistentHashRing ring)
    {
        ArgumentNullException.ThrowIfNull(ring);
        Ring = ring;
        _loads = new int[ring.Roster.Count];
        var indexes = Enumerable.Range(0, ring.Roster.Count).ToDictionary(index => ring.Roster.Members[index].Node, StringComparer.Ordinal);
        _owners = Array.ConvertAll(ring.SortedPoints, point => indexes[point.Node]);
    }

    /// <summary>Gets the ring that it goes by.</summary>
    public ConsistentHashRing Ring { get; }

    /// <summary>Gets the nodes, in the order they were added.</summary>
    public IReadOnlyList<string> Nodes => Ring.Nodes;

    /// <summary>Gets how many are placed and not yet released.</summary>
    public int Total { get; private set; }

    private protected int PointCount => _owners.Length;

    /// <summary>Places one more, and counts it. Allocates nothing.</summary>
    /// <param name="key">Any key.</param>
    /// <returns>Its node: whoever wants it back must remember which, or look wherever it may be.</returns>
    /// <exception cref="InvalidOperationException">There are no nodes.</exception>
    public abstract string Place(ReadOnlySpan<char> key);

    /// <summary>Ends one: a request is answered, or a key deleted.</summary>
    /// <param name="node">The node that <see cref="Place"/> named.</param>
    /// <exception cref="ArgumentException">There is no such node.</exception>
    /// <exception cref="InvalidOperationException">It has none.</exception>
    public void Release(string node)
    {
        var index = Ring.Roster.IndexOfKnown(node);
        if (_loads[index] == 0)
            throw new InvalidOperationException($"Node '{node}' has nothing to release. Call Release once per Place, with the node that Place returned.");
        _loads[index]--;
        Total--;
    }

    /// <summary>How many a node has now.</summary>
    /// <param name="node">One of <see cref="Nodes"/>.</param>
    /// <exception cref="ArgumentException">There is no such node.</exception>
    public int LoadOf(string node) => _loads[Ring.Roster.IndexOfKnown(node)];

    /// <summary>Which node, by its index, has a point.</summary>
    private protected int OwnerOf(int point) => _owners[point];

    /// <summary>The first point at a position or after it.</summary>
    private protected int FirstAtOrAfter(ulong position) => RingPoints.FirstAtOrAfter(Ring.Roster, Ring.SortedPoints, position);

    private protected int LoadOf(int node) => _loads[node];

    private protected double WeightOf(int node) => Ring.Roster.Members[node].Weight;

    private protected string Take(int node)
    {
        _loads[node]++;
        Total++;
        return Nodes[node];
    }
}
