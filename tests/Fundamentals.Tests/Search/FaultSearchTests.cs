using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults;

public sealed class FaultSearchTests
{
    private static readonly NemesisOptions Crashes = new() { Kinds = [FaultKind.Crash], LoseMemory = 1 };

    [Fact]
    public void Run_AsyncScenario_IsRefused()
    {
#pragma warning disable MA0147 // This is the mistake under test.
        Assert.Throws<ArgumentException>("scenario", () => FaultSearch.Run(async sim => await Task.CompletedTask));
#pragma warning restore MA0147
    }

    [Fact]
    public void Run_APrimaryAndBackupThatForget_FindsOneCrashWhoseScheduleReplaysTheFailure()
    {
        var search = FaultSearch.Run(CountTwice, Crashes);

        Assert.Equal("duplicate ID", search.Failure);
        Assert.Equal(FaultKind.Crash, Assert.Single(search.Schedule.Faults).Fault.Kind);
        Assert.NotEmpty(search.Trace.States);
        Assert.Contains($"{nameof(CountTwice)}(sim)", search.ToTest());
        Assert.Equal(search.ToTest(), FaultSearch.Run(CountTwice, Crashes).ToTest());
        var sim = new Simulation(search.Seed);
        sim.At(TimeSpan.Zero, () => search.Schedule.Install(sim));
        Assert.Equal(search.Failure, CountTwice(sim));
    }

    [Fact]
    public void Run_AScenarioThatStatesAnInvariant_ShrinksItsViolationAndTestsForIt()
    {
        FaultSearch[] searches =
            [FaultSearch.Run(StateInvariant, Crashes), FaultSearch.Run(sim => { StateInvariant(sim); return null; }, Crashes)];

        Assert.All(searches, search =>
        {
            Assert.Equal("Invariant broken: an ID repeats.", search.Failure);
            Assert.Single(search.Schedule.Faults);
            Assert.Contains("Assert.Null(sim.Violation);", search.ToTest());
        });

        static void StateInvariant(Simulation sim)
        {
            var failure = CountTwice(sim);
            sim.Never("an ID repeats", () => failure is not null);
        }
    }

    [Fact]
    public void Run_AScenarioThatChecksNothing_SaysSo() =>
        Assert.Contains("has no rule", $"{FaultSearch.Run(sim => { CountTwice(sim); }, Crashes, seeds: 2)}");

    [Fact]
    public void Run_WithoutAFailure_SaysWhichFaultsNeverHappened()
    {
        var search = FaultSearch.Run(CountTwice, new() { Kinds = [FaultKind.Crash, FaultKind.Skew], MaxDown = 0 }, seeds: 20);

        Assert.Null(search.Failure);
        Assert.Equal(0, search.Exercised[FaultKind.Crash]);
        Assert.NotEqual(0, search.Exercised[FaultKind.Skew]);
        Assert.Contains("Never exercised: Crash", $"{search}");
        Assert.Throws<InvalidOperationException>(() => search.ToTest());
    }

    [Fact]
    public void Run_AScenarioThatThrowsWithoutFaults_ReportsThat()
    {
        var search = FaultSearch.Run(_ => throw new FormatException("a typo"));

        Assert.Contains("without any fault: FormatException: a typo", $"{search}");
    }

    [Fact]
    public void Run_AScenarioThatCannotBeSearched_SaysWhyInsteadOfPassingOrBlamingIt()
    {
        var calls = 0;

        Assert.Contains("two nodes", Assert.Throws<ArgumentException>(() => FaultSearch.Run(_ => null)).Message);
        Assert.Throws<ArgumentException>(() => FaultSearch.Run(WithoutFactories, Crashes));
        Assert.Contains("no state between calls", Assert.Throws<InvalidOperationException>(
            () => FaultSearch.Run(sim => CountTwice(sim) ?? (++calls == 3 ? "by chance" : null))).Message);

        static string? WithoutFactories(Simulation sim)
        {
            sim.AddNode("primary", new Counter());
            sim.AddNode("backup", new Counter());
            sim.RunFor(10.Seconds);
            return null;
        }
    }

    [Fact]
    public void Shrink_AScenarioThatThrowsWithFewerClients_KeepsTheReportedFailure()
    {
        var shrunk = Shrinking.Shrink(
            new Attempt(Seed: 1, FaultSchedule.Empty, Clients: 5),
            attempt => attempt.Clients < 2 ? throw new InvalidOperationException("no second ID") : "duplicate ID");

        Assert.Equal(("duplicate ID", 2), (shrunk.Failure, shrunk.Attempt.Clients));
    }

    private static string? CountTwice(Simulation sim)
    {
        List<int> ids = [];
        sim.AddNodes(["primary", "backup"], _ => new Counter());
        sim.AddClient("ann", async ann =>
        {
            for (var i = 0; i < 2; i++)
            {
                try
                {
                    ids.Add(await ann.Call<int>("primary", "next"));
                }
                catch (TimeoutException)
                {
                    // No ID was handed out.
                }

                await ann.Delay(5.Seconds);
            }
        });
        sim.Run();
        return ids is [var first, var second] && first == second ? "duplicate ID" : null;
    }

    private sealed class Counter : IStateMachine, IHasState
    {
        private int _last;

        public NodeState DescribeState() => new($"{_last}");

        public void Receive(INode node, Message message) => node.Reply(message, ++_last);
    }
}
