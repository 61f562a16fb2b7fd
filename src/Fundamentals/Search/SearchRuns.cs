namespace Fundamentals.Faults;

/// <summary>Makes a search's runs, checks each for a hang, and hands those that count to the tally.</summary>
internal sealed class SearchRuns(ScenarioRunner runner, SearchOptions options, SearchStatus status)
{
    public ScenarioRunner Runner => runner;

    public SearchOptions Options { get; } = options;

    public SearchTally Tally { get; } = new(options, status);

    public Probes Probes => field ??= new(this);

    /// <summary>Gets the check for hangs, or null before the first counted run.</summary>
    public HangCheck? Hangs { get; private set; }

    /// <summary>Runs the scenario as part of the search.</summary>
    /// <param name="seed">The seed.</param>
    /// <param name="schedule">The faults.</param>
    /// <param name="isVeryLate">Whether a message comes in the <see cref="FarFuture"/>.</param>
    /// <param name="judgedUntil">The time after which the model fails even without faults, or null.</param>
    public Trial Try(ulong seed, FaultSchedule schedule, bool isVeryLate = false, TimeSpan? judgedUntil = null)
    {
        var trial = Run(seed, schedule, Tally.Goals.Watch);
        if (judgedUntil is { } end && trial.JudgedAt > end)
            trial = trial with { Failure = null, Error = null, Hang = null };
        Hangs ??= new HangCheck(this, trial.Simulation);
        Tally.Add(trial, schedule, isVeryLate);
        return trial;
    }

    /// <summary>Runs the scenario without counting that as part of the search.</summary>
    public Trial Run(ulong seed, FaultSchedule schedule, Action<Simulation>? prepare = null)
    {
        if (Tally.Failed is not null)
            SearchStatus.ShowShrinking();
        var trial = runner.Run(seed, schedule, prepare);
        var hasPassed = trial.Failure is null && ScenarioRunner.CanJudge(trial.Simulation);
        if (hasPassed && Hangs?.Find(trial) is { } hang)
            return trial with { Failure = $"{hang.User} is still waiting long after the fault.", Hang = hang };
        return trial;
    }
}
