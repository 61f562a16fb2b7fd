using System.Globalization;
using Fundamentals.Simulator;
using Fundamentals.Tracing;
using static Fundamentals.Charts.Tests.Diagrams.Runs;

namespace Fundamentals.Charts.Tests.Diagrams;

public sealed class LifelinesTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Of_AReadAfterAWrite_CallsItOutOfDateOnlyIfItIs(bool partitioned)
    {
        var sim = TwoReplicas();
        sim.AddClient("ann", async ann =>
        {
            await ann.Call("left", new Write("old"));
            if (partitioned)
                sim.Faults.Partition("left", "right");
            await ann.Call("left", new Write("new"));
            await ann.Call("right", new Read());
        });
        sim.Run();

        var prose = new SvgLayout(Lifelines.Of(sim.Trace, "A read")).Prose;

        string[] claims =
            ["left cut off from right", "never reaches right", "“old”, which is out of date", "but right holds"];
        Assert.Equal(partitioned ? claims : [], claims.Where(prose.Contains));
    }

    [Fact]
    public void Of_OrderAndColorsAreChosen_UsesThem()
    {
        const string green = "#ccecdf";
        var sim = TwoReplicas();
        sim.AddClient("ann", ann => ann.Call("left", new Write("apples")));
        sim.RunUntilIdle();

        var diagram = Lifelines.Of(sim.Trace, "A write", new() { Order = ["right", "left"], ColorOf = _ => 2 });

        var svg = new SvgLayout(diagram);
        Assert.True(svg["right"].Top < svg["left"].Top && svg["left"].Top < svg["ann"].Top);
        Assert.Contains(green, diagram.Svg);
        Assert.Contains(green, Storyboard.Of(sim.Trace, "A write", _ => 2, (sim.Now, "End")).Svg);
        Assert.DoesNotContain(green, Lifelines.Of(sim.Trace, "A write").Svg);
    }

    [Fact]
    public void Of_NodeThatIsIdleInThisPart_HasALineOnlyIfOrderNamesIt()
    {
        var sim = TwoReplicas();
        sim.AddClient("ann", ann => ann.Call("left", new Read()));
        sim.RunUntilIdle();
        var part = sim.Trace.Among("ann", "left");

        Assert.DoesNotContain("right", Lifelines.Of(part, "A read").AltText);
        Assert.Contains("right holds", Lifelines.Of(part, "A read", new() { Order = ["right"] }).AltText);
    }

    [Fact]
    public void Of_TwoWritesThatCross_ShowsBothValuesOnEachLineAndNeitherAsOutOfDate()
    {
        var sim = TwoReplicas();
        sim.AddClient("ann", ann => ann.Call("left", new Write("apples")));
        sim.AddClient("bob", async bob =>
        {
            await bob.Delay(1.Milliseconds);
            await bob.Call("right", new Write("pears"));
        });
        sim.RunUntilIdle();

        var svg = new SvgLayout(Lifelines.Of(sim.Trace, "A race"));

        Assert.Equal(["empty", "apples", "pears"], ValuesOf("left"));
        Assert.Equal(["empty", "pears", "apples"], ValuesOf("right"));
        Assert.DoesNotMatch(@"(apples|pears) from \d+ ms \(out of date", Lifelines.Of(sim.Trace, "A race").AltText);
        Assert.True(svg["ann"].Top < svg["left"].Top && svg["right"].Top < svg["bob"].Top);

        IEnumerable<string> ValuesOf(string node) => svg.Texts
            .Where(text => Math.Abs(text.Baseline - svg[node].Baseline) < 2
                && text.Value != node && text.Value != "out of date")
            .OrderBy(text => text.Left).Select(text => text.Value);
    }

    [Fact]
    public void Of_AValueThatComesBack_IsNotOutOfDate()
    {
        var sim = TwoReplicas();
        sim.AddClient("ann", async ann =>
        {
            foreach (var value in (string[])["red", "green", "blue", "red"])
                await ann.Call("left", new Write(value));
            await ann.Call("left", new Read());
        });
        sim.Run();

        Assert.DoesNotContain("“red”, which is", Lifelines.Of(sim.Trace, "Colors").AltText);
    }

    [Fact]
    public void Of_LongValuesThatDifferOnlyAtTheEnd_StillCountAsDifferent()
    {
        var sim = TwoReplicas();
        sim.Faults.Partition("left", "right");
        sim.AddClient("ann", ann => ann.Call("left", new Write(new string('x', 100) + "a")));
        sim.AddClient("bob", bob => bob.Call("right", new Write(new string('x', 100) + "b")));
        sim.Run();

        Assert.Contains("but right holds", Lifelines.Of(sim.Trace, "Long values").AltText);
    }

    [Fact]
    public void Of_ToScale_MakesDistanceProportionalToTime()
    {
        var sim = TwoReplicas();
        sim.AddClient("ann", async ann =>
        {
            await ann.Delay(100.Milliseconds);
            ann.Send("left", new Read());
            await ann.Delay(200.Milliseconds);
            ann.Send("left", new Read());
        });
        sim.RunUntilIdle();

        var svg = new SvgLayout(Lifelines.Of(sim.Trace, "Two reads", new() { ToScale = true }));

        Assert.Equal(3, (Center("300") - Center("0")) / (Center("100") - Center("0")), tolerance: 0.01);

        double Center(string tick) => svg[tick].Left + (svg[tick].Width / 2);
    }

    [Fact]
    public void Of_ChosenMessages_NumbersThoseAndFadesTheRoutineOnes()
    {
        var sim = TwoReplicas();
        sim.AddClient("ann", async ann =>
        {
            await ann.Call("left", new Write("apples"));
            await ann.Call("right", new Read());
        });
        sim.Run();
        var options = new LifelineOptions
        {
            Emphasize = message => message.Body is Read,
            Routine = message => message.Body is Copy or Read,
        };

        var diagram = Lifelines.Of(sim.Trace, "A read", options);

        var callout = Assert.Single(diagram.AltText.Split('\n'), line => line.StartsWith('('));
        Assert.Contains("right receives Read", callout);
        Assert.DoesNotContain("Copy", new SvgLayout(diagram).Prose);
    }

    [Fact]
    public void Of_APeriod_IsLabeledBetweenItsEnds()
    {
        var sim = TwoReplicas();
        sim.AddClient("ann", async ann =>
        {
            await ann.Call("left", new Read());
            await ann.Delay(500.Milliseconds);
            await ann.Call("left", new Read());
        });
        sim.Run();
        var lease = new LifelinePeriod("ann", 100.Milliseconds, 300.Milliseconds, "lease");

        var svg = new SvgLayout(Draw(lease));

        Assert.InRange(svg["lease"].Left, svg["100"].Left, svg["300"].Left);
        Assert.Contains("'anne'", Assert.Throws<ArgumentException>(() => Draw(lease with { Line = "anne" })).Message);
        Assert.Throws<ArgumentException>(() => Draw(lease with { To = 99.Milliseconds }));

        Diagram Draw(LifelinePeriod period) => Lifelines.Of(sim.Trace, "A lease", new() { Periods = [period] });
    }

    [Fact]
    public void Of_ALongRun_IsCutShortAndSaysSo()
    {
        var sim = TwoReplicas();
        sim.AddClient("ann", async ann =>
        {
            for (var i = 0; i < Sweep.Of(170_000); i++)
                await ann.Call("left", new Write($"{i}"));
        });
        sim.Run();

        var diagram = Lifelines.Of(sim.Trace, "Many writes");

        var svg = new SvgLayout(diagram);
        svg.AssertLegible("A long run");
        Assert.Matches(@"Not shown: [\d,]+ messages\. The run continues after", svg.Prose);
        Assert.InRange(diagram.Svg.Length, 1, 100_000);
    }

    [Fact]
    public void Of_RandomRuns_IsLegibleAndOnlyText()
    {
        for (var seed = 1UL; seed <= (ulong)Sweep.Of(600); seed++)
        {
            var whole = Runs.Random(seed).Trace;
            var trace = seed % 3 == 0 ? whole.Between(300.Milliseconds, 500.Milliseconds) : whole;

            var periods = trace.Nodes.SelectMany((node, i) => Enumerable.Range(0, (int)seed % 5).Select(n =>
                new LifelinePeriod(node, (n * i * 50).Milliseconds, ((n * i * 50) + 150).Milliseconds, $"<i>{node}")));
            var options = new LifelineOptions { ToScale = seed % 4 == 0, Periods = [.. periods] };

            var svg = new SvgLayout(Lifelines.Of(trace, $"<b>Seed {seed}</b>", options));

            svg.AssertLegible($"Seed {seed}");
            Assert.All(svg.Lines(LayoutTests.Thin, LayoutTests.Bold), arrow =>
                Assert.DoesNotContain(svg.Texts, arrow.Crosses));
            Assert.Empty(svg.ElementNames.Except(["style", "rect", "path", "text"]));
            if (ReferenceEquals(trace, whole) && trace.Nodes.Count > 10)
                Assert.Contains("trace.Among", svg.Prose);
        }
    }

    [Fact]
    public void Of_MoreLabelsThanFit_ListsTheRest()
    {
        var sim = TwoReplicas();
        sim.AddClient("ann", ann =>
        {
            for (var i = 0; i < 12; i++)
                ann.Note($"message-{i}");
            return Task.CompletedTask;
        });
        sim.RunUntilIdle();

        var prose = new SvgLayout(Lifelines.Of(sim.Trace, "A burst")).Prose;

        Assert.Contains("No room to label", prose);
        Assert.All(Enumerable.Range(0, 12), i => Assert.Contains($"message-{i}", prose));
    }

    [Fact]
    public void Of_TheSameSeedInAnotherCulture_GivesTheSameImage()
    {
        var expected = Lifelines.Of(Runs.Random(seed: 5).Trace, "A run").Svg;
        var culture = CultureInfo.CurrentCulture;
        CultureInfo.CurrentCulture = new CultureInfo("") { NumberFormat = { NumberDecimalSeparator = "," } };
        try
        {
            Assert.Equal(expected, Lifelines.Of(Runs.Random(seed: 5).Trace, "A run").Svg);
        }
        finally
        {
            CultureInfo.CurrentCulture = culture;
        }
    }

    [Fact]
    public void Of_AnEmptyRun_DrawsOnlyTheFrame() =>
        new SvgLayout(Lifelines.Of(new Simulation(seed: 1).Trace, "Nothing")).AssertLegible("An empty run");
}
