namespace Fundamentals.Faults;

/// <summary>Plays a scenario under given faults, and judges that one run.</summary>
internal sealed class ScenarioRunner(Func<Simulation, string?> scenario, CancellationToken cancellationToken)
{
    /// <summary>Setting a run up and reading it take about as long as this many events.</summary>
    public const int EventsPerSetup = 30;

    private const int RunsBetweenYields = 32;

    private long _runsStarted;

    /// <summary>Gets the work that the runs have taken, in events.</summary>
    public long Cost { get; private set; }

    /// <summary>Gets what the latest run has printed.</summary>
    public PrintedText Printed { get; private set; } = new();

    // The scenario hasn't added its nodes yet, so the faults are installed by the run's first event.
    public static Simulation Create(ulong seed, FaultSchedule schedule)
    {
        var sim = new Simulation(seed) { IsUnwatched = true };
        sim.Limit = new RunLimit(sim);
        sim.UncaughtErrors = new UncaughtErrors(sim);
        sim.At(TimeSpan.Zero, () => schedule.Install(sim));
        return sim;
    }

    /// <summary>Says whether a run can be judged, which it can't if a user may be waiting on a real timer.</summary>
    public static bool CanJudge(Simulation sim) =>
        !MayBackOffInRealTime(sim) || sim.Clients.All(user => user.AdviceIfOutside is null);

    /// <summary>Plays a run, adds it to the <see cref="Cost"/> and checks the model for mistakes.</summary>
    public Trial Run(ulong seed, FaultSchedule schedule, Action<Simulation>? prepare = null)
    {
        cancellationToken.ThrowIfCancellationRequested();
        LetInterruptsIn();
        var trial = Play(seed, schedule, prepare);
        var sim = trial.Simulation;
        Cost += EventsPerSetup + sim.EventCount;
        ModelChecks.RequireUnchangedMessages(sim);
        if (!CanJudge(sim))
            return trial with { Failure = null, Error = null };

        // A user may reach an unsupported await only after a fault, and the design isn't to blame for that.
        if (trial.Failure is not null)
            ModelChecks.RequireClientsInside(sim);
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
