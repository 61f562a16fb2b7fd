namespace Fundamentals.Partitioning;

/// <summary>
/// Maglev hashing: a table of M slots maps hashes to nodes, so a lookup is one hash and one array read. The nodes fill
/// the table by taking turns, each claiming slots in its own preference order.
/// </summary>
/// <remarks>
/// <para>Lookups are nearly as fast as modulo hashing, for any number of nodes. The load is even: nodes of equal weight
/// differ by at most one slot. The order in which nodes were added doesn't matter.</para>
/// <para>Key movement isn't quite minimal. Adding or removing a node rebuilds the table, and some slots move between
/// the other nodes. A larger table reduces that.</para>
/// <para>See Eisenbud et al., "Maglev: A Fast and Reliable Software Network Load Balancer" (NSDI 2016), section 3.4,
/// and section 5.3 for key movement. Weights work as in Envoy: a node with half the weight takes every second
/// turn.</para>
/// </remarks>
public sealed class MaglevPartitioner : Partitioner
{
    /// <summary>
    /// The default number of slots, which is the smaller size in the paper. It takes 256 KiB and balances about 650
    /// nodes to within 1%.
    /// </summary>
    public const int DefaultTableSize = 65_537;

    /// <summary>The maximum number of slots, which is also Envoy's limit. It takes 20 MB.</summary>
    public const int LargestTableSize = 5_000_011;

    private readonly KeyHash _hash;
    private readonly string[] _names;
    private readonly int[] _table;

    private MaglevPartitioner(NodeRoster roster, KeyHash hash, int tableSize)
        : base(roster)
    {
        if (tableSize > LargestTableSize || !MaglevTable.IsPrime(tableSize))
            throw new ArgumentOutOfRangeException(nameof(tableSize), tableSize, $"The table's size must be a prime number up to {LargestTableSize}, such as {DefaultTableSize} or 655373: with another one, nodes could not reach all slots.");
        if (roster.Count > tableSize)
            throw new ArgumentException($"A table of {tableSize} slots is too small for {roster.Count} nodes: some would get none. Choose a prime of at least 100 times the number of nodes.", nameof(tableSize));
        _hash = hash;

        // Sort by name, so that the table doesn't depend on the order in which nodes were added.
        var members = roster.Members.Sort((left, right) => string.CompareOrdinal(left.Node, right.Node));
        _names = [.. members.Select(member => member.Node)];
        _table = MaglevTable.Of(members, tableSize);
    }

    /// <summary>Gets the number of slots.</summary>
    public int TableSize => _table.Length;

    /// <summary>Creates a table of the default size for nodes with weight 1.</summary>
    /// <param name="nodes">The nodes' names. May be empty.</param>
    /// <exception cref="ArgumentException">A name is blank or repeated.</exception>
    public static MaglevPartitioner Of(params string[] nodes) => Of((IEnumerable<string>)nodes);

    /// <summary>Creates a table for nodes with weight 1. O(M log M) for M slots.</summary>
    /// <param name="nodes">The nodes' names. May be empty.</param>
    /// <param name="tableSize">
    /// The number of slots, a prime up to <see cref="LargestTableSize"/>. At least 100 slots per node balance the load
    /// to within 1%.
    /// </param>
    /// <param name="hash">
    /// The hash function for keys. Default: <see cref="KeyHash.Default"/>. Node names always use Envoy's hashes.
    /// </param>
    /// <exception cref="ArgumentException">A name is blank or repeated, or there are more nodes than slots.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The table size isn't prime or is too large.</exception>
    public static MaglevPartitioner Of(IEnumerable<string> nodes, int tableSize = DefaultTableSize, KeyHash? hash = null) =>
        new(NodeRoster.Of(nodes), hash ?? KeyHash.Default, tableSize);

    /// <summary>Creates a table for weighted nodes.</summary>
    /// <param name="nodes">The nodes' names and relative weights.</param>
    /// <param name="tableSize">The number of slots, a prime up to <see cref="LargestTableSize"/>.</param>
    /// <param name="hash">The hash function for keys. Default: <see cref="KeyHash.Default"/>.</param>
    /// <exception cref="ArgumentException">
    /// A name is blank or repeated, a weight isn't a positive number, or there are more nodes than slots.
    /// </exception>
    /// <exception cref="ArgumentOutOfRangeException">The table size isn't prime or is too large.</exception>
    public static MaglevPartitioner Weighted(IEnumerable<(string Node, double Weight)> nodes, int tableSize = DefaultTableSize, KeyHash? hash = null) =>
        new(NodeRoster.Of(nodes), hash ?? KeyHash.Default, tableSize);

    /// <inheritdoc/>
    public override string NodeFor(ReadOnlySpan<char> key)
    {
        Roster.RequireAny("partitioner");
        return _names[_table[_hash.Of(key) % (ulong)_table.Length]];
    }

    /// <summary>Returns the node that owns a slot. A key's slot is its hash modulo <see cref="TableSize"/>.</summary>
    /// <param name="slot">From 0 to <see cref="TableSize"/> - 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">There is no such slot.</exception>
    /// <exception cref="InvalidOperationException">There are no nodes.</exception>
    public string NodeAt(int slot)
    {
        Roster.RequireAny("partitioner");
        ArgumentOutOfRangeException.ThrowIfNegative(slot);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(slot, _table.Length);
        return _names[_table[slot]];
    }

    /// <summary>Returns a rebuilt table with an added node of weight 1.</summary>
    /// <inheritdoc cref="IPartitioner.Add"/>
    public override MaglevPartitioner Add(string node) => Add(node, weight: 1);

    /// <summary>Returns a rebuilt table with an added node.</summary>
    /// <param name="node">The new node's name.</param>
    /// <param name="weight">The node's relative weight. Must be positive.</param>
    /// <exception cref="ArgumentException">
    /// The name is blank or in use, the weight isn't a positive number, or there would be more nodes than slots.
    /// </exception>
    public MaglevPartitioner Add(string node, double weight) => new(Roster.Add(node, weight), _hash, TableSize);

    /// <summary>Returns a rebuilt table without a node.</summary>
    /// <inheritdoc cref="IPartitioner.Remove"/>
    public override MaglevPartitioner Remove(string node) => new(Roster.Remove(node), _hash, TableSize);

    /// <summary>Returns a summary of the algorithm and its nodes.</summary>
    public override string ToString() => $"maglev table of {TableSize} slots for {Roster.Count} nodes: {Roster}";
}

/// <summary>
/// Fills a Maglev table. Nodes take turns claiming the next free slot in their own permutation: Eisenbud et al.,
/// "Maglev" (NSDI 2016), section 3.4, pseudocode 1. Name hashing and weights follow Envoy's Maglev load balancer, so
/// the results match its published tables.
/// </summary>
internal static class MaglevTable
{
    private static readonly KeyHash OffsetHash = KeyHash.XxHash64(0);
    private static readonly KeyHash SkipHash = KeyHash.XxHash64(1);

    /// <summary>Returns the index of each slot's node.</summary>
    public static int[] Of(ImmutableArray<NodeRoster.Member> members, int size) =>
        Fill([.. members.Select(member => new Turns(
            (int)(OffsetHash.Of(member.Node) % (ulong)size),
            (int)(SkipHash.Of(member.Node) % (ulong)(size - 1)) + 1,
            member.Weight))], size);

    /// <summary>
    /// Fills the table in O(M log M) on average for M slots, because later turns skip many taken slots.
    /// </summary>
    public static int[] Fill(Turns[] nodes, int size)
    {
        var table = new int[size];
        if (nodes.Length == 0)
            return table;
        Array.Fill(table, -1);
        var heaviest = nodes.Max(node => node.Weight);
        var next = Array.ConvertAll(nodes, node => node.Offset);
        var due = new double[nodes.Length];
        var filled = 0;
        for (var round = 1; filled < size; round++)
        {
            for (var node = 0; node < nodes.Length && filled < size; node++)
            {
                // The heaviest node takes a turn in every round, and a node with half its weight in every second round.
                if (round * nodes[node].Weight < due[node])
                    continue;
                due[node] += heaviest;
                while (table[next[node]] >= 0)
                    next[node] = (int)(((long)next[node] + nodes[node].Skip) % size);
                table[next[node]] = node;
                filled++;
            }
        }

        return table;
    }

    /// <summary>The table size must be prime, so that every skip value visits all slots.</summary>
    public static bool IsPrime(int number)
    {
        if (number < 2)
            return false;
        for (var divisor = 2; (long)divisor * divisor <= number; divisor++)
        {
            if (number % divisor == 0)
                return false;
        }

        return true;
    }

    /// <summary>A node's weight and its preference order: Offset, Offset + Skip, Offset + 2 Skip and so on.</summary>
    internal readonly record struct Turns(int Offset, int Skip, double Weight);
}
