using System.Text.RegularExpressions;
using Fundamentals.Faults;
using Fundamentals.Networking;
using Fundamentals.Simulator;
using Fundamentals.Tracing;
using static Fundamentals.Charts.Tests.Diagrams.Runs;

namespace Fundamentals.Charts.Tests.Diagrams;

/// <summary>A fault that mattered is drawn and named, whatever story is told.</summary>
public sealed partial class FaultNamingTests
{
    private static readonly Story Saved = new Story("*").Then("left holds tea", "The write is stored.");

    public static TheoryData<string, string> Faults => new()
    {
        { "loss", "from left to right is lost" },
        { "duplicate", "from ann to left arrives twice" },
        { "restart", "state intact" },
        { "wipe", "loses its memory" },
        { "one way", "(from left to right|left → right)" },
    };

    [Theory]
    [MemberData(nameof(Faults))]
    public void Fault_IsNamedWithOrWithoutAStory(string fault, string pattern)
    {
        var sim = Run(sim => Inject(sim, fault));
        Diagram[] diagrams =
        [
            Lifelines.Of(sim),
            Lifelines.Of(sim, new() { Stories = [Saved], MaxSentences = 1 }),
            Lifelines.Of(sim.Trace.Only(TraceKind.Note), "Only the results"),
            Storyboard.Of(sim.Trace, "A write"),
            Storyboard.WithStories(sim.Trace, "A write", [Saved]),
            CausalityDiagram.Of("A write", [new("left", "write", 30.Milliseconds)], sim.Trace),
        ];

        Assert.All(diagrams, diagram => Assert.Matches(pattern, new SvgLayout(diagram).Prose));
    }

    [Fact]
    public void Pause_ThatMakesSeveralResponsesLate_CountsThemOnceAndCallsNoneLost()
    {
        var sim = TwoReplicas();
        sim.Faults.Pause("left");
        sim.At(1.Seconds, sim.Faults.EndAll);
        sim.AddClient("ann", after: 0.Seconds, async ann =>
        {
            for (var i = 0; i < 3; i++)
                await Task.WhenAny(ann.Call("left", new Write("tea"), 100.Milliseconds));
            return "gives up";
        });
        sim.RunUntilIdle();

        var diagram = Lifelines.Of(sim);

        var counted = Assert.Single(new SvgLayout(diagram).Texts, text => text.Value.Contains("(too late)"));
        Assert.Single(counted.Value, '×');
        Assert.DoesNotContain("×2", new SvgLayout(diagram).Prose);
        Assert.DoesNotContain("is lost", diagram.AltText);
    }

    [Fact]
    public void Loss_ThatTheStoryQuotes_GetsNoSecondSentence()
    {
        var story = new Story("*").Then("left → right: * (lost)", "The copy is dropped.");

        var diagram = Lifelines.Of(Run(sim => Inject(sim, "loss")), new() { Stories = [story] });

        Assert.DoesNotContain("is lost", diagram.AltText);
    }

    [Fact]
    public void Restart_OfANodeThatDescribesNoState_ClaimsNothingAboutItsMemory()
    {
        var sim = new Simulation(seed: 1);
        sim.AddNode("left", new Store("right", role: null));
        sim.At(5.Milliseconds, () => sim.Faults.Restart("left"));
        sim.RunUntilIdle();

        Assert.Contains("and restarts.", Lifelines.Of(sim).AltText);
    }

    [Fact]
    public void Restart_ThatEmptiesANode_IsNotToldAsARemoval()
    {
        var sim = Run(sim => sim.At(100.Milliseconds, () => sim.Faults.Restart("right", loseMemory: true)));

        Assert.Contains("right restarts empty", new SvgLayout(Lifelines.Of(sim)).Prose);
    }

    [Fact]
    public void Duplicate_HasAnArrowOfItsOwn()
    {
        var svg = new SvgLayout(Lifelines.Of(Run(sim => Inject(sim, "duplicate"))));

        var arrows = svg.Lines(LayoutTests.Thin, LayoutTests.Bold);
        var start = arrows.Min(arrow => arrow.X1);
        var ends = arrows.Where(arrow => arrow.X1 == start).Select(arrow => arrow.X2).ToList();
        Assert.True(ends.Max() - ends.Min() > 10);
    }

    [Fact]
    public void EachKindOfFault_HasItsOwnMark()
    {
        Fault[] faults =
        [
            Fault.Partition(["left"], ["right"]), Fault.PartitionOneWay(["left"], ["right"]),
            Fault.PartitionOneWay(["right"], ["left"]), Fault.Hold(["left"], ["right"]), Fault.Slow("right", 2),
            Fault.Skew("right", 1.Seconds), Fault.Pause("right"), Fault.Crash("right"),
        ];

        var marks = faults.Select(fault => Run(sim => sim.At(1.Milliseconds, () => sim.Faults.Begin(fault))))
            .Select(sim => Mark().Match(Lifelines.Of(sim).Svg));

        Assert.Equal(faults.Length, marks.Where(mark => mark.Success).DistinctBy(mark => mark.Groups["tile"].Value).Count());
    }

    [Fact]
    public void HeldMessage_WaitsInTheHoldInsteadOfCrossingIt()
    {
        var sim = Run(sim => sim.At(200.Milliseconds, sim.Faults.Hold("left", "right").Dispose));

        var lines = new SvgLayout(Lifelines.Of(sim)).Lines(LayoutTests.Thin, LayoutTests.Bold);

        Assert.Contains(lines, line => line.Y1 == line.Y2 && line.X2 > line.X1);
    }

    [Theory]
    [InlineData(null, 2)]
    [InlineData("left", 0)]
    public void Isolation_HasAGapForEachMessageOfAClientWithoutAHome(string? home, int gaps)
    {
        var sim = TwoReplicas();
        sim.Faults.Isolate("right");
        _ = home is null ? sim.AddClient("ann", TimeSpan.Zero, Visit) : sim.AddClient("ann", home, TimeSpan.Zero, Visit);
        sim.RunUntilIdle();

        var diagram = Lifelines.Of(sim, new() { Order = ["ann"] });

        Assert.Equal(gaps, diagram.Svg.Split("width=\"24\" height=\"18\"").Length - 1);
        Assert.Equal(gaps > 0, diagram.AltText.Contains("but not from ann", StringComparison.Ordinal));

        static async Task<string> Visit(Client ann) =>
            $"{await ann.Call("left", new Write("tea"))} {await ann.Call("right", new Read())}";
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void PassingVerdict_NamesAClientThatGetsNoAnswer(bool isDown)
    {
        var sim = Run(sim => sim.Faults.Crash(isDown ? "left" : "right"));
        sim.Never("the write is lost", () => false);

        Assert.Equal(isDown, Lifelines.Of(sim).AltText.Contains("holds, but ann", StringComparison.Ordinal));
    }

    [Fact]
    public void Storyboard_StripesAValueOnlyWhileItIsOutOfDate()
    {
        var sim = Run(sim => sim.At(200.Milliseconds, sim.Faults.Hold("left", "right").Dispose));

        Assert.Equal([1, 0], ((int[])[100, 300]).Select(ms =>
            new SvgLayout(Storyboard.Of(sim.Trace, "A write", (ms.Milliseconds, "Now"))).StripedCount));
    }

    [GeneratedRegex("""d="M\d+ \d+(?<tile>[hmq][^"]{2,7})[^"]*" fill="none" stroke""", RegexOptions.None, 1000)]
    private static partial Regex Mark();

    private static void Inject(Simulation sim, string fault)
    {
        if (fault is "loss")
            sim.Network.Install(message => message.Body is Copy ? DeliveryDecision.Drop("lost") : null);
        else if (fault is "duplicate")
            sim.Network.Install(message => message.Body is Write ? DeliveryDecision.Duplicate() : null);
        else if (fault is "one way")
            sim.Faults.PartitionOneWay("left", "right");
        else
            sim.At(5.Milliseconds, () => sim.Faults.Restart("right", loseMemory: fault is "wipe"));
    }

    private static Simulation Run(Action<Simulation> addFaults)
    {
        var sim = new Simulation(seed: 1, 10.Milliseconds, timeout: 300.Milliseconds);
        sim.AddNode("left", () => new Store("right", role: null));
        sim.AddNode("right", () => new Store("left", role: null));
        sim.AddClient("ann", 20.Milliseconds, async ann => $"gets {await ann.Call("left", new Write("tea"))}");
        addFaults(sim);
        sim.RunUntilIdle();
        return sim;
    }
}
