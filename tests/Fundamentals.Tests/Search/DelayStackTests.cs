using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

public sealed class DelayStackTests
{
    private static readonly string[] ThreeServices = ["stock", "tax", "ledger"];

    [Theory]
    [InlineData(2_000)]
    [InlineData(2_600)]
    public void Run_ThreeSlowCallsThatOutlastALease_TakeThreeDelays(int leaseMs)
    {
        void Scenario(Simulation sim) => WorkForUser(sim, leaseMs.Milliseconds, ThreeServices);

        Assert.Equal([FaultKind.Delay, FaultKind.Delay, FaultKind.Delay], Searches.Run(Scenario).Kinds());
        Assert.True(Searches.FailsWithinAGamesBudget(Scenario));
    }

    [Fact]
    public void Run_ALeaseThatOutlastsEveryTimeout_Passes() =>
        Searches.RunWithOnly(sim => WorkForUser(sim, 3.2.Seconds, ThreeServices), FaultKind.Delay).AssertPassed();

    [Fact]
    public void Run_FiveEqualCalls_AreNotTakenForIdlePolls()
    {
        string[] stops = [.. Enumerable.Repeat("stock", 5)];

        var search = Searches.RunWithOnly(sim => WorkForUser(sim, 4.4.Seconds, stops), FaultKind.Delay);

        Assert.Equal(5, search.Schedule.Faults.Count);
    }

    [Fact]
    public void Run_AJobWhoseDelaysOnlyItsTimeoutsLimit_OutlastsItsLease()
    {
        var search = Searches.RunWithOnly(
            sim =>
            {
                var work = AddLeasedWork(sim, 2.9.Seconds, ThreeServices);
                sim.AddService("worker", app => app.Every(10.Seconds, () => work(app)));
                sim.RunFor(30.Seconds);
            },
            FaultKind.Delay);

        Assert.Equal(3, search.Schedule.Faults.Count);
    }

    [Fact]
    public void Run_APipelineOfOneWayMessages_MissesItsDeadline()
    {
        var search = Searches.Run(sim =>
        {
            sim.AssumeFaultsLastUpTo(1.Seconds);
            var age = TimeSpan.Zero;
            sim.AddDurableService("a", a => a.Map("post", () => a.Send("b", sim.Now)));
            sim.AddDurableService("b", b => b.Map((TimeSpan postedAt) => b.Send("c", postedAt)));
            sim.AddDurableService("c", c => c.Map((TimeSpan postedAt) => c.Send("d", postedAt)));
            sim.AddDurableService("d", d => d.Map((TimeSpan postedAt) => d.Send("e", postedAt)));
            sim.AddDurableService("e", e => e.Map((TimeSpan postedAt) => { age = sim.Now - postedAt; }));
            sim.AddUser("Ann", ann => ann.Call("a", "post"));
            sim.Never("a post is too old", () => age > 3.9.Seconds);
            sim.RunFor(10.Seconds);
        });

        Assert.Equal(4, search.Schedule.Faults.Count);
    }

    [Theory]
    [InlineData(0.5)]
    [InlineData(15)]
    public void Run_ALeaseThatASecondUserMustTake_MovesAUserToTheEndOfTheDelays(double bobsStartSeconds)
    {
        var search = Searches.RunWithOnly(
            sim => ShareLease(sim, bobsStartSeconds.Seconds), FaultKind.LateStart, FaultKind.Delay);

        Assert.Equal([FaultKind.LateStart, FaultKind.Delay, FaultKind.Delay, FaultKind.Delay], search.Kinds());
    }

    private static void WorkForUser(Simulation sim, TimeSpan lease, string[] stops)
    {
        sim.AssumeFaultsLastUpTo(900.Milliseconds);
        var work = AddLeasedWork(sim, lease, stops);
        sim.AddService("worker", app => app.Map("job", () => work(app)));
        sim.AddUser("Ann", ann => ann.Call("worker", "job", 20.Seconds));
        sim.RunFor(30.Seconds);
    }

    private static Func<Service, Task> AddLeasedWork(Simulation sim, TimeSpan lease, string[] stops)
    {
        var expiry = TimeSpan.Zero;
        var isLate = false;
        sim.AddDurableService("lock", locks => locks.Map("lease", () => { expiry = sim.Now + lease; }));
        foreach (var stop in stops.Distinct())
            sim.AddDurableService(stop, app => app.Map("ask", () => "ok"));
        sim.Never("the worker acts after its lease", () => isLate);
        return async app =>
        {
            await app.Call("lock", "lease", 100.Milliseconds);
            foreach (var stop in stops)
                await app.Call(stop, "ask");
            isLate |= sim.Now > expiry;
        };
    }

    private static void ShareLease(Simulation sim, TimeSpan bobsStart)
    {
        sim.AssumeFaultsLastUpTo(900.Milliseconds);
        var expiry = TimeSpan.Zero;
        var isAnnWorking = false;
        var isShared = false;
        sim.AddDurableService("lock", locks => locks.Map("lease", () =>
        {
            var isFree = sim.Now >= expiry;
            expiry = isFree ? sim.Now + 2.5.Seconds : expiry;
            return isFree;
        }));
        foreach (var stop in ThreeServices)
            sim.AddDurableService(stop, app => app.Map("ask", () => "ok"));
        sim.AddUser("Ann", async ann =>
        {
            if (!await ann.Call<bool>("lock", "lease", 100.Milliseconds))
                return;
            isAnnWorking = true;
            foreach (var stop in ThreeServices)
                await Task.WhenAny(ann.Call(stop, "ask"));
            isAnnWorking = false;
        });
        sim.AddUser("Bob", after: bobsStart, async bob =>
        {
            isShared = await bob.Call<bool>("lock", "lease", 100.Milliseconds) && isAnnWorking;
        });
        sim.Never("two users hold the lease", () => isShared);
        sim.RunFor(30.Seconds);
    }
}
