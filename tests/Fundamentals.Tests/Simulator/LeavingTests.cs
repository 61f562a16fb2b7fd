using System.Reflection;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Simulator;

/// <summary>
/// What takes a client's code off the simulation's thread, or makes it wait for what the simulation does not know, is
/// reported with the cause. Where a gate holds the thread pool up the client leaves late, elsewhere at once.
/// </summary>
public sealed class LeavingTests
{
    private const string Unknown = "The usual causes: Task.Run, Task.Yield, Task.Delay with a token";

    private static readonly TimeSpan Tick = TimeSpan.FromTicks(1);

    [Fact]
    public void Run_TaskRun_IsReported() => RunReports("Task.Run", async (_, other) =>
    {
        using var gate = new ManualResetEventSlim();
        other(gate.Set);
        await Task.Run(gate.Wait);
    });

    [Fact]
    public void Run_TaskRunThatIsSoonDone_IsReported() => RunReports("Task.Run", async (_, _) => await Task.Run(() => { }));

    [Fact]
    public void Run_TaskRunOfAsynchronousCode_IsReported() => RunReports("Task.Run of asynchronous code", async (_, other) =>
    {
        using var gate = new ManualResetEventSlim();
        other(gate.Set);
        await Task.Run(async () =>
        {
            gate.Wait();
            await Task.Yield();
        });
    });

    [Fact]
    public void Run_TaskRunThatUsesTheSimulation_IsReported() => RunReports("Task.Run", async (client, _) => await Task.Run(() => client.Delay(1.Milliseconds)));

    [Fact]
    public void Run_TaskYield_IsReported() => RunReports("Task.Yield", async (_, _) => await Task.Yield());

    [Fact]
    public void Run_TaskDelayOnTheWallClock_IsReported() =>
        RunReports("Task.Delay on real time", async (_, other) => await RealDelay(other));

    [Fact]
    public void Run_BudgetIsSpentBeforeARealTimerFires_NamesTheClientAndTheCause()
    {
        var error = SpendBudget(async _ => await Task.Delay(TimeSpan.FromHours(1)));

        Assert.IsType<LeftSimulationException>(error);
        Assert.StartsWith("Client ann is waiting for something outside the simulation", error.Message);
        Assert.Contains("The cause is Task.Delay on real time", error.Message);
    }

    [Fact]
    public void Run_BudgetIsSpentWhileAClientMayHaveLeft_NamesTheClient()
    {
        const string Hint = "raise SimulationOptions.EventBudget. Client ann has no simulated call or delay pending, "
            + "so it may be waiting for something outside the simulation. ";
        using var semaphore = new SemaphoreSlim(0);

        var inWhenAll = SpendBudget(ann => Task.WhenAll(ann.Delay(1.Milliseconds), Task.Delay(TimeSpan.FromHours(1))));
        var inSemaphore = SpendBudget(async _ => await semaphore.WaitAsync());

        Assert.Contains(Hint + Unknown, inWhenAll.Message);
        Assert.Contains(Hint + "The cause is a SemaphoreSlim", inSemaphore.Message);
    }

    [Fact]
    public void Run_BudgetIsSpentWhileClientsWaitOnVirtualTime_BlamesNoClient() =>
        Assert.DoesNotContain("Client", SpendBudget(ann => ann.Delay(TimeSpan.FromHours(1))).Message);

    [Fact]
    public void Run_TaskDelayWithToken_IsReported() => RunReports("Task.Delay with a token", async (client, other) =>
    {
        using var source = new CancellationTokenSource();
        other(source.Cancel);
        try
        {
            await Task.Delay(TimeSpan.FromHours(1), client.Simulation, source.Token);
        }
        catch (OperationCanceledException)
        {
            // Where it goes on is what matters.
        }
    });

    [Fact]
    public void Run_WhenEach_IsReported() => RunReports("Task.WhenEach", async (client, _) =>
    {
        await foreach (var done in Task.WhenEach(client.Delay(1.Milliseconds), client.Delay(2.Milliseconds)))
            await done;
    });

    [Fact]
    public void Run_ContinueWith_IsReported() => RunReports("ContinueWith", async (_, other) =>
    {
        var task = new TaskCompletionSource();
        other(task.SetResult);
        await task.Task.ContinueWith(_ => { }, TaskScheduler.Default);
    });

    [Fact]
    public void Run_ContinueWithThatIsSoonDone_IsReported() => RunReports("ContinueWith", async (client, _) =>
        await client.Delay(1.Milliseconds).ContinueWith(_ => { }, TaskScheduler.Default));

    [Fact]
    public void Run_Channel_IsReported() => RunReports("a Channel", async (_, other) =>
    {
        var channel = Channel.CreateUnbounded<int>();
        other(() => channel.Writer.TryWrite(1));
        await channel.Reader.ReadAsync();
    });

    [Fact]
    public void Run_ChannelReadToItsEnd_IsReported() => RunReports("a Channel", async (_, other) =>
    {
        var channel = Channel.CreateUnbounded<int>();
        other(() =>
        {
            channel.Writer.TryWrite(1);
            channel.Writer.Complete();
        });
        await foreach (var unused in channel.Reader.ReadAllAsync())
        {
            // What is in it does not matter.
        }
    });

    [Fact]
    public void Run_SemaphoreThatMustWait_IsReported() => RunReports("a SemaphoreSlim", async (_, other) =>
    {
        using var semaphore = new SemaphoreSlim(0);
        other(() => semaphore.Release());
        await semaphore.WaitAsync();
    });

    [Fact]
    public void Run_SemaphoreThatWaitsForSomeTime_IsReported() => RunReports("a SemaphoreSlim", async (_, other) =>
    {
        using var semaphore = new SemaphoreSlim(0);
        other(() => semaphore.Release());
        await semaphore.WaitAsync(TimeSpan.FromHours(1));
    });

    [Fact]
    public void Run_CancelAsync_IsReported() => RunReports("CancelAsync", async (_, other) =>
    {
        using var gate = new ManualResetEventSlim();
        other(gate.Set);
        using var source = new CancellationTokenSource();
        await using var registration = source.Token.Register(gate.Wait);
        await source.CancelAsync();
    });

    [Fact]
    public void Run_CompletionOnTheThreadPool_IsReported() => RunReports("a TaskCompletionSource with RunContinuationsAsynchronously", async (_, other) =>
    {
        var task = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        other(task.SetResult);
        await task.Task;
    });

    [Fact]
    public void Run_FirstDoneInWhenAny_IsReported()
    {
        RunReports("Task.Run", async (client, _) => await Task.WhenAny(client.Delay(TimeSpan.FromHours(1)), Task.Run(() => { })));
        RunReports("a SemaphoreSlim", async (client, other) =>
        {
            using var semaphore = new SemaphoreSlim(0);
            other(() => semaphore.Release());
            await Task.WhenAny(client.Delay(TimeSpan.FromHours(1)), semaphore.WaitAsync());
        });
    }

    /// <summary>The runtime does not keep what Task.WhenAll waits for.</summary>
    [Fact]
    public void Run_LastDoneInWhenAll_IsReportedWithItsCauseOrTheUsual()
    {
        RunReports("Task.Delay on real time", isSure: false, leave: async (client, other) =>
            await Task.WhenAll(client.Delay(1.Milliseconds), RealDelay(other)));
        RunReports("Task.Run", isSure: false, leave: async (client, other) =>
        {
            using var gate = new ManualResetEventSlim();
            other(gate.Set);
            await Task.WhenAll(client.Delay(1.Milliseconds), Task.Run(gate.Wait));
        });
        RunReports("a SemaphoreSlim", isSure: false, leave: async (client, other) =>
        {
            using var semaphore = new SemaphoreSlim(0);
            other(() => semaphore.Release());
            await Task.WhenAll(client.Delay(1.Milliseconds), semaphore.WaitAsync());
        });
    }

    [Fact]
    public void Run_OneOfTwoThatRunSideBySide_IsReportedWithItsCauseOrTheUsual()
    {
        RunReports("Task.Run", isSure: false, leave: (client, _) => Task.WhenAll(StayAsync(client), LeaveAsync(client, Task.Run(() => { }))));
        RunReports("Task.Delay on real time", isSure: false, leave: (client, other) =>
            Task.WhenAll(StayAsync(client), LeaveAsync(client, RealDelay(other))));
        RunReports("Task.Yield", isSure: false, leave: (client, _) => Task.WhenAll(StayAsync(client), LeaveAsync(client, YieldAsync())));

        static async Task StayAsync(Client client)
        {
            for (var i = 0; i < 3; i++)
                await client.Delay(1.Milliseconds);
        }

        static async Task LeaveAsync(Client client, Task leaves)
        {
            await leaves;
            client.Send("bob", "on another thread");
        }

        static async Task YieldAsync() => await Task.Yield();
    }

    [Fact]
    public void Run_LeavesTwice_TheFirstIsReported() => RunReports("Task.Yield", async (_, _) =>
    {
        await Task.Yield();
        await Task.Run(() => { });
    });

    [Fact]
    public void Run_ComesBackAndLeavesAgain_TheSecondIsReported() => RunReports("Task.Run", async (client, _) =>
    {
        var back = new Parked();
        client.Simulation.CreateTimer(_ => back.TryResume(), null, Tick, Tick);
        await Task.Yield();
        await back;
        await Task.Run(() => { });
    });

    [Fact]
    public void Run_WokenByOneWhoHasLeft_IsReported()
    {
        var simulation = new Simulation(3);
        var turn = new TaskCompletionSource();
        simulation.AddClient("ann", async client =>
        {
            await turn.Task;
            await client.Delay(1.Milliseconds);
        });
        simulation.AddClient("bob", async _ =>
        {
            await Task.Yield();
            turn.SetResult();
        });

        Assert.Contains("The cause is Task.Yield", Assert.Throws<LeftSimulationException>(simulation.Run).Message);
    }

    [Fact]
    public void Run_BehindMethodsOfOnesOwn_IsReported()
    {
        RunReports("a SemaphoreSlim", async (_, other) => await OuterAsync(other).ConfigureAwait(false));

        static async Task OuterAsync(Action<Action> other) => await InnerAsync(other);

        static async ValueTask<int> InnerAsync(Action<Action> other)
        {
            using var semaphore = new SemaphoreSlim(0);
            other(() => semaphore.Release());
            await semaphore.WaitAsync().ConfigureAwait(false);
            return 1;
        }
    }

    [Fact]
    public void Run_BehindAnIteratorOfOnesOwn_IsReported()
    {
        RunReports("a SemaphoreSlim", async (_, other) =>
        {
            await foreach (var unused in AllAsync(other))
            {
                // What it yields does not matter.
            }
        });

        static async IAsyncEnumerable<int> AllAsync(Action<Action> other)
        {
            using var semaphore = new SemaphoreSlim(0);
            other(() => semaphore.Release());
            await semaphore.WaitAsync();
            yield return 1;
        }
    }

    [Fact]
    public void Run_LeavesUnseen_TheUsualCausesAreNamed() => RunReports(Unknown, async (_, other) =>
    {
        using var gate = new ManualResetEventSlim();
        other(gate.Set);
        await new Elsewhere(gate);
    });

    [Fact]
    public void Run_NobodyGoesOn_IsReportedWithTheCauseTheClientAndItsLastWait()
    {
        RunReportsTheWaitFor("The cause is a task that nobody in the simulation completes", () => new TaskCompletionSource().Task);
        RunReportsTheWaitFor("The cause is Task.Delay on real time", () => Task.Delay(Timeout.Infinite));
        RunReportsTheWaitFor("The cause is a SemaphoreSlim that had to wait", () => new SemaphoreSlim(0).WaitAsync());
        RunReportsTheWaitFor("The cause is a Channel", async () => await Channel.CreateUnbounded<int>().Reader.ReadAsync());
        RunReportsTheWaitFor("The usual causes: Task.Run", async () => await new Never());
    }

    [Fact]
    public void Run_OneCompletesAnothersTask_IsNoLeaving()
    {
        var simulation = new Simulation(3);
        var turns = Enumerable.Range(0, 3000).Select(_ => new TaskCompletionSource()).ToArray();
        simulation.AddClient("ann", async client =>
        {
            foreach (var turn in turns)
                await turn.Task;
            await client.Delay(1.Milliseconds);
        });
        simulation.AddClient("bob", async client =>
        {
            foreach (var turn in turns)
            {
                await client.Delay(1.Milliseconds);
                turn.SetResult();
            }
        });

        simulation.Run();

        Assert.Equal(3001.Milliseconds, simulation.Now);
    }

    [Fact]
    public async Task Call_OutsideOfARun_SaysWhatToDo()
    {
        var simulation = new Simulation(1);
        simulation.AddNode("a", new Echo());
        var client = simulation.AddClient("ann", _ => Task.CompletedTask);

        var error = await Assert.ThrowsAsync<LeftSimulationException>(() => client.Call<string>("a", "hello"));

        Assert.Contains("Call works only while the simulation runs", error.Message);
        Assert.Contains("sim.AddClient", error.Message);
        Assert.Contains("The usual causes: ", error.Message);
    }

    [Fact]
    public void Run_ALibrarysOwnWords_AreLeftAlone()
    {
        var simulation = new Simulation(3);
        simulation.AddClient("ann", _ => throw new LeftSimulationException("Set no timeout."));

        Assert.Equal(
            "Client ann, before its first simulated call or delay: Set no timeout. To reproduce: new Simulation(seed: 3).",
            Assert.Throws<LeftSimulationException>(simulation.Run).Message);
    }

    private static void RunReportsTheWaitFor(string cause, Func<Task> outside)
    {
        var simulation = new Simulation(3);
        simulation.AddClient("ann", async client =>
        {
            await client.Delay(4.Milliseconds);
            await outside();
        });

        var error = Assert.Throws<LeftSimulationException>(simulation.Run);

        Assert.Contains("Client ann is waiting for something outside the simulation, at 00:00:00.0040000", error.Message);
        Assert.Contains("a delay of 00:00:00.0040000", error.Message);
        Assert.Contains(cause, error.Message);
        Assert.Contains("seed: 3", error.Message);
    }

    private static SimulationException SpendBudget(Func<Client, Task> script)
    {
        var simulation = new Simulation(3, new SimulationOptions { EventBudget = 100 });
        simulation.AddClient("ann", script);
        simulation.CreateTimer(_ => { }, null, 1.Milliseconds, 1.Milliseconds);
        return Assert.ThrowsAny<SimulationException>(simulation.Run);
    }

    // On a busy machine, a short delay can be over before it is awaited, and then the client never leaves.
    private static Task RealDelay(Action<Action> later)
    {
        var delay = Task.Delay(TimeSpan.FromHours(1));
        var timer = delay.GetType().GetField("_timer", BindingFlags.Instance | BindingFlags.NonPublic)!.GetValue(delay);
        later(() => ((ITimer)timer!).Change(TimeSpan.Zero, Timeout.InfiniteTimeSpan));
        return delay;
    }

    /// <summary>
    /// One client does what leaves, then waits on virtual time; another keeps the simulation going meanwhile, and does
    /// what it is asked to after a while.
    /// </summary>
    private static void RunReports(string cause, Func<Client, Action<Action>, Task> leave, bool isSure = true)
    {
        var simulation = new Simulation(3, new SimulationOptions { EventBudget = long.MaxValue, Trace = false });
        using var deadline = new CancellationTokenSource(Patience.Limit);
        Action? toDo = null;
        var ann = simulation.AddClient("ann", async client =>
        {
            await leave(client, action => toDo = action);
            await client.Delay(1.Milliseconds);
        });
        simulation.AddClient("bob", async client =>
        {
            await client.Delay(10.Milliseconds);
            toDo?.Invoke();

            // However long the thread pool takes, the run must still be going when it resumes Ann.
            while (!ann.IsFinished && !deadline.IsCancellationRequested)
            {
                Thread.Yield();
                await client.Delay(Tick);
            }
        });

        var error = Assert.Throws<LeftSimulationException>(simulation.Run);

        Assert.Contains("Client ann", error.Message);
        if (isSure || error.Message.Contains("The cause is", StringComparison.Ordinal))
            Assert.Contains(cause == Unknown ? cause : $"The cause is {cause}", error.Message);
        else
            Assert.Contains(Unknown, error.Message);
        Assert.Contains("seed: 3", error.Message);
        Assert.DoesNotContain("is waiting for something outside", error.Message);
    }

    /// <summary>Goes on on a thread of its own: what the simulation cannot know.</summary>
    private readonly struct Elsewhere(ManualResetEventSlim gate) : ICriticalNotifyCompletion
    {
        public bool IsCompleted => false;

        public Elsewhere GetAwaiter() => this;

        public void GetResult()
        {
        }

        public void OnCompleted(Action continuation)
        {
            var opens = gate;
            new Thread(() =>
            {
                opens.Wait();
                continuation();
            }).Start();
        }

        public void UnsafeOnCompleted(Action continuation) => OnCompleted(continuation);
    }

    /// <summary>Goes on where it is told to, once something waits for it.</summary>
    private sealed class Parked : INotifyCompletion
    {
        private Action? _continuation;

        public bool IsCompleted => false;

        public Parked GetAwaiter() => this;

        public void GetResult()
        {
        }

        public void OnCompleted(Action continuation) => Volatile.Write(ref _continuation, continuation);

        public void TryResume() => Interlocked.Exchange(ref _continuation, null)?.Invoke();
    }

    /// <summary>Never goes on.</summary>
    private readonly struct Never : ICriticalNotifyCompletion
    {
        public bool IsCompleted => false;

        public Never GetAwaiter() => this;

        public void GetResult()
        {
        }

        public void OnCompleted(Action continuation)
        {
        }

        public void UnsafeOnCompleted(Action continuation)
        {
        }
    }
}
