namespace Fundamentals.Charts.Tests.Serving;

public sealed class OutcomeChartTests
{
    private static readonly string[] Outcomes = ["served", "turned away"];

    [Fact]
    public void Of_TwoRuns_DrawsARowOfUnitsForEach_WithTheWorstOutcomeInRed()
    {
        var data = Figure.Parse(Two())["data"]!.AsArray();

        Assert.Equal(
            ["2 served in y", "1 turned away in y", "2 served in y2"],
            data.Select(trace => $"{trace!["x"]!.AsArray().Count} {trace["name"]} in {trace["yaxis"]}"));
        Assert.Equal([false, true, false], data.Select(trace => trace!["marker"]!["color"].Text() == Palette.Harm));
        Assert.Contains("strict: served: 2 of 3, turned away: 1 of 3; the first harm is at 1.5 min", Two().AltText);
    }

    [Fact]
    public void Of_WhatCannotBeDrawn_SaysWhatAndWhy()
    {
        Assert.Contains("1 to 4", Error([], ("a", [Served(0)])), StringComparison.Ordinal);
        Assert.StartsWith("There is nothing to draw", Error(Outcomes), StringComparison.Ordinal);
        Assert.StartsWith("Run 'a' has no events", Error(Outcomes, ("a", [])), StringComparison.Ordinal);
        Assert.Matches("'a'.*'lost'.*turned away", Error(Outcomes, ("a", [Served(0), (TimeSpan.Zero, "lost")])));
    }

    internal static Picture Two() => OutcomeChart.Of(
        "One turns away", "customers", Outcomes, ("strict", [Served(0), Served(1), (TimeSpan.FromMinutes(1.5), "turned away")]), ("kind", [Served(0), Served(1)]));

    private static (TimeSpan At, string Outcome) Served(int minute) => (TimeSpan.FromMinutes(minute), "served");

    private static string Error(string[] outcomes, params (string, IReadOnlyList<(TimeSpan, string)>)[] runs) =>
        Assert.Throws<ArgumentException>(() => OutcomeChart.Of("t", "customers", outcomes, runs)).Message;
}
