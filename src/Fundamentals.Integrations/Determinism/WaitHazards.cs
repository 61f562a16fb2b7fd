using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>Reports waits whose timeout passed in real time. One that succeeds or only polls is correct.</summary>
internal static class WaitHazards
{
    public const string Replacement = "await task.WaitAsync(timeout, sim) or node.SetTimer";

    [ThreadStatic]
    private static bool HasTimeout;

    /// <summary>Notes the timeout of the wait that is about to start, which is not a hazard yet.</summary>
    public static Hazard? Begin(object? timeout)
    {
        HasTimeout = timeout is > 0 or TimeSpan { Ticks: > 0 };
        return null;
    }

    /// <summary>Checks a task that simulated code polls or races, which may be a delay from before the run.</summary>
    public static Hazard? OfTask(Task task) => task.GetType().Name switch
    {
        "DelayPromise" or "DelayPromiseWithCancellation" when RealTimers.Drive(task) => Hazards.OfTimer("Task.Delay"),
        "TwoTaskWhenAnyPromise`1" or "CompleteOnInvokePromise`1" => AwaitedTask.FieldsOf(task.GetType())
            .Select(field => field.GetValue(task))
            .SelectMany(value => value as IEnumerable<Task?> ?? [value as Task]).OfType<Task>()
            .Select(OfTask).FirstOrDefault(hazard => hazard is not null),
        _ => null,
    };

    public static Hazard? Of(string member, object result)
    {
        if (!HasTimeout)
            return null;
        HasTimeout = false;
        if (result is Task { IsCompleted: false })
            return Hazard.WallClock(member, "a Queue of TaskCompletionSource and WaitAsync(timeout, sim)");
        return result is false or -1 or WaitHandle.WaitTimeout
            ? Hazard.WallClock($"the timeout of {member}", Replacement)
            : null;
    }
}
