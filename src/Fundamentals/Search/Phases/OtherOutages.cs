namespace Fundamentals.Faults;

/// <summary>A permanent fault that a design doesn't survive.</summary>
/// <param name="Outage">The fault, with a start at which it does harm.</param>
/// <param name="Outcome">What goes wrong, as a clause.</param>
/// <param name="MissedGoal">The goal that stays false, or null if something else goes wrong.</param>
internal sealed record WeakSpot(ScheduledFault Outage, string Outcome, string? MissedGoal)
{
    public Fault Fault => Outage.Fault;

    /// <summary>Gets or sets the start from which on the fault did no harm, or null if there is none.</summary>
    public TimeSpan? HarmlessFrom { get; set; }

    /// <summary>Gets when a much longer run meets its goals after all, or null.</summary>
    public TimeSpan? MetLateAt { get; init; }

    public bool IsOnlyEarly => HarmlessFrom is not null;

    public bool IsOnlySlow => MetLateAt is not null;
}

/// <summary>
/// Leaves each node down and each link cut for good, to find out what a design depends on. Every design depends on
/// something, such as its only database, so a missed goal is no failure here.
/// </summary>
internal sealed class OtherOutages(AimedSearch search) : Phase(search)
{
    private const int StepsPerCrash = 30;
    private const int RunsForCuts = 200;
    private const int FewestStepsPerCut = 2;

    private readonly Outages _outages = new(search.Baseline, search.Targets);

    public override string Name => "permanent faults";

    public List<WeakSpot> WeakSpots { get; } = [];

    /// <summary>Gets the users who got no answer in a run that met its goals.</summary>
    public HashSet<string> Unanswered { get; } = [];

    protected override int Budget => 800;

    // A run that waits for its users might never end.
    private bool Applies =>
        Scale.RunLength is not null && Search.Baseline.Assumptions.LongestFault is null
        && Search.Options.FindsWeakSpots;

    protected override IEnumerable<Trial> Trials()
    {
        if (!Applies)
            return [];
        var crashes = _outages.Crashes().Where(IsOptional).Select(crash => TryUntilWeak(crash, StepsPerCrash));
        var cuts = _outages.Cuts().Where(IsOptional).ToList();
        var stepsPerCut = Math.Max(FewestStepsPerCut, RunsForCuts / Math.Max(1, cuts.Count));
        return InTurns(crashes.Concat(cuts.Select(cut => TryUntilWeak(cut, stepsPerCut))));
    }

    private static WeakSpot Describe(ScheduledFault outage, Trial failed) => failed switch
    {
        { IsHarmed: true } => new(outage, $"“{failed.Simulation.Violation}” happens", MissedGoal: null),
        { Simulation.Trace.Invariants.GoalNotMetYet: { } goal } => new(outage, $"“{goal}” stays false", goal),
        { Error: { } error } =>
            new(outage, $"the scenario throws {error.GetBaseException().GetType().Name}", MissedGoal: null),
        _ => new(outage, "the scenario fails", MissedGoal: null),
    };

    private bool IsOptional(Fault fault) =>
        Search.Options.Allows(fault.Kind) && !Search.Baseline.Assumptions.FaultsToSurvive.Contains(fault);

    private IEnumerable<Trial> TryUntilWeak(Fault fault, int maxSteps)
    {
        var starts = AtMost(maxSteps, _outages.StepsOf(fault)).Union(Scale.Milestones).Order().ToList();
        foreach (var start in starts)
        {
            var outage = new ScheduledFault(fault, start);
            var trial = Try(outage);
            yield return trial;
            if (trial.Failure is null)
            {
                Unanswered.UnionWith(_outages.UnansweredIn(trial.Simulation));
                continue;
            }

            // If a fault that ends does the same harm, that's an ordinary failure.
            if (trial.IsHarmed)
                yield return Search.Try([outage with { For = Scale.Longest }]);
            var spot = Describe(outage, trial);
            WeakSpots.Add(spot);
            foreach (var later in FindHarmlessStart(spot, starts.Where(other => other > start)))
                yield return later;
            yield break;
        }
    }

    // A node may be needed only for a while, such as for one lookup.
    private IEnumerable<Trial> FindHarmlessStart(WeakSpot spot, IEnumerable<TimeSpan> laterStarts)
    {
        foreach (var start in laterStarts.Reverse())
        {
            var trial = Try(spot.Outage with { At = start });
            yield return trial;
            if (trial.Failure is not null)
                yield break;
            spot.HarmlessFrom = start;
        }
    }

    private Trial Try(ScheduledFault outage)
    {
        var trial = Search.Runs.Probes.RunBeyondDesign(Search.ScheduleOf(outage));
        Search.Runs.Tally.AddHandlers(trial);
        return trial;
    }
}
