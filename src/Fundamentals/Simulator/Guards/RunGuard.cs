namespace Fundamentals.Simulator;

/// <summary>
/// Turns mistakes in simulated code into errors that explain themselves. It's the only part of a simulation that other
/// threads touch: the watchdog, and code that has left the simulation. A correct run doesn't depend on it.
/// </summary>
internal sealed class RunGuard(Simulation simulation)
{
    private const int EventsBetweenInterrupts = 1024;

    // A hold of about a second is counted in rounds, so that one pause of the whole process cannot use it up.
    private const int HoldRounds = 10;

    private static readonly TimeSpan HoldRound = TimeSpan.FromMilliseconds(100);
    private static readonly SimulationException Blocked = new("The thread was blocked.");

    [ThreadStatic]
    private static RunGuard? Innermost;

    private RunGuard? _outer;
    private WatchedRun? _watched;
    private int _unfinishedClients;
    private volatile SimulationException? _failure;
    private volatile ScheduledEvent? _underWay;
    private volatile bool _isPausing;

    /// <summary>Gets the guard whose event this thread is executing, or null outside simulated code.</summary>
    public static RunGuard? Current => Innermost is { _underWay: not null } running ? running : null;

    /// <summary>Gets the service whose code is running, or null.</summary>
    public Service? RunningService => simulation.CurrentService;

    public LoopThread Loop { get; } = new();

    public Diagnosis Diagnosis { get; } = new(simulation);

    public WarningLog Warnings { get; } = new();

    public BackgroundTasks BackgroundTasks { get; } = new(simulation);

    public StepLimit StepLimit { get; } = new(simulation);

    /// <summary>Gets what notices work for the thread pool. It's null without services, and in the browser.</summary>
    public PoolWatch? Pool { get; private set; }

    /// <summary>Gets each source of real timers in this run's services and users, with how to settle it.</summary>
    public IReadOnlyList<string> RealTimers => Pool?.Timers.Sources ?? [];

    /// <summary>Gets the messages that are watched for changes, or null once one has changed.</summary>
    public SentMessages? Sent { get; private set; } = new();

    /// <summary>Gets what to do about a message that has changed, or null if none has.</summary>
    public string? SharedBodyWarning { get; private set; }

    /// <summary>Gets the event that is running, or null between events.</summary>
    public ScheduledEvent? UnderWay => _underWay;

    /// <summary>Gets whether the run itself, and not simulated code, has let go of its thread.</summary>
    public bool IsPausing => _isPausing;

    public bool HasUnfinishedClients => _unfinishedClients > 0;

    /// <summary>Runs an event loop on this thread, and explains whatever its events throw.</summary>
    public void Supervise(Action loop)
    {
        Enter();
        using var observing = simulation.Trace.Observer?.OnRunning();
        try
        {
            loop();
            ThrowIfFailed();
        }
        catch (Exception failure) when (CanExplain(failure))
        {
            simulation.Trace.Observer?.OnThrown(failure);
            throw Explain(failure);
        }
        finally
        {
            Exit();
        }
    }

    public void Run(ScheduledEvent next)
    {
        var trace = simulation.Trace;
        trace.Current = 0;
        _underWay = next;
        next.Run();
        Pool?.EndEvent();
        _underWay = null;
        ThrowIfFailed();
        if (simulation.EventCount % EventsBetweenInterrupts == 0)
            LetInterruptsIn();
        trace.Observer?.OnStepEnded();
    }

    public SimulationException ExplainSpentBudget()
    {
        // Other clients can spend the budget before a real timer or the thread pool resumes the one that left.
        List<Client> stalled = [.. simulation.Clients.Where(static client => client.HasNoSimulatedWait)];
        RequireNobodyLeft();
        return Diagnosis.OfSpentBudget(stalled);
    }

    public void OnServiceAdded()
    {
        if (Pool is not null || OperatingSystem.IsBrowser())
            return;
        PoolListener.Start();
        Pool = new PoolWatch(simulation);
    }

    public void OnClientAdded() => Interlocked.Increment(ref _unfinishedClients);

    /// <summary>Counts a client's script as ended, on any thread. If it threw, that ends the run.</summary>
    public void OnClientEnded(Client client, Exception? failure)
    {
        if (failure is not null && _watched is { IsStruck: true } blocked && blocked.Thread == Thread.CurrentThread)
            blocked.Blame(client, failure);
        if (failure is not null)
            Fail(Diagnosis.OfScript(client, failure));

        // Decrement last, so that a run that ends as a result sees the failure.
        Interlocked.Decrement(ref _unfinishedClients);
    }

    /// <summary>Ends the run after the current event, from any thread. Only the first failure is reported.</summary>
    public void Fail(SimulationException failure) => Interlocked.CompareExchange(ref _failure, failure, null);

    /// <summary>Ends the run with what its <see cref="WatchedRun"/> has found.</summary>
    public void FailAsBlocked() => Fail(Blocked);

    public void ThrowIfFailed()
    {
        if (_failure is not null && Interlocked.Exchange(ref _failure, null) is { } failure)
            throw failure;
    }

    /// <summary>
    /// Lets another thread wait until the current event has ended, but not forever, and not if that event blocks,
    /// because it may be waiting for this very thread.
    /// </summary>
    public void LetEventEnd()
    {
        var count = simulation.EventCount;
        for (var round = 0; round < HoldRounds; round++)
        {
            if (SpinWait.SpinUntil(() => HasEventEnded() || Loop.IsBlocked, HoldRound))
                break;
        }

        if (!HasEventEnded())
            Pool?.OnTaskJoined();

        bool HasEventEnded() => _underWay is null || simulation.EventCount != count;
    }

    /// <summary>Reports the failures of background tasks, and of code that has resumed on another thread.</summary>
    public void RequireNobodyLeft()
    {
        BackgroundTasks.WarnOfUnobserved();
        if (Sent?.IsDueAtPause() == true)
            WarnOfSharedBodies();
        ThrowIfFailed();
        WarnOfRealTimers();
    }

    /// <summary>Reports the same, and any client that hasn't finished.</summary>
    public void RequireNobodyWaits()
    {
        BackgroundTasks.WarnOfUnobserved();
        WarnOfSharedBodies();
        var waiting = simulation.Clients.Where(client => !client.IsFinished).ToList();
        ThrowIfFailed();
        WarnOfRealTimers();
        if (waiting.Count > 0)
            throw Diagnosis.OfWaiting(waiting);
    }

    private void Enter()
    {
        Loop.Enter();
        simulation.Trace.Failure = null;
        (_outer, Innermost) = (Innermost, this);
        _watched = RunWatch.Begin(simulation);
        Pool?.Enter();
    }

    private void Exit()
    {
        simulation.Trace.Current = 0;
        simulation.CurrentService = null;
        StepLimit.Reset();
        Pool?.Exit();
        Innermost = _outer;
        _watched?.Close();
        Interlocked.CompareExchange(ref _failure, null, Blocked); // of a wait that ended by itself, too late to matter
        (_underWay, _watched, _outer) = (null, null, null);
        Loop.Exit();
        Warnings.Flush();
    }

    /// <summary>Says whether an exception came from a blocked thread, or from simulated code.</summary>
    private bool CanExplain(Exception failure) => _watched is { IsStruck: true }
        || (_underWay is not null && failure is not (SimulationException or ThreadInterruptedException));

    private SimulationException Explain(Exception failure)
    {
        if (_watched is { IsStruck: true })
        {
            _watched.Close();
            return Diagnosis.OfBlocked(_watched, failure);
        }

        simulation.Trace.Failure = $"{_underWay!.Who} throws {failure.GetType().Name}.";
        return Diagnosis.Of(_underWay.Who, failure);
    }

    // Lets a pending thread interrupt take effect. This can be slow on a busy machine, but isn't blocking.
    private void LetInterruptsIn()
    {
        _isPausing = true;
        try
        {
            Thread.Sleep(0);
        }
        finally
        {
            _isPausing = false;
        }
    }

    // A search reports them once, in its verdict.
    private void WarnOfRealTimers()
    {
        if (simulation.IsUnwatched)
            return;
        foreach (var source in RealTimers)
            Warnings.Add(cause: source, message: source);
        Warnings.Flush();
    }

    private void WarnOfSharedBodies()
    {
        if (Sent?.FirstChanged() is not { } changed)
            return;
        Sent = null;
        SharedBodyWarning = $"The {BodyType.NameOf(changed.Body)} from {changed.From} to {changed.To} changed "
            + "after it was sent. The sender and receiver share a message's objects, so a change reaches both without "
            + "crossing the network. Use immutable messages, or send a copy and let the receiver copy it too.";
        Warnings.Add("shared body", SharedBodyWarning);
        Warnings.Flush();
    }
}
