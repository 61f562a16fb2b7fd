using System.Runtime.CompilerServices;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator;

public sealed class RuntimeAsyncTests
{
    private readonly Simulation _sim = new(seed: 1);

    [Fact]
    public void TheAttribute_CompilesAMethodWithoutAStateMachine() =>
        Assert.True(RuntimeAsync.Suspends(((Delegate)FailAsync).Method));

    [Fact]
    public void Run_ClientsDiscardedTaskThrows_Fails()
    {
        _sim.AddClient("Ann", ann =>
        {
            _ = AuditAsync(ann);
            return Task.CompletedTask;
        });

        Assert.Contains("Out of stock", Assert.Throws<SimulationException>(_sim.RunUntilIdle).Message);
    }

    [Fact]
    public void Run_ServicesDiscardedTaskThrows_RecordsTheError()
    {
        _sim.AddService("shop", shop => shop.OnStart(() => { _ = AuditAsync(shop); }));

        _sim.RunUntilIdle();

        Assert.Contains(_sim.Trace.Events, happened => happened.Detail is "throws InvalidOperationException");
    }

    [Fact]
    public void Run_KeptTaskThrowsAndIsNeverAwaited_Warns()
    {
        List<Task> orders = [];
        _sim.AddClient("Ann", ann =>
        {
            orders.Add(FailAsync(ann));
            return Task.CompletedTask;
        });

        _sim.RunUntilIdle();

        Assert.Contains("has not awaited a task that failed", Assert.Single(_sim.Warnings));
    }

    [Fact]
    public void Run_TaskIsAwaitedAfterItThrows_IsSilent()
    {
        _sim.AddClient("Ann", async ann =>
        {
            var order = FailAsync(ann);
            await ann.Delay(5.Seconds);
            await Assert.ThrowsAsync<InvalidOperationException>(() => order);
        });

        _sim.Run();

        Assert.Empty(_sim.Warnings);
    }

    [Fact]
    public void Explore_NodeWithAnAsyncMethod_IsRefused()
    {
        var error = Assert.Throws<ExplorationException>(() =>
            Explorer.Explore(world => world.AddNode("a", () => new Sleeper())));

        Assert.Contains("has an async method", error.Message);
    }

    [RuntimeAsyncMethodGeneration(true)]
    private static async Task AuditAsync(Caller caller)
    {
        await caller.Delay(1.Seconds);
        await FailAsync(caller);
    }

    [RuntimeAsyncMethodGeneration(true)]
    private static async Task FailAsync(Caller caller)
    {
        await caller.Delay(1.Seconds);
        throw new InvalidOperationException("Out of stock.");
    }

    private sealed class Sleeper : IStateMachine
    {
        public void Receive(INode node, Message message) => _ = WaitAsync(Task.CompletedTask);

        [RuntimeAsyncMethodGeneration(true)]
        private static async Task WaitAsync(Task task) => await task;
    }
}
