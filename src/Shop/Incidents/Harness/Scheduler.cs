using System.Diagnostics;

namespace Incidents.Harness;

/// <summary>
/// Runs the shop one turn at a time. The test's thread starts one thing, such as a request or a timer, and waits until
/// the thread pool has nothing left to do. The order of events therefore doesn't depend on the machine's speed.
/// </summary>
internal sealed class Scheduler(ITestDatabase database)
{
    private static readonly TimeSpan HangLimit = TimeSpan.FromMinutes(2);
    private static readonly AsyncLocal<string?> FlowingActor = new();

    private readonly List<Task> _blockingWaits = [];
    private readonly List<(string Actor, TaskCompletionSource Turn)> _ready = [];
    private string _turnActor = "";

    public FakeClock Clock { get; } = new();

    public int Turn { get; private set; }

    /// <summary>The customer or worker that the calling code runs for. HybridCache doesn't flow the context.</summary>
    public string Actor => FlowingActor.Value ?? _turnActor;

    /// <summary>Starts some work and lets it run until it finishes or has to wait.</summary>
    public Task<T> Start<T>(string actor, Func<Task<T>> work)
    {
        BeginTurn(actor);
        var task = Task.Run(() =>
        {
            FlowingActor.Value = actor;
            return work();
        });
        RunUntilIdle();
        return task;
    }

    public Task Start(string actor, Func<Task> work) => Start(actor, async () =>
    {
        await work();
        return true;
    });

    /// <summary>Fires timers in order until the duration has passed or the condition holds.</summary>
    public void RunFor(TimeSpan duration, Func<bool>? until = null)
    {
        var end = Clock.GetUtcNow() + duration;
        while (until?.Invoke() != true)
        {
            if (Clock.TakeNext(end) is not { } callback)
            {
                Clock.MoveTo(end);
                return;
            }

            BeginTurn(_turnActor);
            ThreadPool.UnsafeQueueUserWorkItem(static action => action(), callback, preferLocal: false);
            RunUntilIdle();
        }
    }

    /// <summary>Skips ahead and then fires each overdue timer once, which is much cheaper than every poll.</summary>
    public void Leap(TimeSpan duration)
    {
        Clock.MoveTo(Clock.GetUtcNow() + duration);
        RunFor(TimeSpan.Zero);
    }

    /// <summary>One event can wake several requests. This makes the others wait for turns of their own.</summary>
    public Task WaitForTurnAsync(string actor)
    {
        if (actor == _turnActor)
            return Task.CompletedTask;
        var turn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_ready)
            _ready.Add((actor, turn));
        return turn.Task;
    }

    /// <summary>Blocks the calling thread without counting it as busy, for EF Core's synchronous methods.</summary>
    public void Block(Task task)
    {
        lock (_blockingWaits)
            _blockingWaits.Add(task);
        task.GetAwaiter().GetResult();
    }

    public void RunUntilIdle()
    {
        var started = Stopwatch.GetTimestamp();
        var spinner = default(SpinWait);
        while (!IsIdle() || !database.ConfirmIdle() || WakeNextRequest() || database.WakeWaitingWriter())
        {
            spinner.SpinOnce(sleep1Threshold: 200);
            if (Stopwatch.GetElapsedTime(started) > HangLimit && !Debugger.IsAttached)
            {
                Assert.Fail("The shop is stuck. Look for an endless loop, or for code that blocks a thread "
                    + "(.Result, .Wait() or a lock around a query) and should use await.");
            }
        }
    }

    private void BeginTurn(string actor) => (Turn, _turnActor) = (Turn + 1, actor);

    private bool WakeNextRequest()
    {
        lock (_ready)
        {
            if (_ready.Count == 0)
                return false;
            var next = _ready.MinBy(request => request.Actor, StringComparer.Ordinal);
            _ready.Remove(next);
            BeginTurn(next.Actor);
            return next.Turn.TrySetResult();
        }
    }

    // A query's response can arrive between the checks, so the pool must have done nothing in the meantime.
    private bool IsIdle()
    {
        var completed = ThreadPool.CompletedWorkItemCount;
        return IsPoolIdle() && !database.IsBusy() && IsPoolIdle() && completed == ThreadPool.CompletedWorkItemCount;
    }

    private bool IsPoolIdle()
    {
        ThreadPool.GetMaxThreads(out var max, out _);
        ThreadPool.GetAvailableThreads(out var available, out _);
        lock (_blockingWaits)
        {
            _blockingWaits.RemoveAll(task => task.IsCompleted);
            return max - available <= _blockingWaits.Count && ThreadPool.PendingWorkItemCount == 0;
        }
    }
}
