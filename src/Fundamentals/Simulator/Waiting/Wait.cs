namespace Fundamentals.Simulator;

/// <summary>
/// Something that a user or service awaits. It ends in an event of its own, never from inside other simulated code, and
/// the code after the <c>await</c> runs inline, within that event.
/// </summary>
internal abstract class Wait(Caller caller) : IAlarm
{
    private IDisposable? _timer;
    private CancellationTokenRegistration _registration;
    private CancellationToken _canceledBy;
    private long _cause;

    public Caller Caller { get; } = caller;

    /// <summary>Gets the task that the caller awaits.</summary>
    public abstract Task Task { get; }

    /// <summary>Gets a description that completes the phrase "waits for …".</summary>
    public abstract string What { get; }

    /// <summary>Gets how long it can last, which may be infinite.</summary>
    public TimeSpan Length { get; private set; }

    public bool IsClosed { get; private set; }

    public void Begin(TimeSpan limit, CancellationToken token)
    {
        Length = limit;
        Caller.Waits.Add(this);
        Caller.LastWait = this;
        Caller.Simulation.Trace.Observer?.OnWaitBegan(this);
        if (limit != Timeout.InfiniteTimeSpan)
            RingAfter(limit);
        if (token.CanBeCanceled)
            _registration = token.UnsafeRegister(static (wait, token) => ((Wait)wait!).OnCanceled(token), this);
    }

    public virtual long Record(Trace trace, TimeSpan now, string name) =>
        trace.Add(now, TraceKind.Timer, name, detail: IAlarm.TimerName, cause: _cause);

    /// <summary>Ends the wait, and runs the code that awaits it.</summary>
    public void Ring()
    {
        Close();
        Caller.Simulation.Trace.Observer?.OnWaitEnded(this);

        // Completing a task erases its continuations, so look at them first.
        var tasks = Caller.Simulation.Guard.BackgroundTasks;
        var root = AwaitChain.RootOf(Task, tasks.Resumed, out var isShared);
        var frame = root is null ? null : RuntimeAsync.OutermostFrameOf(root);
        if (isShared && Caller is Service service)
            service.Reject(Escapes.SharedTask);
        else if (_canceledBy.IsCancellationRequested)
            Cancel(_canceledBy);
        else
            Complete();

        if (root is { IsFaulted: true })
            Caller.OnBackgroundTaskFaulted(root, BackgroundTasks.MethodOf(root, frame));
        else
            tasks.ObserveAbandonedCall();
    }

    /// <summary>Stops waiting, without completing the task.</summary>
    public virtual void Close()
    {
        IsClosed = true;
        _timer?.Dispose();
        _registration.Dispose();
        Caller.Waits.Remove(this);
    }

    protected abstract void Complete();

    protected abstract void Cancel(CancellationToken token);

    protected void RingAfter(TimeSpan delay)
    {
        _cause = Caller.Simulation.Trace.Current;
        _timer?.Dispose();
        _timer = Caller.SetAlarm(delay, this);
    }

    private void OnCanceled(CancellationToken token)
    {
        if (!Caller.Simulation.Guard.Loop.IsCurrent && !Caller.Allows("Cancelling"))
            return;
        Caller.SetAlarm(TimeSpan.Zero, new Cancellation(this, Caller.Simulation.Trace.Current, token));
    }

    // A response or timeout that is already due comes first, and then the cancellation has nothing left to do.
    private sealed class Cancellation(Wait wait, long cause, CancellationToken token) : IAlarm
    {
        public long Record(Trace trace, TimeSpan now, string name) => wait is CallWait { IsClosed: false } call
            ? trace.Add(now, TraceKind.Timeout, name, call.Request, detail: "canceled", cause: call.Sent)
            : trace.Add(now, TraceKind.Timer, name, detail: IAlarm.TimerName, cause: cause);

        public void Ring()
        {
            if (wait.IsClosed)
                return;
            wait._canceledBy = token;
            wait.Ring();
        }
    }
}
