using Fundamentals.Faults;
using Fundamentals.Networking;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Charts.Tests.Diagrams;

/// <summary>The picture of a broken run that its author staged.</summary>
public sealed class StagedFailureTests
{
    private const string SecondCharge = "bank handles shop's “charge”, and answers “receipt 2”.";

    [Fact]
    public void Of_ABrokenRun_SaysWhatTheSearchSays()
    {
        var token = TestContext.Current.CancellationToken;
        var search = FaultSearch.Run(BuggyDesigns.DoubleCharge, cancellationToken: token);

        Assert.Equal(Lifelines.Of(search).AltText, Lifelines.Of(LoseTheReceipt()).AltText);
    }

    [Fact]
    public void Of_ABrokenRun_SettlesItsWarning()
    {
        var sim = LoseTheReceipt();
        Assert.Single(sim.Warnings);

        _ = Lifelines.Of(sim.Trace, "The run").AltText;

        Assert.Empty(sim.Warnings);
    }

    [Fact]
    public void Of_ABrokenRunWithOptions_FollowsThemAndExplainsTheHarm()
    {
        var diagram = Lifelines.Of(LoseTheReceipt(), new() { Order = ["bank", "Ann"], Verdict = "Refund her." });

        Assert.Matches("(?s)of bank, Ann and shop.*is lost.*Refund her", diagram.AltText);
        Assert.Equal([SecondCharge], new SvgLayout(diagram).RedSentences);
    }

    [Fact]
    public void Of_APartOfABrokenRun_MarksTheHarmOnlyIfItIsInThatPart()
    {
        var trace = LoseTheReceipt().Trace;

        Assert.Equal([SecondCharge], new SvgLayout(Lifelines.Of(trace.Among("shop", "bank"), "Calls")).RedSentences);
        Assert.Empty(new SvgLayout(Lifelines.Of(trace.Until(100.Milliseconds), "The start")).RedSentences);
    }

    [Fact]
    public void Of_APausedNode_KeepsItsLastStepAmongManyLikeIt()
    {
        var sim = new Simulation(seed: 1, latency: 10.Milliseconds, timeout: 1.Seconds);
        var (sent, received) = (0, 0);
        sim.AddService("broker", broker => broker.Map((int number) => { received = number; }));
        sim.AddService("worker", worker => worker.Every(1.Seconds, () => worker.Call("broker", ++sent)));
        sim.At(15_005.Milliseconds, () => sim.Faults.Pause("worker"));
        sim.Eventually("the broker has every job", () => received == 30);
        sim.RunFor(30.Seconds);

        Assert.Contains("worker → broker: 15", Lifelines.Of(sim).AltText);
    }

    [Fact]
    public void Of_ALossThatNoScheduleHas_NamesItAsAFault()
    {
        var receipts = 0;
        var sim = Run(sim => sim.Network.Install(message =>
            message.From == "bank" && ++receipts == 1 ? DeliveryDecision.Drop() : null));

        var text = Lifelines.Of(sim).AltText;

        Assert.Contains("Fault: “receipt 1” from bank to shop is lost.", text);
        Assert.DoesNotContain("without any fault", text);
    }

    [Fact]
    public void Of_APartitionIntoTwoGroups_KeepsEachSideTogether()
    {
        var sim = new Simulation(seed: 1);
        string[] nodes = ["a", "b", "c", "d"];
        foreach (var (node, next) in nodes.Zip([.. nodes[1..], nodes[0]]))
        {
            sim.AddService(node, app =>
            {
                app.Map("beat", () => { });
                app.Every(1.Seconds, () => app.Send(next, "beat"));
            });
        }

        sim.Faults.Partition(["a", "c"], ["b", "d"]);
        sim.Eventually("a node leads", () => false);
        sim.RunFor(1500.Milliseconds);

        var text = Lifelines.Of(sim).AltText;

        Assert.Contains("A partition separates a and c from b and d", text);
        Assert.Matches("Lifelines of ([ac], [ac]|[bd], [bd]),", text);
    }

    private static Simulation LoseTheReceipt() =>
        Run(sim => new FaultSchedule(new ScheduledFault(Fault.LoseMessage("bank", "shop"), default)).Install(sim));

    private static Simulation Run(Action<Simulation> addFault)
    {
        var sim = new Simulation(seed: 1);
        sim.At(TimeSpan.Zero, () => addFault(sim));
        BuggyDesigns.DoubleCharge(sim);
        return sim;
    }
}
