namespace Fundamentals.Clocks;

/// <summary>
/// A hybrid logical clock: a Lamport clock whose numbers stay close to the time of day.
/// Kulkarni, Demirbas, Madappa, Avva, Leone, "Logical Physical Clocks and Consistent Snapshots in Globally Distributed
/// Databases" (2014), figure 5 for the algorithm, theorems 1 to 4 for what is promised.
/// </summary>
/// <remarks>
/// Promised: if e happened before f, e's timestamp is smaller, however wrong the nodes' own clocks are, even if one is set
/// back. A timestamp is never behind its node's own clock, and ahead of it by no more than the nodes' clocks differ.
/// Not promised: that a smaller timestamp means "earlier" between events of which neither knew of the other; and without
/// <see cref="MaxOffset"/> one node whose clock is a year ahead takes all others with it. A clock is a value: an event makes a
/// new one. Every operation is O(1).
/// </remarks>
public sealed record HybridLogicalClock
{
    /// <summary>Makes a node's clock, at which nothing has happened.</summary>
    /// <param name="node">The node's name.</param>
    /// <param name="maxOffset">How far ahead of the node's own clock a timestamp received may be; not negative. By default, as far as it likes.</param>
    public HybridLogicalClock(string node, TimeSpan? maxOffset = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(node);
        if (maxOffset < TimeSpan.Zero)
            throw new ArgumentOutOfRangeException(nameof(maxOffset), maxOffset, "The offset allowed must not be negative; null allows any.");
        MaxOffset = maxOffset;
        Timestamp = new HybridTimestamp(DateTimeOffset.MinValue, 0, node);
    }

    private HybridLogicalClock(HybridTimestamp timestamp, TimeSpan? maxOffset) => (Timestamp, MaxOffset) = (timestamp, maxOffset);

    /// <summary>Gets how far ahead of the node's own clock a timestamp received may be; null allows any.</summary>
    public TimeSpan? MaxOffset { get; }

    /// <summary>Gets the timestamp of the node's last event; before the first, the beginning of time.</summary>
    public HybridTimestamp Timestamp { get; }

    /// <summary>Has an event happen: something local, or the sending of a message, which carries the new <see cref="Timestamp"/>.</summary>
    /// <param name="now">What the node's own clock says.</param>
    public HybridLogicalClock Tick(DateTimeOffset now) =>
        now > Timestamp.Physical ? At(now, 0) : At(Timestamp.Physical, checked(Timestamp.Logical + 1));

    /// <summary>Has a message arrive, which is an event too.</summary>
    /// <param name="sent">The timestamp that the message carries.</param>
    /// <param name="now">What the node's own clock says.</param>
    /// <exception cref="ClockOffsetException">The timestamp is ahead of the node's own clock by more than <see cref="MaxOffset"/>. This clock is as it was.</exception>
    public HybridLogicalClock Receive(HybridTimestamp sent, DateTimeOffset now)
    {
        if (sent.Physical - now > MaxOffset)
            throw new ClockOffsetException(Timestamp.Node, sent, sent.Physical - now, MaxOffset.Value);
        var mine = Timestamp;
        if (now > mine.Physical && now > sent.Physical)
            return At(now, 0);
        return mine.Physical.CompareTo(sent.Physical) switch
        {
            > 0 => At(mine.Physical, checked(mine.Logical + 1)),
            < 0 => At(sent.Physical, checked(sent.Logical + 1)),
            _ => At(mine.Physical, checked(Math.Max(mine.Logical, sent.Logical) + 1)),
        };
    }

    /// <summary>Writes its timestamp.</summary>
    public override string ToString() => Timestamp.ToString();

    private HybridLogicalClock At(DateTimeOffset physical, long logical) => new(new HybridTimestamp(physical, logical, Timestamp.Node), MaxOffset);
}

/// <summary>
/// The time of an event on a hybrid logical clock: a time of day that is close to the real one, a counter for events that
/// share it, and the node to break ties.
/// Kulkarni, Demirbas, Madappa, Avva, Leone, "Logical Physical Clocks and
/// Consistent Snapshots in Globally Distributed Databases" (2014), section 3.
/// </summary>
/// <remarks>
/// Promised: the order is total, and an event that happened before another has the smaller timestamp; so it will do for
/// last-writer-wins. Not promised: the reverse. The node is no part of the paper's timestamp, which leaves ties between
/// nodes to others. <c>default</c> is before all others.
/// </remarks>
/// <param name="Physical">The largest clock reading known at the event, <c>l</c> in the paper; in UTC.</param>
/// <param name="Logical">The counter, <c>c</c> in the paper, at least 0.</param>
/// <param name="Node">The node where it happened; of otherwise equal timestamps, the smaller name comes first (ordinal).</param>
public readonly record struct HybridTimestamp(DateTimeOffset Physical, long Logical, string Node) : IComparable<HybridTimestamp>
{
    /// <summary>Gets the largest clock reading known at the event, in UTC.</summary>
    public DateTimeOffset Physical { get; } = Physical.ToUniversalTime();

    /// <summary>Gets the counter, at least 0.</summary>
    public long Logical { get; } = Logical >= 0 ? Logical : throw new ArgumentOutOfRangeException(nameof(Logical), Logical, "A hybrid clock's counter starts from 0.");

    /// <summary>Gets the node where it happened.</summary>
    public string Node { get; } = string.IsNullOrWhiteSpace(Node) ? throw new ArgumentException("A timestamp needs the name of its node; it is null, empty or blank.", nameof(Node)) : Node;

    /// <summary>Tells whether one is before another.</summary>
    public static bool operator <(HybridTimestamp left, HybridTimestamp right) => left.CompareTo(right) < 0;

    /// <summary>Tells whether one is after another.</summary>
    public static bool operator >(HybridTimestamp left, HybridTimestamp right) => left.CompareTo(right) > 0;

    /// <summary>Tells whether one is before another, or the same.</summary>
    public static bool operator <=(HybridTimestamp left, HybridTimestamp right) => left.CompareTo(right) <= 0;

    /// <summary>Tells whether one is after another, or the same.</summary>
    public static bool operator >=(HybridTimestamp left, HybridTimestamp right) => left.CompareTo(right) >= 0;

    /// <inheritdoc/>
    public int CompareTo(HybridTimestamp other)
    {
        if (Physical != other.Physical)
            return Physical.CompareTo(other.Physical);
        return Logical != other.Logical ? Logical.CompareTo(other.Logical) : string.CompareOrdinal(Node, other.Node);
    }

    /// <summary>Writes it as in <c>00:00:01.25+3@paris</c>; without the day, and without a counter that is 0.</summary>
    public override string ToString() => $"{Physical:HH:mm:ss.FFFFFFF}{(Logical > 0 ? $"+{Logical}" : "")}@{Node}";
}

/// <summary>A timestamp was refused: it is further ahead of the receiver's clock than the receiver allows. One of the two clocks is wrong.</summary>
public sealed partial class ClockOffsetException : Exception
{
    internal ClockOffsetException(string node, HybridTimestamp refused, TimeSpan offset, TimeSpan allowed)
        : base($"{node} refused the timestamp {refused}: it is {offset.TotalMilliseconds} ms ahead of {node}'s clock, and {allowed.TotalMilliseconds} ms is allowed. The clock of {refused.Node} or of {node} is wrong.") =>
        (Refused, Offset) = (refused, offset);

    /// <summary>Gets the timestamp that was refused.</summary>
    public HybridTimestamp Refused { get; }

    /// <summary>Gets how far it is ahead of the receiver's clock.</summary>
    public TimeSpan Offset { get; }
}
