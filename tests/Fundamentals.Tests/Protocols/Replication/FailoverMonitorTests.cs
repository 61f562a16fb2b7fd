using Fundamentals.Histories;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Replication;

public sealed class FailoverMonitorTests
{
    private const int AtMost = 1_000;

    private static readonly string[] Three = ["paris", "tokyo", "oslo"];

    private static readonly PrimaryOptions Kept = new() { FailoverMonitor = "keeper", LeaseDuration = 200.Milliseconds, SyncFollowers = 1 };

    [Fact]
    public void Appoint_PrimaryIsGone_TakesTheFarthestWhenTheLeaseIsOver()
    {
        var (simulation, store) = World(Kept);
        simulation.At(15.Milliseconds, () => simulation.Faults.Partition("paris", "tokyo"));
        store.AddClient("ann", "paris", async ann =>
        {
            await ann.Write("a", "1");
            await ann.Delay(20.Milliseconds);
            await ann.Write("b", "2");
        });
        simulation.At(100.Milliseconds, () => simulation.Faults.Crash("paris"));

        simulation.RunUntil(290.Milliseconds);
        Assert.False(((PrimaryReplica)store["oslo"]).IsPrimary);

        simulation.RunUntil(1.Seconds);
        Assert.True(((PrimaryReplica)store["oslo"]).IsPrimary);
        Assert.Equal(["1", "2"], store["tokyo"].Contents.Values.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Write_AtAPrimaryWithoutALease_IsRefusedWithoutEffect()
    {
        var (simulation, store) = World(Kept);
        simulation.Faults.Isolate("paris");
        UnavailableException? refusal = null;
        store.AddClient("ann", "paris", async ann =>
        {
            await ann.Delay(300.Milliseconds);
            refusal = await Assert.ThrowsAsync<UnavailableException>(() => ann.Write("a", "1"));
        });

        simulation.RunUntil(1.Seconds);

        Assert.True(refusal!.HadNoEffect);
        Assert.Contains("paris no longer holds the lease", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Heal_AfterAFailover_TheOldPrimaryThrowsAwayWhatNobodyElseHas()
    {
        var (simulation, store) = World(Kept with { SyncFollowers = 0, EnforceLease = false });
        simulation.Faults.Isolate("paris");
        store.AddClient("ann", "paris", async ann =>
        {
            await ann.Delay(500.Milliseconds);
            await ann.Write("a", "ann's");
        });
        store.AddClient("bob", "tokyo", async bob =>
        {
            await bob.Delay(500.Milliseconds);
            await bob.Write("a", "bob's");
        });
        simulation.At(800.Milliseconds, simulation.Faults.Heal);

        simulation.RunUntil(2.Seconds);

        Assert.Equal(["ann's"], ((PrimaryReplica)store["paris"]).Discarded.Select(entry => entry.Value));
        Assert.Equal("bob's", store["paris"].Contents["a"]);
        Assert.Empty(store.Disagreements);
    }

    [Fact]
    public void ConfirmedWrites_ThatAFollowerHas_OutliveEveryFailover()
    {
        var failovers = 0;
        Assert.Null(Seeds.FirstWrong(Sweep.Of(AtMost), seed => WhatIsLost(seed, Kept, replicas => replicas - 1, () => Interlocked.Increment(ref failovers))));
        Assert.True(failovers > Sweep.Of(AtMost) / 4, $"{failovers}");
    }

    [Theory]
    [InlineData("asynchronous")]
    [InlineData("no lease")]
    [InlineData("asks too few")]
    public void ConfirmedWrites_WithARuleLeftOut_GetLost(string mutation)
    {
        var options = mutation switch
        {
            "asynchronous" => Kept with { SyncFollowers = 0 },
            "no lease" => Kept with { EnforceLease = false },
            _ => Kept,
        };
        var wrong = Seeds.FirstWrong(AtMost, seed => WhatIsLost(seed, options, replicas => mutation == "asks too few" ? 1 : replicas - 1, () => { }));

        Assert.NotNull(wrong);
        TestContext.Current.SendDiagnosticMessage($"{mutation}: {wrong}");
    }

    [Fact]
    public void Make_WithWhatCannotBe_SaysWhy()
    {
        Assert.StartsWith("There is no replica 'rome' to be the primary: paris, tokyo, oslo.", Assert.Throws<ArgumentException>(() => Keeper("rome", 1)).Message, StringComparison.Ordinal);
        Assert.Throws<ArgumentOutOfRangeException>(() => Keeper("paris", 0));
        Assert.Throws<ArgumentOutOfRangeException>(() => Keeper("paris", 4));
    }

    private static FailoverMonitor Keeper(string primary, int enough) => new(new Peers("keeper", Three), primary, Kept.LeaseDuration, enough);

    private static (Simulation Simulation, ReplicatedStore Store) World(PrimaryOptions options)
    {
        var simulation = new Simulation(seed: 1);
        var store = new ReplicatedStore(simulation, Three, others => new PrimaryReplica(others, "paris", options));
        simulation.AddNode("keeper", Keeper("paris", 2));
        return (simulation, store);
    }

    private static string? WhatIsLost(ulong seed, PrimaryOptions options, Func<int, int> enough, Action countFailover)
    {
        var run = new FaultyRun(seed, others => new PrimaryReplica(others, "paris", options), wrongClocks: false);
        var replicas = run.Store.Replicas;
        run.Simulation.AddNode("keeper", new FailoverMonitor(new Peers("keeper", [.. replicas]), "paris", options.LeaseDuration, enough(replicas.Count)));
        run.Simulation.RunUntil(FaultyRun.Settled + 1.Seconds);
        if (!((PrimaryReplica)run.Store["paris"]).IsPrimary)
            countFailover();
        foreach (var name in replicas)
        {
            var kept = ((PrimaryReplica)run.Store[name]).Log.Select(entry => entry.Value).ToHashSet(StringComparer.Ordinal);
            if (run.History.Operations.FirstOrDefault(operation => operation.Action == "write" && operation.Outcome == Outcome.Ok && !kept.Contains((string)operation.Input!)) is { } lost)
                return $"{name} lacks '{lost}'\n{run.Schedule}";
        }

        return null;
    }
}
