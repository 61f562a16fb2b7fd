using System.Diagnostics.Metrics;
using Fundamentals.Integrations;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The signals of a shop in which something is wrong: what its nodes and customers tell OpenTelemetry.</summary>
internal sealed class Telemetry(Simulation simulation) : IDisposable
{
    private readonly MetricRecorder _metrics = simulation.RecordMetrics(TimeSpan.FromSeconds(2));

    public Simulation Simulation => simulation;

    public SpanRecorder Spans { get; } = simulation.RecordSpans();

    public LogRecorder Logs { get; } = simulation.RecordLogs();

    public MetricRecorder Metrics => _metrics;

    public Meter Meter => _metrics.Meter;

    public void Dispose()
    {
        _metrics.Dispose();
        Spans.Dispose();
        Logs.Dispose();
    }
}
