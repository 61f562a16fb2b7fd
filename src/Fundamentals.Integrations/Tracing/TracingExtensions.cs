using System.Diagnostics;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>OpenTelemetry on a simulation's time.</summary>
public static class TracingExtensions
{
    /// <summary>Starts to keep the spans of a simulation in memory, by way of OpenTelemetry.</summary>
    /// <param name="simulation">The simulation.</param>
    /// <param name="sources">ActivitySources of libraries to listen to as well. They belong to the whole process: name some
    /// only while no other simulation runs.</param>
    public static SpanRecorder RecordSpans(this Simulation simulation, params string[] sources)
    {
        ArgumentNullException.ThrowIfNull(simulation);
        ArgumentNullException.ThrowIfNull(sources);
        return new SpanRecorder(simulation, sources);
    }

    /// <summary>
    /// Records the spans that your own code starts with <c>source.StartActivity</c>, with virtual times and seeded IDs.
    /// </summary>
    /// <param name="simulation">The simulation.</param>
    /// <param name="source">
    /// The source to record. Other sources with the same name are ignored. Dispose of the recorder before another
    /// simulation uses this source.
    /// </param>
    public static SpanRecorder RecordSpans(this Simulation simulation, ActivitySource source)
    {
        ArgumentNullException.ThrowIfNull(simulation);
        ArgumentNullException.ThrowIfNull(source);
        return new SpanRecorder(simulation, [], source);
    }

    /// <summary>Starts to collect the metrics of a simulation, by way of OpenTelemetry.</summary>
    /// <param name="simulation">The simulation.</param>
    /// <param name="every">How often, in virtual time; positive.</param>
    public static MetricRecorder RecordMetrics(this Simulation simulation, TimeSpan every)
    {
        ArgumentNullException.ThrowIfNull(simulation);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(every, TimeSpan.Zero);
        return new MetricRecorder(simulation, every);
    }

    /// <summary>Starts to keep what is logged in a simulation, by way of OpenTelemetry.</summary>
    /// <param name="simulation">The simulation.</param>
    public static LogRecorder RecordLogs(this Simulation simulation)
    {
        ArgumentNullException.ThrowIfNull(simulation);
        return new LogRecorder(simulation);
    }

    /// <summary>
    /// Attaches a span's trace context to a message body, so that the receiver can start a child span.
    /// </summary>
    /// <param name="span">The sender's span.</param>
    /// <param name="body">What to send.</param>
    public static Traced Inject(this Activity span, object body)
    {
        ArgumentNullException.ThrowIfNull(span);
        ArgumentNullException.ThrowIfNull(body);
        return new Traced(body, span.Id ?? throw new ArgumentException($"The span {span.OperationName} was not started.", nameof(span)));
    }
}
