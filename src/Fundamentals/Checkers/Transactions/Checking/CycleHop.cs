namespace Fundamentals.Transactions;

/// <summary>A transaction on a cycle, and the dependency that leads from it to the next one.</summary>
internal readonly record struct CycleHop(int From, ArcKinds Kind, int Key)
{
    /// <summary>
    /// Reduces a closed walk to a simple cycle. Under snapshot isolation, a walk can pass a transaction's commit and
    /// later its start. One of the two loops that meet there still has no two read-write dependencies in a row.
    /// </summary>
    public static List<CycleHop> Untangle(List<CycleHop> walk)
    {
        var path = new List<CycleHop>(walk.Count);
        var positions = new Dictionary<int, int>(walk.Count);
        foreach (var hop in walk)
        {
            if (positions.TryGetValue(hop.From, out var start))
            {
                var loop = path[start..];
                if (loop[0].Kind != ArcKinds.ReadWrite || loop[^1].Kind != ArcKinds.ReadWrite)
                    return loop;
                loop.ForEach(dropped => positions.Remove(dropped.From));
                path.RemoveRange(start, loop.Count);
            }

            positions[hop.From] = path.Count;
            path.Add(hop);
        }

        return path;
    }

    /// <summary>Merges runs of dependencies that are transitive: timing, and appends to the same key.</summary>
    public static List<CycleHop> Shorten(List<CycleHop> cycle)
    {
        var shorter = new List<CycleHop>(cycle.Count);
        for (var i = 0; i < cycle.Count; i++)
        {
            var previous = cycle[(i + cycle.Count - 1) % cycle.Count];
            var isTransitive = (previous.Kind & (ArcKinds.Timing | ArcKinds.WriteWrite)) != ArcKinds.None;
            if (!isTransitive || (previous.Kind, previous.Key) != (cycle[i].Kind, cycle[i].Key))
                shorter.Add(cycle[i]);
        }

        return shorter.Count >= 2 ? shorter : cycle;
    }
}
