using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults;

public sealed class FaultScheduleTests
{
    [Fact]
    public void Install_FaultsWithAndWithoutEnd_BeginAndEndOnTime()
    {
        var simulation = World();
        new FaultSchedule(
            new(Fault.Partition(["a"], ["b"]), At: 10.Milliseconds, For: 20.Milliseconds),
            new(Fault.Crash("c"), At: 15.Milliseconds)).Install(simulation);

        simulation.RunUntil(100.Milliseconds);

        Assert.Equal(
            ["10 begin #1 Partition a | b", "15 begin #2 Crash c", "30 end #1 Partition a | b"],
            simulation.Trace.Events.Where(happened => happened.Kind == TraceKind.Fault).Select(happened => $"{happened.At.TotalMilliseconds} {happened.Detail}"));
        Assert.Equal([Fault.Crash("c")], simulation.Faults.Active);
    }

    [Fact]
    public void ToCode_EveryKind_IsTheCSharpThatMakesIt()
    {
        var schedule = new FaultSchedule(
            new(Fault.Partition(["a"], ["b", "c"]), At: 1.Milliseconds, For: 2.Milliseconds),
            new(Fault.PartitionOneWay(["a"], ["b"]), At: 1.5.Milliseconds),
            new(Fault.Isolate("a"), At: 1.Milliseconds, For: 2.Milliseconds),
            new(Fault.Hold(["a"], ["b"]), At: 1.Milliseconds, For: 2.Milliseconds),
            new(Fault.Crash("a", loseMemory: true), At: 1.Milliseconds, For: 2.Milliseconds),
            new(Fault.Pause("say \"hi\""), At: 1.Milliseconds, For: 2.Milliseconds),
            new(Fault.Slow("a", factor: 2.5), At: 1.Milliseconds, For: 2.Milliseconds),
            new(Fault.Skew("a", offset: (-5).Milliseconds), At: 1.Milliseconds, For: 2.Milliseconds),
            new(Fault.Drift("a", rate: 0.001), At: 1.Milliseconds, For: 2.Milliseconds));

        Assert.Equal(
            """
            new FaultSchedule([
                new(Fault.Partition(["a"], ["b", "c"]), At: TimeSpan.FromMilliseconds(1), For: TimeSpan.FromMilliseconds(2)),
                new(Fault.PartitionOneWay(["a"], ["b"]), At: new TimeSpan(15000)),
                new(Fault.Isolate("a"), At: TimeSpan.FromMilliseconds(1), For: TimeSpan.FromMilliseconds(2)),
                new(Fault.Hold(["a"], ["b"]), At: TimeSpan.FromMilliseconds(1), For: TimeSpan.FromMilliseconds(2)),
                new(Fault.Crash("a", loseMemory: true), At: TimeSpan.FromMilliseconds(1), For: TimeSpan.FromMilliseconds(2)),
                new(Fault.Pause("say \"hi\""), At: TimeSpan.FromMilliseconds(1), For: TimeSpan.FromMilliseconds(2)),
                new(Fault.Slow("a", factor: 2.5), At: TimeSpan.FromMilliseconds(1), For: TimeSpan.FromMilliseconds(2)),
                new(Fault.Skew("a", offset: TimeSpan.FromMilliseconds(-5)), At: TimeSpan.FromMilliseconds(1), For: TimeSpan.FromMilliseconds(2)),
                new(Fault.Drift("a", rate: 0.001), At: TimeSpan.FromMilliseconds(1), For: TimeSpan.FromMilliseconds(2)),
            ])
            """,
            schedule.ToCode());
        Assert.Equal("FaultSchedule.Empty", FaultSchedule.Empty.ToCode());
    }

    [Fact]
    public void Schedule_OfARunWithVerbs_ReplaysTheSameRun()
    {
        var first = World();
        first.At(10.Milliseconds, () => first.Faults.Partition("a", "b"));
        first.At(20.Milliseconds, () => first.Faults.Crash("c"));
        first.At(30.Milliseconds, first.Faults.Heal);
        first.At(40.Milliseconds, () => first.Faults.Restart("c", loseMemory: true));
        first.RunUntil(100.Milliseconds);

        var second = World();
        first.Faults.Schedule.Install(second);
        second.RunUntil(100.Milliseconds);

        Assert.Equal(
            [new(Fault.Partition(["a"], ["b"]), 10.Milliseconds, 20.Milliseconds), new(Fault.Crash("c", loseMemory: true), 20.Milliseconds, 20.Milliseconds)],
            first.Faults.Schedule.Faults);
        Assert.Equal(Deliveries(first), Deliveries(second));
        Assert.Contains(Deliveries(first), line => line.Contains("Drop"));

        static List<string> Deliveries(Simulation simulation) =>
            [.. simulation.Trace.Events.Where(happened => happened.Kind is TraceKind.Deliver or TraceKind.Drop).Select(happened => happened.ToString())];
    }

    [Fact]
    public void Schedule_OfAnInstalledOne_IsTheSameAgain()
    {
        var drawn = Nemesis.Generate(5, ["a", "b", "c"]);
        var simulation = World();
        drawn.Install(simulation);
        simulation.RunUntil(drawn.End);

        Assert.Equal(drawn.ToCode(), simulation.Faults.Schedule.ToCode());
    }

    [Fact]
    public void Install_UnknownNodeOrPastTime_IsRefusedAtOnce()
    {
        var simulation = World();
        Assert.Contains("'z'", Assert.Throws<ArgumentException>(() => new FaultSchedule(new ScheduledFault(Fault.Crash("z"), 5.Milliseconds)).Install(simulation)).Message);
        simulation.RunUntil(10.Milliseconds);
        Assert.Contains("already", Assert.Throws<ArgumentException>(() => new FaultSchedule(new ScheduledFault(Fault.Crash("a"), 5.Milliseconds)).Install(simulation)).Message);
        Assert.Throws<ArgumentException>(() => new FaultSchedule(new ScheduledFault(Fault.Crash("a"), (-5).Milliseconds)));
    }

    [Fact]
    public void Draw_SameSeed_IsTheSameAndOthersDiffer()
    {
        Assert.Equal(Nemesis.Generate(1, ["a", "b", "c"]).ToCode(), Nemesis.Generate(1, ["a", "b", "c"]).ToCode());
        Assert.Equal(50, Enumerable.Range(0, 50).Select(seed => Nemesis.Generate((ulong)seed, ["a", "b", "c"]).ToCode()).Distinct().Count());
    }

    [Fact]
    public void Draw_ManySeeds_KeepsToTheOptions()
    {
        var options = new NemesisOptions
        {
            Start = 1000.Milliseconds,
            Duration = 5000.Milliseconds,
            MeanInterval = 200.Milliseconds,
            MinFaultDuration = 50.Milliseconds,
            MaxFaultDuration = 400.Milliseconds,
            MaxSlowness = 4,
            MaxSkew = 30.Milliseconds,
            MaxDrift = 0.002,
        };
        var kinds = new HashSet<FaultKind>();
        for (var seed = 0UL; seed < 200; seed++)
        {
            var faults = Nemesis.Generate(seed, ["a", "b", "c", "d", "e"], options).Faults;
            Assert.All(faults, fault =>
            {
                Assert.InRange(fault.At, 1000.Milliseconds, 6000.Milliseconds);
                Assert.True(fault.For >= 50.Milliseconds || fault.At + fault.For == 6000.Milliseconds);
                Assert.True(fault.For <= 400.Milliseconds && fault.At + fault.For <= 6000.Milliseconds);
                Assert.InRange(fault.Fault.Factor, 1, 4);
                Assert.InRange(fault.Fault.Offset.Duration(), TimeSpan.Zero, 30.Milliseconds);
                Assert.InRange(Math.Abs(fault.Fault.Rate), 0, 0.002);
                Assert.False(fault.Fault.LoseMemory);
            });
            kinds.UnionWith(faults.Select(fault => fault.Fault.Kind));
            var stops = faults.Where(fault => fault.Fault.Kind is FaultKind.Crash or FaultKind.Pause).ToList();
            Assert.All(stops, stop => Assert.InRange(
                stops.Where(other => other.At <= stop.At && stop.At < other.At + other.For).Select(other => other.Fault.Nodes[0]).Distinct().Count(), 1, 2));
        }

        Assert.Equal(9, kinds.Count);
    }

    [Fact]
    public void Draw_OutOfRange_IsRefused()
    {
        Assert.Contains("two nodes at least", Assert.Throws<ArgumentException>(() => Nemesis.Generate(1, ["a"])).Message);
        Assert.Contains("LoseMemory is a probability", Assert.Throws<ArgumentOutOfRangeException>(() => new NemesisOptions { LoseMemory = 2 }).Message);
        Assert.Contains("Kinds", Assert.Throws<ArgumentException>(() => Nemesis.Generate(1, ["a", "b"], new NemesisOptions { Kinds = [] })).Message);
    }

    /// <summary>Each tells the next what time it is, every 3 ms.</summary>
    private static Simulation World()
    {
        var simulation = new Simulation(1);
        foreach (var (name, next) in new[] { ("a", "b"), ("b", "c"), ("c", "a") })
            simulation.AddNode(name, () => new Ticking(next));
        return simulation;
    }

    private sealed class Ticking(string next) : IStateMachine
    {
        public void Start(INode node) => node.SetTimer(3.Milliseconds, "tick");

        public void Receive(INode node, Message message)
        {
        }

        public void TimerFired(INode node, object timer)
        {
            node.Send(next, node.Now);
            node.SetTimer(3.Milliseconds, "tick");
        }
    }

    [Fact]
    public void Generate_TimesOfMonthsAndYears_UsesTheirWholeRange()
    {
        var year = TimeSpan.FromDays(365);
        var options = new NemesisOptions
        {
            Kinds = [FaultKind.Skew],
            MaxSkew = year,
            MeanInterval = TimeSpan.FromDays(14),
            Duration = year,
        };

        var faults = Nemesis.Generate(1, ["a", "b"], options).Faults;

        Assert.InRange(faults.Count, 15, 40);
        Assert.InRange(faults.Max(skew => skew.Fault.Offset.Duration()), year / 2, year);
    }

    [Fact]
    public void Generate_EndlessTime_NamesTheOption()
    {
        var options = new NemesisOptions { MaxFaultDuration = TimeSpan.MaxValue };

        Assert.Throws<ArgumentOutOfRangeException>("MaxFaultDuration", () => Nemesis.Generate(1, ["a", "b"], options));
    }
}
