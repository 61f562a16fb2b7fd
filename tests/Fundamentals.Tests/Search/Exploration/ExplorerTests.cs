using Fundamentals.Faults;
using Fundamentals.Replication;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Tests.Simulator.Exploration;

public sealed class ExplorerTests
{
    private static readonly ExplorationOptions AllFaults =
        new() { MaxLosses = 1, MaxDuplicates = 1, MaxEarlyTimeouts = 1, MaxCrashes = 1, MergeEquivalentPrefixes = true };

    [Fact]
    public void Explore_LastSeat_PrintsWhatTheDocsShow()
    {
        var result = Explorer.Explore(SeatReplica.Setup, new() { MaxLosses = 1 });

        const string expected = """
            Complete search: 6 schedules, 4 failing.
            Bounds: 1 loss, 0 duplicates, 0 early timeouts, 0 crashes.
              Ann gets it: 1
              Bob gets it: 1
            Shortest failing schedule (2 steps):
              1. deliver ann → paris: book
              2. deliver bob → tokyo: book
            Violated: the seat is sold at most once
            """;
        Assert.Equal(expected, result.ToString());
        Assert.Contains(
            expected, File.ReadAllText(Path.Combine(Repository.Root, "docs", "exploration.md")), StringComparison.Ordinal);
    }

    [Fact]
    public void Explore_ALongFailureComesFirst_ReturnsTheShortOne()
    {
        var result = Explorer.Explore(world =>
        {
            var node = world.AddNode("a", () => new Scripted());
            for (var i = 0; i < 4; i++)
                world.Send("ann", "a", i);
            world.Send("bob", "a", "boom");
            world.Invariant("no boom after 0", () => node.Log.IndexOf("boom") < 1);
        });

        Assert.Equal(["deliver ann → a: 0", "deliver bob → a: boom"], result.Failure!.Steps);
        Assert.Equal((5, 4), (result.Schedules, result.FailingSchedules));
    }

    [Fact]
    public void Replay_FailuresAndExamples_GiveTheSameTraceAndResult()
    {
        for (var seed = 0UL; seed < 8; seed++)
        {
            var setup = Arbitrary.Setup(seed);
            var result = Explorer.Explore(setup, AllFaults);
            foreach (var schedule in result.Outcomes.Keys.Select(result.Example).Append(result.Failure!))
            {
                var replayed = Explorer.Replay(setup, schedule.Steps, AllFaults);

                Assert.Equal(schedule.ToString(), replayed.ToString());
                Assert.Equal(schedule.Trace.Fingerprint(), replayed.Trace.Fingerprint());
                Assert.True(schedule.Outcome is null || Flights.Of(schedule.Trace).All(flight => flight.End is not null));
            }
        }
    }

    [Fact]
    public void Replay_MessagesThatReadTheSame_AreToldApartByNumber()
    {
        var schedule = Explorer.Replay(
            world =>
            {
                world.AddNode("a", () => new Scripted(node => node.SendTo("b", "x", "x")));
                world.AddNode("b", () => new Scripted());
            },
            ["deliver a → b: x (#2)"]);

        Assert.Equal([false, true], Flights.Of(schedule.Trace).Select(flight => flight.Arrived));
    }

    [Fact]
    public void Replay_ADuplicate_LeavesItsSenderWithTheOriginal()
    {
        var schedule = Explorer.Replay(
            SeatReplica.Setup,
            [
                "deliver ann → paris: book", "crash paris", "deliver and duplicate paris → tokyo: taken",
                "deliver paris → tokyo: taken",
            ],
            AllFaults);

        Assert.Equal(
            [(false, 1.0, 3.0), (true, 1.0, 4.0)],
            Flights.Of(schedule.Trace).Skip(1).Select(
                flight => (flight.IsCopy, flight.Sent.At.TotalMilliseconds, flight.End!.Value.At.TotalMilliseconds)));
    }

    [Fact]
    public void Replay_AnImpossibleStep_ListsThePossibleOnes() => Assert.Equal(
        "Step 1, \"crash paris\", isn't possible with this setup and these options. These are:\n"
        + "  deliver ann → paris: book\n  deliver bob → tokyo: book",
        Assert.Throws<ExplorationException>(() => Explorer.Replay(SeatReplica.Setup, ["crash paris"])).Message);

    [Theory]
    [InlineData(AfterCrash.Restart, "start start timer")]
    [InlineData(AfterCrash.RestartWithoutMemory, "start timer")]
    [InlineData(AfterCrash.StayDown, "start")]
    public void Replay_ACrash_MeansWhatItDoesInASimulation(AfterCrash afterCrash, string expectedLog)
    {
        Scripted victim = null!, other = null!;
        Scripted CreateOther() => other = new Scripted(node => node.SendTo("victim", "missed"));
        Scripted CreateVictim() => victim = new Scripted(node =>
        {
            node.Log.Add("start");
            node.SendTo("other", "hello");
            node.SetTimer(10, "timer");
        });
        string Observe(Trace trace) => $"{string.Join(' ', victim.Log)} | {string.Join(' ', other.Log)} | "
            + string.Join(' ', trace.Events.Where(e => e.Kind is TraceKind.Fault or TraceKind.Drop).Select(e => e.Detail));

        var simulation = new Simulation(1);
        simulation.AddNode("victim", CreateVictim);
        simulation.AddNode("other", CreateOther);
        simulation.RunUntil(TimeSpan.Zero);
        var crash = simulation.Faults.Begin(Fault.Crash("victim", afterCrash == AfterCrash.RestartWithoutMemory));
        if (afterCrash != AfterCrash.StayDown)
            simulation.At(5.Milliseconds, crash.Dispose);
        simulation.RunUntilIdle();
        var simulated = Observe(simulation.Trace);

        const string hello = "deliver victim → other: hello";
        string[] recovery =
            ["drop other → victim: missed (victim is down)", "restart victim", hello, "fire timer at victim: timer"];
        var schedule = Explorer.Replay(
            world =>
            {
                world.AddNode("victim", CreateVictim);
                world.AddNode("other", CreateOther);
                world.Outcome(() => string.Join(' ', world.Machine<Scripted>("victim").Log));
            },
            ["crash victim", hello, .. afterCrash == AfterCrash.StayDown ? [] : recovery],
            new() { MaxCrashes = 1, AfterCrash = afterCrash });

        Assert.Equal(simulated, Observe(schedule.Trace));
        Assert.Equal(expectedLog, schedule.Outcome);
    }

    [Theory]
    [InlineData(0, "reply")]
    [InlineData(1, "reply|timeout reply")]
    public void Explore_ATimeoutRacesAReply_FiresEarlyOnlyIfAllowed(int earlyTimeouts, string expected)
    {
        var result = Explorer.Explore(
            world =>
            {
                IDisposable? timeout = null;
                var caller = world.AddNode("a", () => new Scripted(
                    node => timeout = node.SetTimer(10, "timeout"), (_, _) => timeout!.Dispose()));
                world.AddNode("b", () => new Scripted(node => node.SendTo("a", "reply")));
                world.Outcome(() => string.Join(' ', caller.Log));
            },
            new() { MaxEarlyTimeouts = earlyTimeouts });

        Assert.Equal(expected, string.Join('|', result.Outcomes.Keys));
    }

    [Fact]
    public void Explore_RetriesUntilADeadline_CannotPutOffTheDeadlineForever()
    {
        var result = Explorer.Explore(world =>
        {
            static void Retry(Scripted node) => node.SetTimer(100, "r", node.Log.Contains("D") ? null : () => Retry(node));
            var node = world.AddNode("a", () => new Scripted(node =>
            {
                Retry(node);
                node.SetTimer(250, "D");
            }));
            world.Outcome(() => string.Concat(node.Log.TakeWhile(entry => entry != "D")));
        });

        // A pause can delay the retries, so the deadline may come after the first. The fourth is always too late.
        Assert.True(result.IsComplete);
        Assert.Equal(["r", "rr", "rrr"], result.Outcomes.Keys);
    }

    [Theory]
    [InlineData(2, null)]
    [InlineData(1, "an acknowledged write is on two replicas")]
    public void Explore_MajorityReplica_RunsUnchanged(int quorum, string? violation)
    {
        var result = Explorer.Explore(
            world =>
            {
                var replicas = world.AddNodes(["a", "b"], peers => new MajorityReplica(peers, new() { Quorum = quorum }));
                world.Send("ann", "a", new WriteRequest("x", "1"));
                world.Invariant(
                    "an acknowledged write is on two replicas",
                    () => !world.Replies("ann").OfType<WriteAnswer>().Any() || replicas.All(r => r.Contents.Count == 1));
            },
            new() { MaxLosses = 1, MaxCrashes = 1, MergeEquivalentPrefixes = true });

        Assert.True(result.IsComplete);
        Assert.Equal(violation, result.Failure?.Violation);
    }

    [Fact]
    public void Explore_AnEndlessProtocol_NamesTheLimitThatStoppedIt()
    {
        static void PingPong(ExplorationWorld world)
        {
            world.AddNode("a", () => new Scripted(node => node.SendTo("b", 1, 2), (node, m) => node.SendTo("b", m.Body)));
            world.AddNode("b", () => new Scripted(receive: (node, m) => node.SendTo("a", m.Body)));
            world.AtEnd("never checked", () => false);
        }

        var bySteps = Explorer.Explore(PingPong, new() { MaxSteps = 5 });
        var byStates = Explorer.Explore(PingPong, new() { MaxStates = 50 });
        var sampled = Explorer.Sample(PingPong, 1, 3, new() { MaxSteps = 5 });

        Assert.Equal((false, ExplorationLimit.MaxSteps, 63, 0), (bySteps.IsComplete, bySteps.StoppedBy, bySteps.States, bySteps.Schedules));
        Assert.Equal((false, ExplorationLimit.MaxStates, 51), (byStates.IsComplete, byStates.StoppedBy, byStates.States));
        Assert.StartsWith("Incomplete search (stopped at MaxStates = 50)", byStates.ToString(), StringComparison.Ordinal);
        Assert.EndsWith("Cut off at MaxSteps = 5: another 3 schedules.", sampled.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Explore_LimitsThatJustSuffice_IsComplete()
    {
        var states = (int)Explorer.Explore(SeatReplica.Setup).States;

        Assert.True(Explorer.Explore(SeatReplica.Setup, new() { MaxSteps = 3, MaxStates = states }).IsComplete);
        Assert.False(Explorer.Explore(SeatReplica.Setup, new() { MaxSteps = 2 }).IsComplete);
    }

    [Fact]
    public void Explore_StopAtFirstFailure_IsIncomplete()
    {
        var result = Explorer.Explore(SeatReplica.Setup, new() { StopAtFirstFailure = true });

        Assert.Equal(
            (ExplorationLimit.StopAtFirstFailure, 1, 2), (result.StoppedBy, result.FailingSchedules, result.Failure!.Steps.Count));
    }

    [Fact]
    public void Explore_ANodeThrows_ReportsItAsAFailure()
    {
        var result = Explorer.Explore(world =>
        {
            world.AddNode("a", () => new Scripted(receive: (node, _) => node.Log.Single(entry => entry == "put").ToString()));
            world.Send("ann", "a", "put");
            world.Send("bob", "a", "get");
        });

        Assert.Equal(["deliver bob → a: get"], result.Failure!.Steps);
        Assert.IsType<InvalidOperationException>(result.Failure.Exception);
        Assert.StartsWith("Node a threw InvalidOperationException", result.Failure.Violation, StringComparison.Ordinal);
    }

    [Fact]
    public void Sample_ASeed_DeterminesTheResultAndReachesEveryOutcome()
    {
        var setup = Arbitrary.Setup(3);
        var sample = Explorer.Sample(setup, 1, 2000, AllFaults);

        Assert.Equal((false, 2000), (sample.IsComplete, sample.Schedules));
        Assert.Equal(Explorer.Explore(setup, AllFaults).Outcomes.Keys, sample.Outcomes.Keys);
        Assert.Equal(sample.ToString(), Explorer.Sample(setup, 1, 2000, AllFaults).ToString());
        Assert.NotEqual(sample.ToString(), Explorer.Sample(setup, 2, 2000, AllFaults).ToString());
        Assert.Equal(sample.Failure!.ToString(), Explorer.Replay(setup, sample.Failure.Steps, AllFaults).ToString());
    }
}
