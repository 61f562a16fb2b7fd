using Fundamentals.Faults;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

public sealed class PermanentFaultTests
{
    private static readonly FaultKind[] Outages =
        [FaultKind.Crash, FaultKind.Partition, FaultKind.PartitionOneWay, FaultKind.Isolate];

    public enum Flaw
    {
        None,
        ForgetsItsRole,
        GivesUpAfterAnError,
        HasAPassThatExpires,
        IsSlow,
        Flaps,
    }

    [Fact]
    public void Run_AStandbyThatNeverTakesOver_PassesButNamesThePrimary()
    {
        var search = Search(sim => FailOver(sim, takesOver: false));

        search.AssertPassed();
        Assert.Contains("If db or primary stays down, “the job is done” stays false.", $"{search}");
    }

    [Fact]
    public void Run_AStandbyThatTakesOver_NamesOnlyTheDatabaseAndTheCutThatItCannotSee()
    {
        var search = Search(sim => FailOver(sim, takesOver: true));

        Assert.Contains("If db stays down, or if the link between db and primary stays cut,", $"{search}");
    }

    [Fact]
    public void Run_AFaultThatMustBeSurvived_FailsWithAScheduleThatReplays()
    {
        var search = Search(sim => RequireFailover(sim, takesOver: false));

        var crash = Assert.Single(search.Schedule.Faults);
        Assert.Equal((Fault.Crash("primary"), null), (crash.Fault, crash.For));
        Assert.Contains("for good", $"{search}");
        Assert.Contains(crash.ToCode(), search.ToTest());
        Assert.NotNull(search.Replay(sim => RequireFailover(sim, takesOver: false)).Violation);
        Assert.Null(search.Replay(sim => RequireFailover(sim, takesOver: true)).Violation);
    }

    [Fact]
    public void Run_AFailoverThatIsAnnouncedOnlyOnce_LosesTheAnnouncement()
    {
        var search = Search([FaultKind.Crash, FaultKind.Loss], sim =>
        {
            var isDone = false;
            sim.AddService("primary", primary =>
            {
                primary.Map("ping", () => "pong");
                primary.Every(2.Seconds, () => { isDone = true; });
            });
            sim.AddDurableService("standby", standby => standby.Map("take over", () => { isDone = true; }));
            sim.AddDurableService("monitor", monitor =>
            {
                var hasAnnounced = false;
                monitor.Every(1.Seconds, async () =>
                {
                    if (hasAnnounced || await TryCall(monitor, "primary", "ping"))
                        return;
                    hasAnnounced = true;
                    monitor.Send("standby", "take over");
                });
            });
            sim.MustSurvive(Fault.Crash("primary"));
            sim.Eventually("the job is done", () => isDone);
            sim.RunFor(10.Seconds);
        });

        Assert.Contains("for good", $"{search}");
        Assert.Contains("“take over”", $"{search}");
    }

    [Fact]
    public void Run_AFaultThatIsSurvived_SaysSo()
    {
        var search = Search(sim => RequireFailover(sim, takesOver: true));

        search.AssertPassed();
        Assert.Equal("The goal “the job is done” is met even if primary stays down.", $"{search}".Split('\n')[1]);
    }

    [Fact]
    public void Run_FaultsThatAreAssumedToEnd_LeavesOnlyTheRequiredOnesForGood()
    {
        var assumed = Search(sim => Bounded(sim, FailOver));
        var required = Search(sim => Bounded(sim, RequireFailover));

        Assert.DoesNotContain("stays down", $"{assumed}");
        Assert.NotNull(required.Failure);

        static void Bounded(Simulation sim, Action<Simulation, bool> design)
        {
            sim.AssumeFaultsLastUpTo(5.Seconds);
            design(sim, false);
        }
    }

    [Fact]
    public void Run_ADesignThatNeedsEveryNode_SaysSoInOneLine()
    {
        var search = Search(sim =>
        {
            sim.AddDurableService("db", db => db.Map("read", () => "row"));
            sim.AddService("cache", cache =>
            {
                string[] rows = [];
                cache.Every(1.Seconds, async () => rows = await TryCall(cache, "db", "read") ? ["row"] : []);
                cache.Show(() => rows);
            });

            // This goal throws while the cache is down.
            sim.Eventually("the cache is warm", () => sim.StateOf<string[]>("cache")!.Length > 0);
            sim.RunFor(10.Seconds);
        });

        var line = Assert.Single($"{search}".Split('\n'), line => line.Contains("stays", StringComparison.Ordinal));
        Assert.StartsWith("Every node is needed", line);
    }

    [Fact]
    public void Run_ALeaderThatCanSendButNotHear_NamesTheOneWayCut()
    {
        var search = Search(sim =>
        {
            var leader = "a";
            var lastCommit = TimeSpan.MinValue;
            var lastHeartbeat = TimeSpan.Zero;
            sim.AddDurableService("a", a => a.Every(1.Seconds, async () =>
            {
                var responses = await Task.WhenAll(TryCall(a, "b", "heartbeat"), TryCall(a, "c", "heartbeat"));
                if (responses.Contains(true))
                    lastCommit = sim.Now;
            }));
            foreach (var name in (string[])["b", "c"])
            {
                sim.AddDurableService(name, follower =>
                {
                    follower.Map("heartbeat", () => lastHeartbeat = sim.Now);
                    follower.Every(1.Seconds, () => leader = sim.Now - lastHeartbeat > 3.Seconds ? name : leader);
                });
            }

            sim.Eventually("the cluster commits", () => leader != "a" || lastCommit > sim.Now - 5.Seconds);
            sim.RunFor(20.Seconds);
        });

        Assert.Contains("If messages from b and c to a never arrive, “the cluster commits” stays false.", $"{search}");
    }

    [Fact]
    public void Run_ACopyThatIsLostJustBeforeTheRequiredCrash_Fails()
    {
        var search = Searches.RunWithOnly(Scenario, FaultKind.Loss, FaultKind.Crash);

        Assert.Equal([FaultKind.Loss, FaultKind.Crash], search.Kinds());
        Assert.Null(search.Schedule.Faults[1].For);

        static void Scenario(Simulation sim)
        {
            var isStored = false;
            var isCopied = false;
            sim.AddDurableService("primary", primary =>
            {
                primary.Map("write", () =>
                {
                    isStored = true;
                    primary.Send("replica", "copy");
                });
            });
            sim.AddDurableService("replica", replica => replica.Map("copy", () => isCopied = true));
            sim.AddUser("Ann", ann => ann.Call("primary", "write"));
            sim.Eventually("the write can be read", () => !isStored || isCopied || sim.IsUp("primary"));
            sim.MustSurvive(Fault.Crash("primary"));
            sim.RunFor(10.Seconds);
        }
    }

    [Theory]
    [InlineData(Flaw.ForgetsItsRole, FaultKind.Crash)]
    [InlineData(Flaw.GivesUpAfterAnError, FaultKind.Error)]
    public void Run_AFailoverThatOneMoreFaultBreaks_FindsThePair(Flaw flaw, FaultKind second)
    {
        var search = Search([FaultKind.Crash, second], sim => KeepWorking(sim, flaw));

        Assert.Equal([FaultKind.Crash, second], search.Kinds());
        Assert.Equal([true, false], search.Schedule.Faults.Select(fault => fault.NeverEnds));
    }

    [Fact]
    public void Run_AFailoverThatWorksOnlyWhileYoung_CrashesThePrimaryLater()
    {
        var search = Search(sim => KeepWorking(sim, Flaw.HasAPassThatExpires));

        Assert.True(Assert.Single(search.Schedule.Faults).At >= 10.Seconds);
    }

    [Fact]
    public void Run_ASoundFailover_SurvivesThePairs() =>
        Search([FaultKind.Crash, FaultKind.Error], sim => KeepWorking(sim, Flaw.None)).AssertPassed();

    [Fact]
    public void Run_ACopyThatIsLateWhenTheRequiredCrashComes_FailsHoweverLongTheUserWaits()
    {
        var search = Search([FaultKind.Crash, FaultKind.Delay], sim =>
        {
            var isCopied = false;
            var isStale = false;
            sim.AddDurableService("primary", primary =>
            {
                primary.Map("write", () => primary.Send("replica", "copy"));
                primary.Map("read", () => true);
            });
            sim.AddDurableService("replica", replica =>
            {
                replica.Map("copy", () => { isCopied = true; });
                replica.Map("read", () => isCopied);
            });
            sim.AddUser("Ann", async ann =>
            {
                await ann.Call("primary", "write");
                await ann.Delay(1.Seconds);
                try
                {
                    await ann.Call("primary", "read", 5.Minutes);
                }
                catch (TimeoutException)
                {
                    isStale = !await ann.Call<bool>("replica", "read");
                }
            });
            sim.Never("Ann misses her write", () => isStale);
            sim.MustSurvive(Fault.Crash("primary"));
            sim.RunFor(10.Seconds);
        });

        Assert.Equal([FaultKind.Delay, FaultKind.Crash], search.Kinds());
    }

    [Fact]
    public void Run_ANodeWhoseFirstStepIsItsOnlyJob_IsCrashedBeforeThatStep()
    {
        var search = Search(sim =>
        {
            sim.AddDurableService("deployer", deployer =>
            {
                var hasDeployed = false;
                deployer.OnStart(() => { hasDeployed = true; });
                deployer.Show(() => hasDeployed);
            });
            sim.Eventually("it's deployed", () => sim.StateOf<bool>("deployer"));
            sim.MustSurvive(Fault.Crash("deployer"));
            sim.RunFor(10.Seconds);
        });

        Assert.Equal(TimeSpan.Zero, Assert.Single(search.Schedule.Faults).At);
    }

    [Fact]
    public void Run_AGoalThatHoldsBecauseNobodyIsServed_SaysSoAndMarksTheDeadNode()
    {
        var search = Search(sim =>
        {
            sim.AddDurableService("api", api =>
            {
                api.Map("buy", () => { });
                api.Show(() => "open");
            });
            sim.AddUser("Ida", ida => ida.Call("api", "buy"));
            sim.Eventually("time passes", () => sim.Now > 1.Seconds);
            sim.MustSurvive(Fault.Crash("api"));
            sim.RunFor(10.Seconds);
        });

        Assert.Contains("but Ida got no answer", $"{search}");
        Assert.Contains("api (down) shows “open”", $"{search}");
    }

    [Fact]
    public void Run_AServedUserWhoseResultReadsLikeAnError_KeepsItsOwnEnding()
    {
        var search = Search(sim =>
        {
            sim.AddDurableService("lock", service => service.Map("take", () => false));
            sim.AddUser("Ida", async ida => await ida.Call<bool>("lock", "take") ? "has the lock" : "is refused");
            sim.Never("time runs backward", () => sim.Now < TimeSpan.Zero);
            sim.RunFor(10.Seconds);
        });

        Assert.Contains("Ida is refused", $"{search}");
        Assert.Contains("Ida gets a timeout or error", $"{search}");
    }

    [Fact]
    public void Run_AWipeOfANodeThatNeverRestarts_IsNotReported()
    {
        var search = Search(sim =>
        {
            sim.AddNodes(["a", "b", "c"], peers => new QuorumReplica(peers, new QuorumOptions()));
            sim.AddUser("Ann", ann => ann.Call("b", new WriteRequest("key", "value")));
            sim.MustSurvive(Fault.Crash("a", loseMemory: true));
            sim.RunFor(2.Seconds);
        });

        Assert.Contains("kept the memory of a, b and c", $"{search}");
    }

    [Fact]
    public void Run_ANodeThatIsNeededOnlyForAWhile_SaysUntilWhen() =>
        Assert.Contains("began at 4.001 s or later did no harm", $"{Search(sim => FailOver(sim, takesOver: false))}");

    [Fact]
    public void Run_ASlowFailover_IsNotTakenForNone()
    {
        var search = Search(sim => KeepWorking(sim, Flaw.IsSlow, mustSurvive: false));

        Assert.Contains("If primary stays down, “work goes on” is met only by", $"{search}");
    }

    [Fact]
    public void Run_AFailoverThatKeepsFallingBack_IsADoubtAndClaimsNoGoal()
    {
        var search = Search(sim => KeepWorking(sim, Flaw.Flaps));

        Assert.Contains("the part that has failed", Assert.Single(search.Doubts));
        Assert.DoesNotContain("is met even if", $"{search}");
    }

    [Fact]
    public void MustSurvive_WithoutAGoal_IsADoubt()
    {
        var search = Search(sim =>
        {
            sim.AddService("api", api => api.Map("buy", () => { }));
            sim.AddUser("Ann", ann => ann.Call("api", "buy"));
            sim.Never("time runs backwards", () => sim.Now < TimeSpan.Zero);
            sim.MustSurvive(Fault.Crash("api"));
            sim.RunFor(5.Seconds);
        });

        Assert.Contains("no goal", Assert.Single(search.Doubts));
    }

    [Fact]
    public void MustSurvive_WhatTheSearchCannotTry_Throws()
    {
        Assert.Throws<ArgumentException>(() => new Simulation(seed: 1).MustSurvive());
        Assert.Throws<ArgumentException>(() => new Simulation(seed: 1).MustSurvive(Fault.LoseMessage("a", "b")));
        Assert.Contains("'apo'", Assert.Throws<ArgumentException>(() => Search(sim => Buy(sim, "apo"))).Message);
        Assert.Contains("RunFor", Assert.Throws<SimulationException>(() => Search(sim => Buy(sim, "api"))).Message);

        static void Buy(Simulation sim, string node)
        {
            sim.AddService("api", api => api.Map("buy", () => { }));
            sim.AddUser("Ann", ann => ann.Call("api", "buy"));
            sim.MustSurvive(Fault.Crash(node));
            sim.Run();
        }
    }

    private static FaultSearch Search(Action<Simulation> scenario) => Search(Outages, scenario);

    private static FaultSearch Search(FaultKind[] kinds, Action<Simulation> scenario) => FaultSearch.Run(
        scenario, seeds: 1, without: [.. Enum.GetValues<FaultKind>().Except(kinds)],
        cancellationToken: TestContext.Current.CancellationToken);

    private static void RequireFailover(Simulation sim, bool takesOver)
    {
        sim.MustSurvive(Fault.Crash("primary"));
        FailOver(sim, takesOver);
    }

    private static void FailOver(Simulation sim, bool takesOver)
    {
        var isDone = false;
        sim.AddDurableService("db", db => db.Map("finish", () => isDone = true));
        sim.AddService("primary", primary =>
        {
            primary.Map("ping", () => "pong");
            primary.Every(2.Seconds, () => primary.Call("db", "finish"));
        });
        sim.AddService("standby", standby => standby.Every(1.Seconds, async () =>
        {
            if (!await TryCall(standby, "primary", "ping") && takesOver)
                await standby.Call("db", "finish");
        }));
        sim.Eventually("the job is done", () => isDone);
        sim.RunFor(10.Seconds);
    }

    private static void KeepWorking(Simulation sim, Flaw flaw, bool mustSurvive = true)
    {
        var lastWork = -1.Hours;
        sim.AddDurableService("db", db => db.Map("work", () => { lastWork = sim.Now; }));
        sim.AddService("primary", primary =>
        {
            primary.Map("ping", () => "pong");
            primary.Every(1.Seconds, () => primary.Call("db", "work"));
        });
        sim.AddService("standby", standby =>
        {
            var mayTakeOver = flaw is not Flaw.ForgetsItsRole || sim.Now == TimeSpan.Zero;
            var misses = 0;
            standby.Every(1.Seconds, async () =>
            {
                var isPrimaryUp = await TryCall(standby, "primary", "ping");
                misses = isPrimaryUp ? 0 : misses + 1;
                if (isPrimaryUp)
                    mayTakeOver = flaw is not Flaw.HasAPassThatExpires || sim.Now < 8.Seconds;
                var isDue = flaw switch
                {
                    Flaw.IsSlow => misses > 60,
                    Flaw.Flaps => misses % 8 == 1,
                    _ => misses > 0,
                };
                if (mayTakeOver && isDue && !await TryCall(standby, "db", "work"))
                    mayTakeOver = flaw is not Flaw.GivesUpAfterAnError;
            });
        });
        if (mustSurvive)
            sim.MustSurvive(Fault.Crash("primary"));
        sim.Eventually("work goes on", () => sim.Now - lastWork < 3.Seconds);
        sim.RunFor(20.Seconds);
    }

    private static async Task<bool> TryCall(Service app, string to, string request)
    {
        try
        {
            await app.Call(to, request, 300.Milliseconds);
            return true;
        }
        catch (Exception error) when (error.IsFailedCall())
        {
            return false;
        }
    }
}
