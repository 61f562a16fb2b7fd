namespace Fundamentals.Partitioning;

/// <summary>
/// Consistent hashing with bounded loads: a key goes to the first node clockwise that has spare capacity. Each node is
/// capped at a multiple of the average load, so a hot key spills over to the following nodes.
/// </summary>
/// <remarks>
/// <para>With m items on n nodes, no node has more than ceil(c m/n), where c is the <see cref="Balance"/>. A node with
/// weight w out of a total W has at most ceil(c m w/W). The bound applies when an item is placed: releasing items
/// lowers the average but doesn't move the others.</para>
/// <para>A key's node depends on the current loads, so finding a key again means remembering its node or probing
/// clockwise. The closer c is to 1, the more keys spill over and the more move when nodes change. For c = 1 + e, the
/// paper expects O(1/e^2) moves per insertion or deletion.</para>
/// <para>See Mirrokni, Thorup and Zadimoghaddam, "Consistent Hashing with Bounded Loads" (SODA 2018; arXiv:1608.01350).
/// The paper also moves keys back when capacity frees up. This class doesn't, and neither do HAProxy's
/// hash-balance-factor and Envoy's hash_balance_factor.</para>
/// </remarks>
public sealed class BoundedLoads : RingPlacement
{
    private readonly double _totalWeight;

    /// <summary>Creates a placement in which every node's load is 0.</summary>
    /// <param name="ring">The ring, which determines the nodes, their weights and their order for each key.</param>
    /// <param name="balance">The maximum load as a multiple of the average. Must be above 1. Default: 1.25.</param>
    /// <exception cref="ArgumentOutOfRangeException">The balance isn't a finite number above 1.</exception>
    public BoundedLoads(ConsistentHashRing ring, double balance = 1.25)
        : base(ring)
    {
        if (!(balance > 1) || double.IsInfinity(balance))
            throw new ArgumentOutOfRangeException(nameof(balance), balance, "The balance is how many times the average a node may have, a number above 1: at 1, all nodes would have to be full. 1.25 is usual.");
        _totalWeight = ring.Roster.Members.Sum(member => member.Weight);
        Balance = balance;
    }

    /// <summary>Gets a node's maximum load, as a multiple of the average.</summary>
    public double Balance { get; }

    /// <summary>
    /// Places an item on the first node clockwise from its key that has spare capacity. Doesn't allocate.
    /// </summary>
    /// <inheritdoc/>
    public override string Place(ReadOnlySpan<char> key)
    {
        var point = FirstAtOrAfter(Ring.Options.Hash.Of(key));

        // This terminates, because the capacities add up to more than the current total load.
        while (LoadOf(OwnerOf(point)) >= CapacityOf(OwnerOf(point)))
            point = (point + 1) % PointCount;
        return Take(OwnerOf(point));
    }

    /// <summary>Returns a node's maximum load, counting the next item to be placed.</summary>
    /// <param name="node">One of <see cref="RingPlacement.Nodes"/>.</param>
    /// <exception cref="ArgumentException">There is no such node.</exception>
    internal int CapacityOf(string node) => CapacityOf(Ring.Roster.IndexOfKnown(node));

    /// <summary>Returns the total load, the balance and the ring as text.</summary>
    public override string ToString() => $"{Total} placed, at most {Balance} times the average on each: {Ring}";

    private int CapacityOf(int node) =>
        (int)Math.Min(int.MaxValue, Math.Ceiling(Balance * (Total + 1.0) * WeightOf(node) / _totalWeight));
}
