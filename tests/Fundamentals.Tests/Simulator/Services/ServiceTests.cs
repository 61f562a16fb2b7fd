using Fundamentals.Faults;
using Fundamentals.Histories;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator.Services;

public sealed class ServiceTests
{
    private readonly Simulation _sim = new(seed: 1);
    private readonly List<string> _log = [];

    [Fact]
    public void Map_EveryShapeOfHandler_RespondsWithItsResultOrOk()
    {
        _sim.AddService("api", app =>
        {
            app.Map((int number) => number + 1);
            app.Map((bool _) => { });
            app.Map(async (long number) => { await app.Delay(1.Milliseconds); return number * 2; });
            app.Map((IComparable _) => app.Delay(1.Milliseconds));
            app.Map("word", () => "a");
            app.Map("nothing", () => (string?)null);
            app.Map("act", () => { });
            app.Map("self", () => app.Call<string>("api", "word"));
            app.Map("wait", async () => await app.Delay(1.Milliseconds));
        });
        _sim.AddUser("Ann", async ann =>
        {
            foreach (var request in (object[])[1, true, 4L, 'c', "word", "nothing", "act", "self", "wait"])
                _log.Add($"{await ann.Call("api", request, timeout: 1.Seconds)}");
        });

        _sim.Run();

        Assert.Equal(["2", "OK", "8", "OK", "a", "", "OK", "a", "OK"], _log);
        Assert.Equal("Ann finishes", _sim.Outcome);
    }

    [Fact]
    public void ValueTask_FromAHandlerOrJob_IsAwaited()
    {
        _sim.AddService("api", app =>
        {
            app.Map("wait", () => new ValueTask(app.Delay(300.Milliseconds)));
            app.Map("relay", () => new ValueTask<object>(app.Call("api", "wait")));
            app.Every(100.Milliseconds, async ValueTask () =>
            {
                _log.Add("job");
                await app.Delay(1.Hours);
            });
        });
        _sim.AddUser("Ann", async ann => _log.Add($"{await ann.Call("api", "relay")}"));

        _sim.RunFor(1.Seconds);

        Assert.Equal(["job", "OK"], _log);
    }

    [Fact]
    public void Crash_OfADurableService_ReleasesItsLocksAndForgetsItsLoads()
    {
        _sim.AddDurableService("db", db => db.Map(async (string name) =>
        {
            using var held = await db.Lock("row");
            _log.Add(await db.Share("row", async () =>
            {
                await db.Delay(100.Milliseconds);
                return name;
            }));
        }));
        _sim.AddUser("Ann", ann => Task.WhenAll(ann.Call("db", "holder"), ann.Call("db", "waiter")));
        _sim.At(50.Milliseconds, () => _sim.Faults.Restart("db"));
        _sim.AddUser("Bob", after: 60.Milliseconds, bob => bob.Call("db", "later"));

        _sim.RunUntilIdle();

        Assert.Equal(["later"], _log);
    }

    [Fact]
    public void AddUser_AtANode_IsOnItsSideOfAnIsolation()
    {
        _sim.AddService("paris", app => app.Map("read", () => { }));
        _sim.AddService("tokyo", _ => { });
        _sim.AddUser("Ann", at: "paris", ann => ann.Call("paris", "read", timeout: 1.Seconds, CancellationToken.None));
        _sim.AddUser("Bob", at: "tokyo", after: 1.Seconds, bob => bob.Call("paris", "read"));
        _sim.Faults.Isolate("paris");

        _sim.Run();

        Assert.Equal("Ann finishes, and Bob times out", _sim.Outcome);
    }

    [Fact]
    public void Map_AnAsyncHandlerThatIsCanceled_RespondsWithAnError()
    {
        _sim.AddService("api", app => app.Map("buy", async () =>
        {
            await app.Delay(1.Milliseconds);
            new CancellationToken(canceled: true).ThrowIfCancellationRequested();
        }));
        _sim.AddUser("Ann", ann => ann.Call("api", "buy"));

        _sim.Run();

        Assert.Equal("Ann gets an error", _sim.Outcome);
    }

    [Fact]
    public void Requests_InterleaveAtAwaits_AndCanShareATask()
    {
        Task? shared = null;
        _sim.AddService("api", app => app.Map(async (string name) =>
        {
            _log.Add($"{name} starts");
            await Task.WhenAny(shared ??= app.Delay(1.Seconds / 2));
            _log.Add($"{name} ends");
        }));
        _sim.AddUser("Ann", ann => ann.Call("api", "a"));
        _sim.AddUser("Bob", after: 10.Milliseconds, bob => bob.Call("api", "b"));

        _sim.Run();

        Assert.Equal(["a starts", "b starts"], _log[..2]);
        Assert.Equal(["a ends", "b ends"], _log[2..].Order());
    }

    [Theory]
    [InlineData(false, "sees 1")]
    [InlineData(true, "sees 2")]
    public void Crash_AbandonsHandlersWithoutFinally_AndWipesOnlyAServiceThatIsNotDurable(bool isDurable, string result)
    {
        Action<string, Action<Service>> add = isDurable ? _sim.AddDurableService : _sim.AddService;
        _sim.AddService("slow", app => app.Map("work", () => app.Delay(200.Milliseconds)));
        add("api", app =>
        {
            var count = 0;
            app.Map("count", () => ++count);
            app.Map("work", async () =>
            {
                count++;
                try { await app.Call("slow", "work"); }
                finally { _log.Add("finally"); }
            });
        });
        _sim.AddUser("Ann", ann => ann.Call("api", "work"));
        var bob = _sim.AddUser("Bob", after: 2.Seconds, async bob => $"sees {await bob.Call("api", "count")}");
        _sim.At(100.Milliseconds, () => _sim.Faults.Restart("api", loseMemory: true));

        _sim.RunUntilIdle();

        Assert.Empty(_log);
        Assert.Equal($"Ann times out, and Bob {result}", _sim.Outcome);
        Assert.Contains(_sim.Trace.Events, e => e is { Node: "api", Detail: Dropped { Reason: DropReason.Late } });
        Assert.Equal([false, true], [_sim.Clients[0].IsServed, bob.IsServed]);
    }

    [Fact]
    public void UncaughtException_IsAnErrorResponse_ToServicesClientsAndStateMachines()
    {
        _sim.AddService("db", db => db.Map("save", string () => throw new FormatException("disk full")));
        _sim.AddService("api", app => app.OnStart(async () =>
            _log.Add((await Assert.ThrowsAsync<UnavailableException>(() => app.Call("db", "save"))).Message)));
        var machine = new Asker("db", "save");
        _sim.AddNode("machine", machine);
        _sim.AddUser("Ann", ann => ann.Call("db", "save"));

        _sim.RunUntilIdle();

        Assert.Equal(["db failed: disk full"], _log);
        Assert.Equal("Ann gets an error", _sim.Outcome);
        Assert.False(Assert.IsType<Refusal>(machine.Response).HadNoEffect);
    }

    [Fact]
    public void Every_KeepsItsScheduleLikeAPeriodicTimer_AndSurvivesAnException()
    {
        var lengths = new Queue<int>([300, 2500, 0, 0, 0]);
        _sim.AddService("api", app => app.Every(1.Seconds, async () =>
        {
            _log.Add($"{_sim.Now.TotalMilliseconds}");
            await app.Delay(lengths.Dequeue().Milliseconds);
            throw new FormatException();
        }));

        _sim.RunFor(6.5.Seconds);

        Assert.Equal(["1000", "2000", "4500", "5000", "6000"], _log);
    }

    [Fact]
    public void CrashBeforeSending_KeepsTheEffectButNotTheResponse_AndItsScheduleReplays()
    {
        var trace = Run(_sim, new(new ScheduledFault(Fault.CrashBeforeSending("db", "Ann", 3.Seconds), TimeSpan.Zero)));

        Assert.Equal(["saved", "down"], _log);
        Assert.Equal("Ann times out", _sim.Outcome);
        Assert.True(_sim.IsUp("db"));
        Assert.Equal(trace, Run(new Simulation(seed: 1), _sim.Faults.Schedule));

        string Run(Simulation sim, FaultSchedule schedule)
        {
            sim.AddDurableService("db", db => db.Map("save", () => _log.Add("saved")));
            sim.AddUser("Ann", ann => ann.Call("db", "save"));
            schedule.Install(sim);
            sim.At(2.Seconds, () => _log.Add(sim.IsUp("db") ? "up" : "down"));
            sim.RunUntilIdle();
            return sim.Trace.Fingerprint();
        }
    }

    [Fact]
    public void Call_WithItsOwnTimeout_EndsThenAndIsTracedAsATimeout()
    {
        _sim.AddService("db", db => db.Map("read", () => db.Delay(500.Milliseconds)));
        _sim.AddService("api", app => app.OnStart(() => app.Call("db", "read", timeout: 200.Milliseconds)));

        _sim.RunFor(5.Seconds);

        var timeout = Assert.Single(_sim.Trace.Events, happened => happened.Kind is TraceKind.Timeout);
        Assert.Equal(("api", 200.Milliseconds), (timeout.Node, timeout.At));
    }

    [Fact]
    public void CrashBeforeSending_StrikesOnlyItsLink_AndStopsTheRestOfTheStep()
    {
        _sim.AddService("api", app => app.Map("go", () =>
        {
            foreach (var to in (string[])["a", "b", "c"])
                app.Send(to, "news");
        }));
        foreach (var name in (string[])["a", "b", "c"])
            _sim.AddService(name, app => app.Map("news", () => _log.Add(name)));
        _sim.AddUser("Ann", ann => ann.Call("api", "go"));
        _sim.Faults.Begin(Fault.CrashBeforeSending("api", to: "b", downtime: 1.Seconds));

        _sim.RunFor(5.Seconds);

        Assert.Equal(["a"], _log);
    }

    [Fact]
    public void Invariant_BetweenTheEndOfACrashAndTheStart_IsNotChecked()
    {
        var isWorking = false;
        _sim.AddService("api", app => { isWorking = false; app.Map("work", () => isWorking = true); });
        _sim.AddUser("Ann", ann => ann.Call("api", "work"));
        _sim.At(1.Seconds, () => _sim.Faults.Restart("api"));
        _sim.Never("work survives a crash", () => _sim.Now >= 1.Seconds && isWorking);

        _sim.RunFor(2.Seconds);

        Assert.Null(_sim.Violation);
    }

    [Fact]
    public void Eventually_JudgesOnlyTheEnd_OnEitherSideOfTheRun()
    {
        _sim.Eventually("it's late", () => _sim.Now >= 2.Seconds);
        _sim.At(1.Seconds, () => _log.Add(_sim.Violation ?? "fine"));

        _sim.RunFor(1.Seconds);
        Assert.Contains("it's late", _sim.Violation);
        _sim.RunFor(1.Seconds);
        Assert.Null(_sim.Violation);
        _sim.Eventually("it's early", () => _sim.Now < 1.Seconds);

        Assert.Contains("it's early", _sim.Violation);
        Assert.Equal(["fine"], _log);
    }

    private sealed class Asker(string to, object request) : IStateMachine
    {
        public object? Response { get; private set; }

        public void Start(INode node) => node.Send(to, request, node.NewRequest());

        public void Receive(INode node, Message message) => Response = message.Body;
    }
}
