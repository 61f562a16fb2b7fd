namespace Fundamentals.Clocks;

/// <summary>
/// A vector clock, which counts the known events of each node. A <see cref="VersionVector"/> has the same structure but
/// counts writes to one piece of data. See Fidge, "Timestamps in Message-Passing Systems That Preserve the Partial
/// Ordering" (1988), and Mattern, "Virtual Time and Global States of Distributed Systems" (1989), "Vector Time".
/// </summary>
/// <remarks>
/// If every event increments the clock and every message carries it, then e happened before f if and only if e's clock
/// is before f's. The cost is one entry for every node that has ever taken part, which is unavoidable in general
/// (Charron-Bost, "Concerning the Size of Logical Clocks in Distributed Systems", 1991). The clock is immutable.
/// Lookups are O(log n) for n nodes, and other operations are O(n).
/// </remarks>
[JsonConverter(typeof(ClockJsonConverter))]
public sealed record VectorClock
{
    private readonly Counters _counters;

    private VectorClock(Counters counters) => _counters = counters;

    /// <summary>Gets the clock whose entries are all 0.</summary>
    public static VectorClock Zero { get; } = new(Counters.Zero);

    /// <summary>Gets the nodes with a nonzero entry, sorted by name (ordinal).</summary>
    public IReadOnlyList<string> Nodes => _counters.Nodes;

    /// <summary>Gets the number of known events at a node, which is 0 for an unknown node.</summary>
    /// <param name="node">The node.</param>
    public long this[string node] => _counters[node];

    /// <summary>Creates a clock from its entries, such as <c>VectorClock.Of(("a", 2), ("b", 1))</c>.</summary>
    /// <param name="counts">Each node and its event count.</param>
    /// <exception cref="ArgumentException">A name is blank or repeated, or a count is negative.</exception>
    public static VectorClock Of(params IEnumerable<(string Node, long Count)> counts) => new(Counters.Of(counts));

    /// <summary>Returns the clock after a local or send event at a node. Attach the new clock to the message.</summary>
    /// <param name="node">The node.</param>
    public VectorClock Increment(string node) => new(_counters.Increment(node));

    /// <summary>
    /// Returns the element-wise maximum of two clocks. <see cref="Receive"/> also counts the receive event.
    /// </summary>
    /// <param name="other">The other clock.</param>
    public VectorClock Merge(VectorClock other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return new VectorClock(_counters.Merge(other._counters));
    }

    /// <summary>
    /// Returns the clock after a node receives a message: <see cref="Merge"/>, then <see cref="Increment"/>.
    /// </summary>
    /// <param name="node">The receiving node.</param>
    /// <param name="sent">The clock that the message carries.</param>
    public VectorClock Receive(string node, VectorClock sent) => Merge(sent).Increment(node);

    /// <summary>Returns whether this clock is before, after, equal to or concurrent with another.</summary>
    /// <param name="other">The other clock.</param>
    public CausalRelation Compare(VectorClock other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return _counters.Compare(other._counters);
    }

    /// <summary>Returns whether this clock's event happened before another's.</summary>
    /// <param name="other">The other clock.</param>
    public bool HappenedBefore(VectorClock other) => Compare(other) == CausalRelation.Before;

    /// <summary>Returns whether two clocks differ and neither happened before the other.</summary>
    /// <param name="other">The other clock.</param>
    public bool IsConcurrentWith(VectorClock other) => Compare(other) == CausalRelation.Concurrent;

    /// <summary>Formats the clock like <c>[a:2 b:1]</c>.</summary>
    public override string ToString() => _counters.ToString();
}
