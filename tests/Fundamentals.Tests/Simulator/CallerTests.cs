using Fundamentals.Histories;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator;

/// <summary>The same code gives the same results in a user and in a service.</summary>
public abstract class CallerTests
{
    private readonly Simulation _sim = new(seed: 1);
    private readonly List<string> _log = [];

    [Fact]
    public void Call_CanceledOrTimedOut_StopsWaitingButStillTakesEffect()
    {
        _sim.AddService("db", db => db.Map("save", async () =>
        {
            await db.Delay(99.Milliseconds);
            Log("saved");
        }));

        Run(async caller =>
        {
            using var deadline = new CancellationTokenSource(10.Milliseconds, caller.Time);
            await LogOutcome(caller.Call("db", "save", deadline.Token));
            await LogOutcome(caller.Call("db", "save", deadline.Token));
            await LogOutcome(caller.Call("db", "save", timeout: 20.Milliseconds));
        });

        Assert.Equal(["10 TaskCanceled", "10 TaskCanceled", "30 Timeout", "100 saved", "110 saved"], _log);
    }

    [Fact]
    public void Call_ThatTheQuorumStoreRefuses_Throws()
    {
        _sim.AddNodes(["a", "b", "c"], peers => new QuorumReplica(peers, QuorumOptions.Linearizable));
        _sim.Faults.Isolate("b");
        _sim.Faults.Isolate("c");
        Exception? error = null;

        Run(async caller => error = await Record.ExceptionAsync(() => caller.Call("a", new WriteRequest("plan", "gold"))));

        Assert.IsType<UnavailableException>(error);
    }

    [Fact]
    public void Lock_GoesToWaitersInOrder_SkipsCanceledOnes_AndIsPerKey()
    {
        Run(async caller =>
        {
            using var deadline = new CancellationTokenSource(10.Milliseconds, caller.Time);
            await Task.WhenAll(Hold(7, "a"), LogOutcome(Hold(7, "b", deadline.Token)), Hold(7, "c"), Hold(8, "d"), Hold(7, "e"));
            await Hold(7, "f");

            async Task Hold(int key, string name, CancellationToken token = default)
            {
                using var held = await caller.Lock(key, token);
                Log(name);
                await caller.Delay(10.Milliseconds, CancellationToken.None);
            }
        });

        Assert.Equal(["0 a", "0 d", "10 TaskCanceled", "10 c", "20 e", "30 f"], _log);
    }

    [Theory]
    [InlineData(0, "0 a, 0 b, 0 c gives up, 0 d gives up, 0 e gives up, 10 f, 10 g")]
    [InlineData(5, "0 a, 0 b, 5 c gives up, 5 d gives up, 5 e gives up, 10 f, 10 g")]
    [InlineData(10, "0 a, 0 b, 10 e gives up, 10 c, 10 d, 20 f, 20 g")]
    [InlineData(15, "0 a, 0 b, 10 c, 10 d, 15 e gives up, 20 f, 20 g")]
    [InlineData(Timeout.Infinite, "0 a, 0 b, 10 c, 10 d, 20 e, 30 f, 30 g")]
    public void TryLock_AdmitsWaitersInOrderUntilTheirTimeout_AndLosesNoSlot(int timeoutMs, string expected)
    {
        Run(async caller =>
        {
            await Task.WhenAll("abcde".Select(Hold));
            await Task.WhenAll("fg".Select(Hold));

            async Task Hold(char name)
            {
                using var slot = await caller.TryLock("search", slots: 2, TimeSpan.FromMilliseconds(timeoutMs));
                Log(slot is null ? $"{name} gives up" : $"{name}");
                if (slot is not null)
                    await caller.Delay(10.Milliseconds);
            }
        });

        Assert.Equal(expected, string.Join(", ", _log));
    }

    [Theory]
    [InlineData(0, 1, "at least one slot")]
    [InlineData(1, -1, "a timeout that isn't negative")]
    [InlineData(2, 1, "It's held with 1, and this call has 2")]
    public void TryLock_WithBadInput_EndsTheRunWithAdvice(int slots, int timeoutSeconds, string advice)
    {
        var error = Assert.Throws<SimulationException>(() => Run(async caller =>
        {
            using var held = await caller.Lock("search");
            using var slot = await caller.TryLock("search", slots, TimeSpan.FromSeconds(timeoutSeconds));
        }));

        Assert.Contains(advice, error.Message);
    }

    [Fact]
    public void Share_GivesEveryWaiterTheFailure_AndDoesNotKeepIt()
    {
        var loads = 0;

        Run(async caller =>
        {
            await Task.WhenAll(LogOutcome(caller.Share("price", Load)), LogOutcome(caller.Share("price", Load)));
            Log($"{await caller.Share("price", Load)}");

            async Task<int> Load()
            {
                loads++;
                await caller.Delay(10.Milliseconds);
                return loads == 1 ? throw new IOException() : loads;
            }
        });

        Assert.Equal(["10 IO", "10 IO", "20 2"], _log);
    }

    [Fact]
    public void DiscardedTaskRun_BesideAService_IsReported()
    {
        _sim.AddService("db", _ => { });

        var error = Assert.ThrowsAny<SimulationException>(() => Run(async caller => _ = Task.Run(() => { })));

        Assert.StartsWith("Replace Task.Run", error.Message);
    }

    [Fact]
    public async Task PoolWork_ThatTheCodeWaitsFor_IsAllowed()
    {
        _sim.AddService("db", _ => { });

        // On one of the pool's own threads, the work never has to wait for a free one.
        await Task.Run(() => Run(async _ => Log($"{AddOnThePool()}")));

        Assert.Equal(["0 7"], _log);
    }

    protected abstract void Add(Simulation sim, Func<Caller, Task> script);

    private static int AddOnThePool()
    {
        var sum = Task.Run(() => 1).Result;
        Parallel.For(0, 4, number => Interlocked.Add(ref sum, number));
        return sum;
    }

    private void Run(Func<Caller, Task> script)
    {
        Add(_sim, script);
        _sim.RunFor(5.Seconds);
    }

    private void Log(string text) => _log.Add($"{_sim.Now.TotalMilliseconds} {text}");

    private async Task LogOutcome(Task task) =>
        Log((await Record.ExceptionAsync(() => task))?.GetType().Name.Replace("Exception", "") ?? "OK");

    public sealed class InAUser : CallerTests
    {
        protected override void Add(Simulation sim, Func<Caller, Task> script) => sim.AddUser("Ann", script);
    }

    public sealed class InAService : CallerTests
    {
        protected override void Add(Simulation sim, Func<Caller, Task> script) =>
            sim.AddService("api", app => app.OnStart(() => script(app)));
    }
}
