using System.Xml;
using System.Xml.Linq;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Tests.Diagrams;

public sealed class DurationBarsTests
{
    [Fact]
    public void Of_BarsInSeveralGroups_LineUpWithOneAxis()
    {
        var diagram = DurationBars.Of(
            "Calls", Bar("a", 0, 100, "first"), Bar("b", 0, 200, "first"), Bar("c", 300, 400, "second"));

        Assert.Equal([(0, 100), (0, 200), (300, 400)], ReadBars(diagram));
        Assert.Single(new SvgLayout(diagram).Texts, text => text.Value == "first");
    }

    [Fact]
    public void Of_Segments_ShareTheirRowAndAreNamedWhereThatFits()
    {
        var click = Bar("click", 0, 400) with { Segments = [Bar("queued", 0, 390), Bar("query", 390, 400)] };
        var diagram = DurationBars.Of("Calls", click);
        var svg = new SvgLayout(diagram);

        Assert.Equal([(0, 400), (0, 390), (390, 400)], ReadBars(diagram));
        Assert.Equal(svg["click"].Baseline, svg["queued"].Baseline, tolerance: 1);
        Assert.DoesNotContain("query", svg.Prose);
        Assert.Contains("query (10 ms)", diagram.AltText);
    }

    [Fact]
    public void Of_NestedBars_AreIndentedByDepth()
    {
        int[] depths = [0, 1, 2, 1];
        var svg = new SvgLayout(
            DurationBars.Of("Trace", depths.Select((depth, i) => Bar($"span {i}", 0, 9) with { Depth = depth })));

        Assert.True(svg["span 0"].Left < svg["span 1"].Left && svg["span 1"].Left < svg["span 2"].Left);
        Assert.Equal(svg["span 1"].Left, svg["span 3"].Left);
    }

    [Theory]
    [InlineData("", 2)]
    [InlineData("second", 1)]
    public void Of_Deadline_CrossesItsGroupsButNoText(string group, int lineCount)
    {
        var diagram = DurationBars.Of(
            "Calls", Bar("a", 0, 400, "first"), Bar("b", 90, 130, "second"), Deadline(100, group));
        var svg = new SvgLayout(diagram);

        var lines = XElement.Parse(diagram.Svg).Elements().Where(line => (string?)line.Attribute("stroke-width") == "2")
            .Select(line => XmlConvert.ToDouble(line.Attribute("d")!.Value.Split(' ')[0][1..])).ToList();
        Assert.Equal(Enumerable.Repeat(100, lineCount), lines.Select(x => ReadMs(svg, x)));
        Assert.True(svg["40 ms"].Left > lines[0]);
        Assert.Single(svg.Texts, text => text.Value == "timeout at 100 ms");
    }

    [Fact]
    public void Of_BarBeyondUntil_StretchesTheScaleUnlessThereIsADeadline()
    {
        static double Tick(params DurationBar[] bars) =>
            new SvgLayout(DurationBars.Of("Calls", 320.Milliseconds, bars))["200 ms"].Left;

        Assert.True(Tick(Bar("a", 0, 900)) < Tick(Bar("a", 0, 90)));
        Assert.Equal(Tick(Bar("a", 0, 90), Deadline(300)), Tick(Bar("a", 0, 900), Deadline(300)));
    }

    [Fact]
    public void Of_TwentyRows_LeaveRoomForControls()
    {
        var bars = Enumerable.Range(0, 20).Select(i => Bar("customer", 0, i, $"group {i / 10}"));

        Assert.InRange(new SvgLayout(DurationBars.Of("Rush", bars)).Height, 0, 480);
    }

    [Fact]
    public void Of_RandomBars_StayLegible()
    {
        for (var seed = 0; seed < Sweep.Of(200); seed++)
        {
            var random = new Random(seed);
            var (unitMs, offset) = (Math.Pow(10, random.Next(-3, 8)), random.Next(-1, 2) * 500);
            string Text() => new('x', random.Next(50));
            DurationBar Row(int from, int length) => Bar(Text(), from * unitMs, (from + length) * unitMs) with
            {
                Note = Text(),
                Depth = random.Next(12),
                Segments = random.Next(3) > 0 ? [] : [Bar(Text(), from * unitMs, (from + (length / 2)) * unitMs)],
            };
            var bars = Enumerable.Range(0, random.Next(1, 30)).Select(i =>
                Row(offset + random.Next(50), random.Next(200)) with { IsDeadline = i % 9 == 8 });

            var diagram = seed % 2 == 0 ? DurationBars.Of("t", bars) : DurationBars.Of("t", TimeSpan.Zero, bars);
            new SvgLayout(diagram).AssertLegible($"seed {seed}");
        }
    }

    [Fact]
    public void Of_ManyBarsWithLongTexts_StaysLegible()
    {
        var text = string.Concat(Enumerable.Repeat("<b>long ", 50));
        var bars = Enumerable.Range(0, 30).Select(i => new DurationBar($"{i / 3} {text}", text, i.Seconds, text));

        new SvgLayout(DurationBars.Of(text, bars)).AssertLegible("long texts");
    }

    [Fact]
    public void Of_WhatCannotBeDrawn_SaysWhy()
    {
        static void AssertRejects(string reason, params DurationBar[] bars) =>
            Assert.Contains(reason, Assert.Throws<ArgumentException>(() => DurationBars.Of("Calls", bars)).Message);

        AssertRejects("1 to 30");
        AssertRejects("isn't a deadline", Deadline(5));
        AssertRejects("ends before", Bar("a", 2, 1));
        AssertRejects("depth of -1", Bar("a", 0, 9) with { Depth = -1 });
        AssertRejects("'typo'", Bar("a", 0, 9), Deadline(5, "typo"));
        AssertRejects("segment 'b'", Bar("a", 0, 9) with { Segments = [Bar("b", 0, 10)] });
        AssertRejects("segment 'c'", Bar("a", 0, 9) with { Segments = [Bar("b", 0, 5), Bar("c", 4, 9)] });
    }

    private static DurationBar Bar(string name, double fromMs, double toMs, string group = "") =>
        new(group, name, TimeSpan.FromMilliseconds(toMs)) { From = TimeSpan.FromMilliseconds(fromMs) };

    private static DurationBar Deadline(int ms, string group = "") =>
        new(group, "timeout", ms.Milliseconds) { IsDeadline = true };

    private static IEnumerable<(int FromMs, int ToMs)> ReadBars(Diagram diagram) =>
        from shape in XElement.Parse(diagram.Svg).Elements()
        where shape.Name.LocalName == "rect" && shape.Attribute("stroke") is not null
        let left = (double)shape.Attribute("x")!
        select (ReadMs(new(diagram), left), ReadMs(new(diagram), left + (double)shape.Attribute("width")!));

    private static int ReadMs(SvgLayout svg, double x)
    {
        double Tick(string time) =>
            svg.Texts.Where(text => text.Value == time).Select(text => text.Left + (text.Width / 2)).Last();
        return (int)Math.Round(200 * (x - Tick("0 ms")) / (Tick("200 ms") - Tick("0 ms")));
    }
}
