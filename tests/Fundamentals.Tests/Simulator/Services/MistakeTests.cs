using System.Threading.Channels;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator.Services;

/// <summary>A mistake in a model ends the search with advice, even if the model catches every exception.</summary>
[System.Diagnostics.CodeAnalysis.SuppressMessage("Usage", "MA0147", Justification = "It's a mistake under test.")]
public sealed class MistakeTests
{
    private static readonly Dictionary<string, Func<Service, Task>> Mistakes = new()
    {
        ["Check the name"] = app => app.Call("bd", "read"),
        ["Add a handler"] = app => app.Call("db", "raed"),
        ["Call with the type"] = app => app.Call<int>("db", "read"),
        ["Replace Task.Delay"] = async _ => await Task.Delay(TimeSpan.FromDays(1)),
        ["Replace the SemaphoreSlim"] = async _ =>
        {
            using var taken = new SemaphoreSlim(0);
            await taken.WaitAsync();
        },
        ["Replace the timer"] = async app => app.Time.CreateTimer(TickAsync, app, 1.Seconds, 1.Seconds),
        ["Call OnStart"] = async app => app.Every(1.Seconds, () => Task.CompletedTask),
        ["Map each request once"] = async app => app.Map("buy", () => 1),
    };

    public static TheoryData<string> Advice => [.. Mistakes.Keys];

    [Theory]
    [MemberData(nameof(Advice))]
    public void Search_OfAServiceWithAMistake_StartsWithWhatToDo(string advice)
    {
        var error = Assert.Throws<SimulationException>(() => Search(sim =>
        {
            sim.AddDurableService("db", db => db.Map("read", () => "a cart"));
            sim.AddService("api", app => app.Map("buy", async () =>
            {
                try { await Mistakes[advice](app); }
                catch (Exception) { app.Note("hidden"); }
            }));
            sim.AddUser("Ann", ann => ann.Call("api", "buy"));
        }));

        Assert.StartsWith(advice, error.Message);
        Assert.DoesNotContain("Options", error.Message);
    }

    [Theory]
    [InlineData("Check the name")]
    [InlineData("Replace Task.Delay")]
    public void Search_OfAClientWithAMistake_StartsWithWhatToDo(string advice)
    {
        var error = Assert.Throws<SimulationException>(() => Search(sim =>
        {
            sim.AddService("api", _ => { });
            sim.AddUser("Ann", ann => advice == "Check the name" ? ann.Call("ipa", "buy") : Task.Delay(TimeSpan.FromDays(1)));
        }));

        Assert.StartsWith(advice, error.Message);
    }

    [Fact]
    public void Service_UsedByAnotherOne_IsAMistake()
    {
        Service? other = null;

        var error = Assert.Throws<SimulationException>(() => Search(sim =>
        {
            sim.AddService("db", db => other = db);
            sim.AddService("api", app => app.OnStart(() => other!.Delay(1.Seconds)));
        }));

        Assert.Contains("only in its own handlers", error.Message);
    }

    [Fact]
    public void Search_WithARealDelayAfterASimulatedOne_StillNamesIt()
    {
        var error = Assert.ThrowsAny<SimulationException>(() => Search(sim => sim.AddService("api", app => app.OnStart(async () =>
        {
            await app.Delay(1.Seconds);
            await Task.Delay(1.Hours, TestContext.Current.CancellationToken);
        }))));

        Assert.StartsWith("Replace Task.Delay", error.Message);
    }

    [Fact]
    public void Search_WithTwoJobsThatAwaitOneTask_SaysHowToShareIt()
    {
        var error = Assert.ThrowsAny<SimulationException>(() => Search(sim => sim.AddService("api", app =>
        {
            var shared = app.Delay(1.Seconds);
            app.OnStart(async () => await shared);
            app.OnStart(async () => await shared);
        })));

        Assert.StartsWith("Replace the shared task with app.Share", error.Message);
    }

    [Fact]
    public void Search_WithANodeFromOutsideTheScenario_NamesIt()
    {
        var counter = new Counter();

        var error = Assert.Throws<InvalidOperationException>(() => Search(sim => sim.AddNode("counter", counter)));

        Assert.Matches("^Create every node .* shared the node counter", error.Message);
    }

    [Fact]
    public void AddService_WithAnAsyncStartup_IsRefused() => Assert.Throws<ArgumentException>(
        () => new Simulation(seed: 1).AddService("api", StartAsync));

    [Fact]
    public void Search_WithAChannelThatWouldOutliveItsReader_IsRefused()
    {
        var error = Assert.Throws<SimulationException>(() => Search(sim => sim.AddDurableService("db", db =>
        {
            var jobs = Channel.CreateUnbounded<int>(new() { AllowSynchronousContinuations = true });
            db.OnStart(async () => await jobs.Reader.ReadAsync());
            db.Every(1.Seconds, () => jobs.Writer.TryWrite(1));
        })));

        Assert.StartsWith("Use AddService", error.Message);
    }

    private static async void TickAsync(object? app) => await ((Service)app!).Delay(1.Seconds);

    private static async void StartAsync(Service app) => await app.Delay(1.Seconds);

    private static FaultSearch Search(Action<Simulation> build) => FaultSearch.Run(sim =>
    {
        build(sim);
        sim.RunFor(5.Seconds);
    });

    private sealed class Counter : IStateMachine
    {
        private int _count;

        public void Receive(INode node, Message message) => node.Reply(message, ++_count);
    }
}
