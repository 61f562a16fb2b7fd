using Fundamentals.Faults;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator;

public sealed class ForeverTests
{
    private static readonly TimeSpan Never = TimeSpan.MaxValue;

    private static readonly Dictionary<string, Action<Simulation>> EndlessFaults = new()
    {
        ["delay"] = sim => sim.Faults.Begin(Fault.DelayMessage("Ann", "api", Never)),
        ["rule"] = sim => sim.Network.Install(_ => DeliveryDecision.Delay(Never)),
        ["downtime"] = sim => sim.Faults.Begin(Fault.CrashBeforeSending("api", "Ann", Never)),
        ["period"] = sim => new FaultSchedule(new ScheduledFault(Fault.Pause("api"), 1.Seconds, Never)).Install(sim),
        ["latency"] = sim => sim.Network.Options = new LinkOptions { Latency = Latency.Constant(Never) },
    };

    private readonly Simulation _sim = new(seed: 1);

    public static TheoryData<string> Names => [.. EndlessFaults.Keys];

    [Fact]
    public void MaxValue_AsATimeoutDelayOrPeriod_NeverComes()
    {
        List<string> happened = [];
        _sim.AddService("api", app =>
        {
            app.Map("ping", () => "pong");
            app.Every(Never, () => happened.Add("job"));
        });
        _sim.AddUser("Ann", after: 1.Seconds, async ann =>
        {
            using var timer = ann.Time.CreateTimer(_ => happened.Add("timer"), state: null, Never, Never);
            happened.Add(await ann.Call<string>("api", "ping", timeout: Never));
            await ann.Delay(Never);
            happened.Add("delay");
        });
        _sim.At(2.Seconds, () => _sim.Faults.Restart("api"));

        _sim.RunFor(1.Hours);

        Assert.Equal(["pong"], happened);
        Assert.False(_sim.Step());
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void MaxValue_AsTheLengthOfAFault_NeverEnds(string name)
    {
        _sim.AddService("api", app => app.Map("ping", () => "pong"));
        _sim.AddUser("Ann", after: 2.Seconds, ann => ann.Call("api", "ping", timeout: 1.Seconds));
        EndlessFaults[name](_sim);

        _sim.RunUntilIdle();

        Assert.Equal(("Ann times out", 3.Seconds), (_sim.Outcome, _sim.Now));
    }

    [Fact]
    public void MaxValue_WhereForeverMakesNoSense_NamesTheArgument()
    {
        _sim.RunFor(1.Seconds);

        Assert.Throws<ArgumentOutOfRangeException>("duration", () => _sim.RunFor(Never));
        Assert.Throws<ArgumentOutOfRangeException>("longest", () => _sim.AssumeFaultsLastUpTo(Never));
        Assert.Throws<ArgumentOutOfRangeException>("maxError", () => _sim.AssumeClocksWithin(Never));
        Assert.Throws<ArgumentOutOfRangeException>("offset", () => Fault.Skew("api", Never));
    }

    [Fact]
    public void Search_DesignWithoutATimeout_GivesTheVerdictOfAnInfiniteOne()
    {
        Assert.Equal(Search(Timeout.InfiniteTimeSpan), Search(Never));

        static string? Search(TimeSpan timeout) => FaultSearch.Run(sim =>
        {
            var isSaved = false;
            sim.AddDurableService("db", db => db.Map("save", () => isSaved = true));
            sim.AddService("api", app =>
            {
                app.Every(1.Seconds, () => app.Call("db", "save", timeout));
                app.OnStart(() => app.Delay(timeout));
            });
            sim.Eventually("it is saved", () => isSaved);
            sim.RunFor(5.Seconds);
        }).Failure;
    }
}
