using Fundamentals.Faults;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Challenges;

/// <summary>Creates the Raft scenarios.</summary>
internal static class RaftScenario
{
    /// <summary>The number of entries in a long log. It exceeds the usual limits on the size of a batch.</summary>
    public const int LongLog = 300;

    /// <summary>How long the faults of a random scenario last.</summary>
    public static readonly TimeSpan FaultPeriod = 4.Seconds;

    private static readonly string[] Names = ["paris", "tokyo", "oslo", "lima", "cairo"];

    private static readonly LinkOptions UnreliableLink = new()
    {
        Latency = Latency.Uniform(1.Milliseconds, 15.Milliseconds),
        Loss = 0.05,
        Duplication = 0.05,
        Reordering = 0.1,
        ReorderDelay = Latency.Uniform(TimeSpan.Zero, 500.Milliseconds),
    };

    /// <summary>Creates a scenario whose script injects faults in reaction to the servers' status.</summary>
    public static Scenario Directed(string name, int servers, int seeds, Action<ClusterDriver> script) =>
        new(name, Names[..servers], run => script(new ClusterDriver(run)))
        {
            Seeds = seeds,
            Link = ClusterDriver.ReliableLink,
        };

    /// <summary>Raises a scenario's budget, for designs that send a long log one entry at a time.</summary>
    public static Scenario WithLongLogs(this Scenario scenario) => scenario with { MaxActions = 500_000 };

    /// <summary>Creates a scenario with an unreliable network and a random fault schedule.</summary>
    public static Scenario Random(int servers, int seeds, bool crashes, Action<ClusterDriver> script)
    {
        FaultKind[] kinds =
            [FaultKind.Partition, FaultKind.PartitionOneWay, FaultKind.Isolate, FaultKind.Hold, FaultKind.Pause];
        var options = new NemesisOptions
        {
            Kinds = crashes ? [.. kinds, FaultKind.Crash, FaultKind.Crash, FaultKind.Crash] : kinds,
            Duration = FaultPeriod,
            MeanInterval = (crashes ? 250 : 350).Milliseconds,
            MinFaultDuration = 10.Milliseconds,
            MaxFaultDuration = 900.Milliseconds,
            MaxDown = servers,
        };
        var name = $"Random {(crashes ? "crashes and other faults" : "faults")} on {servers} servers";
        return Directed(name, servers, seeds, script) with
        {
            Link = UnreliableLink,
            Faults = seed => Nemesis.Generate(seed, Names[..servers], options),
        };
    }
}
