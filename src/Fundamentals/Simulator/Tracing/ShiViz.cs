using System.Text.Encodings.Web;
using System.Text.Json;

namespace Fundamentals.Tracing;

/// <summary>
/// Exports a trace as a log file to upload to ShiViz, a viewer for distributed executions. See Beschastnikh, Wang, Brun
/// and Ernst, "Debugging Distributed Systems" (CACM 59(8), 2016).
/// </summary>
/// <remarks>
/// ShiViz expects every event to belong to a process and have a vector clock, and it infers messages from the clocks.
/// Events in the network or at a crashed receiver belong to no process, so a loss is noted on the send event instead.
/// </remarks>
public static class ShiViz
{
    /// <summary>The log's first line: the regular expression that ShiViz uses to parse each two-line event.</summary>
    public const string Parser = @"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";

    private static readonly JsonSerializerOptions RelaxedEscaping = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>
    /// Returns the log: the parser, an empty line in place of the execution delimiter, and two lines per event. O(n m)
    /// for n events and m nodes and clients.
    /// </summary>
    /// <param name="trace">The trace. If it is filtered, the clocks count only the events that remain.</param>
    public static string ToShiViz(this Trace trace)
    {
        ArgumentNullException.ThrowIfNull(trace);
        var log = new StringBuilder(Parser).Append("\n\n");
        var flights = Flights.Of(trace).ToLookup(flight => flight.Message.Id);
        var clocks = new Dictionary<string, VectorClock>(StringComparer.Ordinal);
        var sent = new Dictionary<long, VectorClock>();
        foreach (var traceEvent in trace.Events.Where(BelongsToProcess))
        {
            var host = HostOf(traceEvent.Node);
            var clock = clocks.GetValueOrDefault(host, VectorClock.Zero);
            if (traceEvent.Message is { } message && traceEvent.Kind is not TraceKind.Send && sent.TryGetValue(message.Id, out var senderClock))
                clock = clock.Merge(senderClock);
            clocks[host] = clock = clock.Increment(host);
            if (traceEvent.Kind is TraceKind.Send)
                sent[traceEvent.Message!.Id] = clock;
            var counts = clock.Nodes.ToDictionary(node => node, node => clock[node], StringComparer.Ordinal);
            log.Append(Describe(traceEvent, flights)).Append('\n').Append(host).Append(' ').Append(JsonSerializer.Serialize(counts, RelaxedEscaping)).Append('\n');
        }

        return log.ToString();
    }

    /// <summary>Excludes events in the network, drops at a crashed node and faults between groups.</summary>
    private static bool BelongsToProcess(TraceEvent traceEvent) => traceEvent.Node.Length > 0 && traceEvent.Kind switch
    {
        TraceKind.Duplicate or TraceKind.Corrupt => false,
        TraceKind.Drop =>
            traceEvent.Detail is Dropped { Reason: DropReason.Late or DropReason.Unexpected or DropReason.Refused },
        _ => true,
    };

    private static string Describe(TraceEvent traceEvent, ILookup<long, Flight> flights)
    {
        var (message, detail) = (traceEvent.Message, traceEvent.Detail);
        var text = traceEvent.Kind switch
        {
            TraceKind.Send => $"send to {message!.To}: {Message.LabelOf(message.Body)}{DescribeOutcome([.. flights[message.Id]])}",
            TraceKind.Deliver => $"receive from {message!.From}: {Message.LabelOf(message.Body)}",
            TraceKind.Drop => $"ignore from {message!.From}: {Message.LabelOf(message.Body)} ({detail})",
            TraceKind.Timer => $"timer: {detail}",
            TraceKind.Timeout => $"timeout of the call to {message!.To}: {Message.LabelOf(message.Body)}",
            TraceKind.Note => $"note: {detail}",
            _ => detail is FaultChange change ? $"fault {(change.Begins ? "begins" : "ends")}: {change.Fault}" : $"{traceEvent.Kind}: {detail}",
        };
        return $"{traceEvent.At.TotalMilliseconds:0.###} ms: {text.ReplaceLineEndings(" ")}";
    }

    private static string DescribeOutcome(IReadOnlyList<Flight> flights)
    {
        var copies = flights.Count(flight => flight.IsCopy);
        var losses = flights.Where(flight => flight.End is { } end && !BelongsToProcess(end)).Select(flight => $" ({flight.Dropped})");
        return $"{(copies > 0 ? " (duplicated)" : "")}{string.Concat(losses)}";
    }

    /// <summary>Replaces white space, which ShiViz doesn't allow in a host name.</summary>
    private static string HostOf(string name) => string.Join('_', name.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
}
