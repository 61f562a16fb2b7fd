namespace Fundamentals.Simulator;

/// <summary>Counts schedules by outcome, and keeps the shortest failure and the shortest example of each.</summary>
internal sealed class ScheduleTally(Replayer replayer)
{
    private readonly Dictionary<string, long> _outcomes = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ExploredSchedule> _examples = new(StringComparer.Ordinal);
    private ExploredSchedule? _failure;
    private long _schedules;
    private long _failing;
    private long _added;

    /// <summary>Gets or sets how many random schedules reached the step limit.</summary>
    public long CutOff { get; set; }

    public static long SaturatingSum(long a, long b) => a > long.MaxValue - b ? long.MaxValue : a + b;

    /// <summary>Counts equivalent schedules, and returns whether to pass their steps to <see cref="Confirm"/>.</summary>
    public bool Add(StateCheck check, long schedules, int length)
    {
        _schedules = SaturatingSum(_schedules, schedules);
        if (check.Violation is not null)
            _failing = SaturatingSum(_failing, schedules);
        if (check.Outcome is { } outcome)
            _outcomes[outcome] = SaturatingSum(_outcomes.GetValueOrDefault(outcome), schedules);

        // Confirming at powers of two spreads the determinism check over the search at almost no cost.
        return long.IsPow2(++_added) || IsShortestFailure(check, length) || IsShortestExample(check, length);
    }

    public void Confirm(StateCheck check, IReadOnlyList<ExplorationStep> steps)
    {
        var schedule = replayer.Confirm(steps, check);
        if (IsShortestFailure(check, steps.Count))
            _failure = schedule;
        if (IsShortestExample(check, steps.Count))
            _examples[check.Outcome!] = schedule;
    }

    public ExplorationResult ToResult(ExplorationLimit stoppedBy, long states) => new(replayer.Options, _examples, CutOff)
    {
        StoppedBy = stoppedBy,
        States = states,
        Schedules = _schedules,
        FailingSchedules = _failing,
        Failure = _failure,
        Outcomes = new SortedDictionary<string, long>(_outcomes, StringComparer.Ordinal),
    };

    private bool IsShortestFailure(StateCheck check, int length) =>
        check.Violation is not null && (_failure is null || length < _failure.Steps.Count);

    private bool IsShortestExample(StateCheck check, int length) =>
        check.Outcome is { } outcome && (!_examples.TryGetValue(outcome, out var known) || length < known.Steps.Count);
}
