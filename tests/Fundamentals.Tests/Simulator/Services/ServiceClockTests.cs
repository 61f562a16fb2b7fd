using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator.Services;

public sealed class ServiceClockTests
{
    private readonly Simulation _sim = new(seed: 1);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Timer_PausesAndDiesWithItsService(bool isFromSim)
    {
        List<double> ticks = [];
        _sim.AddDurableService("api", app =>
            (isFromSim ? _sim : app.Time).CreateTimer(_ => ticks.Add(_sim.Now.TotalSeconds), null, 1.Seconds, 1.Seconds));
        _sim.At(1.5.Seconds, () => _sim.Faults.Pause("api"));
        _sim.At(5.Seconds, () => _sim.Faults.Resume("api"));
        _sim.At(6.5.Seconds, () => _sim.Faults.Restart("api"));

        _sim.RunFor(10.Seconds);

        Assert.Equal([1, 5, 6], ticks);
    }

    [Fact]
    public void Timer_OfAUserThatAServiceWoke_OutlivesThatService()
    {
        var gate = new TaskCompletionSource();
        _sim.AddService("api", app => app.Every(1.Seconds, () => gate.TrySetResult()));
        _sim.AddUser("Ann", async _ =>
        {
            await gate.Task;
            await Task.Delay(5.Seconds, _sim);
        });
        _sim.At(2.Seconds, () => _sim.Faults.Restart("api"));

        _sim.RunFor(10.Seconds);

        Assert.Equal("Ann finishes", _sim.Outcome);
    }

    [Fact]
    public void Time_SkewMovesOnlyTheTimeOfDay_AndDriftMovesBoth()
    {
        TimeProvider? clock = null;
        _sim.AddService("api", app => clock = app.Time);
        _sim.Faults.Skew("api", 1.Hours);
        _sim.Faults.Drift("api", 0.5);

        _sim.RunFor(10.Seconds);

        Assert.Equal(1.Hours + 5.Seconds, clock!.GetUtcNow() - _sim.GetUtcNow());
        Assert.Equal(15.Seconds, clock.GetElapsedTime(0));
    }

    [Fact]
    public void Search_OfAWriteBehindTimer_FindsTheCrashThatLosesData()
    {
        var search = FaultSearch.Run(sim =>
        {
            var isSaved = false;
            sim.AddService("api", app => app.Map("save", () =>
            {
                sim.CreateTimer(_ => isSaved = true, null, 1.Seconds, Timeout.InfiniteTimeSpan);
            }));
            var ann = sim.AddUser("Ann", ann => ann.Call("api", "save"));
            sim.Eventually("an acknowledged write is saved", () => isSaved || ann.IsServed is not true);
            sim.RunFor(10.Seconds);
        });

        Assert.Equal(FaultKind.Crash, Assert.Single(search.Schedule.Faults).Fault.Kind);
    }
}
