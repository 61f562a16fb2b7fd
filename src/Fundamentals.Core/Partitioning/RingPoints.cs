namespace Fundamentals.Partitioning;

/// <summary>
/// Builds and searches a ring's sorted points. A node's i-th point is at the hash of "node_i", as in Envoy's ring hash
/// load balancer, so the results match its published points.
/// </summary>
internal static class RingPoints
{
    /// <summary>Returns all nodes' points, sorted. O(P log P) for P points.</summary>
    public static RingPoint[] Of(NodeRoster roster, RingOptions options)
    {
        var points = new RingPoint[roster.Members.Sum(member => CountFor(member.Node, member.Weight, options))];
        var filled = 0;
        foreach (var (node, weight) in roster.Members)
        {
            var count = CountFor(node, weight, options);
            Place(node, options.Hash, points.AsSpan(filled, count));
            filled += count;
        }

        SortClockwise(points);
        return points;
    }

    /// <summary>Merges a new node's points into a ring's. O(P), because only the new points need sorting.</summary>
    public static RingPoint[] With(RingPoint[] points, string node, double weight, RingOptions options)
    {
        var added = new RingPoint[CountFor(node, weight, options)];
        Place(node, options.Hash, added);
        SortClockwise(added);

        var merged = new RingPoint[points.Length + added.Length];
        var clockwise = Comparer<RingPoint>.Create(RingPoint.Clockwise);
        var copied = 0;
        for (var i = 0; i < added.Length; i++)
        {
            // The node is new, so the search never finds the point and returns its insertion index.
            var insertAt = ~Array.BinarySearch(points, added[i], clockwise);
            Array.Copy(points, copied, merged, copied + i, insertAt - copied);
            merged[insertAt + i] = added[i];
            copied = insertAt;
        }

        Array.Copy(points, copied, merged, copied + added.Length, points.Length - copied);
        return merged;
    }

    /// <summary>Returns a ring's points without those of one node. O(P).</summary>
    public static RingPoint[] Without(RingPoint[] points, string node) =>
        Array.FindAll(points, point => !string.Equals(point.Node, node, StringComparison.Ordinal));

    /// <summary>Returns the index of the first point at or after a position, clockwise. O(log P).</summary>
    /// <exception cref="InvalidOperationException">There are no nodes.</exception>
    public static int FirstAtOrAfter(NodeRoster roster, RingPoint[] points, ulong position)
    {
        roster.RequireAny("ring");
        return BinarySearch(points, position, low: 0, high: points.Length);
    }

    /// <summary>
    /// Does the same, given that the points before <paramref name="low"/> are before the position, and those
    /// from <paramref name="high"/> on are not.
    /// </summary>
    public static int BinarySearch(RingPoint[] points, ulong position, int low, int high)
    {
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (points[middle].Position < position)
                low = middle + 1;
            else
                high = middle;
        }

        return low < points.Length ? low : 0; // wrap around after the last point
    }

    private static void Place(string node, KeyHash hash, Span<RingPoint> points)
    {
        for (var index = 0; index < points.Length; index++)
            points[index] = new RingPoint(hash.Of($"{node}_{index}"), node);
    }

    /// <summary>Sorts by position alone, which is faster, unless two points share one.</summary>
    private static void SortClockwise(RingPoint[] points)
    {
        var positions = Array.ConvertAll(points, point => point.Position);
        Array.Sort(positions, points);
        var hasTie = Enumerable.Range(0, positions.Length).Skip(1).Any(i => positions[i] == positions[i - 1]);
        if (hasTie)
            Array.Sort(points, RingPoint.Clockwise);
    }

    private static int CountFor(string node, double weight, RingOptions options)
    {
        var count = Math.Round(weight * options.VirtualNodes, MidpointRounding.AwayFromZero);
        if (count is >= 1 and <= RingOptions.MaxPointsPerNode)
            return (int)count;
        throw new ArgumentOutOfRangeException(
            nameof(weight),
            weight,
            $"Weight {weight} would give node '{node}' {count:G3} points, and a node has from 1 to "
                + $"{RingOptions.MaxPointsPerNode}. Scale all weights so that a usual node has a weight of 1.");
    }
}

/// <summary>
/// A point (virtual node) on a <see cref="ConsistentHashRing"/>. It owns the positions after the previous point, up to
/// and including its own.
/// </summary>
/// <param name="Position">The point's position on the ring.</param>
/// <param name="Node">The node that the point belongs to.</param>
public readonly record struct RingPoint(ulong Position, string Node)
{
    /// <summary>
    /// Orders points clockwise. Ties are broken by node name (ordinal), so the result doesn't depend on the order in
    /// which nodes were added. The first of the tied points owns the range.
    /// </summary>
    internal static int Clockwise(RingPoint left, RingPoint right)
    {
        var byPosition = left.Position.CompareTo(right.Position);
        return byPosition != 0 ? byPosition : string.CompareOrdinal(left.Node, right.Node);
    }

    /// <summary>Returns the node and the position as text.</summary>
    public override string ToString() => $"{Node} at {Position}";
}
