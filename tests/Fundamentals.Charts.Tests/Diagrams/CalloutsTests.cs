using System.Xml.Linq;
using Fundamentals.Faults;
using Fundamentals.Replication;
using Fundamentals.Simulator;
using Fundamentals.Tracing;
using static Fundamentals.Charts.Tests.Diagrams.Runs;

namespace Fundamentals.Charts.Tests.Diagrams;

/// <summary>The sentences of a lifelines diagram, the part of the run that they cover, and their steps.</summary>
public sealed class CalloutsTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Explain_AnEvent_GetsItsSentenceOnlyIfItHappens(bool isPartitioned)
    {
        var options = new LifelineOptions
        {
            Explain = happened => happened is { Kind: TraceKind.Drop, Message.Body: Runs.Copy } ? "Nothing <resends> it."
                : happened.Kind == TraceKind.Fault ? "A switch fails." : null,
            ExplainHarm = happened => happened is { Kind: TraceKind.Note, Detail: "sees old" } ? "Ann pays twice." : null,
        };

        var diagram = Lifelines.Of(WriteTwiceAndRead(isPartitioned).Trace, "A read", options);

        Assert.Equal(
            isPartitioned ? ["A switch fails.", "Nothing <resends> it.", "Ann pays twice."] : [], Says(diagram, "sentence"));
        Assert.Equal(isPartitioned ? ["Ann pays twice."] : [], Says(diagram, "sentence", onlyHarm: true));
    }

    [Fact]
    public void Verdict_IsRedForAConflictOrIfTheAuthorSaysSo_ButNotForAReplicaThatIsOnlyBehind()
    {
        var behind = WriteTwiceAndRead(isPartitioned: true).Trace;
        var conflict = TwoReplicas();
        conflict.Faults.Isolate("left");
        conflict.AddClient("ann", ann => ann.Call("left", new Write("apples")));
        conflict.AddClient("bob", bob => bob.Call("right", new Write("pears")));
        conflict.RunUntilIdle();

        Assert.Single(Says(Lifelines.Of(behind, "Behind"), "key"), text => text.Contains("but right holds", StringComparison.Ordinal));
        Assert.Empty(Says(Lifelines.Of(behind, "Behind"), "verdict", onlyHarm: true));
        Assert.Single(Says(Lifelines.Of(conflict.Trace, "Conflict"), "verdict", onlyHarm: true));
        Assert.Equal(
            ["Lost."], Says(Lifelines.Of(behind, "Behind", new() { Verdict = "Lost.", IsFailure = true }), "verdict", onlyHarm: true));
    }

    [Fact]
    public void StaleResponse_FromOneOfSeveralReplicasAskedAtOnce_IsNotHarm()
    {
        var sim = WriteTwiceAndRead(isPartitioned: true);
        var alone = Lifelines.Of(sim.Trace, "One replica");
        var start = sim.Now + 1.Milliseconds;
        sim.RunUntil(start);
        sim.AddClient("bob", bob => Task.WhenAll(bob.Call("left", new Read()), bob.Call("right", new Read())));
        sim.Run();

        var both = Lifelines.Of(sim.Trace.Since(start), "Both replicas");

        Assert.Single(Says(alone, "sentence", onlyHarm: true));
        Assert.Contains("right gives bob “old”, which is out of date.", Says(both, "sentence"));
        Assert.Empty(Says(both, "sentence", onlyHarm: true));
    }

    [Fact]
    public void Window_OfALongRunOnManyNodes_IncludesItsOnlyFault()
    {
        for (var seed = 1UL; seed <= (ulong)Sweep.Of(20); seed++)
        {
            var sim = new Simulation(seed);
            sim.RecordState();
            string[] names = [.. Enumerable.Range(1, seed % 2 == 0 ? 25 : 3).Select(number => $"n{number}")];
            var store = new ReplicatedStore(sim, names, peers => new QuorumReplica(peers, new() { WriteQuorum = 3 }));
            new Workload { Clients = 2, RequestInterval = 50.Milliseconds, Until = 5.Seconds }.AddClientsTo(store);
            sim.At((2000 + sim.Random("test").Next(2000)).Milliseconds, () => sim.Faults.Slow(names[^1], 2));
            sim.RunFor(5.Seconds);

            var diagram = Lifelines.Of(sim.Trace, "A long run");

            Assert.Contains($"Messages to and from {names[^1]} take 2 times as long.", Says(diagram, "sentence"));
            Assert.Contains($"{names[^1]} holds", diagram.AltText);
            Assert.Contains($"{names[^1]}: ", Storyboard.Of(sim.Trace, "The end", (sim.Now, "End")).AltText);
        }
    }

    [Fact]
    public void Labels_OfCollectionsLongValuesAndLongTimes_AreReadable()
    {
        const string order = "order 10042 of ann, in euros, to be sent by post, is";
        var sim = TwoReplicas();
        sim.AddClient("ann", async ann =>
        {
            await ann.Call("left", new Write($"{order} pending"));
            await ann.Delay(250.Hours);
            await ann.Call("left", new Write($"{order} shipped"));
            ann.Send("left", new Ship(["tea", "pen"]));
        });
        sim.RunUntilIdle();

        var text = Lifelines.Of(sim.Trace, "An order").AltText;

        Assert.Matches("replaces “[^”]*pending” with “[^”]*shipped”", text);
        Assert.Contains("10 days 10 h ann → left: Ship([tea, pen])", text);
    }

    [Fact]
    public void Steps_OfRandomRuns_CoverEveryNumberedSentenceInsideTheImage()
    {
        for (var seed = 1UL; seed <= (ulong)Sweep.Of(100); seed++)
        {
            var diagram = Lifelines.Of(Runs.Random(seed).Trace, "A run");

            var (svg, steps) = (new SvgLayout(diagram), Markers(diagram, "step").ToList());
            Assert.Equal(
                Markers(diagram, "sentence").Select(sentence => (int)sentence.Attribute("number")!),
                steps.Select(step => (int?)step.Attribute("number")).OfType<int>().Order());
            Assert.All(
                steps.Select(step => step.Attribute("mark")!.Value.Split(' ').Select(int.Parse).ToList()),
                mark => Assert.True(mark[0] >= 0 && mark[1] >= 0
                    && mark[0] + mark[2] <= svg.Width && mark[1] + mark[3] <= svg.Height));
        }
    }

    [Fact]
    public void Storyboard_OfOneBrokenLink_NamesItInsteadOfDrawingAWall()
    {
        Assert.Contains("a cut off from b", Draw(Fault.Partition(["a"], ["b"])));
        Assert.DoesNotContain("cut off", Draw(Fault.Partition(["a"], ["b", "c"])));

        static string Draw(Fault fault)
        {
            var sim = new Simulation(seed: 1);
            sim.RecordState();
            sim.AddNodes(["a", "b", "c"], peers => new AvailableReplica(peers));
            new FaultSchedule(new ScheduledFault(fault, TimeSpan.Zero)).Install(sim);
            sim.RunFor(1.Seconds);
            return new SvgLayout(Storyboard.Of(sim.Trace, "A cut", (sim.Now, "Cut"))).Prose;
        }
    }

    [Fact]
    public void Lifelines_OfAnExploredFailure_TellWhatEachMessageChanged()
    {
        var failure = Explorer.Explore(world =>
        {
            var nodes = world.AddNodes(["left", "right"], peers => new Runs.Store(peers[0], role: null));
            world.Send("ann", "left", new Write("tea"));
            world.Send("bob", "right", new Write("coffee"));
            world.AtEnd("the replicas agree", () => nodes[0].DescribeState() == nodes[1].DescribeState());
        }).Failure!;

        var text = Lifelines.Of(failure.Trace, "A race").AltText;

        Assert.Contains("left receives Copy from right and replaces “tea” with “coffee”", text);
        Assert.Contains("Violated: the replicas agree.", text);
    }

    private static IEnumerable<XElement> Markers(Diagram diagram, string kind) =>
        XElement.Parse(diagram.Svg).Descendants().Where(element => element.Name.LocalName == kind);

    private static List<string> Says(Diagram diagram, string kind, bool onlyHarm = false) =>
    [
        .. Markers(diagram, kind).Where(marker => !onlyHarm || marker.Attribute("harm") is not null)
            .Select(marker => marker.Attribute("says")!.Value),
    ];

    private static Simulation WriteTwiceAndRead(bool isPartitioned)
    {
        var sim = TwoReplicas();
        sim.AddClient("ann", async ann =>
        {
            await ann.Call("left", new Write("old"));
            if (isPartitioned)
                sim.Faults.Partition("left", "right");
            await ann.Call("left", new Write("new"));
            ann.Note($"sees {await ann.Call("right", new Read())}");
        });
        sim.Run();
        return sim;
    }

    private sealed record Ship(string[] Items);
}
