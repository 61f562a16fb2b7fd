using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

public sealed class ReplayTests
{
    private static readonly FaultSearch Search = FaultSearch.Run(sim => Ship(sim, request: "save", response: true));

    [Fact]
    public void Replay_AfterAResponsesValueHasChanged_StillFindsTheBug()
    {
        var replay = Search.Replay(sim => Ship(sim, request: "save", response: 204));

        Assert.NotNull(replay.Violation);
        Assert.Empty(replay.Warnings);
        Search.Schedule.AssertStruck(replay);
    }

    [Fact]
    public void Replay_WhenItsFaultNeverStrikes_WarnsAndFailsThePrintedTest()
    {
        var replay = Search.Replay(sim => Ship(sim, request: "insert", response: true));

        Assert.Null(replay.Violation);
        Assert.Contains("never struck", Assert.Single(replay.Warnings));
        Assert.Contains("schedule.AssertStruck(sim);", Search.ToTest());
        var error = Assert.Throws<SimulationException>(() => Search.Schedule.AssertStruck(replay));
        Assert.Contains("Search the changed design again", error.Message);
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(20, true)]
    public void AssertStruck_ATimedFault_ThrowsOnlyIfTheRunEndsBeforeIt(int atSeconds, bool throws)
    {
        var schedule = new FaultSchedule(new ScheduledFault(Fault.Crash("db"), atSeconds.Seconds, 1.Seconds));
        var sim = new Simulation(seed: 1);
        sim.At(TimeSpan.Zero, () => schedule.Install(sim));
        Ship(sim, request: "save", response: true);

        var error = Record.Exception(() => schedule.AssertStruck(sim));

        Assert.Equal(throws, error is SimulationException);
    }

    private static void Ship(Simulation sim, string request, object response)
    {
        var isSaved = false;
        var isShipped = false;
        sim.AddDurableService("db", db => db.Map(request, () =>
        {
            isSaved = true;
            return response;
        }));
        sim.AddUser("Ann", async ann =>
        {
            await ann.Call("db", request);
            isShipped = true;
        });
        sim.Eventually("a saved order ships", () => isShipped || !isSaved);
        sim.RunFor(5.Seconds);
    }
}
