namespace Fundamentals.Simulator;

/// <summary>
/// The ways that async code leaves a simulation, and what to write instead. The analyzer and docs/determinism.md give
/// the same advice.
/// </summary>
internal static class Escapes
{
    public const string RealDelay =
        "Replace Task.Delay with the Delay of the service or user. Only that waits in virtual time.";

    public const string CanceledDelay =
        "Replace Task.Delay with app.Delay(time, token). .NET resumes a canceled Task.Delay on another thread.";

    public const string SharedTask =
        "Replace the shared task with app.Share(key, load). .NET resumes a second await of one task on another thread.";

    public const string TaskRun =
        "Replace Task.Run with a direct call, or with _ = WorkAsync() for background work. It runs on another thread.";

    public const string Yield =
        "Replace Task.Yield with app.Delay(TimeSpan.Zero). The code after it runs on another thread.";

    public const string AsyncContinuations =
        "Remove RunContinuationsAsynchronously. It resumes the code that awaits the task on another thread.";

    public const string SharedTaskOrAsyncContinuations =
        "Replace the shared task with app.Share(key, load), or remove its RunContinuationsAsynchronously. "
        + "Either resumes code on another thread.";

    public const string YieldOrThreadPool =
        "Replace Task.Yield or the ThreadPool call with app.Delay(TimeSpan.Zero). It runs code on another thread. "
        + "An async void method can do that too, so replace list.ForEach(async …) with foreach and await.";

    public const string Semaphore =
        "Replace the SemaphoreSlim with using (await app.Lock(key)), or with "
        + "using var slot = await app.TryLock(key, slots, timeout), which gives null after the timeout. "
        + "A SemaphoreSlim resumes a waiter on another thread.";

    public const string OtherThread =
        "Use a service only during the run, and give its timers and timeouts app.Time. "
        + "It was used from a real timer, from another thread or after the run.";

    // Each API is recognized by how the names of its types begin. Those that are built on others come first.
    private static readonly (string Type, string Advice)[] Apis =
    [
        ("Microsoft.Extensions.Hosting.BackgroundService",
            "Replace the BackgroundService with app.OnStart or app.Every. It starts on another thread."),
        ("Microsoft.Extensions.Caching.Hybrid.",
            "Replace AddHybridCache with sim.CreateHybridCache(). The library resumes its callers on another thread."),
        ("System.Threading.RateLimiting.",
            "Set the limiter's QueueLimit to 0. It resumes a queued request on another thread."),
        ("System.IO.",
            "Read files before the run, or use the synchronous call. Async I/O resumes on another thread."),
        ("System.Progress",
            "Replace Progress<T> with a direct call. It reports on another thread."),
        ("System.Threading.Tasks.Parallel",
            "Replace Parallel.ForEachAsync with Task.WhenAll. It runs its work on other threads."),
        ("System.Threading.Channels.",
            "Create the Channel unbounded and with AllowSynchronousContinuations, and await it without a token. "
            + "Otherwise it resumes code on another thread."),
        ("System.Threading.SemaphoreSlim", Semaphore),
        ("System.Threading.Tasks.Task+WhenEach",
            "Replace Task.WhenEach with Task.WhenAny in a loop. It resumes its loop on another thread."),
        ("System.Threading.Tasks.Continu",
            "Replace ContinueWith with await, or pass it ExecuteSynchronously. It runs on another thread."),
    ];

    /// <summary>Returns the advice for the API that any of these types belongs to, if it's a known one.</summary>
    public static string? AdviceForApiIn(List<Type> types)
    {
        if (types is [.., { Namespace: "Polly.Retry" }, { Name: "DelayPromise" or "DelayPromiseWithCancellation" }])
            return "Build the pipeline with app.Resilience(). Polly's own backoff can end on another thread.";
        if (types is [.., { Namespace: "Polly.CircuitBreaker" }, { Name: "Task" or "Task`1" }])
            return "Build the pipeline with app.Resilience(). Polly runs a breaker's callbacks on another thread.";
        var names = types.ConvertAll(type => type.ToString());
        return Array.Find(Apis, api => names.Exists(name => name.StartsWith(api.Type, StringComparison.Ordinal))).Advice;
    }
}
