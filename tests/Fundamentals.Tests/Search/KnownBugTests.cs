using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

/// <summary>Textbook bugs that a search without options must find, and whose fixes it must pass.</summary>
public sealed class KnownBugTests
{
    [Fact]
    public void Run_PromotingAStandbyThatMayLackACommit_TakesOnePartitionIntoTwoGroups()
    {
        var search = Searches.Run(FailOver);

        var partition = Assert.Single(search.Schedule.Faults).Fault;
        Assert.Equal((FaultKind.Partition, 2, 2), (partition.Kind, partition.Nodes.Count, partition.Others.Count));
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(35, 37)]
    [InlineData(40, 80)]
    [InlineData(110, 10)]
    public void Run_AReleaseWithoutAnOwnerCheck_FailsWheneverTheUsersStart(int bobSeconds, int catSeconds)
    {
        var search = Searches.Run(
            sim => UseLock(sim, checksOwner: false, bobSeconds, catSeconds), without: FaultKind.Duplicate);

        Assert.Contains("two users are inside", search.Failure);
    }

    [Fact]
    public void Run_AReleaseWithoutAnOwnerCheck_FailsIfManyUsersStartAtOnceAndTheLastWins()
    {
        var search = Searches.RunWithOnly(Scenario, FaultKind.LateStart, FaultKind.Delay);

        Assert.Contains("two users are inside", search.Failure);

        static void Scenario(Simulation sim)
        {
            var work = AddLock(sim, checksOwner: false);
            foreach (var name in (string[])["Ann", "Bob", "Cat", "Dan"])
            {
                sim.AddUser(name, work);
                sim.Network.Connect(name, "redis", new() { Latency = 5.Milliseconds });
            }

            sim.AddUser("Eve", work);
            sim.RunFor(120.Seconds);
        }
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public void Run_AReleaseWithAnOwnerCheck_Passes() =>
        Assert.Null(Searches.Run(sim => UseLock(sim, checksOwner: true, bobSeconds: 40, catSeconds: 80)).Failure);

    [Fact]
    public void Run_ATombstoneThatIsDeletedOnUse_TakesARequestThatIsLateAndRepeated()
    {
        var search = Searches.Run(sim => Reserve(sim, keepsTombstone: false));

        Assert.Equal([FaultKind.Duplicate, FaultKind.Delay], search.Kinds().Order());
        Assert.Null(search.Replay(sim => Reserve(sim, keepsTombstone: true)).Violation);
    }

    // A commit needs one of two standbys, and the operator promotes the best standby that it can reach.
    private static void FailOver(Simulation sim)
    {
        string[] standbys = ["near", "far"];
        HashSet<string> copies = [];
        var isCommitted = false;
        var primary = "primary";
        sim.AddDurableService("primary", db => db.Map(async (string request) =>
        {
            if (request != "write")
                return;
            var responses = await Task.WhenAll(standbys.Select(standby => TryCall(db, standby, "copy")));
            isCommitted |= primary == "primary" && responses.Contains(true);
        }));
        foreach (var standby in standbys)
        {
            sim.AddDurableService(standby, db =>
            {
                db.Map("copy", () =>
                {
                    copies.Add(standby);
                    return true;
                });
                db.Map("has row", () => copies.Contains(standby));
            });
        }

        sim.AddService("operator", app => app.Every(3.Seconds, async () =>
        {
            if (primary != "primary" || await TryCall(app, "primary", "ping") is not null)
                return;
            var near = await TryCall(app, "near", "has row");
            var far = await TryCall(app, "far", "has row");
            if (near is not null || far is not null)
                primary = near is true || far is null ? "near" : "far";
        }));
        sim.AddUser("Ann", ann => ann.Call("primary", "write", 5.Seconds));
        sim.Never("a committed row is lost", () => isCommitted && primary != "primary" && !copies.Contains(primary));
        sim.RunFor(30.Seconds);
    }

    private static async Task<bool?> TryCall(Service caller, string node, string request)
    {
        try
        {
            return await caller.Call(node, request) is true;
        }
        catch (Exception error) when (error.IsFailedCall())
        {
            return null;
        }
    }

    private static void UseLock(Simulation sim, bool checksOwner, int bobSeconds, int catSeconds)
    {
        var work = AddLock(sim, checksOwner);
        sim.AddUser("Ann", work);
        sim.AddUser("Bob", after: bobSeconds.Seconds, work);
        sim.AddUser("Cat", after: catSeconds.Seconds, work);
        sim.RunFor(120.Seconds);
    }

    // Returns the script of a user who works under the lock.
    private static Func<Client, Task> AddLock(Simulation sim, bool checksOwner)
    {
        var lease = 30.Seconds;
        Dictionary<string, TimeSpan> insideUntil = [];
        sim.AddDurableService("redis", redis =>
        {
            var owner = "";
            var expiry = TimeSpan.Zero;
            redis.Map((Acquire acquire) =>
            {
                if (sim.Now < expiry)
                    return false;
                owner = acquire.User;
                expiry = sim.Now + lease;
                return true;
            });
            redis.Map((Release release) =>
            {
                if (!checksOwner || owner == release.User)
                    expiry = TimeSpan.Zero;
            });
        });
        sim.Never("two users are inside", () => insideUntil.Values.Count(end => end > sim.Now) > 1);
        return Work;

        async Task Work(Client user)
        {
            var askedAt = sim.Now;
            if (!await user.Call<bool>("redis", new Acquire(user.Name)))
                return;
            insideUntil[user.Name] = askedAt + lease;
            await user.Delay(50.Milliseconds);
            insideUntil.Remove(user.Name);
            await user.Call("redis", new Release(user.Name));
        }
    }

    private static void Reserve(Simulation sim, bool keepsTombstone)
    {
        var isReserved = false;
        var hasTombstone = false;
        var hasCanceled = false;
        sim.AddDurableService("warehouse", warehouse =>
        {
            warehouse.Map("reserve", () =>
            {
                isReserved |= !hasTombstone;
                hasTombstone &= keepsTombstone;
            });
            warehouse.Map("cancel", () =>
            {
                isReserved = false;
                hasTombstone = true;
            });
        });
        sim.AddUser("shop", async shop =>
        {
            var reserve = await Task.WhenAny(shop.Call("warehouse", "reserve"));
            if (reserve.Exception is null)
                return;
            await shop.Call("warehouse", "cancel");
            hasCanceled = true;
        });
        sim.Never("a canceled order holds the book", () => hasCanceled && isReserved);
        sim.RunFor(10.Seconds);
    }

    private sealed record Acquire(string User);

    private sealed record Release(string User);
}
