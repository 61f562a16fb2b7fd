namespace Fundamentals.Faults;

/// <summary>What a search tries, and what it records for its report. By default, that's everything.</summary>
internal sealed record SearchOptions
{
    /// <summary>Gets options that give up a pass's details and the longest runs, to reach a verdict sooner.</summary>
    public static SearchOptions Quick { get; } = new()
    {
        RecordsEndings = false,
        RecordsHandlers = false,
        FindsWeakSpots = false,
        ConfirmsHangsAtLength = false,
        LimitsSituationEvents = true,
    };

    /// <summary>Gets the kinds of fault to leave out.</summary>
    public IReadOnlyCollection<FaultKind> Without { get; init; } = [];

    /// <summary>Gets what narrows the search, or null.</summary>
    public SearchScope? Scope { get; init; }

    /// <summary>Gets whether to describe how each run ended, which is slow.</summary>
    public bool RecordsEndings { get; init; } = true;

    /// <summary>Gets whether to note the request handlers that each run reaches.</summary>
    public bool RecordsHandlers { get; init; } = true;

    /// <summary>Gets whether to try the <see cref="OtherOutages"/>, which show what a pass depends on.</summary>
    public bool FindsWeakSpots { get; init; } = true;

    /// <summary>Gets whether a suspected hang gets a much longer run before it's reported.</summary>
    public bool ConfirmsHangsAtLength { get; init; } = true;

    /// <summary>Gets whether <see cref="NewSituations"/> has a limit on events as well as on runs.</summary>
    public bool LimitsSituationEvents { get; init; }

    public bool Allows(FaultKind kind) => !Without.Contains(kind);

    public bool Allows(ScheduledFault scheduled) => Allows(scheduled.Fault.Kind);
}
