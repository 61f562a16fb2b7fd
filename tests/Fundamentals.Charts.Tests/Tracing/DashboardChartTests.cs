namespace Fundamentals.Charts.Tests.Tracing;

public sealed class DashboardChartTests
{
    private static readonly Axis Time = new("time", "s");

    [Fact]
    public void Of_TwoMetrics_DrawsARowForEachAndNamesItsLines()
    {
        var figure = Figure.Parse(Two());

        Assert.Equal(["a y", "b y", "a y2", "b y2"], figure["data"]!.AsArray().Select(line => $"{line!["name"]} {line["yaxis"]}"));
        Assert.Equal(figure["data"]![1]!["line"]!["color"].Text(), figure["data"]![3]!["line"]!["color"].Text());
        Assert.Equal(
            ["<b>Requests</b>", "1/s", "a", "b", "<b>In line</b>", "a", "b"],
            figure["layout"]!["annotations"]!.AsArray().Select(label => label!["text"].Text()));
    }

    [Fact]
    public void Of_MetricWithoutAValueForAWhile_HasAGapThere()
    {
        var line = Figure.Parse(DashboardChart.Of("t", Time, (new Axis("work", "ms"), [new Series("a", [(2, 5), (4, 5), (12, 7), (14, 7)])])))["data"]![0]!;

        Assert.Equal([2, 4, 6, 12, 14], line["x"]!.AsArray().Select(x => x!.GetValue<double>()));
        Assert.Equal([5, 5, null, 7, 7], line["y"]!.AsArray().Select(y => y?.GetValue<double>()));
    }

    [Fact]
    public void AltText_NamesFirstLastLowestAndHighest() => Assert.StartsWith(
        "One server has it all. 2 metrics over time (s). requests, a: 5 1/s at the start, 20 1/s at the end; lowest 5 1/s at 2 s, highest 20 1/s at 4 s.",
        Two().AltText,
        StringComparison.Ordinal);

    [Fact]
    public void Of_WhatCannotBeDrawn_SaysWhatAndWhy()
    {
        Assert.StartsWith("There is no metric to draw", Assert.Throws<ArgumentException>(() => DashboardChart.Of("t", Time)).Message, StringComparison.Ordinal);
        Assert.StartsWith("The metric 'requests' has no series", Assert.Throws<ArgumentException>(() => DashboardChart.Of("t", Time, (new Axis("requests"), []))).Message, StringComparison.Ordinal);
    }

    internal static Picture Two() => DashboardChart.Of(
        "One server has it all",
        Time,
        (new Axis("requests", "1/s"), [new Series("a", [(2, 5), (4, 20)]), new Series("b", [(2, 5), (4, 0)])]),
        (new Axis("in line"), [new Series("a", [(2, 0), (4, 9)]), new Series("b", [(2, 0), (4, 0)])]));
}
