using Fundamentals.Faults;
using Fundamentals.Histories;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

public sealed class AimedSearchTests
{
    private enum Design { Retries, RemembersInMemory, AtMostOnce, UsesAKey, Refuses }

    [Fact]
    [Trait("Runs", "InCi")]
    public void Run_ARestartedServiceThatTrustsALaggingCache_IsFound()
    {
        var search = FaultSearch.Run(sim =>
        {
            var (version, newestSeen, wentBack) = (1, 0, false);
            sim.AddDurableService("db", db => db.Map("get", () => version));
            sim.At(2.Seconds, () => version = 2);
            foreach (var name in (string[])["cache 1", "cache 2"])
            {
                sim.AddDurableService(name, cache =>
                {
                    var held = 1;
                    cache.Every(500.Milliseconds, async () => held = await cache.Call<int>("db", "get"));
                    cache.Map("get", () => held);
                });
            }

            sim.AddService("reader", reader =>
            {
                var (seen, cache) = (0, sim.Now < 5.Seconds ? "cache 1" : "cache 2");
                reader.Every(3.Seconds, async () =>
                {
                    seen = Math.Max(seen, await reader.Call<int>(cache, "get"));
                    (wentBack, newestSeen) = (seen < newestSeen, Math.Max(seen, newestSeen));
                });
            });
            sim.Never("the reader goes back", () => wentBack);
            sim.RunFor(40.Seconds);
        });

        Assert.Equal("Invariant broken: the reader goes back.", search.Failure);
    }

    [Fact]
    public void Run_UsersThatDependOnTheSeed_AreSearchedToo()
    {
        var search = FaultSearch.Run(sim =>
        {
            sim.AddService("api", app => app.Map("ping", () => "pong"));
            sim.AddUser(sim.Seed % 2 == 0 ? "Ann" : "Bob", user => user.Call("api", "ping"));
            sim.RunFor(2.Seconds);
        });

        Assert.Null(search.Failure);
    }

    [Fact]
    public void Run_ABugThatNeedsOneFault_ReportsTheMostEverydayOneAndReplaysIt()
    {
        var search = Search(Design.Retries);

        var fault = Assert.Single(search.Schedule.Faults).Fault;
        Assert.Equal(Fault.LoseMessage("bank", "api", "response to charge"), fault);
        Assert.Contains("""Fault.LoseMessage("bank", "api", "response to charge", number: 1)""", search.ToTest());
        Assert.Contains("bank's response to “charge” from api is lost", $"{search}");
        Assert.Equal("Ann is charged twice", search.Replay(sim => Shop(sim, Design.Retries)).Violation);
        Assert.Null(search.Replay(sim => Shop(sim, Design.UsesAKey)).Violation);
    }

    [Fact]
    public void Run_WithoutAKindOfFault_LeavesItOutAndSaysSo()
    {
        Assert.Equal(FaultKind.Duplicate, Assert.Single(Search(Design.AtMostOnce).Schedule.Faults).Fault.Kind);

        var search = Search(Design.AtMostOnce, FaultKind.Duplicate);

        Assert.Null(search.Failure);
        Assert.Contains("Never exercised: Duplicate.", $"{search}");
    }

    [Fact]
    public void Run_AFlagInMemory_IsDefeatedByACrash()
    {
        var search = Search(Design.RemembersInMemory, FaultKind.Duplicate);

        Assert.Equal(FaultKind.Crash, Assert.Single(search.Schedule.Faults).Fault.Kind);
    }

    [Fact]
    public void Run_ASoundDesign_PassesTheSameWayTwiceAndSaysWhatItCovered()
    {
        var text = $"{Search(Design.UsesAKey)}";

        Assert.Equal(text, $"{Search(Design.UsesAKey)}");
        Assert.Matches(
            "(?s)^No failure.*all of its late starts, single faults, everyday pairs.*random.*lasted up to 20 s", text);
        Assert.Contains("wiped the memory of api, and kept the memory of bank", text);
    }

    [Fact]
    public void Run_ADesignThatServesNobody_Fails()
    {
        var search = Search(Design.Refuses);

        Assert.Matches("No client is served.*Ann", search.Failure);
        Assert.Contains("IsServed", search.ToTest());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Run_ClientsThatOnlySend_AsksForAGoalUnlessThereIsOne(bool hasGoal)
    {
        var search = Search(sim =>
        {
            sim.AddService("api", app => app.Map("buy", () => { }));
            sim.AddUser("Ann", async ann => ann.Send("api", "buy"));
            sim.Never("time runs backwards", () => sim.Now < TimeSpan.Zero);
            if (hasGoal)
                sim.Eventually("time has passed", () => sim.Now > TimeSpan.Zero);
            sim.RunFor(1.Seconds);
        });

        Assert.Equal(!hasGoal, $"{search}".Contains("add sim.Eventually", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("nothing", 0)]
    [InlineData("the seed", 29)]
    [InlineData("a node's stream", 29)]
    [InlineData("a latency", 29)]
    public void Run_OtherSeedsWithoutFaults_AreTriedOnlyIfTheScenarioUsesItsSeed(string uses, int expected)
    {
        var calmRuns = 0;

        _ = FaultSearch.Run(
            sim =>
            {
                if (uses is "a latency")
                    sim.Network.Options = new() { Latency = Latency.Uniform(1.Milliseconds, 9.Milliseconds) };
                sim.AddService("api", app => app.Map("roll", () =>
                    uses is "the seed" ? sim.Seed : uses is "a node's stream" ? app.Random.NextUInt64() : 0));
                sim.AddUser("Ann", ann => ann.Call("api", "roll"));
                sim.RunFor(2.Seconds);
                calmRuns += sim.Faults.Schedule.Faults.Count == 0 ? 1 : 0;
            },
            cancellationToken: TestContext.Current.CancellationToken);

        // Seed 0 runs twice. Seed 1 runs as the baseline, and three times beyond its end.
        Assert.Equal(6 + expected, calmRuns);
    }

    [Fact]
    public void Run_ABugThatNeedsTwoFaults_FindsBoth()
    {
        var search = Search(sim =>
        {
            var isSaved = false;
            sim.AddDurableService("db", db => db.Map("save", () => isSaved = true));
            sim.AddDurableService("job", app => app.OnStart(async () =>
            {
                try { await app.Call("db", "save"); }
                catch (Exception error) when (error.IsFailedCall()) { app.Send("db", "save"); }
            }));
            sim.Eventually("it's saved", () => isSaved);
            sim.RunFor(10.Seconds);
        }, FaultKind.Crash, FaultKind.Isolate);

        Assert.Equal(2, search.Schedule.Faults.Count);
    }

    [Fact]
    public void Run_AThresholdBeyondTheEndOfTheRun_IsReachedAndItsScheduleLengthensTheRun()
    {
        var search = Search(Lease);

        Assert.Equal(20.Seconds, Assert.Single(search.Schedule.Faults).Fault.Delay);
        Assert.Contains("RunLength = TimeSpan.FromMilliseconds(10000)", search.ToTest());
        Assert.NotNull(search.Replay(Lease).Violation);
        Assert.Contains("sim.AssumeFaultsLastUpTo", $"{search}");

        static void Lease(Simulation sim)
        {
            var isLate = false;
            sim.AddDurableService("db", db => db.Map("save", () => isLate = sim.Now > 15.Seconds));
            sim.AddUser("Ann", async ann => ann.Send("db", "save"));
            sim.Never("a write outlives its lease", () => isLate);
            sim.RunFor(10.Seconds);
        }
    }

    [Fact]
    public void Run_WorkThatStartsJustBeforeTheEnd_GetsTimeToRecover()
    {
        var search = Search(sim =>
        {
            var isSaved = false;
            sim.AddDurableService("db", db => db.Map("save", () => isSaved = true));
            sim.AddService("job", app => app.Every(1.Seconds, async () =>
            {
                if (sim.Now >= 9.Seconds)
                    await app.Call("db", "save");
            }));
            sim.Eventually("it's saved", () => isSaved);
            sim.RunFor(9.5.Seconds);
        });

        Assert.Null(search.Failure);
    }

    [Fact]
    public void Run_AHandlerThatThrowsUnderAFault_IsMentioned()
    {
        var search = Search(sim =>
        {
            sim.AddService("api", app =>
            {
                string? cart = null;
                app.Map("open", () => cart = "empty");
                app.Map("count", () => cart!.Length);
            });
            sim.AddUser("Ann", async ann => $"{await ann.Call("api", "open")} {await ann.Call("api", "count")}");
            sim.RunFor(5.Seconds);
        });

        Assert.Contains("Doubt: api throws NullReferenceException", $"{search}");
    }

    [Fact]
    public void Run_Canceled_StopsBeforeItsNextRun()
    {
        using var stop = new CancellationTokenSource();
        var runs = 0;

        Assert.Throws<OperationCanceledException>(() => FaultSearch.Run(
            sim =>
            {
                Shop(sim, Design.UsesAKey);
                if (++runs == 10)
                    stop.Cancel();
            },
            cancellationToken: stop.Token));

        Assert.Equal(10, runs);
    }

    [Theory]
    [InlineData(null, true)]
    [InlineData(10, false)]
    public void Run_WithOptions_WidensOnlyADurationThatWasNotSet(int? seconds, bool reachesLater)
    {
        var options = seconds is { } set ? new NemesisOptions { Duration = set.Seconds } : new NemesisOptions();

        var search = FaultSearch.Run(sim => Idle(sim, 30.Seconds), options, seeds: 5, cancellationToken: TestContext.Current.CancellationToken);

        Assert.Equal(reachesLater, search.Failure is not null);
    }

    [Fact]
    public void Run_WithFaultsThatHealAtEndCutsShort_SaysSo()
    {
        var options = new NemesisOptions { Duration = 200.Milliseconds, MeanInterval = 25.Milliseconds };

        var search = FaultSearch.Run(sim => Idle(sim, 1.Seconds), options, seeds: 5, cancellationToken: TestContext.Current.CancellationToken);

        Assert.Contains("HealAtEnd cut every fault short at 200 ms", $"{search}");
    }

    private static void Idle(Simulation sim, TimeSpan late)
    {
        sim.AddService("a", _ => { });
        sim.AddService("b", _ => { });
        sim.Never("a late fault", () => sim.Now > late && sim.Faults.Active.Count > 0);
        sim.RunFor(120.Seconds);
    }

    private static FaultSearch Search(Design design, params FaultKind[] without) => Search(sim => Shop(sim, design), without);

    private static FaultSearch Search(Action<Simulation> scenario, params FaultKind[] without) =>
        FaultSearch.Run(scenario, without: without, cancellationToken: TestContext.Current.CancellationToken);

    private static void Shop(Simulation sim, Design design)
    {
        var charges = 0;
        sim.AddService("api", app =>
        {
            var hasCharged = false;
            app.Map("buy", async () =>
            {
                if (design is Design.Refuses)
                    throw new UnavailableException("Closed.");
                if (design is Design.RemembersInMemory && hasCharged)
                    return;
                hasCharged = true;
                await app.Call("bank", "charge");
            });
        });
        sim.AddDurableService("bank", bank => bank.Map("charge", () => { charges = design is Design.UsesAKey ? 1 : charges + 1; }));
        sim.AddUser("Ann", async ann =>
        {
            try { await ann.Call("api", "buy"); }
            catch (TimeoutException) when (design is not Design.AtMostOnce) { await ann.Call("api", "buy"); }
        });
        sim.Never("Ann is charged twice", () => charges > 1);
        sim.RunFor(10.Seconds);
    }
}
