using Fundamentals.Networking;
using Fundamentals.Simulator;
using Fundamentals.Tests.Replication;
using Fundamentals.Transactions;
using static Fundamentals.Transactions.ParticipantState;

namespace Fundamentals.Tests.Transactions;

public sealed class TwoPhaseCommitTests
{
    private static readonly string[] Participants = ["a", "b", "c"];

    [Theory]
    [InlineData(true, Committed)]
    [InlineData(false, Aborted)]
    public void Run_WithoutFaults_FollowsTheVotesInTwoRoundTrips(bool lastVote, ParticipantState expected)
    {
        var simulation = new Simulation(seed: 1);
        var (coordinator, participants) = AddNodes(simulation, lastVote);

        simulation.RunUntilIdle();

        Assert.Equal(lastVote, coordinator.Decision);
        Assert.All(participants, participant => Assert.Equal(expected, participant.State));
        var deliveries = simulation.Trace.Events.Where(each => each.Kind == TraceKind.Deliver).ToList();
        Assert.Equal((12, 4.Milliseconds), (deliveries.Count, deliveries[^1].At));
    }

    [Theory]
    [InlineData(1.5, Aborted)]
    [InlineData(2.5, Committed)]
    public void Coordinator_CrashesAfterTheVotes_BlocksUntilItRestarts(double crashAtMs, ParticipantState expected)
    {
        var simulation = new Simulation(seed: 1);
        var (_, participants) = AddNodes(simulation, lastVote: true);
        simulation.At(crashAtMs.Milliseconds, () =>
        {
            simulation.Faults.Crash("coordinator");
            simulation.Faults.Isolate("c");
        });

        simulation.RunFor(60.Seconds);
        Assert.Equal(Prepared, participants[2].State);

        simulation.Faults.EndAll();
        simulation.RunUntilIdle();
        Assert.All(participants, participant => Assert.Equal(expected, participant.State));
    }

    [Fact]
    public void Participant_RestartsBeforeItVotes_AbortsTheTransaction()
    {
        var simulation = new Simulation(seed: 1);
        var (_, participants) = AddNodes(simulation, lastVote: true);
        simulation.At(0.2.Milliseconds, () => simulation.Faults.Crash("a"));
        simulation.At(0.4.Milliseconds, simulation.Faults.EndAll);

        simulation.RunUntilIdle();

        Assert.All(participants, participant => Assert.Equal(Aborted, participant.State));
    }

    [Theory]
    [InlineData(true, new[] { "Aborted Aborted", "Committed Committed" })]
    [InlineData(false, new[] { "Aborted Aborted" })]
    public void Explore_WithALossAndARestart_AlwaysEndsInAgreement(bool lastVote, string[] endings)
    {
        var result = Explore(new() { MaxLosses = 1, MaxCrashes = 1 }, lastVote);

        Assert.True(result.IsComplete);
        Assert.Equal(endings, result.Outcomes.Select(outcome => outcome.Key));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Explore_WithAnEarlyTimeout_IsAtomicUnlessParticipantsAbortInDoubt(bool abortsWhenInDoubt)
    {
        var result = Explore(new() { MaxEarlyTimeouts = 1 }, lastVote: true, abortsWhenInDoubt);

        Assert.True(result.IsComplete);
        Assert.Equal(abortsWhenInDoubt, result.Outcomes.Any(outcome => outcome.Key == "Aborted Committed"));
    }

    [Fact]
    public void Run_UnderRandomFaults_EndsWithTheDecisionEverywhere() =>
        Assert.Null(Seeds.FirstWrong(Sweep.Of(1000), seed => FindDisagreement(seed, abortsWhenInDoubt: false)));

    [Fact]
    public void Run_UnderRandomFaultsWithParticipantsThatAbortInDoubt_Disagrees() =>
        Assert.NotNull(Seeds.FirstWrong(1000, seed => FindDisagreement(seed, abortsWhenInDoubt: true)));

    [Fact]
    public void Coordinator_WithoutDistinctParticipants_IsRefused()
    {
        Assert.Throws<ArgumentException>(() => new TwoPhaseCoordinator());
        Assert.Throws<ArgumentException>(() => new TwoPhaseCoordinator("a", "a"));
    }

    private static string? FindDisagreement(ulong seed, bool abortsWhenInDoubt)
    {
        var link = new LinkOptions { Latency = Latency.Exponential(20.Milliseconds), Loss = 0.1, Duplication = 0.1 };
        var simulation = new Simulation(seed, new() { Link = link, Trace = false });
        var (coordinator, participants) = AddNodes(simulation, lastVote: true, abortsWhenInDoubt);
        var random = simulation.Random("faults");
        foreach (var node in Participants.Append("coordinator"))
        {
            var crashAt = random.Next(400).Milliseconds;
            simulation.At(crashAt, () => simulation.Faults.Crash(node));
            simulation.At(crashAt + (1 + random.Next(400)).Milliseconds, () => simulation.Faults.Restart(node));
        }

        simulation.RunUntilIdle();

        var expected = coordinator.Decision == true ? Committed : Aborted;
        return participants.All(participant => participant.State == expected)
            ? null
            : string.Join(' ', participants.Select(participant => participant.State));
    }

    private static ExplorationResult Explore(
        ExplorationOptions faults, bool lastVote, bool abortsWhenInDoubt = false) =>
        Explorer.Explore(
            world =>
            {
                world.AddNode("coordinator", () => new TwoPhaseCoordinator("a", "b"));
                var a = world.AddNode("a", () => new TwoPhaseParticipant(votesYes: true, abortsWhenInDoubt));
                var b = world.AddNode("b", () => new TwoPhaseParticipant(lastVote, abortsWhenInDoubt));
                world.Outcome(() => $"{a.State} {b.State}");
            },
            faults with { MergeEquivalentPrefixes = true });

    private static (TwoPhaseCoordinator Coordinator, TwoPhaseParticipant[] Participants) AddNodes(
        Simulation simulation, bool lastVote, bool abortsWhenInDoubt = false)
    {
        var coordinator = new TwoPhaseCoordinator(Participants);
        var participants = Participants
            .Select(name => new TwoPhaseParticipant(name != "c" || lastVote, abortsWhenInDoubt)).ToArray();
        simulation.AddNode("coordinator", coordinator);
        foreach (var (name, participant) in Participants.Zip(participants))
            simulation.AddNode(name, participant);
        return (coordinator, participants);
    }
}
