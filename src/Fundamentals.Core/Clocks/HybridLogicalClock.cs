namespace Fundamentals.Clocks;

/// <summary>
/// A hybrid logical clock (HLC): a Lamport clock whose timestamps stay close to physical time. See Kulkarni, Demirbas,
/// Madappa, Avva and Leone, "Logical Physical Clocks and Consistent Snapshots in Globally Distributed Databases"
/// (2014). Figure 5 has the algorithm, and theorems 1 to 4 have its guarantees.
/// </summary>
/// <remarks>
/// If e happened before f, then e has the smaller timestamp, even if physical clocks are skewed or set back. A
/// timestamp is never behind its node's physical clock, and is ahead by at most the skew between nodes.
/// <para>Timestamps don't tell you which of two concurrent events came first. Without <see cref="MaxOffset"/>, one node
/// whose clock is a year ahead drags all the others forward. The clock is immutable, and every operation is
/// O(1).</para>
/// </remarks>
[JsonConverter(typeof(ClockJsonConverter))]
public sealed record HybridLogicalClock
{
    /// <summary>Creates a node's clock, before its first event.</summary>
    /// <param name="node">The node's name.</param>
    /// <param name="maxOffset">
    /// How far a received timestamp may be ahead of the node's physical clock. Must not be negative. Default: no limit.
    /// </param>
    public HybridLogicalClock(string node, TimeSpan? maxOffset = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(node);
        if (maxOffset < TimeSpan.Zero)
            throw new ArgumentOutOfRangeException(nameof(maxOffset), maxOffset, "The offset allowed must not be negative; null allows any.");
        MaxOffset = maxOffset;
        Timestamp = new HybridTimestamp(DateTimeOffset.MinValue, 0, node);
    }

    /// <summary>Restores a node's clock from the timestamp of its latest event.</summary>
    public HybridLogicalClock(HybridTimestamp timestamp, TimeSpan? maxOffset = null)
        : this(timestamp.Node, maxOffset) => Timestamp = timestamp;

    /// <summary>
    /// Gets how far a received timestamp may be ahead of the node's physical clock, or null for no limit.
    /// </summary>
    public TimeSpan? MaxOffset { get; }

    /// <summary>
    /// Gets the timestamp of the node's latest event. Before the first, its physical part is
    /// <see cref="DateTimeOffset.MinValue"/>.
    /// </summary>
    public HybridTimestamp Timestamp { get; }

    /// <summary>
    /// Returns the clock after a local or send event. Attach its <see cref="Timestamp"/> to the message.
    /// </summary>
    /// <param name="now">The node's physical time.</param>
    public HybridLogicalClock Tick(DateTimeOffset now) =>
        now > Timestamp.Physical ? At(now, 0) : At(Timestamp.Physical, checked(Timestamp.Logical + 1));

    /// <summary>
    /// Returns the clock after receiving a message. Its timestamp is greater than this one and the message's.
    /// </summary>
    /// <param name="sent">The timestamp that the message carries.</param>
    /// <param name="now">The node's physical time.</param>
    /// <exception cref="ClockOffsetException">
    /// The timestamp is more than <see cref="MaxOffset"/> ahead of the node's physical time.
    /// </exception>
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

    /// <summary>Formats the clock's timestamp.</summary>
    public override string ToString() => Timestamp.ToString();

    private HybridLogicalClock At(DateTimeOffset physical, long logical) => new(new HybridTimestamp(physical, logical, Timestamp.Node), MaxOffset);
}

/// <summary>
/// A hybrid logical clock's timestamp: a physical time, a counter for events that share it, and the node as a
/// tiebreaker. See Kulkarni, Demirbas, Madappa, Avva and Leone, "Logical Physical Clocks and Consistent Snapshots in
/// Globally Distributed Databases" (2014), section 3.
/// </summary>
/// <remarks>
/// The order is total and consistent with happens-before, which suits last-writer-wins. A smaller timestamp doesn't
/// imply happens-before. The paper's timestamps have no node, so they can tie. <c>default</c> sorts before all others.
/// </remarks>
/// <param name="Physical">The highest physical time known at the event, in UTC: <c>l</c> in the paper.</param>
/// <param name="Logical">The counter, <c>c</c> in the paper, at least 0.</param>
/// <param name="Node">The node where the event happened. In a tie, the smaller name (ordinal) comes first.</param>
[JsonConverter(typeof(ClockJsonConverter))]
public readonly record struct HybridTimestamp(DateTimeOffset Physical, long Logical, string Node) : IComparable<HybridTimestamp>
{
    /// <summary>Gets the highest physical time known at the event, in UTC.</summary>
    public DateTimeOffset Physical { get; } = Physical.ToUniversalTime();

    /// <summary>Gets the counter, at least 0.</summary>
    public long Logical { get; } = Logical >= 0 ? Logical : throw new ArgumentOutOfRangeException(nameof(Logical), Logical, "A hybrid clock's counter starts from 0.");

    /// <summary>Gets the node where the event happened.</summary>
    public string Node { get; } = string.IsNullOrWhiteSpace(Node) ? throw new ArgumentException("A timestamp needs the name of its node; it is null, empty or blank.", nameof(Node)) : Node;

    /// <summary>Compares two timestamps by physical time, then counter, then node.</summary>
    public static bool operator <(HybridTimestamp left, HybridTimestamp right) => left.CompareTo(right) < 0;

    /// <summary>Compares two timestamps by physical time, then counter, then node.</summary>
    public static bool operator >(HybridTimestamp left, HybridTimestamp right) => left.CompareTo(right) > 0;

    /// <summary>Compares two timestamps by physical time, then counter, then node.</summary>
    public static bool operator <=(HybridTimestamp left, HybridTimestamp right) => left.CompareTo(right) <= 0;

    /// <summary>Compares two timestamps by physical time, then counter, then node.</summary>
    public static bool operator >=(HybridTimestamp left, HybridTimestamp right) => left.CompareTo(right) >= 0;

    /// <inheritdoc/>
    public int CompareTo(HybridTimestamp other)
    {
        if (Physical != other.Physical)
            return Physical.CompareTo(other.Physical);
        return Logical != other.Logical ? Logical.CompareTo(other.Logical) : string.CompareOrdinal(Node, other.Node);
    }

    /// <summary>Formats the timestamp like <c>2030-01-01T00:00:01.25+3@paris</c>, omitting a counter of 0.</summary>
    public override string ToString() =>
        Invariant($"{Physical:yyyy-MM-ddTHH:mm:ss.FFFFFFF}{(Logical > 0 ? $"+{Logical}" : "")}@{Node}");
}

/// <summary>
/// Thrown when a received timestamp is too far ahead of the receiver's physical clock, which means that one of the two
/// clocks is wrong.
/// </summary>
public sealed class ClockOffsetException : Exception
{
    internal ClockOffsetException(string node, HybridTimestamp refused, TimeSpan offset, TimeSpan allowed)
        : base($"{node} refused the timestamp {refused}: it is {offset.TotalMilliseconds} ms ahead of {node}'s clock, and {allowed.TotalMilliseconds} ms is allowed. The clock of {refused.Node} or of {node} is wrong.") =>
        (Refused, Offset) = (refused, offset);

    /// <summary>Gets the timestamp that was rejected.</summary>
    public HybridTimestamp Refused { get; }

    /// <summary>Gets how far the timestamp was ahead of the receiver's physical clock.</summary>
    public TimeSpan Offset { get; }
}
