using System.Diagnostics.CodeAnalysis;
using Fundamentals.Simulator;
using static Fundamentals.Tests.Simulator.BlockedWorld;

namespace Fundamentals.Tests.Simulator;

/// <summary>
/// Each call that blocks: who blocks the simulation's thread waits for ever, since what would end the wait happens on that
/// thread. Each of these takes the second of real time that the watch needs to be sure.
/// </summary>
[SuppressMessage("Usage", "xUnit1031:Do not use blocking task operations in test method", Justification = "To block is what is tested.")]
[Trait("Runs", "InCi")]
public sealed class BlockingCallTests
{
    private const string Waits = "while it waits for paris to answer read x";

    [Fact]
    public void Run_Wait_IsADeadlockThatSaysWhoWaitsForWhat()
    {
        var error = Assert.IsType<DeadlockException>(RunBlocked(client => client.Call("paris", "read x").Wait()));

        Assert.StartsWith("Client ann blocks the simulation's thread at 00:00:00.0040000 in Task.Wait (BlockingCallTests.cs, line ", error.Message, StringComparison.Ordinal);
        Assert.Contains("), while it waits for paris to answer read x. The simulation is single-threaded, so it cannot make progress while that thread is blocked. Write await ", error.Message);
        Assert.EndsWith(" To reproduce: new Simulation(seed: 8).", error.Message, StringComparison.Ordinal);
        Assert.IsType<ThreadInterruptedException>(error.InnerException);
    }

    [Fact]
    public void Run_Result_IsADeadlock() => RunsIntoADeadlock(Waits, client => client.Note(client.Call<string>("paris", "read x").Result));

    [Fact]
    public void Run_GetResult_IsADeadlock() => RunsIntoADeadlock(Waits, client => client.Call("paris", "read x").GetAwaiter().GetResult());

    [Fact]
    public void Run_WaitAll_IsADeadlock() => RunsIntoADeadlock(Waits, client => Task.WaitAll([client.Call("paris", "read x"), client.Delay(1.Milliseconds)], CancellationToken.None));

    [Fact]
    public void Run_WaitAny_IsADeadlock() => RunsIntoADeadlock(Waits, client => _ = Task.WaitAny(client.Call("paris", "read x"), client.Delay(1.Milliseconds)));

    [Fact]
    public void Run_MonitorWait_NamesTheCall() => RunLeaves(".Wait (BlockingCallTests.cs, line ", _ =>
    {
        var gate = new object();
        lock (gate)
            Monitor.Wait(gate);
    });

    [Fact]
    public void Run_LockThatAnotherThreadHolds_IsReported()
    {
        var gate = new Lock();
        using var held = new ManualResetEventSlim();
        using var done = new ManualResetEventSlim();
        var other = new Thread(() =>
        {
            lock (gate)
            {
                held.Set();
                done.Wait();
            }
        });
        other.Start();
        held.Wait(TestContext.Current.CancellationToken);

        RunLeaves("and waits, after waiting for a delay", _ =>
        {
            lock (gate)
                throw new InvalidOperationException("The lock was free.");
        });
        done.Set();
        other.Join();
    }

    [Fact]
    public void Run_SemaphoreWait_NamesTheCall() => RunLeaves("in SemaphoreSlim.Wait", _ =>
    {
        using var semaphore = new SemaphoreSlim(0);
        semaphore.Wait(CancellationToken.None);
    });

    [Fact]
    public void Run_EventWaitOne_NamesTheCall() => RunLeaves("in WaitHandle.WaitOne", _ =>
    {
        using var never = new ManualResetEvent(false);
        never.WaitOne();
    });

    [Fact]
    public void Run_Sleep_SaysThatRealTimeMeansNothing() =>
        RunLeaves("Sleeping does not advance virtual time. Use await client.Delay", _ => Thread.Sleep(Timeout.Infinite));

    [Fact]
    public void Run_SleepWhileACallIsOpen_IsNoDeadlock()
    {
        var error = RunBlocked(client =>
        {
            _ = client.Call("paris", "read x");
            Thread.Sleep(Timeout.Infinite);
        });

        Assert.IsType<LeftSimulationException>(error);
        Assert.Contains("in Thread.Sleep (", error.Message);
    }

    [Fact]
    public void Run_ScriptSwallowsTheInterrupt_IsReportedAllTheSame() => RunsIntoADeadlock("in Task.Wait (", client =>
    {
        try
        {
            client.Call("paris", "read x").Wait();
        }
        catch (ThreadInterruptedException)
        {
            client.Note("went on");
        }
    });

    [Fact]
    public void Run_ScriptSwallowsTheInterruptAndWaitsAgain_IsReportedAllTheSame() => RunsIntoADeadlock(Waits, client =>
    {
        for (var i = 0; i < 2; i++)
        {
            try
            {
                client.Call("paris", "read x").Wait();
            }
            catch (ThreadInterruptedException)
            {
                // Stubborn.
            }
        }
    });

    [Fact]
    public void Run_ScriptThrowsSomethingElseInstead_IsReportedWithThat()
    {
        var error = RunBlocked(client =>
        {
            try
            {
                client.Call("paris", "read x").Wait();
            }
            catch (ThreadInterruptedException interrupt)
            {
                throw new InvalidOperationException("no answer", interrupt);
            }
        });

        Assert.IsType<DeadlockException>(error);
        Assert.Equal("no answer", Assert.IsType<InvalidOperationException>(error.InnerException).Message);
    }

    private static void RunsIntoADeadlock(string words, Action<Client> block) => Assert.Contains(words, Assert.IsType<DeadlockException>(RunBlocked(block)).Message);

    private static void RunLeaves(string words, Action<Client> block) => Assert.Contains(words, Assert.IsType<LeftSimulationException>(RunBlocked(block)).Message);
}
