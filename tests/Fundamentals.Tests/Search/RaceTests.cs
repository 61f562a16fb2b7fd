using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

public sealed class RaceTests
{
    [Fact]
    public void Run_ALostUpdateOfUsersWhoNeverOverlap_TakesNoFaultAndReplays()
    {
        var search = Searches.Run(sim => Deposits(sim));

        Assert.Matches("(?s)It takes no fault.*Ann starts 2 s later.*AssumeFixedStart", $"{search}");
        Assert.Contains("""Fault.StartLate("Ann", TimeSpan.FromMilliseconds(2000))""", search.ToTest());
        Assert.Equal("a deposit is lost", search.Replay(sim => Deposits(sim)).Violation);
    }

    [Fact]
    public void Run_AUserWithAFixedStart_IsNotMoved() => Assert.Null(
        Searches.RunWithOnly(sim => Deposits(sim, _ => sim.AssumeFixedStart("Ann")), FaultKind.LateStart).Failure);

    [Fact]
    public void Run_AGoalThatNeedsTheUsersOrder_DoesNotHideTheirRace()
    {
        var search = Searches.RunWithOnly(
            sim => Deposits(sim, ann => sim.Eventually("Ann is first", () => ann.Result == "sees 1")),
            FaultKind.LateStart);

        Assert.Contains("a deposit is lost", search.Failure);
    }

    [Fact]
    public void Run_AHarmThatNeedsTheUsersOrder_DoesNotHideTheirRace()
    {
        static void Scenario(Simulation sim) =>
            Deposits(sim, _ => sim.Never("Bob is first", () => sim.Clients[1].Result == "sees 1"));

        var search = Searches.RunWithOnly(Scenario, FaultKind.LateStart);

        Assert.Equal("a deposit is lost", search.Replay(Scenario).Violation);
        Assert.Contains("""IgnoredRules = ["Bob is first"]""", search.ToTest());
    }

    [Fact]
    public void Run_ARuleThatNeedsTheUsersOrder_IsADoubt()
    {
        var search = Searches.Run(sim =>
        {
            var value = "old";
            sim.AddDurableService("db", db =>
            {
                db.Map("write", () => value = "new");
                db.Map("read", () => value);
            });
            var ann = sim.AddUser("Ann", user => user.Call<string>("db", "write"));
            var bob = sim.AddUser("Bob", after: 3.Seconds, user => user.Call<string>("db", "read"));
            sim.Never("Bob misses Ann's write", () => ann.Result == "new" && bob.Result == "old");
            sim.RunFor(10.Seconds);
        });

        Assert.Null(search.Failure);
        Assert.Matches("Bob misses Ann's write.*Ann comes after Bob.*AssumeFixedStart", Assert.Single(search.Doubts));
    }

    [Fact]
    public void Run_ARequestBetweenTwoStepsOfAJob_IsFound()
    {
        var search = Searches.RunWithOnly(Flush, FaultKind.LateStart);

        Assert.Equal([FaultKind.LateStart], search.Kinds());

        static void Flush(Simulation sim)
        {
            var unread = 0;
            var isLost = false;
            sim.AddDurableService("db", db =>
            {
                db.Map("add", () => ++unread);
                db.Map("read all", () => unread = 0);
                db.Map("clear", () => isLost |= unread > 0);
            });
            sim.AddService("job", job => job.Every(3.Seconds, async () =>
            {
                await job.Call("db", "read all");
                await job.Call("db", "clear");
            }));
            sim.AddUser("Ann", ann => ann.Call("db", "add"));
            sim.Never("an item is cleared unread", () => isLost);
            sim.RunFor(10.Seconds);
        }
    }

    [Fact]
    public void Run_AWriteThatOvertakesACacheFill_TakesALateStartAndADelay()
    {
        var search = Searches.RunWithOnly(CacheAside, FaultKind.LateStart, FaultKind.Delay);

        Assert.Equal([FaultKind.LateStart, FaultKind.Delay], search.Kinds());

        static void CacheAside(Simulation sim)
        {
            var price = 1;
            int? cached = null;
            sim.AddDurableService("db", db =>
            {
                db.Map("read", () => price);
                db.Map("raise", () => ++price);
            });
            sim.AddService("api", api =>
            {
                api.Map("view", async () => cached ??= await api.Call<int>("db", "read"));
                api.Map("raise", async () =>
                {
                    await api.Call("db", "raise");
                    cached = null;
                });
            });
            var ann = sim.AddUser("Ann", user => user.Call<string>("api", "raise"));
            sim.AddUser("Bob", after: 3.Seconds, user => user.Call("api", "view"));
            sim.Never("the cache keeps the old price", () => ann.Result == "OK" && cached == 1);
            sim.RunFor(10.Seconds);
        }
    }

    [Fact]
    public void StartLateAndAssumeFixedStart_WithoutAUser_Throw()
    {
        var sim = new Simulation(seed: 1);
        sim.AddService("api", _ => { });

        Assert.Throws<ArgumentException>(() => sim.Faults.Begin(Fault.StartLate("api", 1.Seconds)));
        Assert.Throws<ArgumentException>(() => sim.AssumeFixedStart("Ann"));
        Assert.Throws<ArgumentException>(() => sim.AssumeFixedStart());
    }

    private static void Deposits(Simulation sim, Action<Client>? sayMoreAboutAnn = null)
    {
        var balance = 0;
        var deposits = 0;
        sim.AddDurableService("db", db =>
        {
            db.Map("read", () => balance);
            db.Map((int next) => balance = next);
        });
        var ann = sim.AddUser("Ann", after: 1.Seconds, Deposit);
        sim.AddUser("Bob", after: 3.Seconds, Deposit);
        sim.Never("a deposit is lost", () => balance < deposits);
        sayMoreAboutAnn?.Invoke(ann);
        sim.RunFor(10.Seconds);

        async Task<string> Deposit(Client user)
        {
            var next = await user.Call<int>("db", "read") + 1;
            await user.Call("db", next);
            deposits++;
            return $"sees {next}";
        }
    }
}
