using System.Text.Json.Nodes;
using Fundamentals.Charts.Tests.Replication;
using Fundamentals.Charts.Tests.Requests;
using Fundamentals.Charts.Tests.Tracing;
using Fundamentals.Partitioning;

namespace Fundamentals.Charts.Tests;

/// <summary>The pictures that every rule is tried on, and ways to look into their JSON.</summary>
internal static class Figure
{
    private const string Rude = "<b>\"x\"</b></script>";

    public static readonly IReadOnlyList<string> TenThousand = Keys.Numbered("user-", 10_000);

    private static readonly string[] Four = ["node-a", "node-b", "node-c", "node-d"];

    private static readonly Dictionary<string, Func<Picture>> All = new(StringComparer.Ordinal)
    {
        ["movement"] = () => MovementChart.Of(Added()),
        ["movement of rude names"] = () => MovementChart.Of(Movement.Between(ConsistentHashRing.Of("a"), ConsistentHashRing.Of("a", Rude), TenThousand)),
        ["lines"] = Lines,
        ["reads"] = () => RequestChart.OfReads("Reads", [("AP", RequestChartTests.RunStore(quorum: 1))]),
        ["requests of rude names"] = () => RequestChart.OfLatency(Rude, [(Rude, RequestChartTests.RunCalls(Rude))], Rude),
        ["frontier"] = () => FrontierChartTests.OfQuorums(),
        ["frontier of many"] = FrontierChartTests.Dense,
        ["frontier of rude names"] = () => FrontierChart.Of(new Axis(Rude), new Axis(Rude), [new(Rude, 1, 2), new("b&c", 2, 1)]),
        ["dependency cycle"] = () => DependencyCycleChart.Of(Histories.DependencyCycleChartTests.WriteSkew("Ann", "x")),
        ["dependency cycle of rude names"] = () => DependencyCycleChart.Of(Histories.DependencyCycleChartTests.WriteSkew(Rude, Rude)),
        ["service"] = () => ServiceChart.Of([("majority", TwoDesigns.Majority.History), ("available", TwoDesigns.Available.History)], TwoDesigns.Available.Trace),
        ["service of rude names"] = () => ServiceChart.Of([(Rude, TwoDesigns.Majority.History), ("b&c", TwoDesigns.Available.History)]),
        ["columns"] = () => ColumnChartTests.Load(),
        ["columns of rude names"] = () => ColumnChartTests.Load(Rude),
        ["histogram"] = () => ColumnChartTests.Latencies(),
        ["histogram of rude names"] = () => ColumnChartTests.Latencies(Rude).WithSubtitle(Rude).WithNotes(new ChartNote(Rude, 20)),
        ["dots"] = () => DotChartTests.Two(),
        ["dots of rude names"] = () => DotChart.Of(Rude, new Axis(Rude), Rude, [Rude, "b&c"], (Rude, [1, 2]), ("b&c", [2, 3])),
        ["grid"] = () => GridChartTests.Votes(),
        ["grid of rude names"] = () => GridChart.Of(Rude, Rude, Rude, [Rude], [(Rude, [(Rude, Rude), ("b&c", "b&c")])]),
        ["waterfall"] = () => WaterfallChartTests.Order(),
        ["waterfall of rude names"] = () => WaterfallChart.Of([WaterfallChartTests.Span(Rude, Rude, 0, 5), WaterfallChartTests.Span("b&c", "b&c", 1, 4)]),
        ["dashboard"] = () => DashboardChartTests.Two(),
        ["dashboard of rude names"] = () => DashboardChart.Of(Rude, new Axis(Rude), (new Axis(Rude), [new Series(Rude, [(1, 2)]), new Series("b&c", [(1, 3)])])),
        ["dashboard of runs"] = () => Dashboards.DashboardRunTests.Named("healthy"),
        ["dashboard of runs with rude names"] = () => Dashboards.DashboardRunTests.Named(Rude),
        ["node work"] = () => Example.NodeWorkChart.Of(TwoNodeStore.Run().Trace),
        ["node work with HTML in names"] = () => Example.NodeWorkChart.Of(RudeWorld.Run(Rude).Trace),
        ["operation timeline"] = () => Histories.Timelines.WithEverything(Rude),
    };

    public static TheoryData<string> Names => [.. All.Keys];

    public static Picture Named(string name) => All[name]();

    public static ConsistentHashRing Ring(int virtualNodes) => ConsistentHashRing.Of(Four, new RingOptions { VirtualNodes = virtualNodes });

    public static Movement Added() => Movement.Between(ModuloPartitioner.Of(Four), ModuloPartitioner.Of([.. Four, "node-e"]), TenThousand);

    public static Picture Lines() => LineChart.Of(
        $"What {Rude} shows",
        new Axis("virtual nodes per node") { IsLogarithmic = true },
        new Axis("latency", "ms"),
        new Series($"measured {Rude}", [(1, 4.5), (10, 2.25)]),
        Series.Theory("formula", [1, 10], v => 4.0 / v));

    public static JsonObject Parse(Picture picture) => JsonNode.Parse(picture.Json)!.AsObject();

    public static string Text(this JsonNode? node) => node!.GetValue<string>();
}
