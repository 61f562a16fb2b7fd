using Fundamentals.Simulator;

namespace Fundamentals.Charts.Tests.Diagrams;

/// <summary>Which notes a diagram gives as the reasons for a result.</summary>
public sealed class DecisionTests
{
    [Fact]
    public void Lifelines_NumberTheFaultAndThenTheDecisions()
    {
        var diagram = Lifelines.Of(Run(sim => sim.Faults.Isolate("stock")));

        string[] decisions = ["shop: no cached price, so ask stock.", "shop: no response, so refuse."];
        Assert.Equal(["A partition cuts stock off from the other nodes.", .. decisions], Numbered(diagram));
        Assert.Single(new SvgLayout(diagram).Texts, text => text.Value.Contains("so refuse", StringComparison.Ordinal));
    }

    [Fact]
    public void Lifelines_OfAClientThatTimesOut_NumberWhatItsRequestLedTo() => Assert.Contains(
        "stock: 1 left, so reserve it.", Numbered(Lifelines.Of(Run(sim => sim.Faults.PartitionOneWay("shop", "Ann")))));

    [Fact]
    public void Lifelines_NumberAClientsDecisionButNotItsNarration()
    {
        var sim = new Simulation(seed: 1, 10.Milliseconds, timeout: 1.Seconds);
        sim.AddService("replica", app => app.Map<string, string>(_ => "v41"));
        sim.AddClient("Ann", TimeSpan.Zero, async app =>
        {
            app.Note("opens the page");
            app.Note($"{await app.Call("replica", "load")} is too old, so ask again");
            return $"sees {await app.Call("replica", "load")}";
        });
        sim.RunUntilIdle();

        Assert.Equal(["Ann: v41 is too old, so ask again."], Numbered(Lifelines.Of(sim)));
    }

    [Fact]
    public void StoryboardOfNotes_DrawsEachDifferentNoteOnce_AfterThoseOfNodesWithoutARow()
    {
        var sim = new Simulation(seed: 1, 10.Milliseconds, timeout: 1.Seconds);
        foreach (var name in (string[])["stock", "monitor"])
        {
            sim.AddService(name, app =>
            {
                app.Map<string>(app.Note);
                if (name == "stock")
                    app.Show(() => "1 left");
            });
        }

        (string To, string Note)[] notes =
            [("stock", "waits. It has 1 of 3"), ("stock", "waits. It has 1 of 3"), ("monitor", "gives up"), ("stock", "stops")];
        foreach (var (i, (to, note)) in notes.Index())
            sim.AddClient($"c{i}", i.Seconds, async app => $"{await app.Call(to, note)}");
        sim.RunUntilIdle();

        var panels = $"{Storyboard.OfNotes(sim.Trace, "Notes")}".Split('\n').Where(line => line.StartsWith('('));

        Assert.Equal(
            [
                "(1) stock waits, at 10 ms. stock: 1 left. It has 1 of 3.",
                "(2) stock stops, at 3,010 ms. stock: 1 left. monitor gives up. stock stops.",
            ],
            panels);
    }

    [Theory]
    [InlineData("crash", "stock, which is down")]
    [InlineData("pause", "stock is paused")]
    [InlineData("cut", "blocks stock's response")]
    public void StoryboardOfNotes_OfAnUnansweredCall_SaysWhyAndHeadsNoPanelWithTheResponse(string fault, string why)
    {
        var sim = new Simulation(seed: 1, 10.Milliseconds, timeout: 1.Seconds);
        sim.AddService("stock", app =>
        {
            app.Map((string order) => app.Note("confirms"));
            app.Show(() => "1 left");
        });
        sim.AddClient("Ann", 1.Seconds, async app => $"{await app.Call("stock", "order")}");
        _ = fault switch
        {
            "crash" => sim.Faults.Crash("stock"),
            "pause" => sim.Faults.Pause("stock"),
            _ => sim.Faults.PartitionOneWay("stock", "Ann"),
        };
        sim.At(3.Seconds, sim.Faults.EndAll);
        sim.RunUntilIdle();

        var text = $"{Storyboard.OfNotes(sim.Trace, "Notes")}";

        Assert.Contains(why, text, StringComparison.Ordinal);
        Assert.DoesNotContain(") stock confirms", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Storyboard_WithoutAStory_GivesTheSameReasons()
    {
        var text = Storyboard.Of(Run(sim => sim.Faults.Isolate("stock")).Trace, "An order").AltText;

        Assert.Matches("(?s)cuts stock off.*shop: no cached price.*shop: no response", text);
        Assert.DoesNotContain("flushes", text);
    }

    private static List<string> Numbered(Diagram diagram) =>
        [.. diagram.AltText.Split('\n').Where(line => line.StartsWith('(')).Select(line => line[4..])];

    // The shop also writes notes that have nothing to do with Ann's order.
    private static Simulation Run(Action<Simulation> addFaults)
    {
        var sim = new Simulation(seed: 1, 10.Milliseconds, timeout: 200.Milliseconds);
        sim.AddNode("shop", new Shop());
        sim.AddNode("stock", new Stock());
        sim.AddClient("Ann", "shop", 50.Milliseconds, async app => $"is {await app.Call("shop", "order")}");
        addFaults(sim);
        sim.RunUntilIdle();
        return sim;
    }

    private sealed class Shop : IStateMachine, IHasState
    {
        private Message? _order;

        public NodeState DescribeState() => new("open");

        public void Start(INode node)
        {
            node.SetTimer(20.Milliseconds, "flush");
            node.SetTimer(400.Milliseconds, "flush");
        }

        public void Receive(INode node, Message message)
        {
            _order = message;
            node.Note("no cached price, so ask stock");
            node.Send("stock", "reserve");
            node.SetTimer(100.Milliseconds, "give up");
        }

        public void TimerFired(INode node, object timer)
        {
            node.Note(timer is "flush" ? "flushes its metrics" : "no response, so refuse");
            if (timer is "give up")
                node.Reply(_order!, "refused");
        }
    }

    private sealed class Stock : IStateMachine
    {
        public void Receive(INode node, Message message) => node.Note("1 left, so reserve it");
    }
}
