using Fundamentals.Checkers;
using Fundamentals.Consensus;
using Fundamentals.Faults;
using Fundamentals.Histories;
using Fundamentals.Networking;
using Fundamentals.Partitioning;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Replication;

/// <summary>Every store keeps its guarantees when duplicates arrive seconds late, on top of other faults.</summary>
public sealed class LateDuplicateTests
{
    private static readonly string[] Replicas = ["paris", "tokyo", "oslo"];

    private static readonly NemesisOptions Faults = new()
    {
        Kinds = Quorums.FaultyRun.NotTheClock,
        Duration = 6.Seconds,
        MeanInterval = 400.Milliseconds,
        MaxFaultDuration = 800.Milliseconds,
        MaxDuplicateDelay = 4.Seconds,
    };

    [Fact]
    public void MajorityReplica_IsLinearizable() => RunSweep(peers => new MajorityReplica(peers), AssertLinearizable);

    [Fact]
    public void QuorumReplica_WithWriteBack_IsLinearizable() =>
        RunSweep(peers => new QuorumReplica(peers, QuorumOptions.Linearizable), AssertLinearizable);

    [Fact]
    public void QuorumReplica_WithSiblingsHintsAndAntiEntropy_Converges()
    {
        var options = new QuorumOptions
        {
            ReplicationFactor = 2,
            SloppyQuorum = true,
            ConflictResolution = ConflictRule.Siblings,
            AntiEntropyInterval = 300.Milliseconds,
        };
        RunSweep(peers => new QuorumReplica(peers, options), store => Assert.Empty(store.Disagreements));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void RaftReplica_IsLinearizable(bool leaseReads)
    {
        var options = new RaftOptions { LeaseReads = leaseReads, SnapshotThreshold = 5 };
        RunSweep(peers => new RaftReplica(peers, options), AssertLinearizable);
    }

    [Fact]
    public void ShardedReplica_WhileShardsMove_IsLinearizable()
    {
        var options = new ShardedOptions(ModuloPartitioner.Of("paris", "tokyo")) { Shards = 2, PartSize = 1 };
        RunSweep(
            peers => new ShardedReplica(peers, options),
            AssertLinearizable,
            simulation => simulation.AddClient("admin", MoveShards));

        async Task MoveShards(Client admin)
        {
            while (admin.Now < Faults.Duration)
            {
                var move = new MoveShard(admin.Random.Pick(options.ShardNames), admin.Random.Pick(Replicas));
                admin.Send(admin.Random.Pick(Replicas), move);
                await admin.Delay(200.Milliseconds);
            }
        }
    }

    [Fact]
    public void AvailableReplica_IsCausalAndConverges() =>
        RunSweep(peers => new AvailableReplica(peers), AssertCausalAndConverged);

    [Fact]
    public void CausalReplica_IsCausalAndConverges() =>
        RunSweep(peers => new CausalReplica(peers), AssertCausalAndConverged);

    [Fact]
    public void PrimaryReplica_LogsWritesAsReported() =>
        RunSweep(peers => new PrimaryReplica(peers, "paris"), AssertLogsMatchOutcomes);

    [Fact]
    public void PrimaryReplica_WithFailovers_LogsWritesAsReported()
    {
        var lease = 200.Milliseconds;
        var options = new PrimaryOptions { FailoverMonitor = "keeper", LeaseDuration = lease, SyncFollowers = 1 };
        var replicas = new Peers("keeper", Replicas);
        RunSweep(
            peers => new PrimaryReplica(peers, "paris", options),
            AssertLogsMatchOutcomes,
            simulation => simulation.AddNode("keeper", new FailoverMonitor(replicas, "paris", lease, quorum: 2)));
    }

    private static void RunSweep(
        Func<Peers, IReplica> createReplica, Action<ReplicatedStore> check, Action<Simulation>? setUp = null)
    {
        var link = new LinkOptions { Latency = Latency.Uniform(1.Milliseconds, 5.Milliseconds) };
        var workload = new Workload
        {
            Clients = 3,
            Keys = ["x", "y"],
            RequestInterval = 120.Milliseconds,
            Until = Faults.Duration + 1.Seconds,
        };
        Assert.Null(Seeds.FirstWrong(Sweep.Of(250), seed =>
        {
            var simulation = new Simulation(seed, new SimulationOptions { Trace = false, Link = link });
            var store = new ReplicatedStore(simulation, Replicas, createReplica);
            workload.AddClientsTo(store);
            setUp?.Invoke(simulation);
            Nemesis.Generate(seed, Replicas, Faults).Install(simulation);

            simulation.RunUntil(Faults.Duration + Faults.MaxDuplicateDelay + 2.Seconds);

            return Writes(store, Outcome.Ok).Any()
                ? Record.Exception(() => check(store))?.ToString()
                : "no write succeeded";
        }));
    }

    private static void AssertLinearizable(ReplicatedStore store)
    {
        var verdict = Linearizability.Check(store.History, new RegisterModel());
        Assert.True(verdict.IsSatisfied, $"{verdict}");
    }

    private static void AssertCausalAndConverged(ReplicatedStore store)
    {
        var verdict = CausalConsistency.Check(store.History);
        Assert.True(verdict.IsSatisfied, $"{verdict}");
        Assert.Empty(store.Disagreements);
    }

    private static void AssertLogsMatchOutcomes(ReplicatedStore store)
    {
        var log = ((PrimaryReplica)store["paris"]).Log;
        var values = log.Select(entry => entry.Value).ToList();
        Assert.All(Replicas, name => Assert.Equal(log, ((PrimaryReplica)store[name]).Log));
        Assert.Distinct(values);
        Assert.Empty(Writes(store, Outcome.Ok).Except(values));
        Assert.Empty(Writes(store, Outcome.Failed).Intersect(values));
    }

    private static IEnumerable<string?> Writes(ReplicatedStore store, Outcome outcome) => store.History.Operations
        .Where(operation => operation.Action == "write" && operation.Outcome == outcome)
        .Select(operation => (string?)operation.Input);
}
