namespace Fundamentals.Tracing;

/// <summary>The journey of one message, or one duplicate of it, from being sent to being delivered or dropped.</summary>
/// <param name="Message">The message, as it was sent.</param>
/// <param name="Sent">The event that sent it, or that created the duplicate.</param>
/// <param name="End">The event that delivered or dropped it, or null if it is still in flight.</param>
/// <param name="IsCopy">Whether it is a duplicate made by the network.</param>
/// <param name="IsDamaged">Whether its body was corrupted or replaced in transit.</param>
public sealed record Flight(Message Message, TraceEvent Sent, TraceEvent? End, bool IsCopy = false, bool IsDamaged = false)
{
    /// <summary>Gets whether the message was delivered.</summary>
    public bool Arrived => End?.Kind is TraceKind.Deliver;

    /// <summary>Gets why the message was dropped, or null if it was delivered or is still in flight.</summary>
    public Dropped? Dropped => End?.Detail as Dropped;

    /// <summary>Gets whether the message reached its receiver, even if it was dropped there.</summary>
    public bool ReachedReceiver => Arrived
        || Dropped?.Reason is DropReason.Down or DropReason.Late or DropReason.Unexpected or DropReason.Refused;

    /// <summary>Gets the time from sending to delivery or drop, or null if the message is still in flight.</summary>
    public TimeSpan? Duration => End?.At - Sent.At;
}

/// <summary>Groups a trace's events by message.</summary>
public static class Flights
{
    /// <summary>
    /// Returns the flights of all messages in a trace, in the order they were sent. O(n) for n events in the full
    /// trace.
    /// </summary>
    /// <param name="trace">
    /// The trace. If it is filtered, a message's missing events are taken from the full trace.
    /// </param>
    public static IReadOnlyList<Flight> Of(Trace trace)
    {
        ArgumentNullException.ThrowIfNull(trace);
        var flights = new List<Flight>();
        var open = new Dictionary<long, int>();
        foreach (var traceEvent in trace.Whole.Events)
            Follow(traceEvent, flights, open);
        if (ReferenceEquals(trace, trace.Whole))
            return flights;
        var mentioned = trace.Events.Select(traceEvent => traceEvent.Id).ToHashSet();
        return flights.FindAll(flight => mentioned.Contains(flight.Sent.Id) || (flight.End is { } end && mentioned.Contains(end.Id)));
    }

    private static void Follow(TraceEvent traceEvent, List<Flight> flights, Dictionary<long, int> open)
    {
        switch (traceEvent.Kind)
        {
            case TraceKind.Send:
                open.Add(traceEvent.Id, flights.Count);
                flights.Add(new Flight(traceEvent.Message!, traceEvent, End: null));
                break;
            case TraceKind.Duplicate when open.TryGetValue(traceEvent.Cause, out var original):
                open.Add(traceEvent.Id, flights.Count);
                flights.Add(flights[original] with { Sent = traceEvent, End = null, IsCopy = true });
                break;
            case TraceKind.Corrupt when open.TryGetValue(traceEvent.Cause, out var damaged):
                open.Add(traceEvent.Id, damaged);
                flights[damaged] = flights[damaged] with { IsDamaged = true };
                break;
            case TraceKind.Deliver or TraceKind.Drop when open.TryGetValue(traceEvent.Cause, out var ended):
                flights[ended] = flights[ended] with { End = traceEvent };
                break;
        }
    }
}
