using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Replication.Quorums;

public sealed class QuorumOptionsTests
{
    private static readonly string[] Five = ["a", "b", "c", "d", "e"];

    public static TheoryData<QuorumOptions, string> BrokenPromises => new()
    {
        { QuorumOptions.Linearizable with { ReplicationFactor = 5 }, "with R + W ≤ N" },
        { QuorumOptions.Linearizable with { ReadQuorum = 1 }, "with R + W ≤ N" },
        { QuorumOptions.Linearizable with { SloppyQuorum = true }, "with SloppyQuorum" },
        { QuorumOptions.Linearizable with { TombstonesKeptFor = 1.Hours }, "with TombstonesKeptFor" },
        { new() { SloppyQuorum = true, Timeout = 50.Milliseconds }, "StandInAfter must be less" },
        { new() { ConflictResolution = ConflictRule.Siblings, StandInAfter = 1.Seconds }, "StandInAfter must be less" },
    };

    [Theory]
    [MemberData(nameof(BrokenPromises))]
    public void Replica_OptionThatUndoesAnother_IsRefused(QuorumOptions options, string reason) =>
        Assert.Contains(reason, Assert.Throws<ArgumentException>(() => new QuorumWorld(options, Five)).Message);

    [Theory]
    [InlineData(1, 1)]
    [InlineData(4, 3)]
    [InlineData(5, 3)]
    public void Quorums_UnlessSet_AreAMajority(int replicas, int majority)
    {
        var options = new QuorumOptions { ReplicationFactor = replicas };
        var weak = new QuorumOptions { ReadQuorum = 1 } with { ReplicationFactor = replicas };

        Assert.Equal((majority, majority), (options.ReadQuorum, options.WriteQuorum));
        Assert.Equal(1, weak.ReadQuorum);
    }

    [Theory]
    [InlineData(ConflictRule.PhysicalClock, false)]
    [InlineData(ConflictRule.LamportClock, true)]
    [InlineData(ConflictRule.HybridLogicalClock, true)]
    [InlineData(ConflictRule.Siblings, false)]
    public void SloppyQuorum_EveryOwnerIsCutOff_AcceptsWritesAndHandsThemOver(ConflictRule rule, bool queriesFirst)
    {
        var options = new QuorumOptions
        {
            SloppyQuorum = true,
            ConflictResolution = rule,
            VersionFromQuorum = queriesFirst,
        };
        var world = new QuorumWorld(options, Five);
        var standIns = world.OthersThanOwnersOf("x").ToList();
        var cut = world.Simulation.Faults.Partition(world.OwnersOf("x"), standIns);

        world.Do(standIns[0], client => client.Write("x", "1"));
        world.Do(standIns[0], client => client.Write("x", "2"));
        cut.Dispose();
        world.Simulation.RunUntilIdle();

        Assert.Equal(rule is ConflictRule.Siblings ? "1 | 2" : "2", world.Do("a", client => client.Read("x")));
        Assert.All(standIns, node => Assert.Empty(world[node].Versions));
    }
}
