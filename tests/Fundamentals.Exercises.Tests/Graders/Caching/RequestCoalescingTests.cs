using System.Collections.Concurrent;
using Loader = System.Func<string, System.Threading.Tasks.Task<int>>;

namespace Fundamentals.Exercises.Tests.Caching;

public sealed class RequestCoalescingTests() : AnswerTests<Func<Loader, Loader>>(Chapter15.RequestCoalescing, cases: 31)
{
    protected override Answers RightAnswers =>
    [
        WithTasks(async (load, tasks, key) =>
        {
            if (tasks.TryGetValue(key, out var shared))
                return await shared;
            try
            {
                return await (tasks[key] = load(key));
            }
            finally
            {
                tasks.Remove(key);
            }
        }),
        WithTasks((load, tasks, key) =>
            tasks.TryGetValue(key, out var task) && !task.IsCompleted ? task : tasks[key] = load(key)),
        WithContinuation(TaskContinuationOptions.ExecuteSynchronously),
        WithLazyTasks,
        load => WithSources(load, TaskCreationOptions.None),
        load => WithSources(load, TaskCreationOptions.RunContinuationsAsynchronously),
    ];

    protected override Answers Stubs =>
    [
        _ => _ => throw new NotSolvedException(),
        _ => _ => Task.FromException<int>(new NotSolvedException()),
    ];

    protected override Replies WrongAnswers =>
    [
        ("could have shared one … in step 2, another load of a started", load => load),
        ("a cache that never expires",
            WithTasks((load, tasks, key) => tasks.TryGetValue(key, out var task) ? task : tasks[key] = load(key))),
        ("Each key needs its own load … no load of b started", WithTasks((load, tasks, key) =>
            tasks.TryGetValue("", out var task) && !task.IsCompleted ? task : tasks[""] = load(key))),
        ("remembers a failed load", WithTasks((load, tasks, key) =>
            tasks.TryGetValue(key, out var task) && !task.IsCompletedSuccessfully ? task : tasks[key] = load(key))),
        ("remembers a canceled load", WithTasks((load, tasks, key) =>
            tasks.TryGetValue(key, out var task) && (task.IsCanceled || !task.IsCompleted)
                ? task
                : tasks[key] = load(key))),
        ("doesn't pass on a cancellation", WithTasks((load, tasks, key) =>
            tasks.TryGetValue(key, out var task) && !task.IsCompleted ? task : tasks[key] = ZeroIfCanceled(load(key)))),
        ("a load that a retry started … retry at once", WithTasks(async (load, tasks, key) =>
        {
            try
            {
                return await (tasks.TryGetValue(key, out var task) ? task : tasks[key] = load(key));
            }
            finally
            {
                tasks.Remove(key);
            }
        })),
        ("a load that a retry started … retry at once", WithTasks((load, tasks, key) =>
        {
            if (tasks.TryGetValue(key, out var task) && !task.IsCompleted)
                return task;
            tasks[key] = task = load(key);
            _ = task.ContinueWith(_ => tasks.Remove(key), TaskScheduler.Current);
            return task;
        })),
        ("before it removes the entry … retry at once", WithContinuation(TaskContinuationOptions.None)),
        ("before it removes the entry … retry at once", WithTasks(async (load, tasks, key) =>
        {
            if (tasks.TryGetValue(key, out var shared))
                return await shared;
            var source = new TaskCompletionSource<int>();
            tasks[key] = source.Task;
            source.SetFromTask(await Task.WhenAny(load(key)));
            tasks.Remove(key);
            return await source.Task;
        })),
        ("wraps the load's exception … got an AggregateException", WithTasks((load, tasks, key) =>
            tasks.TryGetValue(key, out var task) && !task.IsCompleted
                ? task
                : tasks[key] = load(key).ContinueWith(ended => ended.Result, TaskScheduler.Current))),
        ("completed synchronously … returns a failed task", WithTasks((load, tasks, key) =>
        {
            if (tasks.TryGetValue(key, out var task))
                return task;
            task = LoadAndRemove(load, tasks, key);
            return task.IsCompletedSuccessfully ? task : tasks[key] = task;
        })),
        ("completed synchronously", WithTasks((load, tasks, key) =>
            tasks.TryGetValue(key, out var task) ? task : tasks[key] = LoadAndRemove(load, tasks, key))),
        ("hides a failed load", WithTasks((load, tasks, key) =>
            tasks.TryGetValue(key, out var task) && !task.IsCompleted ? task : tasks[key] = LoadOrZero(load, key))),
        ("have to wait for it … got 0 instead of 101", WithTasks((load, tasks, key) =>
            tasks.TryGetValue(key, out var task) && !task.IsCompleted ? Task.FromResult(0) : tasks[key] = load(key))),
        ("still waiting", WithTasks((load, tasks, key) =>
            tasks.ContainsKey(key) ? new TaskCompletionSource<int>().Task : tasks[key] = load(key))),
        ("If you use ConfigureAwait(false) … get a; get a; get a", WithTasks(async (load, tasks, key) =>
            await (tasks.TryGetValue(key, out var task) && !task.IsCompleted ? task : tasks[key] = load(key))
                .ConfigureAwait(false))),
        ("can't follow Task.Run", load => key => Task.Run(() => load(key))),
        ("did not call load", _ => _ => Task.FromResult(101)),
#pragma warning disable MA0022 // Returning null is the mistake under test.
        ("returned null instead of a task", _ => _ => null!),
#pragma warning restore MA0022
    ];

    [Fact]
    public void Check_CleanupOnTheThreadPool_NeverGetsAheadOfTheCheck()
    {
        var answer = WithTasks((load, tasks, key) =>
        {
            if (tasks.TryGetValue(key, out var task))
                return task;
            tasks[key] = task = load(key);
            var cleanup = task.ContinueWith(_ => tasks.Remove(key), TaskScheduler.Default);

            // Gives the cleanup time to win the race, which it must not be able to do.
            return task.ContinueWith(
                done =>
                {
                    SpinWait.SpinUntil(() => cleanup.IsCompleted, millisecondsTimeout: 20);
                    return done;
                },
                TaskScheduler.Current).Unwrap();
        });

        Assert.Contains("leave out TaskScheduler.Default", Check(answer).Message);
    }

    private static Func<Loader, Loader> WithTasks(Func<Loader, Dictionary<string, Task<int>>, string, Task<int>> get) =>
        load =>
        {
            Dictionary<string, Task<int>> tasks = [];
            return key => get(load, tasks, key);
        };

    private static Func<Loader, Loader> WithContinuation(TaskContinuationOptions options) =>
        WithTasks((load, tasks, key) =>
        {
            if (tasks.TryGetValue(key, out var task))
                return task;
            tasks[key] = task = load(key);
            _ = task.ContinueWith(_ => tasks.Remove(key), CancellationToken.None, options, TaskScheduler.Current);
            return task;
        });

    private static Loader WithLazyTasks(Loader load)
    {
        ConcurrentDictionary<string, Lazy<Task<int>>> tasks = [];
        return async key =>
        {
            var lazy = tasks.GetOrAdd(key, static (name, start) => new(() => start(name)), load);
            try
            {
                return await lazy.Value;
            }
            finally
            {
                tasks.TryRemove(KeyValuePair.Create(key, lazy));
            }
        };
    }

    private static Loader WithSources(Loader load, TaskCreationOptions options)
    {
        Dictionary<string, TaskCompletionSource<int>> sources = [];
        return async key =>
        {
            if (!sources.TryGetValue(key, out var source))
            {
                sources[key] = source = new(options);
                var ended = await Task.WhenAny(load(key));
                sources.Remove(key);
                source.SetFromTask(ended);
            }

            return await source.Task;
        };
    }

    private static async Task<int> LoadAndRemove(Loader load, Dictionary<string, Task<int>> tasks, string key)
    {
        try
        {
            return await load(key);
        }
        finally
        {
            tasks.Remove(key);
        }
    }

    private static async Task<int> ZeroIfCanceled(Task<int> load) =>
        (await Task.WhenAny(load)).IsCanceled ? 0 : await load;

    private static async Task<int> LoadOrZero(Loader load, string key)
    {
        try
        {
            return await load(key);
        }
        catch (TimeoutException)
        {
            return 0;
        }
    }
}
