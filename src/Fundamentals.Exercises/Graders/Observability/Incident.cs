using System.Diagnostics;
using Fundamentals.Charts;
using Fundamentals.Integrations;
using Fundamentals.Messaging;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>One minute of telemetry from an incident at the shop.</summary>
public sealed class Incident
{
    private readonly Lazy<(Picture Metrics, Picture Trace, IReadOnlyList<LogLine> Logs)> _signals;

    private Incident(string name, Func<(Picture Metrics, Picture Trace, IReadOnlyList<LogLine> Logs)> signals) => (Name, _signals) = (name, new(signals));

    /// <summary>Gets the incident in which some catalog pages fail to load.</summary>
    public static Incident Monday { get; } = new("Monday", BusyShard);

    /// <summary>Gets the incident in which payments stop.</summary>
    public static Incident Wednesday { get; } = new("Wednesday", StuckQueue);

    /// <summary>Gets the incident in which pages stop loading.</summary>
    public static Incident Friday { get; } = new("Friday", EndlessOutage);

    /// <summary>Gets the incident's name.</summary>
    public string Name { get; }

    /// <summary>Gets what the dashboard shows.</summary>
    public Picture Metrics => _signals.Value.Metrics;

    /// <summary>Gets the trace of one affected request.</summary>
    public Picture Trace => _signals.Value.Trace;

    /// <summary>Gets all log entries, oldest first.</summary>
    public IReadOnlyList<LogLine> Logs => _signals.Value.Logs;

    /// <summary>Writes the name.</summary>
    public override string ToString() => Name;

    /// <summary>The percentile of the work. A median would hide a server that is slow for some of its requests only.</summary>
    private const double Slowest = 0.95;

    private static readonly Axis Time = new("time", "s");

    private static readonly Axis PerSecond = new("customer traffic", "pages/s");

    private static (Picture Metrics, Picture Trace, IReadOnlyList<LogLine> Logs) BusyShard()
    {
        var simulation = new Simulation(seed: 14, new SimulationOptions { Trace = false });
        using var telemetry = new Telemetry(simulation);
        for (var shard = 1; shard <= 4; shard++)
            simulation.AddNode($"catalog-{shard}", new Station(telemetry, $"catalog-{shard}", TimeSpan.FromMilliseconds(20)) { Room = 20 });
        simulation.AddClient("customers", Customers.Come(telemetry, perSecond: 100, TimeSpan.FromSeconds(1), tries: 1, browser =>
        {
            var isRead = browser.Now > TimeSpan.FromSeconds(20) && browser.Random.Chance(0.6);
            var book = isRead ? 7 : browser.Random.Next(1000);
            return ($"catalog-{(book % 4) + 1}", $"book {book}");
        }));
        simulation.RunUntil(TimeSpan.FromMinutes(1));
        return (
            Dashboard(
                "Monday: one page in five fails to load",
                (PerSecond, [.. Lines(telemetry.Metrics.PerSecond("requested")), .. Lines(telemetry.Metrics.PerSecond("served"))]),
                (new Axis("request rate", "requests/s"), Lines(telemetry.Metrics.PerSecond("requests", by: "node"))),
                (new Axis("p95 service time", "ms"), Lines(telemetry.Metrics.Percentile("service_time", Slowest, by: "node"))),
                (new Axis("queue length"), Lines(telemetry.Metrics.Value("line", by: "node")))),
            WaterfallChart.Of(TraceOf(telemetry, at: 40, page => page.Duration > TimeSpan.FromMilliseconds(300)), "The trace of a slow page at 40 s"),
            telemetry.Logs.Lines);
    }

    private static (Picture Metrics, Picture Trace, IReadOnlyList<LogLine> Logs) StuckQueue()
    {
        var simulation = new Simulation(seed: 14, new SimulationOptions { Trace = false });
        using var telemetry = new Telemetry(simulation);
        simulation.AddNode("queue", new MessageQueue("payment", new QueueOptions { VisibilityTimeout = TimeSpan.FromSeconds(2) }));
        simulation.AddNode("payment", new PaymentDesk(telemetry));
        simulation.AddNode("bank", new Station(telemetry, "bank", TimeSpan.FromMilliseconds(30)));
        var placed = telemetry.Meter.CreateCounter<long>("placed");
        simulation.AddClient("shop", async shop =>
        {
            for (var order = 1; shop.Now < TimeSpan.FromMinutes(1); order++)
            {
                using (var span = telemetry.Spans.Start(shop, $"order {order}"))
                    await shop.Call("queue", new Publish(span.Inject(new PlacedOrder(order, order == 100 ? "20 EUR" : "2000", simulation.GetUtcNow()))));
                placed.Add(1);
                await shop.Delay(TimeSpan.FromMilliseconds(200));
            }
        });
        simulation.RunUntil(TimeSpan.FromMinutes(1));
        return (
            DrawStoppedPayments(telemetry.Metrics),
            WaterfallChart.Of(TraceOf(telemetry, at: 40, _ => true), "The trace of an order placed at 40 s"),
            telemetry.Logs.Lines);
    }

    // The sentences state only what was measured, because finding the cause is the exercise.
    private static Picture DrawStoppedPayments(MetricRecorder metrics)
    {
        var deliveries = Named("delivered", metrics.PerSecond("deliveries"));
        var age = Named("age", metrics.Value("age"));
        var bank = Named("bank", metrics.Percentile("service_time", Slowest));
        var paid = Lines(metrics.PerSecond("paid"));
        var stop = paid[0].Points.Last(point => point.Y > 0).X;
        var placed = Lines(metrics.PerSecond("placed"));
        var gap = placed[0].Points.Zip(paid[0].Points, (all, done) => (all.X, all.X > stop ? all.Y - done.Y : 0));
        var unpaid = new Series("unpaid", [.. gap]) { IsArea = true, Color = Palette.Harm };
        var (later, delivered) = (stop + 15, deliveries[0].Points);
        return Dashboard(
            $"Wednesday: orders keep coming, but none is paid after {stop} s",
            (new Axis("deliveries to payment", "messages/s"), deliveries),
            (new Axis("message age at delivery", "seconds"), age),
            (new Axis("bank's p95 service time", "ms"), bank),
            (new Axis("orders", "per second"), [.. placed, paid[0] with { IsArea = true }, unpaid]))
            .WithNotes(
                new($"Deliveries fall from {delivered[0].Y} to {delivered[^1].Y} per second.", later, "delivered"),
                new($"The last message delivered is {age[0].Points[^1].Y:F0} s old.", age[0].Points[^1].X, "age"),
                new($"The bank reports nothing after {bank[0].Points[^1].X} s.", bank[0].Points[^1].X, "bank"));
    }

    private static (Picture Metrics, Picture Trace, IReadOnlyList<LogLine> Logs) EndlessOutage()
    {
        var simulation = new Simulation(seed: 14, new SimulationOptions { Trace = false });
        using var telemetry = new Telemetry(simulation);
        simulation.AddNode("shop", new Station(telemetry, "shop", TimeSpan.FromMilliseconds(18), next: "database"));
        simulation.AddNode("database", new Station(telemetry, "database", TimeSpan.FromMilliseconds(10)));
        simulation.AddClient("customers", Customers.Come(telemetry, perSecond: 28, TimeSpan.FromSeconds(1), tries: 2, _ => ("shop", "buy")));
        simulation.At(TimeSpan.FromSeconds(10), () => simulation.Faults.Pause("database"));
        simulation.At(TimeSpan.FromSeconds(20), () => simulation.Faults.Resume("database"));
        simulation.RunUntil(TimeSpan.FromMinutes(1));
        return (
            Dashboard(
                "Friday: pages stop loading",
                (PerSecond, [.. Lines(telemetry.Metrics.PerSecond("requested")), .. Lines(telemetry.Metrics.PerSecond("served"))]),
                (new Axis("request rate", "requests/s"), Lines(telemetry.Metrics.PerSecond("requests", by: "node"))),
                (new Axis("p95 service time", "ms"), Lines(telemetry.Metrics.Percentile("service_time", Slowest, by: "node"))),
                (new Axis("queue length"), Lines(telemetry.Metrics.Value("line", by: "node")))),
            WaterfallChart.Of(TraceOf(telemetry, at: 25, _ => true), "The trace of a page requested at 25 s"),
            telemetry.Logs.Lines);
    }

    private static Picture Dashboard(string title, params IReadOnlyList<(Axis Metric, IReadOnlyList<Series> Lines)> panels) =>
        DashboardChart.OfRuns(title, Time, new DashboardRun("", panels));

    private static Series[] Named(string name, IReadOnlyList<MetricLine> lines) => [new(name, lines.Single().Points)];

    private static Series[] Lines(IEnumerable<MetricLine> lines) => [.. lines.Select(line => new Series(line.Name, line.Points))];

    /// <summary>All spans of the first trace that begins at a second and whose first span is as asked for.</summary>
    private static IEnumerable<Activity> TraceOf(Telemetry telemetry, double at, Func<Activity, bool> isWanted)
    {
        var start = telemetry.Simulation.Options.Start.UtcDateTime + TimeSpan.FromSeconds(at);
        var first = telemetry.Spans.Spans.Where(span => span.ParentSpanId == default && span.StartTimeUtc >= start && isWanted(span)).MinBy(span => span.StartTimeUtc)!;
        return telemetry.Spans.Spans.Where(span => span.TraceId == first.TraceId);
    }
}
