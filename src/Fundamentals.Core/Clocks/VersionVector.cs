namespace Fundamentals.Clocks;

/// <summary>
/// A version vector, which counts the known writes that each node has accepted. An entry of n stands for that node's
/// first n writes, with no gaps. See Parker et al., "Detection of Mutual Inconsistency in Distributed Systems" (1983).
/// </summary>
/// <remarks>
/// One vector is before another if and only if its writes are a proper subset of the other's. It can't detect
/// concurrent writes that the same node accepted; use <see cref="DottedVersionVector"/> or <see cref="Siblings{T}"/>
/// for that. The vector is immutable. Looking up one node is O(log n) for n nodes, and other operations are O(n).
/// </remarks>
[JsonConverter(typeof(ClockJsonConverter))]
public sealed record VersionVector
{
    private readonly Counters _counters;

    private VersionVector(Counters counters) => _counters = counters;

    /// <summary>Gets the vector whose entries are all 0.</summary>
    public static VersionVector Zero { get; } = new(Counters.Zero);

    /// <summary>Gets the nodes with a nonzero entry, sorted by name (ordinal).</summary>
    public IReadOnlyList<string> Nodes => _counters.Nodes;

    /// <summary>Gets the number of known writes that a node accepted, which is 0 for an unknown node.</summary>
    /// <param name="node">The node.</param>
    public long this[string node] => _counters[node];

    /// <summary>Creates a vector from its entries, such as <c>VersionVector.Of(("a", 2), ("b", 1))</c>.</summary>
    /// <param name="counts">Each node and its write count.</param>
    /// <exception cref="ArgumentException">A name is blank or repeated, or a count is negative.</exception>
    public static VersionVector Of(params IEnumerable<(string Node, long Count)> counts) => new(Counters.Of(counts));

    /// <summary>Returns a vector that also includes a node's next write.</summary>
    /// <param name="node">The node that accepts the write.</param>
    public VersionVector Increment(string node) => new(_counters.Increment(node));

    /// <summary>Returns the dot for a node's next write.</summary>
    /// <param name="node">The node that accepts the write.</param>
    public Dot Next(string node) => new(node, checked(this[node] + 1));

    /// <summary>Returns the element-wise maximum of two vectors, which includes the writes of both.</summary>
    /// <param name="other">The other vector.</param>
    public VersionVector Merge(VersionVector other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return new VersionVector(_counters.Merge(other._counters));
    }

    /// <summary>Returns whether this vector is before, after, equal to or concurrent with another.</summary>
    /// <param name="other">The other vector.</param>
    public CausalRelation Compare(VersionVector other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return _counters.Compare(other._counters);
    }

    /// <summary>Returns whether this vector includes a write.</summary>
    /// <param name="dot">The write.</param>
    public bool Covers(Dot dot) => dot.Counter <= this[dot.Node];

    /// <summary>Returns whether this vector includes all of another's writes.</summary>
    /// <param name="other">The other vector.</param>
    public bool Covers(VersionVector other) => Compare(other) is CausalRelation.Equal or CausalRelation.After;

    /// <summary>Formats the vector like <c>[a:2 b:1]</c>.</summary>
    public override string ToString() => _counters.ToString();
}
