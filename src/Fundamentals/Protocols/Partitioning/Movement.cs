using System.Runtime.InteropServices;

namespace Fundamentals.Partitioning;

/// <summary>
/// The keys that move when one partitioner replaces another, and where they go. It looks up each key in both, so it
/// works for any two partitioners but describes only the keys you pass.
/// </summary>
public sealed class Movement
{
    private Movement(IReadOnlyList<string> before, IReadOnlyList<string> after, IReadOnlyList<KeyMove> moves, IReadOnlyList<MoveCount> counts, int keyCount)
    {
        NodesBefore = before;
        NodesAfter = after;
        Moves = moves;
        Counts = counts;
        KeyCount = keyCount;
    }

    /// <summary>Gets the nodes before the change, in the order they were added, including those without keys.</summary>
    public IReadOnlyList<string> NodesBefore { get; }

    /// <summary>Gets the nodes after the change, in the order they were added, including those without keys.</summary>
    public IReadOnlyList<string> NodesAfter { get; }

    /// <summary>Gets the keys whose node changes, in the order they were given.</summary>
    public IReadOnlyList<KeyMove> Moves { get; }

    /// <summary>
    /// Gets the number of keys for each pair of old and new node, including keys that stay. Pairs with no keys are
    /// omitted. The list is ordered by old node, then by new node.
    /// </summary>
    public IReadOnlyList<MoveCount> Counts { get; }

    /// <summary>Gets the number of keys that were compared.</summary>
    public int KeyCount { get; }

    /// <summary>Gets the fraction of the keys that move, from 0 to 1.</summary>
    public double Fraction => (double)Moves.Count / KeyCount;

    /// <summary>Compares where two partitioners put each key.</summary>
    /// <param name="before">The partitioner before the change.</param>
    /// <param name="after">The partitioner after the change.</param>
    /// <param name="keys">The keys, at least one. A repeated key is counted each time.</param>
    /// <exception cref="ArgumentException">There are no keys.</exception>
    /// <exception cref="InvalidOperationException">One of the partitioners has no nodes.</exception>
    public static Movement Between(IPartitioner before, IPartitioner after, IReadOnlyCollection<string> keys)
    {
        ArgumentNullException.ThrowIfNull(before);
        ArgumentNullException.ThrowIfNull(after);
        return Between(before.Nodes, after.Nodes, keys, key => (before.NodeFor(key), after.NodeFor(key)));
    }

    /// <summary>
    /// Places each key in two load-aware placements and compares the results, which shows what a restart with the new
    /// nodes would move. This adds to the load of both placements.
    /// </summary>
    /// <param name="before">A placement with the nodes before the change.</param>
    /// <param name="after">A placement with the nodes after the change.</param>
    /// <param name="keys">The keys, at least one. A repeated key is placed each time.</param>
    /// <exception cref="ArgumentException">There are no keys.</exception>
    /// <exception cref="InvalidOperationException">One of the placements has no nodes.</exception>
    public static Movement Between(RingPlacement before, RingPlacement after, IReadOnlyCollection<string> keys)
    {
        ArgumentNullException.ThrowIfNull(before);
        ArgumentNullException.ThrowIfNull(after);
        return Between(before.Nodes, after.Nodes, keys, key => (before.Place(key), after.Place(key)));
    }

    /// <summary>Returns the number and percentage of moved keys as text.</summary>
    public override string ToString() => $"{Moves.Count} of {KeyCount} keys move ({Fraction:0.0%})";

    private static Movement Between(IReadOnlyList<string> nodesBefore, IReadOnlyList<string> nodesAfter, IReadOnlyCollection<string> keys, Func<string, (string From, string To)> find)
    {
        ArgumentNullException.ThrowIfNull(keys);
        if (keys.Count == 0)
            throw new ArgumentException("There are no keys to move. Give at least one, for example Keys.Numbered(\"user-\", 10_000).", nameof(keys));

        var moves = new List<KeyMove>();
        var counts = new Dictionary<(string From, string To), int>();
        foreach (var key in keys)
        {
            var (from, to) = find(key);
            CollectionsMarshal.GetValueRefOrAddDefault(counts, (from, to), out _)++;
            if (!string.Equals(from, to, StringComparison.Ordinal))
                moves.Add(new KeyMove(key, from, to));
        }

        // Iterate over the nodes, because a dictionary's order isn't guaranteed.
        MoveCount[] ordered = [..
            from source in nodesBefore
            from target in nodesAfter
            where counts.ContainsKey((source, target))
            select new MoveCount(source, target, counts[(source, target)])];
        return new Movement(nodesBefore, nodesAfter, moves.AsReadOnly(), Array.AsReadOnly(ordered), keys.Count);
    }
}

/// <summary>A key that moves.</summary>
/// <param name="Key">The key.</param>
/// <param name="From">Its node before the change.</param>
/// <param name="To">Its node after the change.</param>
public readonly record struct KeyMove(string Key, string From, string To)
{
    /// <summary>Returns the key and both nodes as text.</summary>
    public override string ToString() => $"{Key}: {From} → {To}";
}

/// <summary>The number of keys that move from one node to another, or that stay on one node.</summary>
/// <param name="From">Their node before the change.</param>
/// <param name="To">Their node after the change, which is the same if they stay.</param>
/// <param name="Count">The number of keys, at least 1.</param>
public readonly record struct MoveCount(string From, string To, int Count)
{
    /// <summary>Gets a value indicating whether these keys stay where they are.</summary>
    public bool Stays => string.Equals(From, To, StringComparison.Ordinal);

    /// <summary>Returns both nodes and the count as text.</summary>
    public override string ToString() => Stays ? $"{From} keeps {Count}" : $"{From} → {To}: {Count}";
}
