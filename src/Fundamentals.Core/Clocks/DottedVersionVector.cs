namespace Fundamentals.Clocks;

/// <summary>
/// The causal history of one version: the write that created it (the dot) and the writes that its client had seen (the
/// context). See Preguiça, Baquero, Almeida, Fonte and Gonçalves, "Dotted Version Vectors: Logical Clocks for
/// Optimistic Replication" (2010), and the shorter "Efficient Causality Tracking in Distributed Storage Systems with
/// Dotted Version Vectors" (2012), which has the single-entry comparison.
/// </summary>
/// <remarks>
/// Two versions compare exactly as their full causal histories would, even if the same node accepted both writes. There
/// can be a gap between the context and the dot, which a <see cref="VersionVector"/> can't express, so a lower counter
/// doesn't imply an earlier version. This relies on each <see cref="Clocks.Dot"/> being used only once.
/// </remarks>
/// <param name="Dot">The write that created this version.</param>
/// <param name="Context">The writes that its client had seen. Must not include the dot.</param>
[JsonConverter(typeof(ClockJsonConverter))]
public sealed record DottedVersionVector(Dot Dot, VersionVector Context)
{
    /// <summary>Gets the writes that the version's client had seen.</summary>
    public VersionVector Context { get; } = RequireDotNotCovered(Dot, Context);

    /// <summary>Returns whether a write is this version's dot or in its context. O(log n) for n nodes.</summary>
    /// <param name="dot">The write.</param>
    public bool Covers(Dot dot) => dot == Dot || Context.Covers(dot);

    /// <summary>
    /// Returns whether this version is before, after, equal to or concurrent with another. O(log n) for n nodes.
    /// </summary>
    /// <param name="other">The other version.</param>
    public CausalRelation Compare(DottedVersionVector other)
    {
        ArgumentNullException.ThrowIfNull(other);
        if (Dot == other.Dot)
            return CausalRelation.Equal;
        if (other.Covers(Dot))
            return CausalRelation.Before;
        return Covers(other.Dot) ? CausalRelation.After : CausalRelation.Concurrent;
    }

    /// <summary>Formats the version like <c>a:4 after [a:2 b:1]</c>.</summary>
    public override string ToString() => $"{Dot} after {Context}";

    private static VersionVector RequireDotNotCovered(Dot dot, VersionVector context)
    {
        ArgumentNullException.ThrowIfNull(context);
        return context.Covers(dot)
            ? throw new ArgumentException($"The context {context} covers the dot {dot}: a writer cannot have seen what it is about to write.", nameof(context))
            : context;
    }
}

/// <summary>
/// The unique ID of a write: the node that accepted it and that node's counter. A node must never reuse a counter, so
/// one that loses its state must rejoin under a new name. See Preguiça, Baquero, Almeida, Fonte and Gonçalves, "Dotted
/// Version Vectors: Logical Clocks for Optimistic Replication" (2010).
/// </summary>
/// <remarks>
/// Dots sort by node (ordinal), then by counter. That gives lists a stable order but says nothing about time.
/// </remarks>
/// <param name="Node">The node that accepted the write.</param>
/// <param name="Counter">The write's sequence number at that node, starting at 1.</param>
[JsonConverter(typeof(ClockJsonConverter))]
public readonly record struct Dot(string Node, long Counter) : IComparable<Dot>
{
    /// <summary>Gets the node that accepted the write.</summary>
    public string Node { get; } = string.IsNullOrWhiteSpace(Node) ? throw new ArgumentException("A dot needs the name of a node; it is null, empty or blank.", nameof(Node)) : Node;

    /// <summary>Gets the write's sequence number at that node, starting at 1.</summary>
    public long Counter { get; } = Counter >= 1 ? Counter : throw new ArgumentOutOfRangeException(nameof(Counter), Counter, "A node's writes are counted from 1.");

    /// <summary>Compares two dots by node, then by counter.</summary>
    public static bool operator <(Dot left, Dot right) => left.CompareTo(right) < 0;

    /// <summary>Compares two dots by node, then by counter.</summary>
    public static bool operator >(Dot left, Dot right) => left.CompareTo(right) > 0;

    /// <summary>Compares two dots by node, then by counter.</summary>
    public static bool operator <=(Dot left, Dot right) => left.CompareTo(right) <= 0;

    /// <summary>Compares two dots by node, then by counter.</summary>
    public static bool operator >=(Dot left, Dot right) => left.CompareTo(right) >= 0;

    /// <inheritdoc/>
    public int CompareTo(Dot other) => string.CompareOrdinal(Node, other.Node) is var order and not 0 ? order : Counter.CompareTo(other.Counter);

    /// <summary>Formats the dot like <c>paris:3</c>.</summary>
    public override string ToString() => $"{Node}:{Counter}";
}
