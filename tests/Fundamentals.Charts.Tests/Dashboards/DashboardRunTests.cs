using System.Text.Json.Nodes;

namespace Fundamentals.Charts.Tests.Dashboards;

public sealed class DashboardRunTests
{
    private static readonly Axis Time = new("time", "s");

    private static readonly DashboardRun Calm = Run("calm", peak: 40) with { Outcome = "recovers" };

    private static readonly DashboardRun Storm = Run("storm", peak: 900) with
    {
        Outcome = "stays down",
        IsFailure = true,
        Faults = [new("stall", 10, 15)],
    };

    [Fact]
    public void OfRuns_TwoRuns_ShareEveryScale()
    {
        var figure = Draw(Storm, Calm);
        var layout = figure["layout"]!;

        Assert.Equal(
            ["x y", "x y", "x y2", "x2 y", "x2 y", "x2 y2"],
            figure["data"]!.AsArray().Select(line => $"{line!["xaxis"]} {line["yaxis"]}"));
        Assert.Equal([0, 30], Values(layout["xaxis"]!["range"]));
        Assert.Equal([0, 30], Values(layout["xaxis2"]!["range"]));
        Assert.InRange(Values(layout["yaxis"]!["range"])[1], 900, 1000);
        Assert.True(Values(layout["xaxis"]!["domain"])[1] < Values(layout["xaxis2"]!["domain"])[0]);
        Assert.True(Values(layout["yaxis2"]!["domain"])[1] < Values(layout["yaxis"]!["domain"])[0]);
    }

    [Fact]
    public void OfRuns_Lines_AreLabeledWithTheLastRunsFinalValues()
    {
        var layout = Draw(Calm, Storm)["layout"]!;

        Assert.False(layout["showlegend"]!.GetValue<bool>());
        Assert.Equal(
            [
                "sent<br>last: <b>900</b> at y 900",
                "served<br>last: <b>0</b> at y 0",
                "wait<br>last: <b>90 ms</b> at y2 90",
            ],
            Labels(layout).Where(label => label["ay"] is not null)
                .Select(label => $"{label["text"]} at {label["yref"]} {Number(label["y"])}"));
    }

    [Fact]
    public void OfRuns_ALineThatRisesAndFallsBack_HasEachRunsPeakLabeledWhereItOccurs()
    {
        static DashboardRun Queue(double at, double peak) =>
            new("", (new("queue", "requests"), [new("jobs", [(0, 1), (at, peak), (30, 3)])]));

        var labels = Labels(Draw(Queue(at: 10, peak: 5), Queue(at: 15, peak: 600))["layout"]!).ToList();

        Assert.Equal("jobs", Assert.Single(labels, label => label["ay"] is not null)["text"].Text());
        Assert.Equal(
            [("peak: <b>5</b>", "x", 10, 5), ("peak: <b>600</b>", "x2", 15, 600)],
            labels.Where(label => label["xref"].Text() != "paper")
                .Select(label => (label["text"].Text(), label["xref"].Text(), Number(label["x"]), Number(label["y"]))));
    }

    [Fact]
    public void OfRuns_ASpikeBelowAnotherLine_IsLabeledWithItsLastValue()
    {
        Series[] lines = [new("sent", [(0, 1), (30, 100)]), new("done", [(0, 1), (15, 16), (30, 0)])];

        var labels = Labels(Draw(new DashboardRun("", (new("load"), lines)))["layout"]!);

        Assert.Contains("done<br>last: <b>0</b>", labels.Select(label => label["text"].Text()));
    }

    [Fact]
    public void OfRuns_UsualNames_KeepTheirColorsWhateverElseIsDrawn()
    {
        static JsonNode[] Looks(params string[] names) =>
        [
            .. Draw(new DashboardRun("", (new("load"), [.. names.Select(name => new Series(name, [(0, 1)]))])))["data"]!
                .AsArray().Select(line => line!["line"]!),
        ];

        var success = Looks("goodput")[0]["color"].Text();
        var looks = Looks("errors", "not served", "Served", "goodput");

        Assert.Equal([false, false, true, true], looks.Select(look => look["color"].Text() == success));
        Assert.Equal(Palette.FaultText, looks[0]["color"].Text());
        Assert.NotEqual(looks[2]["dash"].Text(), looks[3]["dash"].Text());
    }

    [Fact]
    public void OfRuns_OtherNames_GetColorsInTheirOrder_WhichTheirLabelsShare()
    {
        Series[] lines = [.. "dcba".Select(name => new Series($"{name}", [(0, name)]))];

        var figure = Draw(new DashboardRun("", (new("load"), lines)));

        var colors = figure["data"]!.AsArray().Select(line => line!["line"]!["color"].Text()).ToList();
        Assert.Equal([Palette.Ink, Palette.ColorOf(0)], colors.Take(2));
        Assert.Equal(colors, Labels(figure["layout"]!).Take(4).Select(label => label["font"]!["color"].Text()));
        Assert.All(colors, color => Assert.True(Palette.ContrastOf(color, Palette.Paper) >= 4.5));
    }

    [Theory]
    [InlineData(100, "x")]
    [InlineData(0, "paper")]
    public void OfRuns_Limit_IsLabeledOnItsLineUnlessAnotherCrossesThere(double start, string reference)
    {
        Series[] lines =
            [new("sent", [(0, 0), (1, start), (29, start), (30, 100)]), Series.Theory("limit", [0, 30], _ => 25)];

        var labels = Labels(Draw(new DashboardRun("", (new("load"), lines)))["layout"]!);

        var label = Assert.Single(labels, label => label["text"].Text().Contains("limit", StringComparison.Ordinal));
        Assert.Equal(reference, label["xref"].Text());
        Assert.InRange(Number(label["y"]), 25, 35);
    }

    [Fact]
    public void OfRuns_LineThatEndsElsewhereInAnEarlierRun_IsLabeledThereToo()
    {
        static IEnumerable<string> Inside(params DashboardRun[] runs) => Labels(Draw(runs)["layout"]!)
            .Where(label => label["xref"].Text() == "x").Select(label => label["text"].Text());

        Assert.Contains("sent: <b>40</b>", Inside(Calm, Storm));
        Assert.Empty(Inside(Calm, Calm));
    }

    [Fact]
    public void OfRuns_ConstantLine_IsLabeledWithJustItsValue()
    {
        var layout = Draw(new DashboardRun("", (new("load"), [new("limit", [(0, 5), (9, 5)])])))["layout"]!;

        Assert.Equal("limit<br><b>5</b>", Labels(layout).First()["text"].Text());
    }

    [Fact]
    public void OfRuns_LogarithmicMetric_LabelsTheLineAtItsLogarithm()
    {
        var run = new DashboardRun("", (new("wait") { IsLogarithmic = true }, [new("p99", [(0, 1), (1, 1000)])]));
        var layout = Draw(run)["layout"]!;

        Assert.Equal(3, Number(Labels(layout).First()["y"]));
        Assert.InRange(Values(layout["yaxis"]!["range"])[1], 3, 3.5);
    }

    [Fact]
    public void OfRuns_Faults_AreShadedInEveryPanelOfTheirRunWithinTheTimeAxis()
    {
        var run = Storm with { Faults = [new("stall", 10, double.PositiveInfinity), new("later", 40, 50)] };
        var layout = Draw(Calm, run)["layout"]!;

        Assert.Equal(
            [("x2", 10, 30), ("x2", 10, 30)],
            layout["shapes"]!.AsArray()
                .Select(band => (band!["xref"].Text(), Number(band["x0"]), Number(band["x1"]))));
        Assert.DoesNotContain(Labels(layout), label => label["text"].Text() == "later");
    }

    [Theory]
    [InlineData(3, 27, 0.5, "center")]
    [InlineData(6, 9, 0.25, "center")]
    [InlineData(0.3, 1.5, 0.01, "left")]
    [InlineData(28.5, 30, 1, "right")]
    public void OfRuns_FaultName_IsAboveItsBand(double from, double to, double x, string anchor)
    {
        var layout = Draw(Storm with { Faults = [new("stall", from, to)] })["layout"]!;
        var name = Labels(layout).Single(label => label["text"].Text() == "stall");

        Assert.Equal((x, anchor), (Number(name["x"]), name["xanchor"].Text()));
    }

    [Fact]
    public void OfRuns_Red_IsOnlyForFaultsAndFailures()
    {
        var many = Enumerable.Range(0, 12).Select(i => new Series($"node {i}", [(0, i), (1, i)]));
        var lines = Draw(new DashboardRun("", (new("load"), [.. many])))["data"]!.AsArray();
        var red = Labels(Draw(Calm, Storm)["layout"]!)
            .Where(label => label["font"]!["color"].Text() == Palette.FaultText);

        Assert.Equal(["stays down", "stall"], red.Select(label => label["text"].Text()));
        Assert.DoesNotContain(Palette.Harm, lines.Select(line => line!["line"]!["color"].Text()));
        Assert.Equal(12, lines.Select(line => line!["line"]!.ToJsonString()).Distinct(StringComparer.Ordinal).Count());
    }

    [Theory]
    [InlineData(new double[] { 0, 2, 4, 12, 14 }, 1)]
    [InlineData(new double[] { 0, 1, 4, 12, 14 }, 0)]
    public void OfRuns_LongStep_IsAGapOnlyBetweenRegularSamples(double[] times, int gaps)
    {
        var line = Draw(new DashboardRun("", (new("load"), [Series.Measured("a", times, _ => 1)])))["data"]![0]!;

        Assert.Equal(gaps, line["y"]!.AsArray().Count(y => y is null));
    }

    // These labels make the chart 600 px high, which is also what Plotly.NET sets when no height is given.
    [Fact]
    public void OfRuns_AsHighAsTheDefault_KeepsItsHeight()
    {
        static Series[] Lines(int count, string name) => [.. Enumerable.Repeat(new Series(name, [(0, 1)]), count)];
        Series[] lines = [.. Lines(6, "first"), .. Lines(2, "first second"), .. Lines(2, "first second third")];
        var run = new DashboardRun("", (new("load"), lines));

        Assert.InRange(Number(Draw(run)["layout"]!["height"]), 600, 601);
    }

    [Fact]
    public void OfRuns_NamesWithMarkup_StayText()
    {
        var texts = Labels(Figure.Parse(Named("<i>&"))["layout"]!).Select(label => label["text"].Text()).ToList();

        Assert.Equal(5, texts.Count);
        Assert.All(texts, text => Assert.Contains("&lt;i&gt;&amp;", text, StringComparison.Ordinal));
        Assert.All(texts, text => Assert.DoesNotContain("<i>", text, StringComparison.Ordinal));
    }

    [Fact]
    public void AltText_OfRuns_GivesOutcomesFaultsAndValues() => Assert.Contains(
        "storm: stays down. Fault: stall, from 10 s to 15 s. load, sent: 10 requests/s at the start, 900 requests/s",
        DashboardChart.OfRuns("t", Time, Calm, Storm).AltText,
        StringComparison.Ordinal);

    [Fact]
    public void OfRuns_WhatCannotBeDrawn_SaysWhy()
    {
        static void AssertRejects(string reason, Axis time, params DashboardRun[] runs) => Assert.Contains(
            reason,
            Assert.Throws<ArgumentException>(() => DashboardChart.OfRuns("t", time, runs)).Message,
            StringComparison.Ordinal);

        AssertRejects("There are 0 runs", Time);
        AssertRejects("There are 4 runs", Time, Calm, Calm, Calm, Calm);
        AssertRejects("can't be logarithmic", Time with { IsLogarithmic = true }, Calm);
        AssertRejects("'empty' needs at least one panel", Time, new DashboardRun("empty"));
        AssertRejects("same metrics and lines as 'calm'", Time, Calm, Storm with { Panels = [Storm.Panels[0]] });
        AssertRejects("the fault 'stall' from 5 to 4", Time, Storm with { Faults = [new("stall", 5, 4)] });
        AssertRejects("cannot be drawn", Time, Run("broken", double.NaN));
    }

    internal static Picture Named(string name) => DashboardChart.OfRuns(
        name,
        Time,
        new DashboardRun(name, (new(name, name[..3]), [new(name, [(0, 1), (9, 2)])]))
        {
            Outcome = name,
            Faults = [new(name, 1, 2)],
        });

    internal static IEnumerable<JsonNode> Labels(JsonNode layout) =>
        layout["annotations"]!.AsArray().OfType<JsonNode>();

    internal static double Number(JsonNode? node) => node!.GetValue<double>();

    internal static double[] Values(JsonNode? array) => [.. array!.AsArray().Select(Number)];

    private static JsonObject Draw(params DashboardRun[] runs) => Figure.Parse(DashboardChart.OfRuns("t", Time, runs));

    private static DashboardRun Run(string name, double peak) => new(
        name,
        (new("load", "requests/s"), [new("sent", [(0, 10), (30, peak)]), new("served", [(0, 10), (30, 0)])]),
        (new("delay", "ms"), [new("wait", [(0, 0), (30, peak / 10)])]));
}
