using System.Runtime.ExceptionServices;

namespace Fundamentals.Simulator;

/// <summary>Follows tasks that await each other: up to a background method, or down to what it waits for.</summary>
/// <remarks>
/// This reads private fields of Task, because nothing else leads to a task that the program has dropped. The public
/// alternative, <see cref="TaskScheduler.UnobservedTaskException"/>, fires only after a garbage collection, so it would
/// usually miss the run. If the fields are renamed, this finds nothing, and such a task's exception goes unreported as
/// it does anywhere else in .NET.
/// </remarks>
internal static class AwaitChain
{
    private const BindingFlags Private = BindingFlags.Instance | BindingFlags.NonPublic;
    private const int MaxDepth = 64;

    private static readonly bool IsSupported =
        typeof(Task).GetField("m_continuationObject", Private)?.FieldType == typeof(object);

    private static readonly FieldInfo? Extras = typeof(Task).GetField("m_contingentProperties", Private);
    private static readonly FieldInfo? Holder = Extras?.FieldType.GetField("m_exceptionsHolder", Private);
    private static readonly FieldInfo? Faults = Holder?.FieldType.GetField("m_faultExceptions", Private);

    /// <summary>Finds the outermost task, which nothing has ever awaited.</summary>
    /// <param name="task">The innermost task.</param>
    /// <param name="outerTasks">Is filled with the tasks on the way, from the inside out.</param>
    /// <param name="isShared">Whether two methods await one of the tasks on the way.</param>
    /// <returns>Null if the chain forks, or was abandoned like the loser of a Task.WhenAny.</returns>
    [SuppressMessage("Design", "MA0022", Justification = "The task is inspected, never awaited.")]
    public static Task? RootOf(Task task, List<Task> outerTasks, out bool isShared)
    {
        outerTasks.Clear();
        isShared = false;
        for (var depth = 0; IsSupported && depth < MaxDepth; depth++)
        {
            var continuation = Continuation(task);
            if ((continuation as Task ?? RuntimeAsync.ResumedBy(continuation)) is not { } outer)
            {
                isShared = continuation is List<object?> && IsShared(task);
                return continuation is null ? task : null;
            }

            outerTasks.Add(outer);
            task = outer;
        }

        return null;
    }

    /// <summary>Follows an async method down to what it awaits, and says what to change if it can't be simulated.</summary>
    public static string? AdviceIfOutside(Task task)
    {
        var path = PathBelow(task);
        if (AdviceFor(path[^1]) is not { } advice)
            return null;

        // The delay may be deep inside a library, where the model's author wouldn't look for it.
        var awaiter = path is [.., var machine, _] ? machine.GetType() : null;
        var isNamed = advice == Escapes.RealDelay && awaiter?.Namespace?.Split('.')[0] is not (null or "Fundamentals");
        if (isNamed)
            advice += $" The await is in {QueuedWork.NameOf(awaiter!)}.";
        return Escapes.AdviceForApiIn(path.ConvertAll(step => step.GetType())) ?? advice;
    }

    public static bool AwaitsChannel(Task task) => PathBelow(task)[^1].GetType().Namespace == "System.Threading.Channels";

    /// <summary>Tells whether no code has awaited a faulted task or read its exception.</summary>
    public static bool IsUnobserved(Task task) => Read(ExceptionsOf(task), "m_isHandled") is false;

    /// <summary>Returns a faulted task's exception without marking it as observed, or null.</summary>
    public static Exception? PeekAtException(Task task) =>
        ExceptionsOf(task) is { } holder && Faults?.GetValue(holder) is List<ExceptionDispatchInfo> and [var first, ..]
            ? first.SourceException
            : null;

    /// <summary>Returns an ended task's exception, or null. Task.Exception would build an AggregateException.</summary>
    public static Exception? TakeException(Task task)
    {
        if (!task.IsFaulted)
            return null;
        MarkAsObserved(task);
        return PeekAtException(task) ?? task.Exception!.InnerException;
    }

    /// <summary>Keeps .NET from reporting an ended task's exception at some later garbage collection.</summary>
    public static void MarkAsObserved(Task task) =>
        task.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();

    private static object? ExceptionsOf(Task task) =>
        Extras?.GetValue(task) is { } extras ? Holder?.GetValue(extras) : null;

    /// <summary>Lists the state machines of the methods that await each other, and then what the last one awaits.</summary>
    private static List<object> PathBelow(Task task)
    {
        List<object> path = [];
        object? awaited = BelowLibraryMethods(task);
        while (path.Count < MaxDepth && SuspendedMethodOf(awaited) is { } machine)
        {
            path.Add(machine);
            var awaiters = machine.GetType().GetFields(Private).Where(IsAwaiter).Select(field => field.GetValue(machine));

            // Only the awaiter in use has a task. That of Task.Yield never has one.
            awaited = awaiters.Select(AwaitedBy).OfType<object>().FirstOrDefault()
                ?? awaiters.FirstOrDefault(awaiter => awaiter is YieldAwaitable.YieldAwaiter);
            if (awaited is null)
                return path;
            awaited = BelowLibraryMethods(awaited);
        }

        path.Add(awaited);
        return path;
    }

    private static object BelowLibraryMethods(object awaited)
    {
        while (awaited is Task task && !IsShared(task) && RuntimeAsync.AwaitedBy(task) is { } inner)
            awaited = Unwrap(inner);
        return awaited;
    }

    private static string? AdviceFor(object awaited) => awaited switch
    {
        YieldAwaitable.YieldAwaiter => Escapes.Yield,
        Task task when IsShared(task) => Escapes.SharedTask,
        Task task when RuntimeAsync.IsSemaphoreWait(task) => Escapes.Semaphore,
        Task task when task.GetType().Name.StartsWith("Delay", StringComparison.Ordinal) => AdviceForDelay(task),
        Task { Status: TaskStatus.WaitingToRun or TaskStatus.Running } => Escapes.TaskRun,
        Task task when Read(task, "_lookForOce") is true => Escapes.TaskRun, // of an async function
        Task task when task.CreationOptions.HasFlag(TaskCreationOptions.RunContinuationsAsynchronously) =>
            Escapes.AsyncContinuations,

        // What it awaits has ended, so .NET has sent the rest of the method to the thread pool.
        Task { IsCompleted: true } => Escapes.SharedTask,
        Task => null,
        _ => ResumesElsewhere(awaited) ? Escapes.AsyncContinuations : null,
    };

    private static string? AdviceForDelay(Task delay)
    {
        if (delay.IsCanceled)
            return Escapes.CanceledDelay;
        var isReal = Read(delay, "_timer") is { } timer && BlockingCall.IsRuntimeType(timer.GetType());
        return isReal ? Escapes.RealDelay : null;
    }

    private static bool ResumesElsewhere(object source) =>
        source.GetType().Name == "WhenEachState"
        || source.GetType().GetProperty("RunContinuationsAsynchronously")?.GetValue(source) is true;

    private static object? SuspendedMethodOf(object awaited) => awaited switch
    {
        Task task => task.IsCompleted || IsShared(task) ? null : MachineOf(task),
        _ => awaited as IAsyncStateMachine ?? MachineOf(awaited),
    };

    private static bool IsAwaiter(FieldInfo field) => field.Name.StartsWith("<>u", StringComparison.Ordinal);

    // Returns a task, or the source of a ValueTask.
    private static object? AwaitedBy(object? awaiter)
    {
        var awaited = Read(awaiter, "m_task") ?? Read(Read(awaiter, "_value"), "_obj");
        return awaited is Task task ? Unwrap(task) : awaited;
    }

    // Task.WaitAsync only wraps another task.
    private static Task Unwrap(Task task) => !task.IsCompleted && Read(task, "_task") is Task wrapped ? wrapped : task;

    private static bool IsShared(Task task) => IsSupported && Continuation(task) is List<object?> all
        && all.Count(ResumesAMethod) > 1;

    private static bool ResumesAMethod(object? continuation) =>
        continuation is Action || (MachineOf(continuation) ?? RuntimeAsync.ResumedBy(continuation)) is not null;

    private static object? MachineOf(object? task) => task?.GetType().GetField("StateMachine")?.GetValue(task);

    private static object? Read(object? owner, string name)
    {
        var type = owner?.GetType();
        var field = type?.GetField(name, Private) ?? type?.BaseType?.GetField(name, Private);
        return field?.GetValue(owner);
    }

    // Reflection would be too slow here: this runs every time a client or service resumes.
    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "m_continuationObject")]
    private static extern ref object? Continuation(Task task);
}
