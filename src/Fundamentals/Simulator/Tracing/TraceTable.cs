namespace Fundamentals.Tracing;

/// <summary>Formats a trace as a text table.</summary>
public static class TraceTable
{
    internal const int FewLines = 100;

    /// <summary>
    /// Formats one event per line, in aligned columns: the time in milliseconds, the node and a description.
    /// </summary>
    /// <param name="trace">The trace.</param>
    /// <param name="max">
    /// The maximum number of events, at least 1. A final line says how many were omitted. Default: all.
    /// </param>
    public static string ToText(this Trace trace, int max = int.MaxValue)
    {
        ArgumentNullException.ThrowIfNull(trace);
        ArgumentOutOfRangeException.ThrowIfLessThan(max, 1);
        if (trace.Events.Count == 0)
            return trace.IsOn ? "Nothing has happened." : "The trace is off; SimulationOptions.Trace turns it on.";
        TraceEvent[] events = [.. trace.Events.Take(max)];
        var decimals = Decimals(events);
        string[] times = [.. events.Select(traceEvent => traceEvent.At.TotalMilliseconds.ToString($"N{decimals}"))];
        var (timeWidth, nodeWidth) = (times.Max(time => time.Length), events.Max(traceEvent => traceEvent.Node.Length));
        var text = new StringBuilder();
        for (var i = 0; i < events.Length; i++)
            text.Append(times[i].PadLeft(timeWidth)).Append(" ms  ").Append(events[i].Node.PadRight(nodeWidth)).Append("  ").Append(Describe(events[i])).Append('\n');
        if (events.Length < trace.Events.Count)
            text.Append($"… and {trace.Events.Count - events.Length:N0} more of {trace.Events.Count:N0} events\n");
        return text.ToString().TrimEnd('\n');
    }

    private static string Describe(TraceEvent traceEvent)
    {
        var text = traceEvent.Kind switch
        {
            TraceKind.Send => $"sends to {traceEvent.Message!.To}: {Message.LabelOf(traceEvent.Message.Body)}",
            TraceKind.Deliver => $"receives from {traceEvent.Message!.From}: {Message.LabelOf(traceEvent.Message.Body)}",
            TraceKind.Drop => $"never receives from {traceEvent.Message!.From}: {Message.LabelOf(traceEvent.Message.Body)} ({traceEvent.Detail})",
            TraceKind.Duplicate => $"to {traceEvent.Message!.To}, duplicated in transit: {Message.LabelOf(traceEvent.Message.Body)}",
            TraceKind.Corrupt => $"to {traceEvent.Message!.To}, corrupted in transit: {Message.LabelOf(traceEvent.Message.Body)}",
            TraceKind.Timer => $"timer fires: {traceEvent.Detail}",
            TraceKind.Timeout => $"times out waiting for {traceEvent.Message!.To} to answer: {Message.LabelOf(traceEvent.Message.Body)}",
            TraceKind.Note => $"notes: {traceEvent.Detail}",
            _ when traceEvent.Detail is FaultChange change => $"{(change.Begins ? "fault begins" : "fault ends")}: {change.Fault}",
            _ => $"{traceEvent.Kind}: {traceEvent.Detail}",
        };
        return text.ReplaceLineEndings("⏎");
    }

    /// <summary>Returns the fewest decimals that show every time exactly in milliseconds, up to three.</summary>
    private static int Decimals(TraceEvent[] events)
    {
        const int maxDecimals = 3;
        var decimals = 0;
        for (var unit = TimeSpan.TicksPerMillisecond; decimals < maxDecimals && events.Any(traceEvent => traceEvent.At.Ticks % unit != 0); unit /= 10)
            decimals++;
        return decimals;
    }
}
