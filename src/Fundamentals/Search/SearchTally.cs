namespace Fundamentals.Faults;

/// <summary>Counts a search's runs up to the first failure, and records what they exercised.</summary>
internal sealed class SearchTally(SearchOptions options, SearchStatus status)
{
    /// <summary>Gets the number of runs up to the first failure.</summary>
    public int Count { get; private set; }

    public ulong LastSeed { get; private set; }

    public Trial? Failed { get; private set; }

    /// <summary>Gets the seed and faults of each run that passed, so that a picture can replay one.</summary>
    public List<(ulong Seed, FaultSchedule Schedule)> Survived { get; } = [];

    public Coverage Coverage { get; } = new(options.RecordsEndings);

    public HandlerCoverage Handlers { get; } = new();

    public GoalWatch Goals { get; } = new();

    /// <summary>Counts a run, unless an earlier one has failed.</summary>
    /// <param name="trial">The run.</param>
    /// <param name="planned">The faults as they were given, to which the trial's own schedule may add.</param>
    /// <param name="isVeryLate">Whether a message came in the <see cref="FarFuture"/>.</param>
    public void Add(Trial trial, FaultSchedule planned, bool isVeryLate)
    {
        if (Failed is not null)
            return;
        Count++;
        LastSeed = trial.Seed;
        Failed = trial.Failure is null ? null : trial;
        Coverage.Add(trial, isVeryLate);
        AddHandlers(trial);
        if (trial.Failure is null && !isVeryLate)
            Survived.Add((trial.Seed, planned));
        if (Failed is null)
            status.CountPassedRun();
        else
            SearchStatus.Clear();
    }

    /// <summary>Notes the handlers that a run has reached, without counting the run.</summary>
    public void AddHandlers(Trial trial)
    {
        if (options.RecordsHandlers)
            Handlers.Add(trial.Simulation);
    }
}
