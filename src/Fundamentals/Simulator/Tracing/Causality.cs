namespace Fundamentals.Tracing;

/// <summary>Finds the causes and consequences of an event in a trace.</summary>
/// <remarks>
/// An event's cause is the message, timer or timeout that was being handled when it happened. A delivery or a call's
/// timeout is caused by the send. What a client does after a delay has no cause. This relation is a subset of
/// happens-before (Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", 1978), which also
/// includes all earlier events in the same process.
/// </remarks>
public static class Causality
{
    /// <summary>Returns the chain of causes that led to an event. O(length of the chain).</summary>
    /// <param name="trace">The event's trace. If it is filtered, the full trace is searched.</param>
    /// <param name="effect">The event.</param>
    /// <returns>The chain, from the first cause to the event itself.</returns>
    /// <exception cref="ArgumentException">The event doesn't belong to this trace.</exception>
    public static Trace CausesOf(this Trace trace, TraceEvent effect)
    {
        var all = WholeOf(trace, effect);
        var chain = new Stack<TraceEvent>([effect]);
        while (chain.Peek().Cause is > 0 and var cause)
            chain.Push(all[(int)cause - 1]);
        return new Trace(trace, chain);
    }

    /// <summary>Returns everything that an event caused, directly or indirectly. O(n) for n events.</summary>
    /// <param name="trace">The event's trace. If it is filtered, the full trace is searched.</param>
    /// <param name="cause">The event.</param>
    /// <returns>The event itself and its consequences, oldest first.</returns>
    /// <exception cref="ArgumentException">The event doesn't belong to this trace.</exception>
    public static Trace ConsequencesOf(this Trace trace, TraceEvent cause)
    {
        var all = WholeOf(trace, cause);
        var reached = new HashSet<long> { cause.Id };

        // A cause is recorded before its effects, so one pass is enough.
        return new Trace(trace, all.Skip((int)cause.Id - 1).Where(happened => reached.Contains(happened.Cause) ? reached.Add(happened.Id) : happened.Id == cause.Id));
    }

    private static IReadOnlyList<TraceEvent> WholeOf(Trace trace, TraceEvent happened)
    {
        ArgumentNullException.ThrowIfNull(trace);
        var all = trace.Whole.Events;
        return happened.Id >= 1 && happened.Id <= all.Count && all[(int)happened.Id - 1] == happened
            ? all
            : throw new ArgumentException($"The event is not of this trace, of {all.Count} events: {happened}.", nameof(happened));
    }
}
