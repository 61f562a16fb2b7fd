using Fundamentals.Charts.Diagrams;
using Fundamentals.Partitioning;

namespace Fundamentals.Charts;

/// <summary>A hash ring whose nodes crash one after another, beside the load that each of them inherits.</summary>
/// <remarks>The still shows every crash, in order. A small ring also plays them.</remarks>
public static class CascadeDiagram
{
    /// <summary>Draws the ring, and a bar for each node's load when it crashed or at the end.</summary>
    /// <param name="title">What the diagram shows.</param>
    /// <param name="colors">The nodes' colors, which other charts can share.</param>
    /// <param name="ring">The ring before the first crash, with up to 2,000 points.</param>
    /// <param name="keys">The keys, each of which adds the same load to its owner.</param>
    /// <param name="capacity">How many keys a node can handle.</param>
    /// <param name="crashed">The nodes that crash, in order.</param>
    /// <exception cref="ArgumentException">
    /// The title is empty, there are no keys, the points are too many or too few, or a crash names no live node.
    /// </exception>
    public static Diagram Of(
        string title, NodeColors colors, ConsistentHashRing ring, IEnumerable<string> keys, int capacity,
        IReadOnlyList<string> crashed)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        ArgumentNullException.ThrowIfNull(colors);
        ArgumentNullException.ThrowIfNull(ring);
        ArgumentNullException.ThrowIfNull(keys);
        ArgumentNullException.ThrowIfNull(crashed);
        ArgumentOutOfRangeException.ThrowIfNegative(capacity);
        if (ring.Points.Count is 0 or > RingDiagram.MaxPoints)
            throw new ArgumentException($"Give a ring with 1 to {RingDiagram.MaxPoints} points.", nameof(ring));
        var live = ring.Nodes.ToHashSet();
        if (crashed.FirstOrDefault(node => !live.Remove(node)) is { } stray)
            throw new ArgumentException($"'{stray}' isn't on the ring, or has crashed already.", nameof(crashed));
        return new CascadeDrawing(new Cascade(ring, keys, capacity, crashed), colors).Draw(title);
    }
}
