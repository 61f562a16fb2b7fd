namespace Fundamentals.Faults;

/// <summary>
/// Begins each fault of <see cref="Simulation.MustSurvive"/> at each step and at the run's start, middle and end,
/// and never ends it, first with the baseline's seed and then with others.
/// </summary>
internal sealed class RequiredOutages(AimedSearch search) : Phase(search)
{
    private const int MaxSteps = 60;
    private const int FewestStarts = 4;
    private const int OtherSeeds = 5;
    private const int StartsPerOtherSeed = 3;

    private readonly Outages _outages = new(search.Baseline, search.Targets);

    public override string Name => "permanent faults";

    /// <summary>Gets the faults that it tries.</summary>
    public List<Fault> Faults { get; } = search.Options.Scope?.Permanent.ToList()
        ?? [.. search.Baseline.Assumptions.FaultsToSurvive.Distinct()
            .Where(fault => search.Options.Allows(fault.Kind))];

    /// <summary>Gets the users whom one of those faults has left without an answer.</summary>
    public HashSet<string> Unanswered { get; } = [];

    // The limit on starts bounds this phase, so that no fault goes untried.
    protected override int Budget => int.MaxValue;

    protected override int FewestRuns => Faults.Count * FewestStarts;

    protected override IEnumerable<Trial> Trials() => InTurns(Faults.Select(AtEachStart)).Concat(WithOtherSeeds());

    private IEnumerable<Trial> AtEachStart(Fault fault)
    {
        // A fault in the middle of the work makes a better picture than one that was always there, but a short search
        // may not get beyond its first few starts.
        var steps = AtMost(MaxSteps, _outages.StepsOf(fault));
        var firstSteps = Search.Options.Scope is null ? steps : steps.Take(1);
        return firstSteps.Union(Scale.Milestones).Union(steps)
            .Select(start => Try(seed: 1, new ScheduledFault(fault, start)));
    }

    // Another seed can elect another leader.
    private IEnumerable<Trial> WithOtherSeeds()
    {
        if (!Search.Baseline.HasReadSeed)
            return [];
        return
            from seed in Enumerable.Range(2, (int)(OtherSeeds * Search.Effort))
            from fault in Faults
            from start in SampleEvenly(_outages.StepsOf(fault), StartsPerOtherSeed)
            select Try((ulong)seed, new ScheduledFault(fault, start));
    }

    private Trial Try(ulong seed, ScheduledFault outage)
    {
        var trial = Search.Runs.Try(seed, Search.ScheduleOf(outage));
        Unanswered.UnionWith(_outages.UnansweredIn(trial.Simulation));
        return trial;
    }
}
