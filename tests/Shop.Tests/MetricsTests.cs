using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.DependencyInjection;
using OpenTelemetry;
using OpenTelemetry.Exporter;
using OpenTelemetry.Metrics;
using Shop.Tests.Proofs;

namespace Shop.Tests;

/// <summary>The metrics setup that chapter 14 quotes exports what the chapter says.</summary>
[Trait("Runs", "InFull")]
public sealed class MetricsTests
{
    // Lists each histogram's name, and the upper bounds and counts of the buckets in use.
    private const string Exporter = """
        class TextExporter : OpenTelemetry.BaseExporter<OpenTelemetry.Metrics.Metric>
        {
            public static string Text = "";

            public override OpenTelemetry.ExportResult Export(in OpenTelemetry.Batch<OpenTelemetry.Metrics.Metric> batch)
            {
                Text = "";
                foreach (var metric in batch)
                {
                    if (metric.MetricType != OpenTelemetry.Metrics.MetricType.Histogram)
                        continue;
                    Text += $"[{metric.Name}:";
                    foreach (var point in metric.GetMetricPoints())
                    foreach (var bucket in point.GetHistogramBuckets())
                        Text += bucket.BucketCount > 0 ? $" {bucket.BucketCount} up to {bucket.ExplicitBound * 1000} ms" : "";
                    Text += "]";
                }
                return OpenTelemetry.ExportResult.Success;
            }
        }
        """;

    [Fact]
    public async Task Metrics_OfAFastASlowAndADeclinedOrder_CountEachPaidOneInItsBucket()
    {
        await Verdict.RunAsync(Build(), world =>
        {
            world.KeepOneServer();
            var ann = world.Customer("Ann");
            ann.Buy(ann.NewPurchase());
            ann.Buy(ann.NewPurchase() with { Card = "declined" });
            world.Network.Break(Service.Payments, Fault.Takes(TimeSpan.FromSeconds(1.5)));
            ann.Buy(ann.NewPurchase());

            var exported = Export(world);

            Assert.Contains("[shop.order.wait: 1 up to 250 ms 1 up to 2500 ms]", exported);
            Assert.Contains("[http.server.request.duration: ", exported);
        });
    }

    [Fact]
    public Task OrderWait_RequestAndJobBothFinishAnOrder_CountsOnce() => Verdict.ForEachStepAsync(Build(), world =>
    {
        var ann = world.Customer("Ann");
        var purchase = ann.NewPurchase();
        world.Steps.PauseBefore(step => step is { Actor: "Ann", IsChange: true } && step.Text.Contains("update Orders"));
        var checkout = ann.StartBuying(purchase);
        Assert.True(world.Settle(until: () => world.IsPaid(purchase)));

        world.Steps.Resume();

        Assert.Equal(201, ann.Await(checkout).Status);
        Assert.Matches(@"\[shop.order.wait: 1 up to \S+ ms]", Export(world));
    });

    [Fact]
    public Task OrderWait_WhenChargesStop_IsMissingOnANewServerAndOtherwiseFlat() => Verdict.RunAsync(Build(), world =>
    {
        var ann = world.Customer("Ann");
        Assert.DoesNotContain("shop.order.wait", Export(world));
        ann.Buy(ann.NewPurchase());
        Assert.Contains("[shop.order.wait: 1 up to 250 ms]", Export(world));

        world.Network.Break(Service.Payments, Fault.RefusesConnections);
        ann.Buy(ann.NewPurchase());

        Assert.Contains("[shop.order.wait: 1 up to 250 ms]", Export(world));
    });

    [Fact]
    public void UseOtlpExporter_AfterServiceDefaultsHaveCalledIt_Throws()
    {
        using var collector = new TcpListener(IPAddress.Loopback, 0);
        collector.Start();
        var address = new Uri($"http://{collector.LocalEndpoint}");
        var services = new ServiceCollection();
        services.AddOpenTelemetry().UseOtlpExporter(OtlpExportProtocol.HttpProtobuf, address);
        services.AddOpenTelemetry().UseOtlpExporter(OtlpExportProtocol.HttpProtobuf, address);
        using var app = services.BuildServiceProvider();

        Assert.Throws<NotSupportedException>(app.GetRequiredService<MeterProvider>);
    }

    private static string? Export(World world) => (string?)world.Customer("Collector").Get("/metrics").Body;

    // Meters are found by name throughout the process, in which other tests run shops too.
    private static ShopBuild Build() => Variant.Repaired
        .Edit("Telemetry.cs", "Meter = new(\"Shop\")", "Meter = new(\"Measured shop\")")
        .Edit("Program.cs", "metrics => metrics", "metrics => metrics.AddReader(new BaseExportingMetricReader(new TextExporter()))")
        .Edit("Program.cs", "app.MapCatalog();", """
            app.MapCatalog();
            app.MapGet("/metrics", (HttpContext http) =>
                Results.Ok(http.RequestServices.GetRequiredService<MeterProvider>().ForceFlush() ? TextExporter.Text : ""));
            """)
        .Add(Exporter)
        .Build("Sqlite");
}
