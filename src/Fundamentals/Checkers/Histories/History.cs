namespace Fundamentals.Histories;

/// <summary>
/// A record of the operations that clients performed, the results they saw, and the order of their requests and
/// responses. Checkers work from this alone, treating the system as a black box.
/// </summary>
public sealed class History
{
    internal History(IEnumerable<Operation> operations, bool hasTimes)
    {
        Operations = [.. operations];
        HasTimes = hasTimes;
    }

    /// <summary>Gets the operations, in invocation order.</summary>
    public ImmutableArray<Operation> Operations { get; }

    /// <summary>
    /// Gets whether the operations have real timestamps. If the source had none, events are spaced 1 ms apart.
    /// </summary>
    public bool HasTimes { get; }

    /// <summary>Gets the processes (clients), in the order of their first operation.</summary>
    public IReadOnlyList<string> Processes => [.. Operations.Select(operation => operation.Process).Distinct(StringComparer.Ordinal)];

    /// <summary>Gets the time of the last event, or zero if the history is empty.</summary>
    public TimeSpan End => Operations.IsEmpty ? TimeSpan.Zero : Operations.Max(operation => operation.ReturnedAt ?? operation.InvokedAt);

    /// <summary>
    /// Creates a history from operations with timestamps. If one operation starts exactly when another ends, they count
    /// as concurrent, unless they belong to the same process.
    /// </summary>
    /// <param name="operations">The operations. Those of the same process must not overlap.</param>
    /// <exception cref="ArgumentException">
    /// Two operations of one process overlap, or an operation has an invalid end time.
    /// </exception>
    public static History Of(params IEnumerable<Operation> operations)
    {
        ArgumentNullException.ThrowIfNull(operations);
        return new History(EventOrder.Of([.. operations]), hasTimes: true);
    }

    /// <summary>Creates a history from events, listed in the order they happened.</summary>
    /// <param name="events">
    /// The invocations and completions. An invocation with no completion has an unknown outcome.
    /// </param>
    /// <param name="source">A name for the events in error messages.</param>
    /// <exception cref="HistoryFormatException">
    /// A completion doesn't match an invocation, or a process invokes an operation while another is pending.
    /// </exception>
    public static History FromEvents(IEnumerable<HistoryEvent> events, string source = "history")
    {
        ArgumentNullException.ThrowIfNull(events);
        return new EventPairing(source).Pair(events);
    }

    /// <summary>Returns a history of only the operations that meet a condition, in the same order.</summary>
    /// <param name="condition">The condition.</param>
    public History Where(Func<Operation, bool> condition)
    {
        ArgumentNullException.ThrowIfNull(condition);
        return new History(Operations.Where(condition), HasTimes);
    }

    /// <summary>
    /// Returns a copy of the history with one operation replaced, matched by <see cref="Operation.Index"/>.
    /// </summary>
    /// <param name="changed">The replacement: a copy of one of this history's operations, made using <c>with</c>.</param>
    /// <exception cref="ArgumentException">There is no operation with this index.</exception>
    public History Replace(Operation changed)
    {
        ArgumentNullException.ThrowIfNull(changed);
        if (!Operations.Any(operation => operation.Index == changed.Index))
            throw new ArgumentException($"The history has no operation with index {changed.Index}; change one of its own with 'with'.", nameof(changed));
        return new History(Operations.Select(operation => operation.Index == changed.Index ? changed : operation), HasTimes);
    }

    /// <summary>Returns the numbers of operations and processes as text.</summary>
    public override string ToString() => $"{Operations.Length} operations of {Processes.Count} processes";
}
