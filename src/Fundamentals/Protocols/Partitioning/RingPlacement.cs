namespace Fundamentals.Partitioning;

/// <summary>
/// A load-aware placement, which assigns items (requests or keys) to nodes using both a ring and the nodes' current
/// loads. Unlike a partitioner, it is mutable, so the same key may go to a different node next time. It isn't
/// thread-safe.
/// </summary>
public abstract class RingPlacement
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

    /// <summary>Gets the underlying ring.</summary>
    public ConsistentHashRing Ring { get; }

    /// <summary>Gets the nodes, in the order they were added.</summary>
    public IReadOnlyList<string> Nodes => Ring.Nodes;

    /// <summary>Gets the number of items that have been placed and not released.</summary>
    public int Total { get; private set; }

    private protected int PointCount => _owners.Length;

    /// <summary>Places an item and adds 1 to its node's load. Doesn't allocate.</summary>
    /// <param name="key">The key.</param>
    /// <returns>The chosen node. Keep it to find or release the item later.</returns>
    /// <exception cref="InvalidOperationException">There are no nodes.</exception>
    public abstract string Place(ReadOnlySpan<char> key);

    /// <summary>Subtracts 1 from a node's load, when a request completes or a key is deleted.</summary>
    /// <param name="node">The node that <see cref="Place"/> returned.</param>
    /// <exception cref="ArgumentException">There is no such node.</exception>
    /// <exception cref="InvalidOperationException">The node's load is already 0.</exception>
    public void Release(string node)
    {
        var index = Ring.Roster.IndexOfKnown(node);
        if (_loads[index] == 0)
            throw new InvalidOperationException($"Node '{node}' has nothing to release. Call Release once per Place, with the node that Place returned.");
        _loads[index]--;
        Total--;
    }

    /// <summary>Returns the number of items currently on a node.</summary>
    /// <param name="node">One of <see cref="Nodes"/>.</param>
    /// <exception cref="ArgumentException">There is no such node.</exception>
    public int LoadOf(string node) => _loads[Ring.Roster.IndexOfKnown(node)];

    /// <summary>Returns the index of the node that owns a point.</summary>
    private protected int OwnerOf(int point) => _owners[point];

    /// <summary>Returns the index of the first point at or after a position.</summary>
    private protected int FirstAtOrAfter(ulong position) => Ring.FirstAtOrAfter(position);

    private protected int LoadOf(int node) => _loads[node];

    private protected double WeightOf(int node) => Ring.Roster.Members[node].Weight;

    private protected string Take(int node)
    {
        _loads[node]++;
        Total++;
        return Nodes[node];
    }
}
