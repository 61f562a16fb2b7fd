using Fundamentals.Faults;
using Fundamentals.Networking;
using Fundamentals.Simulator;
using Fundamentals.Tests.Replication;

namespace Fundamentals.Tests.Consensus;

/// <summary>A protocol that the library does not have, written in its style: what <see cref="Protocol"/> offers must be enough for it.</summary>
public sealed class LeaderElectionTests
{
    private static readonly string[] Five = ["paris", "tokyo", "oslo", "lima", "cairo"];

    [Fact]
    public void Election_UnderFaults_NeverHasTwoLeadersInATerm() => Assert.Null(Seeds.FirstWrong(200, seed => TwoInATerm(Run(seed, votesOnce: true).Simulation)));

    [Fact]
    public void Election_AfterFaults_HasOneLeader() => Assert.Null(Seeds.FirstWrong(200, seed =>
    {
        var nodes = Run(seed, votesOnce: true).Nodes;
        var leaders = nodes.Where(node => node.IsLeader).ToList();
        return leaders.Count == 1 && nodes.All(node => node.Term == leaders[0].Term) ? null : $"{leaders.Count} leaders, in terms {string.Join(", ", nodes.Select(node => node.Term))}";
    }));

    [Fact]
    public void Election_WhereNodesVoteTwice_HasTwoLeadersInATerm() => Assert.NotNull(Seeds.FirstWrong(200, seed => TwoInATerm(Run(seed, votesOnce: false).Simulation)));

    /// <summary>Three seconds of faults, and two without.</summary>
    private static (Simulation Simulation, IReadOnlyList<LeaderElection> Nodes) Run(ulong seed, bool votesOnce)
    {
        var link = new LinkOptions { Latency = Latency.Uniform(1.Milliseconds, 20.Milliseconds), Loss = 0.05, Duplication = 0.05, Reordering = 0.1, ReorderDelay = Latency.Uniform(TimeSpan.Zero, 200.Milliseconds) };
        var simulation = new Simulation(seed, new SimulationOptions { Link = link });
        IReadOnlyList<LeaderElection> nodes = [.. Five.Select(name => new LeaderElection(new Peers(name, [.. Five.Where(other => other != name)]), votesOnce))];
        foreach (var (name, node) in Five.Zip(nodes))
            simulation.AddNode(name, node);
        Nemesis.Generate(seed, Five, new NemesisOptions { Duration = 3.Seconds, MeanInterval = 250.Milliseconds, MaxFaultDuration = 1.Seconds }).Install(simulation);
        simulation.At(3.Seconds, () => simulation.Network.Options = new LinkOptions());
        simulation.RunUntil(5.Seconds);
        return (simulation, nodes);
    }

    private static string? TwoInATerm(Simulation simulation) => simulation.Trace.Events
        .Where(happened => happened.Kind == TraceKind.Note)
        .GroupBy(happened => $"{happened.Detail}")
        .Where(term => term.Count() > 1)
        .Select(term => $"{string.Join(" and ", term.Select(happened => happened.Node))} {term.Key}")
        .FirstOrDefault();
}
