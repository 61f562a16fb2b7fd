using Fundamentals.Faults;
using Fundamentals.Simulator;
using Fundamentals.Tests.Faults.Search;

namespace Fundamentals.Tests.Simulator.Services;

public sealed class StartupRuleTests
{
    private readonly Simulation _sim = new(seed: 1);

    [Fact]
    public void Never_WhileItsServiceIsDown_IsStillChecked()
    {
        var charges = 0;
        _sim.AddService("api", _ => _sim.Never("Ann is charged twice", () => charges > 1));
        _sim.At(1.Seconds, () => _sim.Faults.Crash("api"));
        _sim.At(2.Seconds, () => charges = 2);

        _sim.RunFor(3.Seconds);

        Assert.Equal("Ann is charged twice", _sim.Violation);
    }

    [Fact]
    public void Eventually_AfterACrash_ReadsTheValuesAtTheCrash()
    {
        _sim.AddService("api", app =>
        {
            var isSaved = false;
            app.Every(2.Seconds, () => isSaved = true);
            _sim.Eventually("its work is saved", () => isSaved);
        });
        _sim.At(1.Seconds, () => _sim.Faults.Restart("api"));

        _sim.RunFor(10.Seconds);

        Assert.Contains("its work is saved", _sim.Violation);
    }

    [Fact]
    public void Search_CrashLosesAJob_FailsAndSaysWhatTheRuleReads()
    {
        var search = Searches.RunWithOnly(QueueInMemory, FaultKind.Crash);

        Assert.Contains("a job is overdue", search.Failure);
        Assert.Contains("as the crash left them", $"{search}");

        static void QueueInMemory(Simulation sim)
        {
            sim.AddService("api", app =>
            {
                TimeSpan? queuedAt = null;
                app.Map("queue", () => queuedAt = sim.Now);
                app.Every(1.Seconds, () => queuedAt = null);
                sim.Never("a job is overdue", () => sim.Now - queuedAt > 3.Seconds);
            });
            sim.AddUser("Ann", ann => ann.Call("api", "queue"));
            sim.RunFor(10.Seconds);
        }
    }

    [Fact]
    public void Search_CrashResetsWhatTheRuleCounts_IsDoubted()
    {
        var search = SearchShop((sim, app, _) =>
        {
            var sold = 0;
            app.Map("buy", () => sold = 1);
            sim.Never("the seat is sold twice", () => IsOversold());

            bool IsOversold() => sold > 1;
        });

        Assert.Contains("reads variables that a crash of shop resets", Assert.Single(search.Doubts));
    }

    [Fact]
    public void Search_RuleReadsOnlyWhatSurvives_Passes() => SearchShop((sim, app, buyers) =>
    {
        var visits = 0;
        app.Map("buy", () => buyers.Add("Ann") ? visits++ : visits);
        sim.Never("the seat is sold twice", () => buyers.Count > 1 && app.Name == "shop");
    }).AssertPassed();

    private static FaultSearch SearchShop(Action<Simulation, Service, HashSet<string>> startup)
    {
        return Searches.RunWithOnly(RunShop, FaultKind.Crash);

        void RunShop(Simulation sim)
        {
            HashSet<string> buyers = [];
            sim.AddService("shop", app => startup(sim, app, buyers));
            sim.AddUser("Ann", ann => ann.Call("shop", "buy"));
            sim.RunFor(5.Seconds);
        }
    }
}
