using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

public sealed class OwnTimeTests
{
    [Theory]
    [InlineData(300)]
    [InlineData(1000)]
    [InlineData(7000)]
    public void Run_AResponseJustBeforeItsTimeout_IsTried(int timeoutMs)
    {
        var search = Searches.RunWithOnly(Scenario, FaultKind.Delay);

        Assert.Equal([FaultKind.Delay], search.Kinds());

        void Scenario(Simulation sim)
        {
            var age = TimeSpan.Zero;
            sim.AddDurableService("db", db => db.Map("read", () => sim.Now));
            sim.AddService("api", api => api.OnStart(async () =>
            {
                var readAt = await api.Call<TimeSpan>("db", "read", timeoutMs.Milliseconds);
                age = sim.Now - readAt;
            }));
            sim.Never("an old value is used", () => age.TotalMilliseconds > timeoutMs - 5);
            sim.RunFor(10.Seconds);
        }
    }

    [Theory]
    [InlineData(2, FaultKind.Delay)]
    [InlineData(3, FaultKind.Delay)]
    [InlineData(7, FaultKind.Delay)]
    [InlineData(15, FaultKind.Delay)]
    [InlineData(3, FaultKind.Pause)]
    [InlineData(7, FaultKind.Pause)]
    public void Run_TheReleaseOfAnExpiredLock_TakesOneFault(int leaseSeconds, FaultKind kind)
    {
        var search = Searches.RunWithOnly(sim => Exports(sim, leaseSeconds.Seconds, checksOwner: false), kind);

        Assert.Equal([kind], search.Kinds());
        Assert.Equal(1UL, search.Seed);
    }

    [Fact]
    public void Run_TheReleaseOfAnExpiredLockThatNobodyWaitsFor_TakesTwoFaults()
    {
        var search = Searches.RunWithOnly(Scenario, FaultKind.LateStart, FaultKind.Delay);

        Assert.Contains("another holder's lock is released", search.Failure);
        Assert.Equal(2, search.Schedule.Faults.Count);

        static void Scenario(Simulation sim)
        {
            AddLock(sim, 7.Seconds, checksOwner: false);
            sim.AddUser("Ann", TryExport);
            sim.AddUser("Bob", after: 1.Seconds, TryExport);
            sim.RunFor(10.Seconds);
        }
    }

    [Fact]
    public void Run_AReleaseThatChecksItsOwner_Passes() =>
        Searches.Run(sim => Exports(sim, 3.Seconds, checksOwner: true)).AssertPassed();

    [Theory]
    [InlineData(1234)]
    [InlineData(8765)]
    public void Run_AnExpiryBetweenTwoRequests_TakesOnlyALateStart(int expiryMs)
    {
        var search = Searches.Run(sim =>
        {
            sim.AddDurableService("cache", cache =>
            {
                cache.Map("exists", () => sim.Now < expiryMs.Milliseconds);
                cache.Map("get", () => sim.Now < expiryMs.Milliseconds ? "a price" : "an empty page");
            });
            var ann = sim.AddUser("Ann", async user =>
                await user.Call<bool>("cache", "exists") ? await user.Call<string>("cache", "get") : "a miss");
            sim.Never("Ann gets an empty page", () => ann.Result == "an empty page");
            sim.RunFor(10.Seconds);
        });

        Assert.Equal([FaultKind.LateStart], search.Kinds());
    }

    [Fact]
    public void Run_ALeaseThatIsSafeOnlyInLockstep_TakesALateStartAndAWrongClock()
    {
        var search = Searches.RunWithOnly(Pods, FaultKind.LateStart, FaultKind.Skew);

        Assert.Null(Searches.RunWithOnly(Pods, FaultKind.Skew).Failure);
        Assert.Equal([FaultKind.LateStart, FaultKind.Skew], search.Kinds());
        Assert.Contains("Fault.StartJobsLate(", search.ToTest());
        Assert.Equal("two pods lead", search.Replay(Pods).Violation);
    }

    private static void Pods(Simulation sim)
    {
        var lease = new Lease("", DateTimeOffset.MinValue, Version: 0);
        HashSet<string> leaders = [];
        sim.AddDurableService("db", db =>
        {
            db.Map("read", () => lease);
            db.Map((Lease next) => lease = next.Version == lease.Version + 1 ? next : lease);
        });
        foreach (var name in (string[])["pod 1", "pod 2"])
            sim.AddService(name, pod => pod.Every(2.Seconds, () => Campaign(pod)));
        sim.Never("two pods lead", () => leaders.Count > 1);
        sim.RunFor(10.Seconds);

        async Task Campaign(Service pod)
        {
            var seen = await pod.Call<Lease>("db", "read");
            var mayLead = seen.Owner == pod.Name || seen.Until < pod.Now;
            var claim = new Lease(pod.Name, pod.Now + 5.Seconds, seen.Version + 1);
            seen = await pod.Call<Lease>("db", mayLead ? claim : "read");
            if (seen.Owner == pod.Name)
                leaders.Add(pod.Name);
            else
                leaders.Remove(pod.Name);
        }
    }

    private static void Exports(Simulation sim, TimeSpan lease, bool checksOwner)
    {
        AddLock(sim, lease, checksOwner);
        sim.AddService("web 1", web => web.OnStart(() => Export(web)));
        sim.AddService("web 2", web => web.OnStart(() => Export(web)));
        sim.RunFor(10.Seconds);
    }

    private static void AddLock(Simulation sim, TimeSpan lease, bool checksOwner)
    {
        var isStolen = false;
        sim.AddDurableService("redis", redis =>
        {
            var held = (Owner: "", Until: TimeSpan.Zero);
            redis.Map((Acquire acquire) =>
            {
                if (sim.Now < held.Until)
                    return false;
                held = (acquire.Owner, sim.Now + lease);
                return true;
            });
            redis.Map((Release release) =>
            {
                if (checksOwner && held.Owner != release.Owner)
                    return;
                isStolen |= held.Owner != release.Owner && sim.Now < held.Until;
                held = ("", TimeSpan.Zero);
            });
        });
        sim.Never("another holder's lock is released", () => isStolen);
    }

    private static async Task Export(Service web)
    {
        while (!await TryExport(web))
            await web.Delay(370.Milliseconds);
    }

    private static async Task<bool> TryExport(Caller caller)
    {
        if (!await caller.Call<bool>("redis", new Acquire(caller.Name)))
            return false;
        await caller.Delay(50.Milliseconds);
        await caller.Call("redis", new Release(caller.Name));
        return true;
    }

    private sealed record Acquire(string Owner);

    private sealed record Release(string Owner);

    private sealed record Lease(string Owner, DateTimeOffset Until, int Version);
}
