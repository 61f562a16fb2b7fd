namespace Fundamentals.Simulator;

/// <summary>Why an exploration didn't check every schedule.</summary>
public enum ExplorationLimit
{
    /// <summary>It checked every schedule within the fault bounds.</summary>
    None,

    /// <summary>Some schedules were cut off at <see cref="ExplorationOptions.MaxSteps"/>.</summary>
    MaxSteps,

    /// <summary>It stopped after <see cref="ExplorationOptions.MaxStates"/> prefixes.</summary>
    MaxStates,

    /// <summary>It found a failure, and <see cref="ExplorationOptions.StopAtFirstFailure"/> is set.</summary>
    StopAtFirstFailure,

    /// <summary>It ran random schedules, with <see cref="Explorer.Sample"/>.</summary>
    Sampling,
}

/// <summary>What an exploration found, and how much it covered. Counts stop at <see cref="long.MaxValue"/>.</summary>
public sealed class ExplorationResult
{
    private readonly ExplorationOptions _options;
    private readonly Dictionary<string, ExploredSchedule> _examples;
    private readonly long _cutOff;

    internal ExplorationResult(ExplorationOptions options, Dictionary<string, ExploredSchedule> examples, long cutOff) =>
        (_options, _examples, _cutOff) = (options, examples, cutOff);

    /// <summary>Gets whether every schedule within the fault bounds was checked.</summary>
    public bool IsComplete => StoppedBy == ExplorationLimit.None;

    /// <summary>Gets the limit that made the search incomplete, or <see cref="ExplorationLimit.None"/>.</summary>
    public ExplorationLimit StoppedBy { get; internal init; }

    /// <summary>Gets the number of schedules that reached an ending or a failure.</summary>
    public long Schedules { get; internal init; }

    /// <summary>Gets the number of schedules that violated a property or threw an exception.</summary>
    public long FailingSchedules { get; internal init; }

    /// <summary>Gets the number of prefixes that the search came across. Merged prefixes count once.</summary>
    public long States { get; internal init; }

    /// <summary>
    /// Gets the shortest failing schedule, or null if none was found. After <see cref="Explorer.Sample"/> it's only
    /// the shortest in the sample.
    /// </summary>
    public ExploredSchedule? Failure { get; internal init; }

    /// <summary>Gets the number of schedules with each <see cref="ExplorationWorld.Outcome"/>, sorted by label.</summary>
    public IReadOnlyDictionary<string, long> Outcomes { get; internal init; } = null!;

    /// <summary>Returns the shortest schedule that was found with an outcome.</summary>
    /// <param name="outcome">One of the labels in <see cref="Outcomes"/>.</param>
    /// <exception cref="ArgumentException">No schedule had this outcome.</exception>
    public ExploredSchedule Example(string outcome) => _examples.GetValueOrDefault(outcome) ?? throw new ArgumentException(
        $"No schedule had the outcome '{outcome}'. Found: {string.Join(", ", Outcomes.Keys.DefaultIfEmpty("none"))}.",
        nameof(outcome));

    /// <summary>Summarizes the coverage, the bounds, the outcomes and the shortest failure.</summary>
    public override string ToString()
    {
        var failing = FailingSchedules == 0 ? "none" : Number(FailingSchedules);
        List<string> lines = [$"{Coverage()}: {Count(Schedules, "schedule")}, {failing} failing.", Bounds()];
        if (_cutOff > 0)
            lines.Add($"Cut off at MaxSteps = {Number(_options.MaxSteps)}: another {Count(_cutOff, "schedule")}.");
        if (StoppedBy == ExplorationLimit.MaxStates && Failure is null && !_options.MergeEquivalentPrefixes)
            lines.Add("A bug may lie beyond that limit. Set MergeEquivalentPrefixes to search much further.");
        lines.AddRange(Outcomes.Select(outcome => $"  {outcome.Key}: {Number(outcome.Value)}"));
        if (Failure is not null)
        {
            var scope = StoppedBy == ExplorationLimit.Sampling ? " in the sample" : "";
            lines.Add($"Shortest failing schedule{scope} ({Count(Failure.Steps.Count, "step")}):\n{Failure}");
        }

        return string.Join('\n', lines);
    }

    private static string Number(long count) =>
        (count == long.MaxValue ? "at least " : "") + count.ToString("N0", CultureInfo.InvariantCulture);

    private static string Count(long count, string noun, string plural = "s") =>
        $"{Number(count)} {noun}{(count == 1 ? "" : plural)}";

    private string Coverage() => StoppedBy switch
    {
        ExplorationLimit.None => "Complete search",
        ExplorationLimit.MaxSteps => $"Incomplete search (cut off at MaxSteps = {Number(_options.MaxSteps)})",
        ExplorationLimit.MaxStates => $"Incomplete search (stopped at MaxStates = {Number(_options.MaxStates)})",
        ExplorationLimit.StopAtFirstFailure => "Incomplete search (stopped at the first failure)",
        _ => "Incomplete search (random sample)",
    };

    private string Bounds()
    {
        var nodes = _options.CrashableNodes is { } names ? $" of {string.Join(" or ", names)}" : "";
        var recovery = _options.AfterCrash switch
        {
            AfterCrash.Restart => "with restart",
            AfterCrash.RestartWithoutMemory => "with restart and memory loss",
            _ => "without restart",
        };
        var crashes = Count(_options.MaxCrashes, "crash", "es") + (_options.MaxCrashes > 0 ? $"{nodes} {recovery}" : "");
        return $"Bounds: {Count(_options.MaxLosses, "loss", "es")}, {Count(_options.MaxDuplicates, "duplicate")}, "
            + $"{Count(_options.MaxEarlyTimeouts, "early timeout")}, {crashes}"
            + (_options.InOrder ? ", links in order." : ".");
    }
}
