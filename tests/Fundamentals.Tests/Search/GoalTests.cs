using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

public sealed class GoalTests
{
    [Theory]
    [InlineData(20, false, false)]
    [InlineData(18.1, false, false)]
    [InlineData(20, true, false)]
    [InlineData(20, false, true)]
    [Trait("Runs", "InCi")]
    public void Run_ThatEndsInTheMiddleOfAJob_Passes(double seconds, bool isEndlessLoop, bool statesGoalLast)
    {
        var search = Searches.Run(sim =>
        {
            var isHeld = false;
            sim.AddDurableService("db", db => db.Map((bool locks) => isHeld = locks));
            sim.AddService("api", api =>
            {
                api.Every(3.Seconds, () => LockBriefly(api));
                if (isEndlessLoop)
                    api.OnStart(() => api.Delay(1.Hours));
            });
            if (!statesGoalLast)
                sim.Eventually("the lock is released", () => !isHeld);
            sim.RunFor(seconds.Seconds);
            if (statesGoalLast)
                sim.Eventually("the lock is released", () => !isHeld);
        });

        Assert.Null(search.Failure);
    }

    [Fact]
    public void Run_AGoalThatIsTrueOnlyInTheMiddleOfAJob_Fails()
    {
        var search = Searches.Run(sim =>
        {
            var isHeld = false;
            sim.AddDurableService("db", db => db.Map((bool locks) => isHeld = locks));
            sim.AddService("api", api => api.Every(3.Seconds, () => LockBriefly(api)));
            sim.Eventually("the lock is held", () => isHeld);
            sim.RunFor(10.Seconds);
        });

        Assert.Contains("without any fault", $"{search}");
    }

    [Fact]
    public void Run_APollThatIsNearlyAsLongAsTheRun_GetsAnotherTurn()
    {
        var search = Searches.Run(sim =>
        {
            var isSaved = false;
            sim.AddDurableService("db", db => db.Map("save", () => isSaved = true));
            sim.AddService("api", api => api.Every(7.Seconds, () => api.Call("db", "save")));
            sim.Eventually("it's saved", () => isSaved);
            sim.RunFor(10.Seconds);
        });

        Assert.Null(search.Failure);
    }

    private static async Task LockBriefly(Service api)
    {
        await api.Call("db", true);
        await api.Delay(200.Milliseconds);
        await api.Call("db", false);
    }
}
