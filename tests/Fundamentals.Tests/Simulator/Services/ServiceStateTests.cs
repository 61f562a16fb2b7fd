using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator.Services;

public sealed class ServiceStateTests
{
    private readonly Simulation _sim = new(seed: 1);

    [Fact]
    public void Show_WithoutRecordState_RecordsReplicasAndCollections()
    {
        _sim.AddService("a", app => app.Show(() => NodeState.Replica("1 book")));
        _sim.AddService("b", app => app.Show(() => new List<int> { 1, 2 }));
        _sim.AddService("c", app => app.Show(() => new Dictionary<string, int> { ["tea"] = 3 }));

        _sim.RunUntilIdle();

        NodeState[] expected = [NodeState.Replica("1 book"), new("1, 2"), new("tea = 3")];
        Assert.Equal(expected, _sim.Trace.States.Select(change => change.State));
        Assert.Equal("1 book", _sim.StateOf<string>("a"));
    }

    [Fact]
    public void Show_Twice_Warns()
    {
        _sim.AddService("api", app =>
        {
            app.Show(() => 1);
            app.Show(() => 2);
        });

        _sim.RunUntilIdle();

        Assert.Contains("Show twice", Assert.Single(_sim.Warnings));
    }

    [Fact]
    public void StateOf_DuringAndAfterACrash_IsWipedUnlessDurable()
    {
        _sim.AddService("cache", CountSeconds);
        _sim.AddDurableService("db", CountSeconds);
        _sim.RunFor(3.Seconds);

        _sim.Faults.Crash("cache");
        _sim.Faults.Crash("db");
        Assert.Equal((null, 3), (_sim.StateOf<int?>("cache"), _sim.StateOf<int>("db")));

        _sim.Faults.EndAll();
        _sim.RunFor(1.Seconds);
        Assert.Equal((1, 4), (_sim.StateOf<int>("cache"), _sim.StateOf<int>("db")));
    }

    [Fact]
    public void Rule_BeforeTheServiceHasStarted_IsNotChecked()
    {
        _sim.AddService("db", app => app.Show(() => "stock"));
        _sim.Never("the stock is missing", () => _sim.StateOf<string>("db") is null);
        _sim.Never("it's late", () => _sim.StateOf<string>("db")!.Length > 0 && _sim.Now >= 1.Seconds);
        _sim.At(1.Seconds, () => { });

        _sim.RunFor(2.Seconds);

        Assert.Equal("it's late", _sim.Violation);
    }

    [Fact]
    public void Show_ThatThrows_WarnsAndLetsTheRunGoOn()
    {
        _sim.AddService("api", app => app.Show(() => throw new FormatException()));

        _sim.RunUntilIdle();

        Assert.Contains("api's Show threw", Assert.Single(_sim.Warnings));
    }

    [Theory]
    [InlineData("bd", "Check the name")]
    [InlineData("silent", "Call Show")]
    [InlineData("counter", "Read the type that Show returns, as in StateOf<int>")]
    [InlineData("cache", "Allow for null")]
    public void StateOf_WithAMistake_SaysWhatToChange(string service, string advice)
    {
        _sim.AddService("silent", _ => { });
        _sim.AddService("counter", CountSeconds);
        _sim.AddService("cache", app => app.Show(() => "tea"));
        _sim.At(1.Seconds, () => _sim.Faults.Crash("cache"));

        var error = Assert.Throws<SimulationException>(() =>
        {
            _sim.Never("it's empty", () => _sim.StateOf<string>(service)!.Length == 0);
            _sim.RunFor(2.Seconds);
        });

        Assert.StartsWith(advice, error.Message);
    }

    private static void CountSeconds(Service app)
    {
        var count = 0;
        app.Every(1.Seconds, () => count++);
        app.Show(() => count);
    }
}
