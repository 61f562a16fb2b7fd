using Fundamentals.Consensus;
using Fundamentals.Faults;
using Fundamentals.Histories;
using Fundamentals.Networking;
using Fundamentals.Replication;
using Fundamentals.Simulator;
using Fundamentals.Tests.Replication;

namespace Fundamentals.Tests.Consensus;

/// <summary>Raft under random faults: with its rules it keeps all promises, and without any one of them it is found out.</summary>
[Trait("Runs", "InCi")]
public sealed class RaftSafetyTests
{
    /// <summary>Within how many schedules a missing rule is found out.</summary>
    private const int AtMost = 2_000;

    private static readonly LinkOptions Bad = new()
    {
        Latency = Latency.Uniform(1.Milliseconds, 20.Milliseconds),
        Loss = 0.03,
        Duplication = 0.05,
        Reordering = 0.05,
        ReorderDelay = Latency.Uniform(TimeSpan.Zero, 200.Milliseconds),
    };

    [Theory]
    [InlineData("as its rules are broken", 15)]
    [InlineData("five nodes, small snapshots", 20)]
    [InlineData("power cuts", 10)]
    [InlineData("leases and drifting clocks", 20)]
    [InlineData("leases and all faults", 10)]
    [InlineData("members come and go", 10)]
    [InlineData("members come and go, leaders too", 5)]
    public void Raft_UnderAnyFaults_KeepsTheFivePropertiesAndLinearizability(string setting, int answers)
    {
        var (answered, undecided) = (0, 0);
        Assert.Null(Seeds.FirstWrong(Sweep.Of(1_000), seed =>
        {
            var trial = Setting(setting);
            var run = trial.Run(trial.Generate(seed), trace: false);
            Interlocked.Add(ref answered, run.Store.History.Operations.Count(operation => operation.Outcome == Outcome.Ok));
            Interlocked.Add(ref undecided, run.IsUndecided ? 1 : 0);
            return run.Violation;
        }));

        // The checker may give up where many requests are in doubt. That proves nothing, so it has to be rare.
        Assert.InRange(undecided, 0, Sweep.Of(1_000) / 100);

        // Doing nothing is safe too: this is no proof unless clients were served.
        Assert.True(answered > answers * Sweep.Of(1_000), $"{answered}");
    }

    [Theory]
    [InlineData("forgets its vote", "Election Safety")]
    [InlineData("commits old terms by counting", "Leader Completeness")]
    [InlineData("lease without clock bound", "violates linearizable")]
    [InlineData("votes twice", "Election Safety")]
    [InlineData("skips the log check", "")]
    [InlineData("counts itself twice", "")]
    [InlineData("answers reads without a quorum", "violates linearizable")]
    [InlineData("takes what does not fit", "Log Matching")]
    [InlineData("answers before the disk has it", "")]
    [InlineData("changes two members at once", "")]
    [InlineData("changes members before its first entry is committed", "")]
    public void Raft_WithoutARule_IsFoundOut(string rule, string broken)
    {
        var trial = BrokenRules.Trial(rule);
        var wrong = Seeds.FirstWrong(AtMost, seed => trial.FindViolation(trial.Generate(seed)));

        Assert.NotNull(wrong);
        Assert.Contains(broken, wrong);
        TestContext.Current.SendDiagnosticMessage($"{rule}: {wrong}");
    }

    /// <summary>No missing rule makes a leader do this, so the property is put to the test by hand.</summary>
    [Fact]
    public void RaftSafety_OfALeaderThatReplacesItsOwnEntry_SaysSo()
    {
        var (simulation, safety) = (new Simulation(1), new RaftSafety());
        var store = new ReplicatedStore(simulation, ["paris", "tokyo", "oslo"], peers => safety.Watch(new RaftReplica(peers)));
        simulation.RunWhile(() => safety.Holds() && simulation.Now < 1.Seconds);
        var leader = store.Replicas.Select(name => (RaftReplica)store[name]).Single(node => node.IsLeader);
        Assert.True(safety.Holds());

        leader.Log.Merge([new RaftEntry(1, 99, "ann", new WriteRequest("x", "1"))]);

        Assert.False(safety.Holds());
        Assert.StartsWith($"Leader Append-Only: {leader.Name} leads", safety.Violation, StringComparison.Ordinal);
    }

    /// <summary>What is safe may still stand still: after any faults, and with one node down for good, the other two must serve.</summary>
    [Fact]
    public void Raft_AfterFaultsWithANodeDown_AnswersWithinFiveSeconds() => Assert.Null(Seeds.FirstWrong(Sweep.Of(2_000), seed =>
    {
        string[] cities = ["paris", "tokyo", "oslo"];
        var simulation = new Simulation(seed, new SimulationOptions { Link = Bad, Trace = false, CallTimeout = 400.Milliseconds });
        var store = new ReplicatedStore(simulation, cities, peers => new RaftReplica(peers));
        new Workload { Clients = 3, RequestInterval = 50.Milliseconds, Until = 2.Seconds }.AddClientsTo(store);
        Nemesis.Generate(seed, cities, new NemesisOptions { Duration = 2.Seconds, MeanInterval = 150.Milliseconds, MaxFaultDuration = 600.Milliseconds, MaxDown = 3 }).Install(simulation);
        simulation.RunUntil(2.Seconds);
        simulation.Faults.Crash(cities[(int)(seed % 3)]);
        var isAnswered = false;
        store.AddClient("late", cities[(int)((seed + 1) % 3)], async late =>
        {
            while (!isAnswered)
            {
                try
                {
                    await late.Write("x", "late");
                    isAnswered = true;
                }
                catch (Exception doubt) when (doubt is UnavailableException or TimeoutException)
                {
                    await late.Delay(50.Milliseconds);
                }
            }
        });

        simulation.RunWhile(() => !isAnswered && simulation.Now < 7.Seconds);
        return isAnswered ? null : "nobody is served";
    }));

    private static RaftTrial Setting(string name)
    {
        var usual = new RaftTrial { Link = Bad, Options = new RaftOptions() };
        var all = usual.Faults with { Kinds = Enum.GetValues<FaultKind>(), MeanInterval = 300.Milliseconds, MaxFaultDuration = 600.Milliseconds, Duration = 3.Seconds, LoseMemory = 0.5 };
        var leases = BrokenRules.Leases;
        return name switch
        {
            "as its rules are broken" => new RaftTrial(),
            "five nodes, small snapshots" => usual with { Nodes = ["paris", "tokyo", "oslo", "lima", "cairo"], Faults = all, Options = new RaftOptions { SnapshotThreshold = 5 } },
            "power cuts" => usual with { Faults = all with { Kinds = [FaultKind.Crash], MeanInterval = 250.Milliseconds, MaxFaultDuration = 400.Milliseconds, MaxDown = 3 } },
            "leases and drifting clocks" => leases,
            "leases and all faults" => leases with { Link = Bad, Clients = 3, Faults = leases.Faults with { Kinds = Enum.GetValues<FaultKind>(), MeanInterval = 500.Milliseconds, MinFaultDuration = 50.Milliseconds, MaxFaultDuration = 800.Milliseconds, LoseMemory = 0.5, MaxDown = 3 } },
            "members come and go, leaders too" => BrokenRules.Members,
            _ => usual with { Nodes = ["paris", "tokyo", "oslo", "lima"], Faults = all, ChangesMembers = true, Options = new RaftOptions { SnapshotThreshold = 10 } },
        };
    }
}
