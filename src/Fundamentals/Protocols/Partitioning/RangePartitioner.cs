namespace Fundamentals.Partitioning;

/// <summary>
/// Range partitioning: the sorted key space is divided into contiguous ranges, each on one node. A range that grows too
/// large is split.
/// </summary>
/// <remarks>
/// <para>Adjacent keys stay together, so a range scan touches few nodes. After
/// <see cref="Split(IEnumerable{string}, int)"/>, no range exceeds the size limit, however skewed the keys are. When a
/// node joins or leaves, only whole ranges move to or from it.</para>
/// <para>The load isn't even until you split the ranges using the actual keys. Increasing keys, such as timestamps, all
/// go to the last range, and a single hot key can't be split. Unlike a hash function, the range map has to be
/// stored.</para>
/// <para>See Chang et al., "Bigtable: A Distributed Storage System for Structured Data" (OSDI 2006), sections 5.1 and
/// 5.2, where ranges are called tablets. Keys sort by UTF-16 code unit (ordinal), which matches UTF-8 byte order except
/// for surrogate pairs.</para>
/// </remarks>
internal sealed class RangePartitioner : Partitioner
{
    private readonly KeyRange[] _ranges;

    private RangePartitioner(NodeRoster roster, IEnumerable<KeyRange> ranges)
        : base(roster)
    {
        _ranges = [.. ranges];
        Ranges = Array.AsReadOnly(_ranges);
    }

    /// <summary>Gets the ranges in key order. They cover the whole key space without gaps.</summary>
    public IReadOnlyList<KeyRange> Ranges { get; }

    /// <summary>
    /// Creates a partitioner with a single range on the first node. The other nodes get ranges after a split.
    /// </summary>
    /// <param name="nodes">The nodes' names. May be empty.</param>
    /// <exception cref="ArgumentException">A name is blank or repeated.</exception>
    public static RangePartitioner Of(params IEnumerable<string> nodes)
    {
        var roster = NodeRoster.Of(nodes);
        return new(roster, roster.Names.Take(1).Select(WholeKeySpace));
    }

    /// <inheritdoc/>
    public override string NodeFor(ReadOnlySpan<char> key) => _ranges[IndexFor(key)].Node;

    /// <summary>Returns the ranges that a scan has to read, in key order.</summary>
    /// <param name="first">The first key to read.</param>
    /// <param name="last">The last key to read, not before <paramref name="first"/>.</param>
    /// <exception cref="ArgumentException">The last key is before the first.</exception>
    /// <exception cref="InvalidOperationException">There are no nodes.</exception>
    public IReadOnlyList<KeyRange> RangesBetween(ReadOnlySpan<char> first, ReadOnlySpan<char> last)
    {
        if (last.SequenceCompareTo(first) < 0)
            throw new ArgumentException($"A scan from '{first}' to '{last}' goes backwards. Name the smaller key first; the order is that of their letters' codes, in which \"user-10\" comes before \"user-9\".", nameof(last));
        return Array.AsReadOnly(_ranges[IndexFor(first)..(IndexFor(last) + 1)]);
    }

    /// <summary>
    /// Returns a partitioner in which no range has more than <paramref name="max"/> of the given keys. It repeatedly
    /// splits the largest range at its median key, and gives the upper half to the node with the fewest keys. Starting
    /// from a single range, no node ends up more than <paramref name="max"/> keys above the average.
    /// </summary>
    /// <param name="keys">The stored keys. Duplicates are ignored.</param>
    /// <param name="max">The maximum number of keys in a range.</param>
    /// <exception cref="ArgumentOutOfRangeException">The maximum is less than 1.</exception>
    /// <exception cref="InvalidOperationException">There are no nodes.</exception>
    public RangePartitioner Split(IEnumerable<string> keys, int max)
    {
        ArgumentNullException.ThrowIfNull(keys);
        ArgumentOutOfRangeException.ThrowIfLessThan(max, 1);
        Roster.RequireAny("partitioner");
        return new(Roster, RangeSplits.Of(_ranges, Roster.Names, [.. keys.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)], max));
    }

    /// <summary>
    /// Returns a partitioner with an added node. With R ranges on N nodes, it takes floor(R/(N + 1)) ranges, each from
    /// the node that has the most at that point.
    /// </summary>
    /// <inheritdoc cref="IPartitioner.Add"/>
    public override RangePartitioner Add(string node)
    {
        var roster = Roster.Add(node, weight: 1);
        if (Roster.Count == 0)
            return new(roster, [WholeKeySpace(node)]);
        var ranges = _ranges.ToArray();
        var counts = CountRangesByNode();
        for (var share = ranges.Length / roster.Count; share > 0; share--)
        {
            var fullest = counts.MaxBy(pair => pair.Value).Key;
            var last = Array.FindLastIndex(ranges, range => range.Node == fullest);
            ranges[last] = ranges[last] with { Node = node };
            counts[fullest]--;
        }

        return new(roster, ranges);
    }

    /// <summary>
    /// Returns a partitioner without a node. Each of its ranges goes to the node with the fewest ranges.
    /// </summary>
    /// <inheritdoc cref="IPartitioner.Remove"/>
    public override RangePartitioner Remove(string node)
    {
        var roster = Roster.Remove(node);
        if (roster.Count == 0)
            return new(roster, []);
        var ranges = _ranges.ToArray();
        var counts = CountRangesByNode();
        counts.Remove(node);
        for (var index = 0; index < ranges.Length; index++)
        {
            if (ranges[index].Node != node)
                continue;
            var emptiest = roster.Names.MinBy(name => counts[name])!;
            ranges[index] = ranges[index] with { Node = emptiest };
            counts[emptiest]++;
        }

        return new(roster, ranges);
    }

    /// <summary>Returns a summary of the algorithm and its nodes.</summary>
    public override string ToString() => $"{_ranges.Length} ranges of keys on {Roster.Count} nodes: {Roster}";

    private static KeyRange WholeKeySpace(string node) => new(string.Empty, null, node);

    /// <summary>Counts each node's ranges, in node order.</summary>
    private Dictionary<string, int> CountRangesByNode()
    {
        var counts = Roster.Names.ToDictionary(name => name, _ => 0, StringComparer.Ordinal);
        foreach (var range in _ranges)
            counts[range.Node]++;
        return counts;
    }

    /// <summary>Returns the index of the last range that starts at or before a key.</summary>
    private int IndexFor(ReadOnlySpan<char> key)
    {
        Roster.RequireAny("partitioner");
        int low = 0, high = _ranges.Length - 1;
        while (low < high)
        {
            var middle = (low + high + 1) / 2;
            if (key.SequenceCompareTo(_ranges[middle].From) >= 0)
                low = middle;
            else
                high = middle - 1;
        }

        return low;
    }
}

/// <summary>A contiguous range of keys, in ordinal order, and the node that owns it.</summary>
/// <param name="From">The inclusive lower bound. The empty string sorts before all other keys.</param>
/// <param name="Before">The exclusive upper bound, or null if there is none.</param>
/// <param name="Node">The node that owns the range.</param>
internal readonly record struct KeyRange(string From, string? Before, string Node)
{
    /// <summary>Returns whether a key is in the range.</summary>
    /// <param name="key">The key.</param>
    public bool Contains(ReadOnlySpan<char> key) =>
        key.SequenceCompareTo(From) >= 0 && (Before is null || key.SequenceCompareTo(Before) < 0);

    /// <summary>Returns the bounds and the node as text.</summary>
    public override string ToString() => $"{(From.Length == 0 ? "first key" : From)} to {(Before is null ? "last key" : $"before {Before}")}: {Node}";
}

/// <summary>Splits ranges that have too many keys, and assigns the halves to nodes.</summary>
internal static class RangeSplits
{
    public static IEnumerable<KeyRange> Of(KeyRange[] ranges, IReadOnlyList<string> nodes, string[] sortedKeys, int max)
    {
        var loads = new Loads(nodes);
        var pieces = new List<Piece>();
        var tooLarge = new PriorityQueue<Piece, (int MinusCount, int First)>();
        var start = 0;
        foreach (var range in ranges)
        {
            var end = range.Before is null ? sortedKeys.Length : Sorted.CountWhile<string, string>(sortedKeys, range.Before, static (key, before) => string.CompareOrdinal(key, before) < 0);
            Put(new Piece(range, start, end));
            loads.Add(range.Node, end - start);
            start = end;
        }

        while (tooLarge.TryDequeue(out var piece, out _))
        {
            var middle = piece.First + (piece.Count / 2);
            loads.Add(piece.Range.Node, middle - piece.End);
            var emptiest = loads.Emptiest;
            loads.Add(emptiest, piece.End - middle);
            Put(new Piece(piece.Range with { Before = sortedKeys[middle] }, piece.First, middle));
            Put(new Piece(piece.Range with { From = sortedKeys[middle], Node = emptiest }, middle, piece.End));
        }

        return pieces.Select(piece => piece.Range).OrderBy(range => range.From, StringComparer.Ordinal);

        void Put(Piece piece)
        {
            if (piece.Count > max)
                tooLarge.Enqueue(piece, (-piece.Count, piece.First));
            else
                pieces.Add(piece);
        }
    }

    /// <summary>A range and its slice of the sorted keys.</summary>
    private readonly record struct Piece(KeyRange Range, int First, int End)
    {
        public int Count => End - First;
    }

    /// <summary>
    /// The nodes' key counts, kept sorted because thousands of ranges may be assigned to hundreds of nodes.
    /// </summary>
    private sealed class Loads(IReadOnlyList<string> nodes)
    {
        private readonly Dictionary<string, (int Keys, int Index)> _loads = nodes.Index().ToDictionary(node => node.Item, node => (0, node.Index), StringComparer.Ordinal);
        private readonly SortedSet<(int Keys, int Index)> _order = [.. nodes.Index().Select(node => (0, node.Index))];

        /// <summary>Gets the node with the fewest keys. The first one listed wins a tie.</summary>
        public string Emptiest => nodes[_order.Min.Index];

        public void Add(string node, int keys)
        {
            var load = _loads[node];
            _order.Remove(load);
            load.Keys += keys;
            _order.Add(load);
            _loads[node] = load;
        }
    }
}
