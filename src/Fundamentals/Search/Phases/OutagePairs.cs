namespace Fundamentals.Faults;

/// <summary>
/// Pairs each fault of <see cref="Simulation.MustSurvive"/> with the single faults, before and after it. The run with
/// the permanent fault is a new baseline, because no other run has the steps of the failover.
/// </summary>
/// <param name="search">The search.</param>
/// <param name="kinds">The kinds of single fault.</param>
/// <param name="runsPerOutage">Its budget for each permanent fault.</param>
internal sealed class OutagePairs(AimedSearch search, IEnumerable<FaultKind> kinds, int runsPerOutage) : Phase(search)
{
    private const int MostRuns = 2000;
    private const int MaxBaselines = 8;
    private const int StartsAfterFault = 3;

    private readonly HashSet<FaultKind> _kinds = [.. kinds];
    private readonly RandomStream _random = new(seed: 1, "outage pairs");

    public override string Name => "pairs with a permanent fault";

    protected override int Budget => Math.Min(runsPerOutage * Permanent.Count, MostRuns);

    protected override long MaxEvents => 1_000_000;

    private List<Fault> Permanent => Search.RequiredOutages.Faults;

    protected override IEnumerable<Trial> Trials()
    {
        if (Permanent.Count == 0 || !_kinds.Any(Search.Options.Allows))
            return [];
        return InTurns([FaultsBeforeOutages(), InTurns(Permanent.Select(FaultsAfter))]).Select(Try);
    }

    // A failover is riskiest when the node that takes over has just missed something.
    private IEnumerable<Aim> FaultsBeforeOutages() =>
        from first in EachSortInTurns(Search.Targets.SelectMany(target => AimsAt(target, outage: null)))
        let outages = new Outages(Search.Baseline, TargetsWith(first.Fault, since: first.Target.At))
        from fault in Permanent
        from start in AtMost(StartsAfterFault, outages.StepsOf(fault).Where(start => start > first.Target.At))
        select first with { Outage = new ScheduledFault(fault, start) };

    private IEnumerable<Aim> FaultsAfter(Fault fault)
    {
        var steps = new Outages(Search.Baseline, Search.Targets).StepsOf(fault);
        var aims =
            from start in AtMost(MaxBaselines, steps).Union(Scale.Milestones)
            let outage = new ScheduledFault(fault, start)
            from target in TargetsWith(outage, since: start)
            from aim in AimsAt(target, outage)
            select aim;
        foreach (var second in EachSortInTurns(aims))
            yield return second;
    }

    private List<Target> TargetsWith(ScheduledFault fault, TimeSpan since) =>
        TargetFinder.Find(Search.Runs.Run(seed: 1, Search.ScheduleOf(fault)).Simulation, since, TimeSpan.MaxValue);

    private IEnumerable<Aim> AimsAt(Target target, ScheduledFault? outage) => Search.Menu.SinglesFor(target)
        .Where(single => _kinds.Contains(single.Fault.Kind) && Search.Options.Allows(single))
        .Select((single, place) => new Aim(target, single, place, outage));

    // Retries and polls would crowd out the few messages that are sent only once.
    private IEnumerable<Aim> EachSortInTurns(IEnumerable<Aim> aims) => InTurns(aims
        .GroupBy(aim => (aim.PlaceInMenu, aim.Target.Series))
        .OrderBy(alike => alike.Key.PlaceInMenu)
        .Select(alike => alike.OrderBy(_ => _random.NextDouble())));

    // The other phases don't build on these runs, because the design may rely on the nodes that are left.
    private Trial Try(Aim aim)
    {
        var (single, outage) = (aim.Fault, aim.Outage!);
        var pair = outage.At <= aim.Target.At ? Search.ScheduleOf(outage, single) : Search.ScheduleOf(single, outage);
        return Search.Runs.Try(seed: 1, pair);
    }

    private sealed record Aim(Target Target, ScheduledFault Fault, int PlaceInMenu, ScheduledFault? Outage);
}
