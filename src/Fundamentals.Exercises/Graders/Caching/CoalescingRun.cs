using Fundamentals.Exercises.Checking;
using Loader = System.Func<string, System.Threading.Tasks.Task<int>>;

namespace Fundamentals.Exercises;

internal enum LoadAction
{
    Call,
    CallInstant,
    CallInstantFailure,
    Succeed,
    Fail,
    Cancel,
}

/// <summary>A call to the learner's function, or the end of a load that it started.</summary>
internal sealed record LoadStep(LoadAction Action, string Key)
{
    /// <summary>Gets a value indicating whether each caller calls again as soon as it learns of the failure.</summary>
    public bool IsRetried { get; init; }

    public override string ToString() => Action switch
    {
        LoadAction.Call => $"get {Key}",
        LoadAction.CallInstant => $"get {Key}, whose load returns a completed task",
        LoadAction.CallInstantFailure => $"get {Key}, whose load returns a failed task",
        LoadAction.Succeed => $"the load of {Key} succeeds",
        LoadAction.Cancel => $"the load of {Key} is canceled",
        _ => $"the load of {Key} fails",
    } + (IsRetried ? ", and its callers retry at once" : "");
}

/// <summary>Plays calls against a learner's request coalescing, and decides when and how each load ends.</summary>
internal sealed class CoalescingRun
{
    public const string Expected = "one load per key at a time, whose outcome goes to the callers that waited for it";

    private readonly ManualScheduler _scheduler = new();
    private readonly List<Load> _loads = [];
    private LoadAction _action;
    private bool _hasRetried;

    public Finding? Play(Func<Loader, Loader> answer, IReadOnlyList<LoadStep> steps)
    {
        // An await would post its continuation to the host's context, which doesn't run during the check.
        var context = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(null);
        try
        {
            return ThreadPoolGate.RunClosed(() => answer(StartLoad) is { } get ? PlaySteps(get, steps) : null);
        }
        finally
        {
            SynchronizationContext.SetSynchronizationContext(context);
        }
    }

    private static string ExplainMissingLoad(Load? previous) => previous switch
    {
        null => "Your function did not call load for a new key. Each key needs its own load. Call load directly, "
            + "because the check can't follow Task.Run to the thread pool.",
        { Source.Task.IsCanceled: true } => "Your function remembers a canceled load, so the key can never be loaded "
            + "again. A canceled task is neither successful nor faulted. Remove the entry however the load ends.",
        { Source.Task.IsFaulted: true, IsInstant: false } => "Your function remembers a failed load, so the key can "
            + "never be loaded again. Remove the entry in a finally block.",
        { IsInstant: true } => "Your function remembers a load that completed synchronously. Its cleanup probably "
            + "ran before the task was added to the dictionary.",
        _ => "Your function reuses a finished load, which makes it a cache that never expires. Remove the entry when "
            + "the load ends. If ContinueWith does that, leave out TaskScheduler.Default, because the check can't "
            + "follow it to the thread pool.",
    };

    private static Finding? CheckCaller(Task<int> caller, Load load)
    {
        var outcome = load.Source.Task;
        if (caller.Exception?.InnerException is AggregateException)
        {
            return new($"a caller of {load.Key} got an AggregateException", "Your function wraps the load's "
                + "exception, so a caller's catch (TimeoutException) would miss it. Task.Result and Task.Exception "
                + "both wrap it. Await the task instead.");
        }

        if (outcome.IsCanceled)
        {
            return caller.IsCanceled || caller.Exception?.InnerException is OperationCanceledException ? null : new(
                $"a caller of {load.Key} did not learn that its load was canceled",
                "Your function doesn't pass on a cancellation. A canceled task is neither successful nor faulted, and "
                    + "every caller that waited for it has to get an OperationCanceledException.");
        }

        if (!caller.IsCompleted)
        {
            return new($"a caller of {load.Key} was still waiting", "A caller is still waiting after its load ended. "
                + "If you use ConfigureAwait(false), Task.Run or TaskScheduler.Default, remove it. Your code may be "
                + "right, but the check can't follow it to the thread pool. Otherwise, make sure that every caller "
                + "gets the result or the exception, without a delay.");
        }

        if (outcome.IsFaulted)
        {
            return caller.Exception?.InnerException is TimeoutException ? null : new(
                $"a caller of {load.Key} did not get the TimeoutException",
                "Your function hides a failed load, or replaces its exception. Every caller that waited for the load "
                    + "has to get that exception.");
        }

        var value = caller.GetAwaiter().GetResult();
        return value == load.Value ? null : new(
            $"a caller of {load.Key} got {value} instead of {load.Value}",
            "A caller did not get the result of its key's load. Callers that join a load have to wait for it.");
    }

    private static Finding? CheckCallers(Load load) =>
        load.Callers.Select(caller => CheckCaller(caller, load)).FirstOrDefault(finding => finding is not null);

    private Finding PlaySteps(Loader get, IReadOnlyList<LoadStep> steps)
    {
        foreach (var (index, step) in steps.Index())
        {
            _action = step.Action;
            var finding = step.Action switch
            {
                _ when step.IsRetried => EndAndRetry(get, step),
                LoadAction.Succeed or LoadAction.Fail or LoadAction.Cancel => End(step),
                _ => Call(get, step),
            };
            if (finding is not null)
                return finding with { Seen = $"in step {index + 1}, {finding.Seen}" };
        }

        return new Finding(Expected);
    }

    private Task<int> StartLoad(string key)
    {
        var isInstant = _action is LoadAction.CallInstant or LoadAction.CallInstantFailure;
        var load = new Load(key, 101 + _loads.Count, isInstant);
        _loads.Add(load);
        if (isInstant)
            load.End(_action == LoadAction.CallInstant ? LoadAction.Succeed : LoadAction.Fail);
        return load.Source.Task;
    }

    private Finding? Call(Loader get, LoadStep step)
    {
        var previous = LastLoadOf(step.Key);
        var expectedCount = _loads.Count + (previous is { Source.Task.IsCompleted: false } ? 0 : 1);
        var caller = _scheduler.Run(() => get(step.Key));
        if (caller is null)
            return new("the call returned null", "Your function returned null instead of a task.");
        if (caller.Exception?.GetBaseException() is { } error and not (TimeoutException or OperationCanceledException))
            throw error;
        if (_loads.Count > expectedCount)
            return ExtraLoad();
        if (_loads.Count < expectedCount || LastLoadOf(step.Key) is not { } load)
            return new($"no load of {step.Key} started", ExplainMissingLoad(previous));
        load.Callers.Add(caller);
        return load.IsInstant ? CheckCaller(caller, load) : null;
    }

    private Finding? End(LoadStep step)
    {
        var (load, count) = (LastLoadOf(step.Key)!, _loads.Count);
        load.End(step.Action);
        _scheduler.RunQueued();
        return _loads.Count > count ? ExtraLoad() : CheckCallers(load);
    }

    // Each retry runs inside its caller's completion, as the code after an await does, before the next caller wakes.
    private Finding? EndAndRetry(Loader get, LoadStep step)
    {
        var (load, count) = (LastLoadOf(step.Key)!, _loads.Count);
        _hasRetried = true;
        var retries = load.Callers.ConvertAll(caller => caller.ContinueWith(
            _ => get(step.Key), CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, _scheduler));

        // Only from inside the scheduler does .NET resume the load's first awaiter before the others, on any thread.
        _scheduler.Run(() => load.End(step.Action));
        if (_loads.Count > count + 1)
            return ExtraLoad();
        if (CheckCallers(load) is { } finding)
            return finding;

        var calls = retries.ConvertAll(retry => retry.GetAwaiter().GetResult());
        if (_loads.Count == count || calls.Exists(call => call.IsCompleted))
        {
            return new($"a retry of {step.Key} joined the load that had ended", "Your function wakes the callers "
                + "before it removes the entry, so a caller that retries at once gets the same failure again instead "
                + "of a new load. Remove the entry first, or ignore an entry whose task has completed.");
        }

        _loads[^1].Callers.AddRange(calls);
        return null;
    }

    private Finding ExtraLoad() => new(
        $"another load of {_loads[^1].Key} started",
        _hasRetried
            ? "Your function loses track of a load that a retry started. The cleanup of the load before it probably "
                + "removed the new entry. Let only the caller that started a load remove it, or check that the entry "
                + "is still that same load."
            : "Your function started a load for a caller that could have shared one. Store the task itself as soon as "
                + "the load starts, in a dictionary that all calls share, and keep it there until the load ends. Call "
                + "load only if the key has no entry: GetOrAdd(key, load(key)) calls it every time.");

    private Load? LastLoadOf(string key) => _loads.FindLast(load => load.Key == key);

    private sealed record Load(string Key, int Value, bool IsInstant)
    {
        public TaskCompletionSource<int> Source { get; } = new();

        public List<Task<int>> Callers { get; } = [];

        public void End(LoadAction outcome)
        {
            if (outcome == LoadAction.Succeed)
                Source.SetResult(Value);
            else if (outcome == LoadAction.Cancel)
                Source.SetCanceled();
            else
                Source.SetException(new TimeoutException("The database did not respond."));
        }
    }
}
