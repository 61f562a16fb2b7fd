namespace Fundamentals.Tracing;

/// <summary>A client's call: its request, and its response if one arrived in time.</summary>
/// <param name="Request">The request.</param>
/// <param name="Sent">When the request was sent, since the simulation started.</param>
/// <param name="Answer">The response, or null if none arrived in time.</param>
/// <param name="Answered">When the response arrived, or null if none arrived in time.</param>
internal sealed record Call(Message Request, TimeSpan Sent, Message? Answer, TimeSpan? Answered);

/// <summary>Matches clients' requests with their responses.</summary>
internal static class Calls
{
    /// <summary>Returns all clients' calls, in the order they were made. O(n) for n events.</summary>
    /// <param name="trace">The trace. In a filtered trace, only the requests and responses that remain count.</param>
    public static IReadOnlyList<Call> Of(Trace trace)
    {
        ArgumentNullException.ThrowIfNull(trace);
        var calls = new List<Call>();
        var open = new Dictionary<long, int>();
        var nodes = trace.Nodes.ToHashSet(StringComparer.Ordinal);
        foreach (var traceEvent in trace.Events)
        {
            if (traceEvent is not { Message: { Request: > 0 } message })
                continue;
            if (traceEvent.Kind is TraceKind.Send && !nodes.Contains(message.From) && open.TryAdd(message.Request, calls.Count))
                calls.Add(new Call(message, traceEvent.At, null, null));
            else if (traceEvent.Kind is TraceKind.Deliver && open.TryGetValue(message.Request, out var i) && message.To == calls[i].Request.From)
                calls[i] = calls[i] with { Answer = message, Answered = traceEvent.At };
        }

        return calls;
    }
}
