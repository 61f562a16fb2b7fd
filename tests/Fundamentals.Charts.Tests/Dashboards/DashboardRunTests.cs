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
    public void OfRuns_Lines_AreNamedOnceWhereThereAreSeveral_AndOnlyALimitGetsANumber()
    {
        Series[] limited = [new("busy", [(0, 1), (30, 9)]), Series.Theory("limit", [0, 30], _ => 25)];

        Assert.Equal(["sent", "served"], Texts(Draw(Calm, Storm), "label"));
        Assert.Equal(["limit: 25"], Texts(Draw(new DashboardRun("", (new("load"), limited))), "label"));
    }

    [Fact]
    public void OfRuns_Areas_AreStackedAndTheScaleFitsTheirSum()
    {
        Series Area(string name, double y) => new(name, [(0, y), (30, y)]) { IsArea = true };

        var figure = Draw(new DashboardRun("", (new("load"), [Area("served", 60), Area("wasted", 40)])));

        Assert.Single(figure["data"]!.AsArray().Select(area => area!["stackgroup"].Text()).Distinct());
        Assert.Equal(Palette.Harm, figure["data"]![1]!["fillcolor"].Text());
        Assert.InRange(Values(figure["layout"]!["yaxis"]!["range"])[1], 100, 105);
    }

    [Fact]
    public void OfRuns_EmptyAreaOnASlope_IsNotNamed()
    {
        Series served = new("served", [(0, 90), (1, 0), (30, 90)]) { IsArea = true };
        Series wasted = new("wasted", [(0, 0), (1, 0), (30, 0)]) { IsArea = true };

        Assert.Equal(["served"], Texts(Draw(new DashboardRun("", (new("load"), [served, wasted]))), "label"));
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
        Assert.Equal(colors, Labels(figure["layout"]!).Skip(1).Select(label => label["font"]!["color"].Text()));
        Assert.All(colors, color => Assert.True(Palette.ContrastOf(color, Palette.Paper) >= 4.5));
    }

    [Fact]
    public void OfRuns_Faults_AreShadedInTheirRunWithinTheTimeAxis()
    {
        var run = Storm with { Faults = [new("stall", 10, double.PositiveInfinity), new("later", 40, 50)] };
        var layout = Draw(Calm, run)["layout"]!;

        Assert.Equal(
            [("x2", 10, 30)],
            layout["shapes"]!.AsArray()
                .Select(band => (band!["xref"].Text(), Number(band["x0"]), Number(band["x1"]))));
        Assert.DoesNotContain(Labels(layout), label => label["text"].Text().Contains("later"));
    }

    [Fact]
    public void OfRuns_Red_IsOnlyForFaultsAndFailures()
    {
        var many = Enumerable.Range(0, 12).Select(i => new Series($"node {i}", [(0, i), (1, i)]));
        var lines = Draw(new DashboardRun("", (new("load"), [.. many])))["data"]!.AsArray();
        var red = Labels(Draw(Calm, Storm)["layout"]!)
            .Where(label => label["font"]!["color"].Text() == Palette.FaultText);

        Assert.Equal(["<b>storm</b><br>stays down", "<b>stall</b>"], red.Select(label => label["text"].Text()));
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

    [Fact]
    public void OfRuns_NamesWithMarkup_StayText()
    {
        var texts = Labels(Figure.Parse(Named("<i>&"))["layout"]!).Select(label => label["text"].Text()).ToList();

        Assert.Equal(4, texts.Count);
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
        new DashboardRun(name, (new(name, name), [new(name, [(0, 1), (9, 2)])]))
        {
            Outcome = name,
            Faults = [new(name, 1, 2)],
        });

    internal static IEnumerable<JsonNode> Labels(JsonNode layout) =>
        layout["annotations"]!.AsArray().OfType<JsonNode>();

    internal static IEnumerable<string> Texts(JsonNode figure, string name) =>
        Labels(figure["layout"]!).Where(label => (string?)label["name"] == name).Select(label => label["text"].Text());

    internal static double Number(JsonNode? node) => node!.GetValue<double>();

    internal static double[] Values(JsonNode? array) => [.. array!.AsArray().Select(Number)];

    private static JsonObject Draw(params DashboardRun[] runs) => Figure.Parse(DashboardChart.OfRuns("t", Time, runs));

    private static DashboardRun Run(string name, double peak) => new(
        name,
        (new("load", "requests/s"), [new("sent", [(0, 10), (30, peak)]), new("served", [(0, 10), (30, 0)])]),
        (new("delay", "ms"), [new("wait", [(0, 0), (30, peak / 10)])]));
}
