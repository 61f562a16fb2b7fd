using Fundamentals.Faults;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults;

public sealed class DuplicateFaultTests
{
    private static readonly string[] Nodes = ["a", "b", "c"];

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Duplicate_RepeatsOnlyTheNodesMessagesSentDuringTheFault(bool inOrder)
    {
        var simulation = new Simulation(1, new SimulationOptions { Link = new LinkOptions { InOrder = inOrder } });
        simulation.AddNodes(Nodes, _ => new Echo());
        simulation.AddClient("ann", async ann =>
        {
            using (simulation.Faults.Duplicate("a", 3.Seconds))
            {
                await ann.Call("a", "during");
                await ann.Call("b", "elsewhere");
            }

            await ann.Call("a", "after");
        });

        simulation.RunUntilIdle();

        var events = simulation.Trace.Events;
        Assert.Equal(["ann", "a"], events.Where(e => e.Kind == TraceKind.Duplicate).Select(e => e.Message!.From));
        Assert.Equal(
            ["1 during", "3 elsewhere", "5 after", "3001 during"],
            events.Where(e => e is { Kind: TraceKind.Deliver, Message.From: "ann" })
                .Select(e => $"{e.At.TotalMilliseconds} {e.Message!.Body}"));
    }

    [Fact]
    public void Fault_IncludesItsDelayInTextCodeAndEquality()
    {
        var fault = Fault.Duplicate("a", 3.Seconds);

        Assert.Equal("Duplicate a after 3000 ms", fault.ToString());
        Assert.Equal("""Fault.Duplicate("a", delay: TimeSpan.FromMilliseconds(3000))""", fault.ToCode());
        Assert.NotEqual(Fault.Duplicate("a", 2.Seconds), fault);
    }

    [Fact]
    public void Nemesis_WithMaxDuplicateDelay_AddsDuplicatesToTheSameFaults()
    {
        var options = new NemesisOptions { MaxDuplicateDelay = 5.Seconds };
        for (var seed = 0UL; seed < 20; seed++)
        {
            var faults = Nemesis.Generate(seed, Nodes, options).Faults;

            Assert.Equal(Nemesis.Generate(seed, Nodes).Faults, faults.Where(f => f.Fault.Kind != FaultKind.Duplicate));
            Assert.InRange(faults.Max(f => f.Fault.Delay), 2.Seconds, 5.Seconds);
        }
    }

    [Fact]
    public void Nemesis_WithEveryKindListed_GeneratesTheDefaultSchedule() => Assert.Equal(
        Nemesis.Generate(1, Nodes).Faults,
        Nemesis.Generate(1, Nodes, new NemesisOptions { Kinds = Enum.GetValues<FaultKind>() }).Faults);

    [Fact]
    public void Nemesis_WithOnlyDuplicates_NeedsADelay()
    {
        var options = new NemesisOptions { Kinds = [FaultKind.Duplicate] };

        var error = Assert.Throws<ArgumentException>(() => Nemesis.Generate(1, Nodes, options));
        var schedule = Nemesis.Generate(1, Nodes, options with { MaxDuplicateDelay = 1.Seconds });

        Assert.Contains("Set MaxDuplicateDelay", error.Message);
        Assert.Equal([FaultKind.Duplicate], schedule.Faults.Select(f => f.Fault.Kind).Distinct());
    }

    [Fact]
    public void Delay_Negative_IsRejected()
    {
        Assert.Throws<ArgumentOutOfRangeException>("delay", () => Fault.Duplicate("a", -1.Seconds));
        Assert.Throws<ArgumentOutOfRangeException>(() => new NemesisOptions { MaxDuplicateDelay = -1.Seconds });
    }

    private sealed class Echo : IStateMachine
    {
        public void Receive(INode node, Message message) => node.Reply(message, message.Body);
    }
}
