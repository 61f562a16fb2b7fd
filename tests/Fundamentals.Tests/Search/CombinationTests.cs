using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Faults.Search;

/// <summary>The tempting designs of the repair exercises test the longer combinations.</summary>
public sealed class CombinationTests
{
    [Fact]
    public void Run_OnlyCrashes_AlsoCrashesTheDatabaseWhileAServiceRestarts()
    {
        var search = Searches.RunWithOnly(
            sim =>
            {
                var (starts, failedLoads) = (0, 0);
                sim.AddDurableService("db", db => db.Map("load", () => { }));
                sim.AddService("web", web => web.OnStart(async () =>
                {
                    var isRestart = ++starts > 1;
                    var load = await Task.WhenAny(web.Call("db", "load"));
                    failedLoads += isRestart && load.IsFaulted ? 1 : 0;
                }));
                sim.Never("web restarts without its data", () => failedLoads > 0);
                sim.RunFor(5.Seconds);
            },
            FaultKind.Crash);

        Assert.Equal(["web", "db"], search.Schedule.Faults.Select(scheduled => scheduled.Fault.Nodes[0]));
    }

    [Fact]
    public void Run_ASmallModel_FollowsEveryLossWithEveryLaterLossAndCrash()
    {
        var tried = new HashSet<(Fault, Fault)>();

        var search = Searches.Run(sim =>
        {
            SendItems(sim, count: 8);
            if (sim.Faults.Schedule.Faults is [var first, var second])
                tried.Add((first.Fault, second.Fault));
        });

        Assert.Contains("all of its single faults, everyday pairs", $"{search}");
        for (var first = 1; first <= 8; first++)
        {
            for (var second = first + 1; second <= 8; second++)
            {
                var crash = Fault.CrashBeforeSending("api", "db", 20.Milliseconds, "int", second);
                Assert.Contains((Lose(first), Lose(second)), tried);
                Assert.Contains((Lose(first), crash), tried);
            }
        }

        static Fault Lose(int number) => Fault.LoseMessage("api", "db", "int", number);
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public void Run_MoreSeeds_CompleteThePairsOfALargerModel()
    {
        Assert.Contains("a sample of everyday pairs", Verdict(seeds: null));
        Assert.Contains("all of its single faults, everyday pairs", Verdict(seeds: 200));

        static string Verdict(int? seeds) => FaultSearch.Run(
            sim => SendItems(sim, count: 32), seeds: seeds, cancellationToken: TestContext.Current.CancellationToken)
            .ToString();
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public void Run_TooManySingleFaults_StillTriesEveryKind()
    {
        var kinds = new List<FaultKind>();

        var search = Searches.Run(sim =>
        {
            SendItems(sim, count: 400);
            kinds.AddRange(sim.Faults.Schedule.Faults.Select(scheduled => scheduled.Fault.Kind));
        });

        Assert.Contains("a sample of single faults", $"{search}");
        Assert.Equal(
            [FaultKind.Crash, FaultKind.Pause, FaultKind.Duplicate, FaultKind.Loss, FaultKind.Delay],
            kinds.Take(1500).Distinct().Order());
    }

    [Theory]
    [InlineData(null, true)]
    [InlineData(1, false)]
    public void Run_ManyRetries_AreOutlastedUnlessTheModelAssumesShortFaults(int? longestSeconds, bool fails)
    {
        var search = Searches.Run(sim =>
        {
            if (longestSeconds is { } seconds)
                sim.AssumeFaultsLastUpTo(seconds.Seconds);
            var isSaved = false;
            sim.AddDurableService("db", db => db.Map("save", () => isSaved = true));
            sim.AddUser("Ann", async ann =>
            {
                for (var attempt = 0; attempt < 18 && !isSaved; attempt++)
                    await Task.WhenAll(Task.WhenAny(ann.Call("db", "save")), ann.Delay(1.Seconds));
            });
            sim.Eventually("it's saved", () => isSaved);
            sim.RunFor(10.Seconds);
        });

        Assert.Equal(fails, search.Failure is not null);
    }

    private static void SendItems(Simulation sim, int count)
    {
        sim.AddDurableService("db", db => db.Map((int _) => { }));
        sim.AddService("api", api => api.OnStart(async () =>
        {
            for (var item = 0; item < count; item++)
                api.Send("db", item);
        }));
        sim.RunFor(10.Seconds);
    }
}
