using Fundamentals.Faults;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Replication.Quorums;

public sealed class DeterminismTests
{
    [Theory]
    [InlineData(ConflictRule.PhysicalClock)]
    [InlineData(ConflictRule.Siblings)]
    public void Run_Twice_HasTheSameTrace(ConflictRule rule)
    {
        var options = new QuorumOptions { ConflictResolution = rule, SloppyQuorum = true, ReadRepair = ReadRepair.Asynchronous, AntiEntropyInterval = 200.Milliseconds };

        Assert.Null(TraceComparison.FirstDifference(Run(options), Run(options)));
    }

    private static Trace Run(QuorumOptions options)
    {
        string[] nodes = ["a", "b", "c", "d", "e"];
        var simulation = new Simulation(7, new SimulationOptions { Link = FaultyRun.BadLink });
        new Workload { Keys = ["x", "y", "z"], RequestInterval = 100.Milliseconds, Until = 3.Seconds }.AddClientsTo(new ReplicatedStore(simulation, nodes, others => new QuorumReplica(others, options)));
        Nemesis.Generate(7, nodes, new NemesisOptions { Duration = 3.Seconds, LoseMemory = 0.5 }).Install(simulation);
        simulation.RunUntil(5.Seconds);
        Assert.True(simulation.EventCount > 1000);
        return simulation.Trace;
    }
}
