using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>Reports work that simulated code moves to other threads, where it runs in real time and unobserved.</summary>
internal static class ThreadHazards
{
    [ThreadStatic]
    private static bool IsInline;

    public static bool Concern(string member) =>
        Hazards.TypeOf(member) is "TaskFactory" or "Parallel" or "ParallelEnumerable" or "BackgroundWorker" or "Progress"
        || member is "Task.Run" or "Task.Start" or "Task.Yield" or "Task.WhenEach" or "Task.ContinueWith"
            or "Thread.Start" or "ThreadPool.QueueUserWorkItem" or "ThreadPool.UnsafeQueueUserWorkItem"
            or "CancellationTokenSource.CancelAsync";

    public static Hazard? Of(string member)
    {
        var isInline = IsInline;
        IsInline = false;
        return isInline ? null : new(member, "moves work to another thread, outside virtual time", ReplacementOf(member));
    }

    /// <summary>Notes the options of the continuation that is about to be added.</summary>
    public static Hazard? Begin(TaskContinuationOptions options)
    {
        IsInline = options.HasFlag(TaskContinuationOptions.ExecuteSynchronously);
        return null;
    }

    private static string ReplacementOf(string member) => member switch
    {
        "Task.WhenEach" => "Task.WhenAny in a loop",
        "Task.Yield" => "await client.Delay(TimeSpan.Zero)",
        "Task.ContinueWith" or "TaskFactory.ContinueWhenAll" or "TaskFactory.ContinueWhenAny" => "await",
        "CancellationTokenSource.CancelAsync" => "Cancel",
        _ => "a direct call, or _ = LoopAsync() for background work",
    };
}
