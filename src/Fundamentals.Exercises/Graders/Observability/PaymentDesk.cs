using System.Diagnostics;
using System.Diagnostics.Metrics;
using Fundamentals.Integrations;
using Fundamentals.Messaging;
using Fundamentals.Simulator;
using Microsoft.Extensions.Logging;

namespace Fundamentals.Exercises;

/// <summary>An order as it travels through the queue.</summary>
/// <param name="Number">Which one.</param>
/// <param name="Cents">How much it costs, as its sender has written it.</param>
/// <param name="PlacedAt">When the customer clicked.</param>
internal sealed record PlacedOrder(int Number, string Cents, DateTimeOffset PlacedAt)
{
    public override string ToString() => $"order {Number}";
}

/// <summary>Takes orders out of a queue, has the bank charge them, acknowledges them, and tells OpenTelemetry.</summary>
internal sealed class PaymentDesk(Telemetry telemetry) : Protocol(new Peers("payment", ["bank"]))
{
    private readonly Counter<long> _deliveries = telemetry.Meter.CreateCounter<long>("deliveries");
    private readonly Counter<long> _paid = telemetry.Meter.CreateCounter<long>("paid");
    private readonly Gauge<double> _age = telemetry.Meter.CreateGauge<double>("age");

    protected override void Receive(Message message)
    {
        if (message.Body is not Deliver { Body: Traced { Body: PlacedOrder order } } delivery)
            return;
        _deliveries.Add(1);
        _age.Record((Node.Now - order.PlacedAt).TotalSeconds);
        var span = telemetry.Spans.Start(Node, "pay", message);
        if (!int.TryParse(order.Cents, out _))
        {
            telemetry.Logs.Of(Me, span).LogError("Delivery {Try} of {Order} failed: cannot parse '{Cents}' as cents", delivery.DeliveryCount, $"{order}", order.Cents);
            span.SetStatus(ActivityStatusCode.Error, "not a number").Dispose();
            return;
        }

        CollectReplies<string>(Peers, span.Inject($"charge {order}"), quorum: 1, retryInterval: null, timeout: null, _ =>
        {
            _paid.Add(1);
            span.Dispose();
            Send("queue", new Acknowledge(delivery.Number));
        });
    }
}
