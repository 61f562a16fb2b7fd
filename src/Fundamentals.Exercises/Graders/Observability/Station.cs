using System.Diagnostics;
using System.Diagnostics.Metrics;
using Fundamentals.Integrations;
using Fundamentals.Simulator;
using Microsoft.Extensions.Logging;

namespace Fundamentals.Exercises;

/// <summary>A service that works on one request after the other, perhaps by asking the next one, and tells OpenTelemetry.</summary>
internal sealed class Station : Protocol
{
    /// <summary>What it answers if its line is full.</summary>
    public const string TurnedAway = "rejected";

    private readonly Telemetry _telemetry;
    private readonly TimeSpan _work;
    private readonly Queue<(Message Message, Activity Span)> _line = [];
    private readonly Counter<long> _requests;
    private readonly Histogram<double> _times;

    /// <summary>Makes a service.</summary>
    /// <param name="telemetry">Whom it tells.</param>
    /// <param name="name">The node's name.</param>
    /// <param name="work">How long it works on a request, before it asks the next service.</param>
    /// <param name="next">That service's name; null if it asks nobody.</param>
    public Station(Telemetry telemetry, string name, TimeSpan work, string? next = null)
        : base(new Peers(name, next is null ? [] : [next]))
    {
        (_telemetry, _work) = (telemetry, work);
        _requests = telemetry.Meter.CreateCounter<long>("requests");
        _times = telemetry.Meter.CreateHistogram<double>("service_time");
        telemetry.Meter.CreateObservableGauge("line", () => new Measurement<int>(_line.Count, Tag));
    }

    /// <summary>Gets how many requests have room in the line.</summary>
    public int Room { get; init; } = int.MaxValue;

    private KeyValuePair<string, object?> Tag => new("node", Me);

    protected override void Receive(Message message)
    {
        if (message.Body is not Traced request)
            return; // an answer that comes too late
        _requests.Add(1, Tag);
        var span = _telemetry.Spans.Start(Node, $"{request}", message);
        if (_line.Count >= Room)
        {
            _telemetry.Logs.Of(Me, span).LogWarning("Queue full, rejected {Request}", $"{request}");
            span.SetStatus(ActivityStatusCode.Error, TurnedAway).Dispose();
            Reply(message, TurnedAway);
            return;
        }

        _line.Enqueue((message, span));
        if (_line.Count == 1)
            Begin();
    }

    private void Begin()
    {
        var began = Node.Now;
        var (message, span) = _line.Peek();
        After(_work, "work", () =>
        {
            if (Peers.Count == 0)
                End();
            else
                CollectReplies<string>(Peers, span.Inject("query"), quorum: 1, retryInterval: null, timeout: null, _ => End());
        });

        void End()
        {
            _times.Record((Node.Now - began).TotalMilliseconds, Tag);
            _line.Dequeue();
            span.Dispose();
            Reply(message, "done");
            if (_line.Count > 0)
                Begin();
        }
    }
}
