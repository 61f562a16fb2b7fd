namespace Fundamentals.Partitioning;

/// <summary>
/// Makes the sorted points of a ring. Point number i of a node is at the hash of "node_i", the rule of Envoy's ring hash
/// load balancer, so that its published points are ours.
/// </summary>
internal static class RingPoints
{
    /// <summary>All points of all nodes, sorted once: O(P log P) for P points.</summary>
    public static RingPoint[] Of(NodeRoster roster, RingOptions options)
    {
        var points = new List<RingPoint>();
        foreach (var member in roster.Members)
            points.AddRange(Of(member.Node, member.Weight, options));
        RingPoint[] sorted = [.. points];
        Array.Sort(sorted, RingPoint.Clockwise);
        return sorted;
    }

    /// <summary>A ring's points with those of one more node: O(P), for only the new ones need sorting.</summary>
    public static RingPoint[] With(RingPoint[] points, string node, double weight, RingOptions options)
    {
        var added = Of(node, weight, options);
        Array.Sort(added, RingPoint.Clockwise);

        var merged = new RingPoint[points.Length + added.Length];
        var clockwise = Comparer<RingPoint>.Create(RingPoint.Clockwise);
        var copied = 0;
        for (var i = 0; i < added.Length; i++)
        {
            // The node is new, so its point is not found, and the search tells where it belongs.
            var place = ~Array.BinarySearch(points, added[i], clockwise);
            Array.Copy(points, copied, merged, copied + i, place - copied);
            merged[place + i] = added[i];
            copied = place;
        }

        Array.Copy(points, copied, merged, copied + added.Length, points.Length - copied);
        return merged;
    }

    /// <summary>A ring's points without those of one node: O(P).</summary>
    public static RingPoint[] Without(RingPoint[] points, string node) =>
        Array.FindAll(points, point => !string.Equals(point.Node, node, StringComparison.Ordinal));

    /// <summary>The first point at a position or after it, going clockwise, by binary search: O(log P).</summary>
    /// <exception cref="InvalidOperationException">There are no nodes, and so no points.</exception>
    public static int FirstAtOrAfter(NodeRoster roster, RingPoint[] points, ulong position)
    {
        roster.RequireAny("ring");
        int low = 0, high = points.Length;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (points[middle].Position < position)
                low = middle + 1;
            else
                high = middle;
        }

        return low < points.Length ? low : 0; // past the last point the circle begins again
    }

    private static RingPoint[] Of(string node, double weight, RingOptions options)
    {
        var points = new RingPoint[CountFor(node, weight, options)];
        for (var index = 0; index < points.Length; index++)
            points[index] = new RingPoint(options.Hash.Of($"{node}_{index}"), node);
        return points;
    }

    private static int CountFor(string node, double weight, RingOptions options)
    {
        var count = Math.Max(1, Math.Round(weight * options.VirtualNodes, MidpointRounding.AwayFromZero));
        if (count <= RingOptions.MaxPointsPerNode)
            return (int)count;
        throw new ArgumentOutOfRangeException(
            nameof(weight),
            weight,
            $"Weight {weight} would give node '{node}' {count:G3} points, and the most is {RingOptions.MaxPointsPerNode}. Make all weights smaller: only their ratio matters.");
    }
}

/// <summary>
/// One point of a <see cref="ConsistentHashRing"/>. It owns the positions that end in it: those after the point before
/// it, up to and including its own.
/// </summary>
/// <param name="Position">Where it is on the circle of 2^64 positions.</param>
/// <param name="Node">Whose point it is.</param>
public readonly record struct RingPoint(ulong Position, string Node)
{
    /// <summary>
    /// The order around the circle. Points at one position are ordered by the names of their nodes, letter by letter, so
    /// that a tie is settled alike whatever the order in which the nodes came: the first one owns the range, the others
    /// own nothing until it is gone.
    /// </summary>
    internal static int Clockwise(RingPoint left, RingPoint right)
    {
        var byPosition = left.Position.CompareTo(right.Position);
        return byPosition != 0 ? byPosition : string.CompareOrdinal(left.Node, right.Node);
    }

    /// <summary>Names the node and the position.</summary>
    public override string ToString() => $"{Node} at {Position}";
}
