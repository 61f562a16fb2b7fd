namespace Fundamentals.Clocks;

/// <summary>
/// A Lamport clock: a counter that a node increments for every event, and advances past the timestamp of every message
/// it receives. See Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System" (1978), "Logical
/// Clocks", rules IR1 and IR2.
/// </summary>
/// <remarks>
/// If e happened before f, then e has the smaller timestamp. The converse doesn't hold, so use a
/// <see cref="VectorClock"/> to detect concurrency. The clock is immutable, and every operation is O(1).
/// </remarks>
[JsonConverter(typeof(ClockJsonConverter))]
public sealed record LamportClock
{
    /// <summary>Creates a node's clock with its counter at 0.</summary>
    /// <param name="node">The node's name.</param>
    public LamportClock(string node)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(node);
        Timestamp = new LamportTimestamp(0, node);
    }

    /// <summary>Restores a node's clock from the timestamp of its latest event.</summary>
    public LamportClock(LamportTimestamp timestamp)
        : this(timestamp.Node) => Timestamp = timestamp;

    /// <summary>Gets the timestamp of the node's latest event. The counter is 0 before the first.</summary>
    public LamportTimestamp Timestamp { get; }

    /// <summary>
    /// Returns the clock after a local or send event. Attach its <see cref="Timestamp"/> to the message.
    /// </summary>
    public LamportClock Tick() => new(new LamportTimestamp(checked(Timestamp.Counter + 1), Timestamp.Node));

    /// <summary>Returns the clock after receiving a message: the larger of the two counters, plus 1.</summary>
    /// <param name="sent">The timestamp that the message carries.</param>
    public LamportClock Receive(LamportTimestamp sent) =>
        new(new LamportTimestamp(checked(Math.Max(Timestamp.Counter, sent.Counter) + 1), Timestamp.Node));

    /// <summary>Formats the clock's timestamp.</summary>
    public override string ToString() => Timestamp.ToString();
}

/// <summary>
/// A Lamport timestamp: a counter, and the node as a tiebreaker. See Lamport, "Time, Clocks, and the Ordering of Events
/// in a Distributed System" (1978), "Ordering the Events Totally".
/// </summary>
/// <remarks>
/// The order is total and consistent with happens-before. An event with a smaller timestamp may still be concurrent
/// with the other, and even later in real time. <c>default</c> sorts before all others.
/// </remarks>
/// <param name="Counter">The counter, at least 0.</param>
/// <param name="Node">The node where the event happened. In a tie, the smaller name (ordinal) comes first.</param>
[JsonConverter(typeof(ClockJsonConverter))]
public readonly record struct LamportTimestamp(long Counter, string Node) : IComparable<LamportTimestamp>
{
    /// <summary>Gets the counter, at least 0.</summary>
    public long Counter { get; } = Counter >= 0 ? Counter : throw new ArgumentOutOfRangeException(nameof(Counter), Counter, "A Lamport clock counts from 0.");

    /// <summary>Gets the node where the event happened.</summary>
    public string Node { get; } = string.IsNullOrWhiteSpace(Node) ? throw new ArgumentException("A timestamp needs the name of its node; it is null, empty or blank.", nameof(Node)) : Node;

    /// <summary>Compares two timestamps by counter, then by node.</summary>
    public static bool operator <(LamportTimestamp left, LamportTimestamp right) => left.CompareTo(right) < 0;

    /// <summary>Compares two timestamps by counter, then by node.</summary>
    public static bool operator >(LamportTimestamp left, LamportTimestamp right) => left.CompareTo(right) > 0;

    /// <summary>Compares two timestamps by counter, then by node.</summary>
    public static bool operator <=(LamportTimestamp left, LamportTimestamp right) => left.CompareTo(right) <= 0;

    /// <summary>Compares two timestamps by counter, then by node.</summary>
    public static bool operator >=(LamportTimestamp left, LamportTimestamp right) => left.CompareTo(right) >= 0;

    /// <inheritdoc/>
    public int CompareTo(LamportTimestamp other) => Counter != other.Counter ? Counter.CompareTo(other.Counter) : string.CompareOrdinal(Node, other.Node);

    /// <summary>Formats the timestamp like <c>12@paris</c>.</summary>
    public override string ToString() => $"{Counter}@{Node}";
}
