using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

public sealed class VerdictTests
{
    [Fact]
    public void Run_ARuleThatCannotSeeTheBug_ListsTheEndingThatShowsIt()
    {
        var search = Searches.Run(sim =>
        {
            var balance = 100;
            sim.AddDurableService("db", db =>
            {
                db.Map("read", () => balance);
                db.Map((int left) => balance = left);
                db.Show(() => balance);
            });
            sim.AddUser("Ann", Spend);
            sim.AddUser("Bob", Spend);
            sim.Never("the card is overdrawn", () => balance < 0);
            sim.RunFor(5.Seconds);
        });

        Assert.Contains("runs: Ann True, Bob True, db shows “20”", $"{search}");

        static async Task<bool> Spend(Client user)
        {
            var balance = await user.Call<int>("db", "read");
            if (balance >= 80)
                await user.Call("db", balance - 80);
            return balance >= 80;
        }
    }

    [Fact]
    public void Run_MoreEndingsThanItLists_StillShowsEachFinalStateOfEveryNode()
    {
        var search = Searches.Run(sim =>
        {
            foreach (var name in (string[])["a", "b", "c", "d", "db"])
            {
                sim.AddDurableService(name, db =>
                {
                    var token = "old token";
                    db.Map((string next) => token = next);
                    db.Show(() => token);
                });
            }

            sim.AddUser("Ann", async ann =>
            {
                await ann.Call("db", "signed out");
                await ann.Call("db", "new token");
            });
            sim.RunFor(5.Seconds);
        });

        Assert.Matches(@"\n  \d+ runs: .*db shows “signed out”", $"{search}");
    }

    [Fact]
    public void Run_EndingsWithKeysAndManyValues_AreFewAndRepeatable()
    {
        static void Scenario(Simulation sim)
        {
            sim.AddDurableService("db", db =>
            {
                db.Map("key", Guid.NewGuid);
                db.Show(() => sim.Seed);
            });
            sim.AddUser("Ann", ann => ann.Call<Guid>("db", "key"));
            sim.RunFor(5.Seconds);
        }

        var verdict = $"{Searches.Run(Scenario)}";

        Assert.Contains("Ann <id>, db varies", verdict);
        Assert.Equal(verdict, $"{Searches.Run(Scenario)}");
    }

    [Fact]
    public void AddUser_KeepsAnyValueButAHandlersOk()
    {
        var sim = new Simulation(seed: 1);
        sim.AddService("db", db => db.Map("save", () => { }));
        sim.AddUser("Ann", ann => ann.Call("db", "save"));
        sim.AddUser("Bob", after: 1.Seconds, _ => Task.FromResult(1.5));
        sim.AddUser("Cat", at: "db", _ => Task.FromResult<int[]>([1, 2]));
        sim.AddUser("Dan", _ => Task.FromResult(new HttpResponseMessage()));

        sim.Run();

        Assert.Equal(["finishes", "1.5", "1, 2", "gets a 200"], sim.Clients.Select(user => user.Result));
    }

    [Fact]
    public void Run_AGoalThatIsNeverFalse_LeadsWithADoubtThatFailsOnlyTheAssertion()
    {
        var search = Searches.Run(sim => Mail(sim, 2.Seconds, 10.Seconds, enough: 0));

        Assert.Null(search.Failure);
        Assert.StartsWith("Doubt: “the mail is sent”", $"{search}");
        Assert.DoesNotContain("No failure", $"{search}");
        Assert.Contains(search.Doubts.Single(), Assert.Throws<SimulationException>(search.AssertPassed).Message);
    }

    [Fact]
    public void Run_TooShortForARedelivery_FailsAndNamesRunFor()
    {
        var search = Searches.Run(sim => Mail(sim, 30.Seconds, 10.Seconds));

        Assert.Matches(@"(?s)^Run \d+ fails.*passes by 31.*RunFor", $"{search}");
        Assert.Contains("receive", Assert.Throws<SimulationException>(search.AssertPassed).Message);
        Searches.Run(sim => Mail(sim, 30.Seconds, 35.Seconds)).AssertPassed();
    }

    [Fact]
    public void Run_AFailureThatTimeDoesNotHeal_DoesNotBlameRunFor() =>
        Assert.DoesNotContain("RunFor", $"{Searches.Run(sim => Mail(sim, 2.Seconds, 10.Seconds, enough: 2))}");

    [Fact]
    public void Run_TooShortToReachATimer_DoubtsThePass()
    {
        var search = Searches.Run(sim =>
        {
            sim.Never("the mail is sent twice", () => sim.Trace.Nodes.Count > 0 && sim.StateOf<int>("mail") > 1);
            Mail(sim, 100.Seconds, 10.Seconds, enough: null);
        }, FaultKind.Duplicate, FaultKind.Delay);

        Assert.Matches("queue sends “true” to worker at 101 s.*RunFor", Assert.Single(search.Doubts));
    }

    [Fact]
    public void Run_ARuleThatBreaksOnlyAfterTheEnd_DoubtsThePass()
    {
        var search = Searches.Run(sim =>
        {
            var isDeleted = false;
            sim.AddService("cleaner", app => app.OnStart(async () =>
            {
                await app.Delay(1.Hours);
                isDeleted = true;
            }));
            sim.Never("a file is deleted", () => isDeleted);
            sim.RunFor(10.Seconds);
        });

        Assert.Matches("“a file is deleted” happens at 3600 s.*RunFor", Assert.Single(search.Doubts));
    }

    [Theory]
    [InlineData(10, 1)]
    [InlineData(160, 0)]
    public void Run_TooShortForAnExpiryThatOnlyAReadShows_DoubtsThePass(int seconds, int doubts)
    {
        var search = Searches.Run(sim =>
        {
            sim.AddDurableService("cache", cache => cache.Map("exists", () => sim.Now < 2.Minutes));
            sim.AddUser("Ann", ann => ann.Call("cache", "exists"));
            sim.RunFor(seconds.Seconds);
        });

        Assert.Equal(doubts, search.Doubts.Count(doubt => doubt.Contains("RunFor")));
    }

    [Fact]
    public void Run_AGoalThatKeepsFlipping_IsDoubted()
    {
        var search = Searches.Run(sim =>
        {
            var replicas = 0;
            sim.AddService("scaler", app => app.Every(2.Seconds, () => replicas = 1 - replicas));
            sim.Eventually("one replica runs", () => replicas == 1);
            sim.RunFor(10.Seconds);
        });

        Assert.Contains("“one replica runs” never settles", Assert.Single(search.Doubts));
    }

    [Fact]
    public void Run_AGoalThatOnlyAMessageInFlightKeepsFalse_IsNotDoubted() => Searches.RunWithOnly(sim =>
    {
        var isHeld = false;
        sim.AddDurableService("db", db => db.Map((bool locks) => isHeld = locks));
        sim.AddService("api", api => api.Every(3.Seconds, async () =>
        {
            await api.Call("db", true);
            api.Send("db", false);
        }));
        sim.Eventually("the lock is free", () => !isHeld);
        sim.RunFor(10.Seconds);
    }, FaultKind.Loss).AssertPassed();

    [Fact]
    [Trait("Runs", "InCi")]
    public void Run_AGoalThatIsFalseOnlyLateInTheSearch_IsNotDoubted() => Searches.RunWithOnly(sim =>
    {
        var heardAt = TimeSpan.Zero;
        sim.AddDurableService("monitor", monitor => monitor.Map("beat", () => { heardAt = sim.Now; }));
        sim.AddService("worker", worker => worker.Every(2.Milliseconds, () => worker.Send("monitor", "beat")));
        sim.Eventually("the worker is seen", () => sim.Now - heardAt < 500.Milliseconds);
        sim.RunFor(2.Seconds);
    }, FaultKind.Loss, FaultKind.Delay, FaultKind.Isolate).AssertPassed();

    [Theory]
    [InlineData(null, 1)]
    [InlineData(3600, 1)]
    [InlineData(20, 0)]
    public void Run_AJobThatWaitsOutAWrongClock_IsDoubted(int? boundSeconds, int doubts)
    {
        var search = Searches.RunWithOnly(Cron, FaultKind.Skew);

        Assert.Null(search.Failure);
        Assert.Equal(doubts, search.Doubts.Count(doubt => doubt.Contains("AssumeClocksWithin")));

        void Cron(Simulation sim)
        {
            if (boundSeconds is { } bound)
                sim.AssumeClocksWithin(bound.Seconds);
            var lastRun = TimeSpan.Zero;
            var next = DateTimeOffset.MinValue;
            sim.AddService("cron", app => app.Every(1.Seconds, () =>
            {
                if (app.Now < next)
                    return;
                next = app.Now + 2.Seconds;
                lastRun = sim.Now;
            }));
            sim.Eventually("the job ran lately", () => sim.Now - lastRun < 5.Seconds);
            sim.RunFor(30.Seconds);
        }
    }

    private static void Mail(Simulation sim, TimeSpan redelivery, TimeSpan length, int? enough = 1)
    {
        var mails = 0;
        sim.AddDurableService("queue", queue =>
        {
            var visibleAt = TimeSpan.Zero;
            queue.Map("complete", () => { visibleAt = TimeSpan.MaxValue; });
            queue.Map("receive", () =>
            {
                if (sim.Now < visibleAt)
                    return false;
                visibleAt = sim.Now + redelivery;
                return true;
            });
        });
        sim.AddDurableService("mail", mail =>
        {
            mail.Map("send", () => { mails++; });
            mail.Show(() => mails);
        });
        sim.AddService("worker", app => app.Every(1.Seconds, async () =>
        {
            if (!await app.Call<bool>("queue", "receive"))
                return;
            await app.Call("mail", "send");
            await app.Call("queue", "complete");
        }));
        if (enough is not null)
            sim.Eventually("the mail is sent", () => sim.StateOf<int>("mail") >= enough);
        sim.RunFor(length);
    }
}
