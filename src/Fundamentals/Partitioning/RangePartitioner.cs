namespace Fundamentals.Partitioning;

/// <summary>
/// Range partitioning: keys are kept in order, cut into ranges of neighbours, and each range is on one node. A range that
/// grows too large is split.
/// </summary>
/// <remarks>
/// <para>It promises that neighbours are together, so that a scan from one key to another asks few nodes; and that after
/// <see cref="Split(IEnumerable{string}, int)"/> no range has more keys than asked for, however unevenly they are spread. Nodes that come take over
/// whole ranges, and those that go hand theirs on: nothing else moves.</para>
/// <para>It does not promise an even load by itself: it has to be told the keys, and splits follow. Keys that grow, such as
/// times, all arrive in the last range. A single hot key cannot be split. And somebody has to keep the list of ranges, which
/// a hash needs not.</para>
/// <para>Chang and others, "Bigtable: A Distributed Storage System for Structured Data" (OSDI 2006), sections 5.1 and 5.2:
/// there a range is a tablet. Order is that of UTF-16 codes (ordinal); a store that compares UTF-8 bytes agrees except
/// around surrogate pairs.</para>
/// </remarks>
public sealed partial class RangePartitioner : Partitioner
{
    private readonly KeyRange[] _ranges;

    private RangePartitioner(NodeRoster roster, IEnumerable<KeyRange> ranges)
        : base(roster)
    {
        _ranges = [.. ranges];
        Ranges = Array.AsReadOnly(_ranges);
    }

    /// <summary>Gets the ranges in the order of their keys: together all keys there can be, without gaps.</summary>
    public IReadOnlyList<KeyRange> Ranges { get; }

    /// <summary>Puts all keys into one range on the first node; the others wait for a split.</summary>
    /// <param name="nodes">Distinct names; none at all makes an empty partitioner.</param>
    /// <exception cref="ArgumentException">A name is missing or there twice.</exception>
    public static RangePartitioner Of(params IEnumerable<string> nodes)
    {
        var roster = NodeRoster.Of(nodes);
        return new(roster, roster.Names.Take(1).Select(Everything));
    }

    /// <inheritdoc/>
    public override string NodeFor(ReadOnlySpan<char> key) => _ranges[IndexFor(key)].Node;

    /// <summary>The ranges that a scan has to read, in their order.</summary>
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
    /// Splits every range that holds more than so many of some keys in the middle of these, again and again, the fullest
    /// range first. The upper half goes to the node with the fewest of them. From a single range on, no node then has more
    /// than the average and <paramref name="max"/>.
    /// </summary>
    /// <param name="keys">The keys that are stored; one given twice counts once.</param>
    /// <param name="max">The most keys a range may hold, at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">A range may hold no key.</exception>
    /// <exception cref="InvalidOperationException">There are no nodes.</exception>
    public RangePartitioner Split(IEnumerable<string> keys, int max)
    {
        ArgumentNullException.ThrowIfNull(keys);
        ArgumentOutOfRangeException.ThrowIfLessThan(max, 1);
        Roster.RequireAny("partitioner");
        return new(Roster, RangeSplits.Of(_ranges, Roster.Names, [.. keys.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)], max));
    }

    /// <summary>Adds a node, which takes over whole ranges, floor(R/(N + 1)) of R on N nodes, each from whoever then has most.</summary>
    /// <inheritdoc cref="IPartitioner.Add"/>
    public override RangePartitioner Add(string node)
    {
        var roster = Roster.Add(node, weight: 1);
        if (Roster.Count == 0)
            return new(roster, [Everything(node)]);
        var ranges = _ranges.ToArray();
        var counts = Counts();
        for (var share = ranges.Length / roster.Count; share > 0; share--)
        {
            var fullest = counts.MaxBy(pair => pair.Value).Key;
            var last = Array.FindLastIndex(ranges, range => range.Node == fullest);
            ranges[last] = ranges[last] with { Node = node };
            counts[fullest]--;
        }

        return new(roster, ranges);
    }

    /// <summary>Removes a node; each of its ranges goes to whoever has the fewest.</summary>
    /// <inheritdoc cref="IPartitioner.Remove"/>
    public override RangePartitioner Remove(string node)
    {
        var roster = Roster.Remove(node);
        if (roster.Count == 0)
            return new(roster, []);
        var ranges = _ranges.ToArray();
        var counts = Counts();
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

    /// <summary>Counts the ranges, counts and names the nodes.</summary>
    public override string ToString() => $"{_ranges.Length} ranges of keys on {Roster.Count} nodes: {Roster}";

    private static KeyRange Everything(string node) => new(string.Empty, null, node);

    /// <summary>How many ranges each node has, in the order of the nodes.</summary>
    private Dictionary<string, int> Counts()
    {
        var counts = Roster.Names.ToDictionary(name => name, _ => 0, StringComparer.Ordinal);
        foreach (var range in _ranges)
            counts[range.Node]++;
        return counts;
    }

    /// <summary>The last range that begins at the key or before it.</summary>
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

/// <summary>Consecutive keys that one node keeps, in the order of their letters' codes (ordinal order).</summary>
/// <param name="From">The first key; the empty one is before all others.</param>
/// <param name="Before">The first key after the range, or null where it goes on to the last key there is.</param>
/// <param name="Node">The node that keeps the range.</param>
public readonly record struct KeyRange(string From, string? Before, string Node)
{
    /// <summary>Tells whether a key is in the range.</summary>
    /// <param name="key">Any key.</param>
    public bool Contains(ReadOnlySpan<char> key) =>
        key.SequenceCompareTo(From) >= 0 && (Before is null || key.SequenceCompareTo(Before) < 0);

    /// <summary>Writes the keys and the node.</summary>
    public override string ToString() => $"{(From.Length == 0 ? "first key" : From)} to {(Before is null ? "last key" : $"before {Before}")}: {Node}";
}

/// <summary>Splits ranges that hold too many keys, and deals the halves out to nodes.</summary>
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

    /// <summary>A range and which of the sorted keys are in it.</summary>
    private readonly record struct Piece(KeyRange Range, int First, int End)
    {
        public int Count => End - First;
    }

    /// <summary>How many keys each node has, in order: thousands of ranges are dealt out to hundreds of nodes.</summary>
    private sealed class Loads(IReadOnlyList<string> nodes)
    {
        private readonly Dictionary<string, (int Keys, int Place)> _loads = nodes.Index().ToDictionary(node => node.Item, node => (0, node.Index), StringComparer.Ordinal);
        private readonly SortedSet<(int Keys, int Place)> _order = [.. nodes.Index().Select(node => (0, node.Index))];

        /// <summary>Gets the node with the fewest keys; of several, the one that is listed first.</summary>
        public string Emptiest => nodes[_order.Min.Place];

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
