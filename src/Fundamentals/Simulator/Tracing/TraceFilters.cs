namespace Fundamentals.Tracing;

/// <summary>
/// Filters for traces. Each returns a new trace, which you can filter further, draw or print, and leaves the original
/// unchanged. Each is O(n) for n events.
/// </summary>
public static class TraceFilters
{
    /// <summary>Keeps the events in a time range, including both ends.</summary>
    /// <param name="trace">The trace.</param>
    /// <param name="from">The start of the range, since the simulation started.</param>
    /// <param name="to">The end of the range. Must not be before <paramref name="from"/>.</param>
    public static Trace Between(this Trace trace, TimeSpan from, TimeSpan to)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(to, from);
        return trace.Where(traceEvent => traceEvent.At >= from && traceEvent.At <= to);
    }

    /// <summary>Keeps the events at or after a time.</summary>
    /// <param name="trace">The trace.</param>
    /// <param name="time">The time since the simulation started.</param>
    public static Trace Since(this Trace trace, TimeSpan time) => trace.Where(traceEvent => traceEvent.At >= time);

    /// <summary>Keeps the events at or before a time.</summary>
    /// <param name="trace">The trace.</param>
    /// <param name="time">The time since the simulation started.</param>
    public static Trace Until(this Trace trace, TimeSpan time) => trace.Where(traceEvent => traceEvent.At <= time);

    /// <summary>
    /// Keeps the events that involve any of the given nodes or clients: their local events, messages to and from them,
    /// and faults that name them.
    /// </summary>
    /// <param name="trace">The trace.</param>
    /// <param name="names">At least one of the <see cref="Trace.Names"/>.</param>
    /// <exception cref="ArgumentException">There is no such node or client.</exception>
    public static Trace Of(this Trace trace, params IEnumerable<string> names)
    {
        var selected = ValidateNames(trace, names);
        return trace.Where(traceEvent => Participants(traceEvent).Any(selected.Contains));
    }

    /// <summary>
    /// Keeps the events that involve only the given nodes or clients. A message must have both ends among them.
    /// </summary>
    /// <inheritdoc cref="Of"/>
    public static Trace Among(this Trace trace, params IEnumerable<string> names)
    {
        var selected = ValidateNames(trace, names);
        return trace.Where(traceEvent => Participants(traceEvent).All(selected.Contains));
    }

    /// <summary>Keeps the events of the given kinds.</summary>
    /// <param name="trace">The trace.</param>
    /// <param name="kinds">The kinds.</param>
    public static Trace Only(this Trace trace, params IEnumerable<TraceKind> kinds)
    {
        ArgumentNullException.ThrowIfNull(kinds);
        TraceKind[] selected = [.. kinds];
        return trace.Where(traceEvent => selected.Contains(traceEvent.Kind));
    }

    /// <summary>Keeps the events that involve a message.</summary>
    /// <param name="trace">The trace.</param>
    public static Trace Messages(this Trace trace) => trace.Where(traceEvent => traceEvent.Message is not null);

    /// <summary>Keeps the events that involve a message with a given body type.</summary>
    /// <typeparam name="T">The body type. Derived types also match.</typeparam>
    /// <param name="trace">The trace.</param>
    /// <param name="body">A condition that the body must also meet. Default: none.</param>
    public static Trace Messages<T>(this Trace trace, Func<T, bool>? body = null) =>
        trace.Where(happened => Unions.Is<T>(happened.Message?.Body, out var typed) && (body is null || body(typed)));

    /// <summary>Keeps the events that meet a condition.</summary>
    /// <param name="trace">The trace.</param>
    /// <param name="condition">The condition.</param>
    public static Trace Where(this Trace trace, Func<TraceEvent, bool> condition)
    {
        ArgumentNullException.ThrowIfNull(trace);
        ArgumentNullException.ThrowIfNull(condition);
        return new Trace(trace, trace.Events.Where(condition));
    }

    private static HashSet<string> ValidateNames(Trace trace, IEnumerable<string> names)
    {
        ArgumentNullException.ThrowIfNull(trace);
        ArgumentNullException.ThrowIfNull(names);
        var selected = new HashSet<string>(names, StringComparer.Ordinal);
        var known = $"Known: {string.Join(", ", trace.Names)}.";
        if (selected.Count == 0)
            throw new ArgumentException($"Name at least one node or client. {known}", nameof(names));
        if (selected.Except(trace.Names).ToList() is [var name, ..])
            throw new ArgumentException($"There is no node or client named '{name}'. {known}", nameof(names));
        return selected;
    }

    private static IEnumerable<string> Participants(TraceEvent traceEvent) => traceEvent switch
    {
        { Message: { } message } => [message.From, message.To],
        { Detail: FaultChange { Fault: var fault } } => fault.Nodes.Concat(fault.Others),
        _ => [traceEvent.Node],
    };
}
