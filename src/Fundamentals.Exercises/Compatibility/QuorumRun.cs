using System.Reflection;
using Fundamentals.Histories;
using Fundamentals.Simulator;
using Answer = System.Func<
    System.Collections.Generic.List<System.Threading.Tasks.Task<string>>,
    int,
    System.Threading.Tasks.Task<System.Collections.Generic.List<string>>>;

namespace Fundamentals.Exercises;

/// <summary>Gives a learner's method its pending calls, and ends them at their times.</summary>
internal sealed class QuorumRun
{
    // No public API tells whether anything waits for a task. Without this field, Task.WhenEach isn't accepted.
    private static readonly FieldInfo? Continuation =
        typeof(Task).GetField("m_continuationObject", BindingFlags.Instance | BindingFlags.NonPublic);

    // Calls that end together must all have ended before the learner's code resumes.
    private readonly ManualScheduler _scheduler = new() { InlinesTasks = false };
    private readonly List<(QuorumCall Call, TaskCompletionSource<string> Source)> _calls;
    private readonly Task<List<string>> _result;

    private QuorumRun(Answer answer, QuorumCalls calls, int startMs)
    {
        _calls = [.. calls.Calls.Select(call => (call, new TaskCompletionSource<string>()))];
        EndCalls(startMs);
        _result = _scheduler.Run(() => answer([.. _calls.Select(call => call.Source.Task)], calls.Quorum))
            ?? Task.FromResult<List<string>>(null!);

        // A method that fails after the check has stopped watching mustn't be reported as an unobserved exception.
        _ = _result.ContinueWith(
            task => task.Exception,
            CancellationToken.None,
            TaskContinuationOptions.ExecuteSynchronously,
            TaskScheduler.Default);
    }

    private bool IsWaitingForACall =>
        _calls.Exists(call => !call.Source.Task.IsCompleted && Continuation?.GetValue(call.Source.Task) is not null);

    /// <summary>Returns how and when the method ends, or null if it never does.</summary>
    public static QuorumOutcome? Play(Answer answer, QuorumCalls calls)
    {
        // An await would post its continuation to the host's context, which doesn't run during the check.
        var context = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(null);
        try
        {
            return ThreadPoolGate.RunClosed(() => PlayInOrder(answer, calls));
        }
        finally
        {
            SynchronizationContext.SetSynchronizationContext(context);
        }
    }

    private static QuorumOutcome? PlayInOrder(Answer answer, QuorumCalls calls)
    {
        List<int> timesMs = [.. calls.Calls.Select(call => call.EndsAtMs).Prepend(0).Distinct().Order()];
        var run = new QuorumRun(answer, calls, startMs: 0);
        var isWaitingForACall = run.IsWaitingForACall;
        var outcome = timesMs.Select(run.AdvanceTo).FirstOrDefault(outcome => outcome is not null);
        if (outcome is not null || !isWaitingForACall)
            return outcome;

        // Task.WhenEach resumes on the thread pool, which a browser can't run during a check. But it yields the calls
        // that have already ended without waiting, so a new run from each moment shows when the method would end.
        return timesMs.Select(atMs => new QuorumRun(answer, calls, atMs).AdvanceTo(atMs))
            .FirstOrDefault(outcome => outcome is not null);
    }

    private QuorumOutcome? AdvanceTo(int atMs)
    {
        EndCalls(atMs);
        _scheduler.RunQueued();
        if (!_result.IsCompleted)
            return null;
        try
        {
            return QuorumOutcome.Returned(_result.GetAwaiter().GetResult(), atMs.Milliseconds);
        }
        catch (Exception error) when (Describe(error.GetBaseException()) is { } result)
        {
            return new(result, atMs.Milliseconds);
        }
    }

    private string? Describe(Exception error) => error switch
    {
        UnavailableException => QuorumOutcome.NoQuorum,
        OperationCanceledException => QuorumOutcome.CallCanceled,
        _ when _calls.Exists(call => call.Source.Task.Exception?.InnerException == error) => QuorumOutcome.CallFailed,
        _ => null,
    };

    private void EndCalls(int untilMs)
    {
        foreach (var (call, source) in _calls.Where(call => call.Call.EndsAtMs <= untilMs))
        {
            if (!source.Task.IsCompleted)
                call.End(source);

            // A right answer ignores these exceptions, so .NET mustn't report them as unobserved.
            _ = source.Task.Exception;
        }
    }
}
