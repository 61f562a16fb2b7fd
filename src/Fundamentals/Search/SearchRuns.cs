namespace Fundamentals.Faults;

/// <summary>One run of a scenario, and what went wrong in it.</summary>
internal sealed record Trial(ulong Seed, FaultSchedule Schedule, Simulation Simulation, string? Failure)
{
    /// <summary>Gets the run's faults, with what they need to do the same outside a search.</summary>
    public FaultSchedule Schedule
    {
        get => Simulation.Effects.MemoryLoss is { Wiped: not [] } ? field.WipingMemory() : field;
        init;
    }

    = Schedule;

    /// <summary>Gets whether it broke a rule of <see cref="Simulation.Never"/>.</summary>
    public bool IsHarmed => Simulation.Trace.Invariants is { IsHarmed: true };

    /// <inheritdoc cref="Recovery.GoalWait"/>
    public (string Goal, TimeSpan Length)? GoalWait => Simulation.Recovery?.GoalWait;

    /// <summary>Gets the exception that ended the scenario, or null.</summary>
    public Exception? Error { get; init; }

    /// <summary>Gets the hang, if that's what went wrong.</summary>
    public Hang? Hang { get; init; }

    public string? StuckUser => Hang?.User;

    /// <summary>Gets when it broke a rule, or else when it ended.</summary>
    public TimeSpan JudgedAt => IsHarmed ? Simulation.Trace.Invariants!.Violation!.At : Simulation.Now;

    public required PrintedText Printed { get; init; }
}

/// <summary>Runs and judges a scenario for a search, and remembers the first failure.</summary>
internal sealed class SearchRuns(
    Func<Simulation, string?> scenario, IReadOnlyCollection<FaultKind> without, SearchStatus status,
    CancellationToken cancellationToken)
{
    /// <summary>Setting a run up and reading it take about as long as this many events.</summary>
    public const int EventsPerSetup = 30;

    private const int RunsBetweenYields = 32;

    private long _runsStarted;

    /// <summary>Gets what narrows the search, or null.</summary>
    public SearchScope? Scope { get; init; }

    /// <summary>Gets the work that the runs have taken, in events.</summary>
    public long Cost { get; private set; }

    /// <summary>Gets the number of runs up to the first failure.</summary>
    public int Count { get; private set; }

    public ulong LastSeed { get; private set; }

    public Trial? Failed { get; private set; }

    /// <summary>Gets what the latest run has printed.</summary>
    public PrintedText Printed { get; private set; } = new();

    /// <summary>Gets the seed and faults of each run that passed, so that a picture can replay one.</summary>
    public List<(ulong Seed, FaultSchedule Schedule)> Survived { get; } = [];

    /// <summary>Gets whether it checks a repair exercise, whose reader waits for a verdict without endings.</summary>
    public bool IsForRepair { get; init; }

    /// <summary>Gets whether it checks any exercise, which writes its own verdict for a pass.</summary>
    public bool IsForCheck { get; init; }

    public Coverage Coverage => field ??= new(keepsEndings: !IsForRepair);

    public HandlerCoverage Handlers { get; } = new();

    public GoalWatch Goals { get; } = new();

    /// <summary>Gets the check for hangs, or null before the first counted run.</summary>
    public HangCheck? Hangs { get; private set; }

    // The scenario hasn't added its nodes yet, so the faults are installed by the run's first event.
    public static Simulation Create(ulong seed, FaultSchedule schedule)
    {
        var sim = new Simulation(seed) { IsUnwatched = true };
        sim.Limit = new RunLimit(sim);
        sim.UncaughtErrors = new UncaughtErrors(sim);
        sim.At(TimeSpan.Zero, () => schedule.Install(sim));
        return sim;
    }

    public bool Allows(FaultKind kind) => !without.Contains(kind);

    public bool Allows(ScheduledFault scheduled) => Allows(scheduled.Fault.Kind);

    /// <summary>Runs the scenario as part of the search.</summary>
    /// <param name="seed">The seed.</param>
    /// <param name="schedule">The faults.</param>
    /// <param name="isVeryLate">Whether a message comes in the <see cref="FarFuture"/>.</param>
    /// <param name="judgedUntil">The time after which the model fails even without faults, or null.</param>
    public Trial Try(ulong seed, FaultSchedule schedule, bool isVeryLate = false, TimeSpan? judgedUntil = null)
    {
        var trial = Run(seed, schedule, Goals.Watch);
        if (judgedUntil is { } end && trial.JudgedAt > end)
            trial = trial with { Failure = null, Error = null, Hang = null };
        Hangs ??= new HangCheck(this, trial.Simulation);
        if (Failed is not null)
            return trial;
        Count++;
        LastSeed = seed;
        Failed = trial.Failure is null ? null : trial;
        Coverage.Add(trial, isVeryLate);
        if (!IsForCheck)
            Handlers.Add(trial.Simulation);
        if (trial.Failure is null && !isVeryLate)
            Survived.Add((seed, schedule));
        if (Failed is null)
            status.CountPassedRun();
        else
            SearchStatus.Clear();
        return trial;
    }

    /// <summary>Runs faults that the model may not be written for, and notes the handlers that they reach.</summary>
    public Trial TryBeyondDesign(FaultSchedule schedule)
    {
        var trial = RunBeyondDesign(schedule, prepare: null);
        Handlers.Add(trial.Simulation);
        return trial;
    }

    /// <summary>Makes a run that the model may not be written for, so even a mistake only fails it.</summary>
    public Trial RunBeyondDesign(FaultSchedule schedule, Action<Simulation>? prepare)
    {
        Simulation? sim = null;
        try
        {
            return Run(seed: 1, schedule, created =>
            {
                sim = created;
                prepare?.Invoke(created);
            });
        }
        catch (SimulationException mistake)
        {
            // For example, a goal may read the memory of a node that is still down.
            return new Trial(Seed: 1, schedule, sim!, mistake.Message) { Printed = Printed, Error = mistake };
        }
    }

    /// <summary>Lets a run go on after its usual end. Returns null if the model isn't written for that.</summary>
    public Trial? RunOn(ulong seed, FaultSchedule schedule, TimeSpan runLength, ExtraTime overtime)
    {
        var faults = new FaultSchedule(schedule.Faults) { IgnoredRules = schedule.IgnoredRules };
        return RunBeyondEnd(seed, faults, sim => sim.Recovery = new Recovery(sim, runLength) { Overtime = overtime });
    }

    /// <summary>Makes a run that its preparation lengthens. Returns null if the model isn't written for that.</summary>
    public Trial? RunBeyondEnd(ulong seed, FaultSchedule schedule, Action<Simulation> prepare)
    {
        try
        {
            return Run(seed, schedule, prepare);
        }
        catch (SimulationException)
        {
            return null;
        }
    }

    /// <summary>Runs the scenario with its nodes' states recorded, and doesn't count that.</summary>
    public Trial Record(ulong seed, FaultSchedule schedule) => Run(seed, schedule, static sim => sim.RecordState());

    /// <summary>Runs the scenario without counting that as part of the search.</summary>
    public Trial Run(ulong seed, FaultSchedule schedule, Action<Simulation>? prepare = null)
    {
        cancellationToken.ThrowIfCancellationRequested();
        LetInterruptsIn();
        if (Failed is not null)
            SearchStatus.ShowShrinking();
        var trial = Play(seed, schedule, prepare);
        var sim = trial.Simulation;
        Cost += EventsPerSetup + sim.EventCount;
        ModelChecks.RequireUnchangedMessages(sim);
        if (MayBackOffInRealTime(sim) && sim.Clients.Any(user => user.AdviceIfOutside is not null))
            return trial with { Failure = null, Error = null };

        // A user may reach an unsupported await only after a fault, and the design isn't to blame for that.
        if (trial.Failure is not null)
            ModelChecks.RequireClientsInside(sim);
        else if (Hangs?.Find(trial) is { } hang)
            return trial with { Failure = $"{hang.User} is still waiting long after the fault.", Hang = hang };
        return trial;
    }

    /// <summary>Runs and judges the scenario, even after the search has ended.</summary>
    public Trial Play(ulong seed, FaultSchedule schedule, Action<Simulation>? prepare)
    {
        var sim = Create(seed, schedule);
        prepare?.Invoke(sim);
        Printed = new PrintedText();
        using var console = ConsoleTap.Divert(Printed.Add);
        try
        {
            var failure = scenario(sim) ?? DescribeViolation(sim);
            return new(seed, schedule, sim, failure) { Printed = Printed };
        }
        catch (SimulationException error) when (error.IsMistake && MayBackOffInRealTime(sim))
        {
            return new(seed, schedule, sim, Failure: null) { Printed = Printed };
        }
        catch (Exception error) when (!EndsTheSearch(error))
        {
            var failure = $"{error.GetType().Name}: {error.Message}";
            return new(seed, schedule, sim, failure) { Printed = Printed, Error = error };
        }
    }

    // Short runs don't let a notebook's interrupt in. On a busy machine, each yield gives a whole time slice away.
    private void LetInterruptsIn()
    {
        if (_runsStarted % RunsBetweenYields == 0)
            Thread.Sleep(0);
        _runsStarted++;
    }

    private static string? DescribeViolation(Simulation sim) =>
        sim.Violation is { } violation ? $"Invariant broken: {violation}." : null;

    // A sound client may wait on a real timer after an error. That run can't be judged, so the timer is only a doubt.
    private static bool MayBackOffInRealTime(Simulation sim) =>
        sim.Effects.Errors is not null && sim.Guard.RealTimers.Count > 0;

    private static bool EndsTheSearch(Exception error) =>
        error is ThreadInterruptedException or OperationCanceledException or SimulationException { IsMistake: true };
}
