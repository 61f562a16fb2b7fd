using System.Diagnostics;
using System.Runtime.CompilerServices;
using Fundamentals.Notebooks.Display;

namespace Fundamentals.Notebooks.Session;

/// <summary>
/// Shows <see cref="Trace.TraceWarning(string)"/> in the running cell, so that a library can warn without depending on
/// the host. Each message appears once per execution of a cell, even if a loop raises it a thousand times.
/// </summary>
internal sealed class TraceWarnings : TraceListener
{
    private readonly ConditionalWeakTable<OutputSink, HashSet<string>> _shown = [];

    public override void TraceEvent(
        TraceEventCache? eventCache, string source, TraceEventType eventType, int id, string? message)
    {
        // Trace serializes the calls, because IsThreadSafe is false.
        if (eventType == TraceEventType.Warning && message is not null
            && OutputSink.Current is { } sink && _shown.GetValue(sink, static _ => []).Add(message))
            sink.Emit(new StreamOutput(StreamName.Stderr, $"Warning: {message}\n"));
    }

    public override void TraceEvent(
        TraceEventCache? eventCache, string source, TraceEventType eventType, int id,
        string? format, params object?[]? args) =>
        TraceEvent(eventCache, source, eventType, id, args is null ? format : string.Format(format ?? "", args));

    public override void Write(string? message)
    {
    }

    public override void WriteLine(string? message)
    {
    }
}
