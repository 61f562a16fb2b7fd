using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

public sealed class FaultyRaceTests
{
    [Theory]
    [InlineData(100, 0)]
    [InlineData(35, 0)]
    [InlineData(100, 3)]
    public void Run_ALateFillWithinAShortTimeout_TakesALateStartAndOneDelay(int timeoutMs, int lookups)
    {
        var search = Searches.Run(sim => CachePrice(sim, timeoutMs.Milliseconds, lookups));

        Assert.Equal([FaultKind.LateStart, FaultKind.Delay], search.Kinds());
    }

    [Fact]
    public void Run_ALateFill_IsFoundWithinAGamesBudget() =>
        Assert.True(Searches.FailsWithinAGamesBudget(sim => CachePrice(sim, 100.Milliseconds, lookups: 0)));

    [Theory]
    [InlineData(FaultKind.Loss)]
    [InlineData(FaultKind.Error)]
    public void Run_ARollbackThatUndoesAnotherUsersWrite_TakesALateStartAndOneFault(FaultKind kind)
    {
        Assert.Equal([FaultKind.LateStart, kind], Searches.RunWithOnly(Rename, FaultKind.LateStart, kind).Kinds());
        Assert.True(Searches.FailsWithinAGamesBudget(Rename, FaultKind.LateStart, kind));
    }

    private static void CachePrice(Simulation sim, TimeSpan timeout, int lookups)
    {
        sim.Network.Options = new() { Latency = 10.Milliseconds };
        var price = 20;
        var isStale = false;
        sim.AddDurableService("db", db =>
        {
            db.Map("get", () => price);
            db.Map("raise", () => { price = 25; });
            db.Map((int _) => { });
        });
        sim.AddService("server", app =>
        {
            int? cached = null;
            app.Map("get", async () => cached ??= await app.Call<int>("db", "get", timeout));
            app.Map("raise", async () =>
            {
                for (var lookup = 0; lookup < lookups; lookup++)
                    await app.Call("db", lookup);
                await app.Call("db", "raise");
                cached = null;
            });
        });
        sim.AddUser("Bob", bob => bob.Call("server", "get"));
        var maya = sim.AddUser("Maya", after: 100.Milliseconds, maya => maya.Call("server", "raise"));
        sim.AddUser("Ann", after: 4.Minutes, async ann =>
        {
            var isRaised = maya.IsServed is true;
            isStale = await ann.Call<int>("server", "get") == 20 && isRaised;
        });
        sim.Never("Ann sees the old price", () => isStale);
        sim.RunFor(5.Minutes);
    }

    // If the audit fails, Ann's server puts the old name back, whatever has happened since.
    private static void Rename(Simulation sim)
    {
        var name = "old";
        var isUndone = false;
        sim.AddDurableService("db", db =>
        {
            db.Map("Ann's name", () => { name = "Ann's"; });
            db.Map("Bob's name", () => { name = "Bob's"; });
            db.Map("roll back", () => { isUndone = name == "Bob's"; });
        });
        sim.AddDurableService("audit", audit => audit.Map("log", () => { }));
        sim.AddService("server", app => app.Map("rename", async () =>
        {
            await app.Call("db", "Ann's name");
            var logging = await Task.WhenAny(app.Call("audit", "log", 50.Milliseconds));
            if (logging.IsFaulted)
                await app.Call("db", "roll back");
        }));
        sim.AddUser("Ann", ann => ann.Call("server", "rename"));
        sim.AddUser("Bob", after: 10.Seconds, bob => bob.Call("db", "Bob's name"));
        sim.Never("Bob's write is undone", () => isUndone);
        sim.RunFor(20.Seconds);
    }
}
