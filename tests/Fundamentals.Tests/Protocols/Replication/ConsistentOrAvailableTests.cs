using Fundamentals.Checkers;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Replication;

/// <summary>The two designs under the same partition: what one gives up the other keeps.</summary>
public sealed class ConsistentOrAvailableTests
{
    [Fact]
    public void MajorityReplica_UnderAPartition_RefusesAndIsNeverStale()
    {
        var history = Run(others => new MajorityReplica(others)).History;

        Assert.True(Linearizability.Check(history, new RegisterModel()).IsSatisfied);
        Assert.All(Staleness.Of(history), read => Assert.Equal(0, read.VersionsBehind));
        double? SuccessRateIn(int second) =>
            Availability.Of(history.Where(operation => operation.InvokedAt.Seconds == second)).SuccessRate;
        Assert.All([3, 4, 5], second => Assert.True(SuccessRateIn(second) < 1));
        Assert.All([0, 1, 6, 7, 8, 9], second => Assert.Equal(1, SuccessRateIn(second)));
    }

    [Fact]
    public void AvailableReplica_UnderAPartition_AnswersAllAndIsStale()
    {
        var store = Run(others => new AvailableReplica(others));

        Assert.Equal(1, Availability.Of(store.History).SuccessRate);
        Assert.True(Linearizability.Check(store.History, new RegisterModel()).IsViolated);
        var reads = Staleness.Of(store.History).ToLookup(read => read.Read.InvokedAt.Seconds is >= 3 and < 6);
        var (during, outside) = (reads[true], reads[false]);
        Assert.True(during.Average(read => read.VersionsBehind) > outside.Average(read => read.VersionsBehind));
        Assert.True(during.Max(read => read.TimeBehind) > outside.Max(read => read.TimeBehind));
        Assert.Empty(store.Disagreements);
    }

    /// <summary>Ten seconds, of which the fourth to the sixth under a partition; what was asked just before may meet it on its way.</summary>
    private static ReplicatedStore Run(Func<Peers, IReplica> design)
    {
        var simulation = new Simulation(2);
        var store = new ReplicatedStore(simulation, ["paris", "tokyo", "oslo"], design);
        new Workload { RequestInterval = 100.Milliseconds }.AddClientsTo(store);
        simulation.At(3.Seconds, () => simulation.Faults.Partition(["paris", "tokyo"], ["oslo"]));
        simulation.At(6.Seconds - 10.Milliseconds, simulation.Faults.Heal);
        simulation.RunUntilIdle();
        return store;
    }
}
