using Fundamentals.Histories;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Tests.Diagrams;

/// <summary>Where a lifelines diagram puts its text, and how it draws a message's fate.</summary>
public sealed class LayoutTests
{
    internal const string Thin = "1.1";
    internal const string Bold = "2.6";

    private const string Crossbar = "5";

    [Fact]
    public void Verdict_IsUnderTheTitle_AndASentenceIsBesideItsEvent()
    {
        var options = new LifelineOptions { Verdict = "Safe.", Explain = e => e.Message?.Body is 33 ? "Old." : null };

        var svg = new SvgLayout(Lifelines.Of(Call(34, 33).Trace, "Tokens", options));

        Assert.InRange(svg["Safe."].Top, svg["Tokens"].Bottom, svg["ann"].Top);
        var arrow = Assert.Single(svg.Lines(Bold));
        Assert.InRange(svg["Old."].Left, arrow.X1 - 50, arrow.X2 + 50);
        Assert.InRange(svg["Old."].Top, arrow.Y1, svg["time in ms"].Top);
    }

    [Theory]
    [InlineData(null, 3)]
    [InlineData(0, 0)]
    public void MaxSentences_LimitsThePictureButNotTheTextAlternative(int? max, int shown)
    {
        var diagram = Lifelines.Of(Call(31, 32, 33, 34, 35).Trace, "Tokens", new() { MaxSentences = max });

        Assert.Equal(shown, new SvgLayout(diagram).Prose.Split("replaces").Length - 1);
        Assert.Equal(5, diagram.AltText.Split("replaces").Length - 1);
        Assert.Throws<ArgumentException>(() => Lifelines.Of(Call().Trace, "Tokens", new() { MaxSentences = -1 }));
    }

    [Fact]
    public void Sentences_BeyondThree_AreListedUnderThePicture()
    {
        int[] tokens = [31, 32, 33, 34, 35];
        var options = new LifelineOptions { Explain = e => e.Message?.Body is int token ? $"T{token}." : null };

        var svg = new SvgLayout(Lifelines.Of(Call(tokens).Trace, "Tokens", options));

        Assert.Equal([31, 32], tokens.Where(token => svg[$"T{token}."].Top > svg["time in ms"].Top));
    }

    [Fact]
    public void IgnoredMessage_EndsInACrossbar_ButIsNotCalledRefused()
    {
        var options = new LifelineOptions { Ignored = e => e.Message!.Body is 33 ? "old" : null };

        var svg = new SvgLayout(Lifelines.Of(Call(34, 33).Trace, "Tokens", options));

        Assert.Single(svg.Lines(Crossbar));
        Assert.Contains("ignored: old", svg.Prose);
        Assert.DoesNotContain("refuses", svg.Prose);
    }

    [Fact]
    public void RefusedRequest_EndsInACrossbarOnTheNode_WithItsReason()
    {
        var options = new LifelineOptions { Refused = e => e.Message!.Body is 33 ? "33 < 34" : null };

        var svg = new SvgLayout(Lifelines.Of(Call(34, 33).Trace, "Tokens", options));

        Assert.InRange(svg["row 34"].Top - Assert.Single(svg.Lines(Crossbar)).Y1, 0, 10);
        Assert.Contains("refused: 33 < 34", svg.Prose);
        Assert.Single(new SvgLayout(Lifelines.Of(Call(34, 33).Trace, "Tokens")).Lines(Crossbar));
        Assert.Empty(new SvgLayout(Lifelines.Of(Call(33, 34).Trace, "Tokens")).Lines(Crossbar));
    }

    [Fact]
    public void Axis_SaysNotToScale_OnlyIfItIsUneven()
    {
        var even = Call(34);
        var uneven = Call(34);
        uneven.AddClient("bob", 50.Milliseconds, async bob => $"is {await bob.Call("db", 35)}");
        uneven.RunUntilIdle();

        Assert.DoesNotContain("not to scale", new SvgLayout(Lifelines.Of(even.Trace, "Tokens")).Prose);
        Assert.Contains("not to scale", new SvgLayout(Lifelines.Of(uneven.Trace, "Tokens")).Prose);
    }

    [Fact]
    public void Axis_ThatIsNotToScale_MarksOnlyItsEndsAndWhatTheStoryTells()
    {
        var sim = Call(34);
        sim.AddClient("bob", 50.Milliseconds, async bob => $"is {await bob.Call("db", 35)}");
        sim.RunUntilIdle();
        var options = new LifelineOptions { MaxSentences = 0 };

        var svg = new SvgLayout(Lifelines.Of(sim.Trace, "Tokens", options));

        var ticks = svg.Texts.Where(text => text.Baseline == svg["(not to scale)"].Baseline).Skip(1);
        Assert.Equal(["0", $"{sim.Now.TotalMilliseconds}"], ticks.Select(tick => tick.Value));
    }

    [Theory]
    [InlineData(true, "(too late)")]
    [InlineData(false, "(lost)")]
    public void Response_ThatIsLate_IsDashedUnlikeALostOne(bool isLate, string label)
    {
        var sim = Call();
        sim.AddClient("bob", bob => Assert.ThrowsAsync<TimeoutException>(() => bob.Call("db", 34, 1.5.Milliseconds)));
        if (!isLate)
            sim.Faults.PartitionOneWay(["db"], ["bob"]);
        sim.RunUntilIdle();

        var svg = new SvgLayout(Lifelines.Of(sim.Trace, "A timeout"));

        Assert.Contains(label, svg.Prose);
        Assert.Equal(isLate, svg.Lines(Bold).Exists(line => line.IsDashed));
    }

    [Fact]
    public void Variable_HasItsOwnBarUnderTheValue()
    {
        var diagram = Lifelines.Of(Call(34).Trace, "Tokens");

        var svg = new SvgLayout(diagram);
        Assert.Equal(svg["row 34"].Left, svg["highest: 34"].Left);
        Assert.InRange(svg["highest: 34"].Top - svg["row 34"].Bottom, 0, 12);
        Assert.Contains("highest: 34 from 1 ms", diagram.AltText);
    }

    private static Simulation Call(params int[] tokens)
    {
        var sim = new Simulation(seed: 1);
        sim.RecordState();
        sim.AddNode("db", new FencedRow());
        sim.AddClient("ann", async ann =>
        {
            foreach (var token in tokens)
                await ann.Call("db", token);
        });
        sim.RunUntilIdle();
        return sim;
    }

    private sealed class FencedRow : IStateMachine, IHasState
    {
        private int _highest;

        public NodeState DescribeState() => new($"row {_highest}") { Variable = $"highest: {_highest}" };

        public void Receive(INode node, Message message)
        {
            _highest = Math.Max(_highest, (int)message.Body);
            node.Reply(message, (int)message.Body < _highest ? new Refusal("old token", HadNoEffect: true) : "saved");
        }
    }
}
