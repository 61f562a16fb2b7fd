using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

public sealed class TakeoverTests
{
    [Theory]
    [InlineData(2, 1, 0)]
    [InlineData(3, 1, 0)]
    [InlineData(2, 2, 0)]
    [InlineData(2, 1, 4)]
    [Trait("Runs", "InCi")]
    public void Run_AnOldWorkerThatUnlistsItsSuccessorsJob_TakesTwoFaults(int workers, int jobs, int lookups)
    {
        var search = Searches.Run(sim => RunJobs(sim, workers, jobs, lookups, checksTurn: false));

        Assert.Equal(2, search.Schedule.Faults.Count);
        Assert.Contains("every job is done", search.Failure);
    }

    [Fact]
    public void Run_ASuccessorsCrash_IsFoundWithinAGamesBudget() => Assert.True(
        Searches.FailsWithinAGamesBudget(sim => RunJobs(sim, workers: 2, jobs: 1, lookups: 0, checksTurn: false)));

    [Fact]
    public void Run_ARouterThatForgetsItsDetour_IsFoundWithinAGamesBudget() =>
        Assert.True(Searches.FailsWithinAGamesBudget(RouteOrders, FaultKind.Isolate, FaultKind.Crash));

    [Fact]
    public void Run_AStoreThatChecksWhoUnlists_Passes() => Searches.RunWithOnly(
        sim => RunJobs(sim, workers: 2, jobs: 1, lookups: 0, checksTurn: true), FaultKind.Pause, FaultKind.Crash)
        .AssertPassed();

    [Fact]
    public void Run_AFollowerThatRestartsAsItsLeaderGoesDown_IsFoundWithinAGamesBudget() =>
        Assert.True(Searches.FailsWithinAGamesBudget(Follow, FaultKind.Crash));

    // The follower keeps its copy only in memory, and takes over after three failed fetches.
    private static void Follow(Simulation sim)
    {
        var isReplicated = false;
        var isLost = false;
        sim.AddDurableService("leader", leader => leader.Map("fetch", () => { }));
        sim.AddService("follower", follower =>
        {
            var hasCopy = false;
            var misses = 0;
            follower.Every(1.Seconds, async () =>
            {
                var fetch = await Task.WhenAny(follower.Call("leader", "fetch"));
                misses = fetch.IsFaulted ? misses + 1 : 0;
                hasCopy |= !fetch.IsFaulted;
                isReplicated |= hasCopy;
                isLost |= misses == 3 && isReplicated && !hasCopy;
            });
        });
        sim.Never("the new leader lacks replicated data", () => isLost);
        sim.RunFor(20.Seconds);
    }

    // A new order avoids a database that has failed, and only the router's memory says where each order went.
    private static void RouteOrders(Simulation sim)
    {
        HashSet<(string Database, string Order)> rows = [];
        foreach (var name in (string[])["usual", "spare"])
            sim.AddDurableService(name, db => db.Map((string order) => { rows.Add((name, order)); }));
        sim.AddService("router", app =>
        {
            Dictionary<string, string> routes = [];
            var hasFailed = false;
            app.Map(async (string order) =>
            {
                routes.TryAdd(order, hasFailed ? "spare" : "usual");
                var call = app.Call(routes[order], order, timeout: 300.Milliseconds);
                hasFailed |= (await Task.WhenAny(call)).IsFaulted;
                await call;
            });
        });
        foreach (var second in (int[])[1, 4, 7, 10])
        {
            sim.AddUser($"user {second}", after: second.Seconds, async user =>
            {
                while ((await Task.WhenAny(user.Call("router", user.Name))).IsFaulted)
                    await user.Delay(1.Seconds);
            });
        }

        sim.Never("an order is saved twice", () => rows.DistinctBy(row => row.Order).Count() < rows.Count);
        sim.RunFor(30.Seconds);
    }

    private static void RunJobs(Simulation sim, int workers, int jobs, int lookups, bool checksTurn)
    {
        List<Job> all = [.. Enumerable.Range(0, jobs).Select(id => new Job(id))];
        sim.AddDurableService("store", store => Store(store, all, checksTurn));
        for (var worker = 1; worker <= workers; worker++)
            sim.AddService($"worker {worker}", app => app.Every(1.Seconds, () => Work(app, lookups)));
        sim.Eventually("every job is done", () => all.TrueForAll(job => job.IsDone));
        sim.RunFor(20.Seconds);
    }

    private static void Store(Service store, List<Job> jobs, bool checksTurn)
    {
        store.Map("fetch", () =>
        {
            if (jobs.Find(job => job.IsListed && store.Now >= job.HiddenUntil) is not { } job)
                return Claim.None;
            job.HiddenUntil = store.Now + 3.Seconds;
            job.Turn++;
            return new Claim(job.Id, job.Turn);
        });
        store.Map((int _) => { });
        store.Map((Check check) => IsCurrent(check.Claim));
        store.Map((Finish finish) => { jobs[finish.Claim.Job].IsDone |= IsCurrent(finish.Claim); });
        store.Map((Unlist unlist) => { jobs[unlist.Claim.Job].IsListed &= checksTurn && !IsCurrent(unlist.Claim); });

        bool IsCurrent(Claim claim) => jobs[claim.Job].Turn == claim.Turn;
    }

    private static async Task Work(Service app, int lookups)
    {
        var claim = await app.Call<Claim>("store", "fetch");
        if (claim == Claim.None)
            return;
        for (var lookup = 0; lookup < lookups; lookup++)
            await app.Call("store", lookup);
        await app.Delay(1.Seconds);
        if (!await app.Call<bool>("store", new Check(claim)))
            return;
        await app.Call("store", new Finish(claim));
        await app.Call("store", new Unlist(claim));
    }

    private sealed record Claim(int Job, int Turn)
    {
        public static Claim None { get; } = new(Job: 0, Turn: 0);
    }

    private sealed record Check(Claim Claim);

    private sealed record Finish(Claim Claim);

    private sealed record Unlist(Claim Claim);

    private sealed class Job(int id)
    {
        public int Id => id;

        public int Turn { get; set; }

        public DateTimeOffset HiddenUntil { get; set; }

        public bool IsListed { get; set; } = true;

        public bool IsDone { get; set; }
    }
}
