using System.Text.Json.Nodes;

namespace Fundamentals.Charts.Tests;

public sealed class ColumnChartTests
{
    public static Picture Load(string first = "ash") => ColumnChart.Of(
        "Load", new Axis("requests"), "node", [first, "oak"],
        [new("carts", Palette.Quiet, [3, 4]), new(first, Palette.Ink, [5, 0])], ("capacity", 6));

    [Fact]
    public void Of_TwoLayersAndALimit_StacksTheLayersAndDrawsTheLimit()
    {
        var figure = JsonNode.Parse(Load().Json)!;

        Assert.Equal("stack", (string?)figure["layout"]!["barmode"]);
        Assert.Equal(["[3,4]", "[5,0]", "[6,6]"], figure["data"]!.AsArray().Select(one => one!["y"]!.ToJsonString()));
        Assert.Equal(6, (double)figure["layout"]!["shapes"]![0]!["y0"]!);
        Assert.Contains("carts: ash 3, oak 4.", Load().AltText);
    }

    public static Picture Latencies(string name = "healthy", bool isLogarithmic = false) => ColumnChart.Histogram(
        "Latency", new Axis("latency", "ms") { IsLogarithmic = isLogarithmic }, "calls",
        [(name, [1, 20, 20, 70, 70.01, 900])], [(name, 70)], harmAbove: 70);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Histogram_CountsEveryValueOnce_AndOnlyThoseAboveTheLimitAsHarm(bool isLogarithmic)
    {
        var figure = Figure.Parse(Latencies(isLogarithmic: isLogarithmic));

        var bars = figure["data"]![0]!;
        var counts = bars["marker"]!["color"]!.AsArray().Zip(bars["y"]!.AsArray())
            .ToLookup(bar => bar.First.Text() == Palette.Harm, bar => (int)bar.Second!);
        Assert.Equal((4, 2), (counts[false].Sum(), counts[true].Sum()));
        Assert.Equal(70, (double)Assert.Single(figure["layout"]!["shapes"]!.AsArray())!["x0"]!);
        Assert.Contains("2 above healthy at 70 ms", Latencies().AltText);
    }

    [Theory]
    [InlineData]
    [InlineData(0.0)]
    [InlineData(double.NaN)]
    public void Histogram_OfNothingToPlot_Throws(params double[] values) => Assert.Throws<ArgumentException>(() =>
        ColumnChart.Histogram("t", new Axis("x") { IsLogarithmic = true }, "calls", [("a", values)]));

    [Fact]
    public void Of_ALayerWithTooFewCounts_Throws() => Assert.Throws<ArgumentException>(() =>
        ColumnChart.Of("Load", new Axis("requests"), "node", ["ash", "oak"], [new("carts", Palette.Quiet, [3])]));
}
