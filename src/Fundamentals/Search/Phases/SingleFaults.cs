namespace Fundamentals.Faults;

/// <summary>
/// Loses, fails, delays and duplicates each message, crashes, pauses and isolates a node at each step, and partitions
/// the nodes into two groups.
/// </summary>
internal sealed class SingleFaults(AimedSearch search) : Phase(search)
{
    // A failure among the first few messages of a series makes a shorter picture.
    private const int FirstFew = 3;

    private const int TimeoutsPerHoldup = 2;
    private const int NewsPerHoldup = 3;
    private const int MaxPartitions = 300;

    // The rest of the budget is for the lengths that the runs themselves suggest.
    private const double ShareForFixedLengths = 0.7;

    // A duplicate comes last, because it breaks any handler that isn't idempotent, and would hide the rest.
    private static readonly List<FaultKind> MostEverydayFirst =
    [
        FaultKind.Loss, FaultKind.Error, FaultKind.Delay, FaultKind.Crash, FaultKind.Pause, FaultKind.Isolate,
        FaultKind.Partition, FaultKind.Duplicate,
    ];

    private readonly OwnTimes _times = new(search.Baseline.Trace, search.Scale.Brief);

    // Once a response comes too late for its caller, a longer delay is the same as losing it.
    private readonly HashSet<long> _tooLate = [];

    public override string Name => "single faults";

    protected override int Budget => 1500;

    // Most wrong fixes need only one fault.
    protected override int Shares => 6;

    protected override IEnumerable<Trial> Trials()
    {
        var aims = ChooseAims();
        var spareRuns = MaxRuns - aims.Count;
        foreach (var aim in aims)
        {
            var kind = aim.Scheduled.Fault.Kind;
            if (kind is FaultKind.Delay && _tooLate.Contains(aim.Target.Event.Id))
                continue;
            var trial = Try(aim);
            yield return trial;
            if (!IsLongHoldup(aim))
                continue;

            var lengths = ShorterLengths(aim, trial.Simulation.Trace);
            IsSample |= lengths.Count > spareRuns;
            foreach (var length in lengths.Take(spareRuns))
            {
                spareRuns--;
                yield return Try(aim with { Scheduled = aim.Scheduled.WithLength(length) });
            }
        }
    }

    private Trial Try(Aim aim)
    {
        var trial = Search.Try([aim.Scheduled]);
        if (aim.Scheduled.Length <= Scale.Outage)
            Search.Firsts.AddIfNew(trial, aim.Target.At);
        Search.Detours.Observe(trial.Simulation, aim.Scheduled);
        return trial;
    }

    private bool IsLongHoldup(Aim aim) => aim.Scheduled.Length > Scale.Brief && aim.Scheduled.Fault.Kind switch
    {
        FaultKind.Delay => true,
        FaultKind.Pause => Search.Menu.HasWork(aim.Target.Node),
        _ => false,
    };

    private List<TimeSpan> ShorterLengths(Aim aim, Trace heldUp)
    {
        var target = aim.Target;
        var longest = aim.Scheduled.Length;
        var shortest = longest > Scale.Outage ? Scale.Outage : Scale.Brief;
        if (target.IsResponse && TimeoutOf(target, heldUp) is { } timeout)
        {
            _tooLate.Add(target.Event.Id);
            longest = TimeScale.Min(longest, timeout - target.At);
        }

        // If there are too many, each order of magnitude gets its turn.
        var afterNews = _times.JustAfterNews(target, heldUp, longest).Where(IsInRange)
            .GroupBy(length => TimeScale.LadderUpTo(length).Length);
        var beforeTimeouts = _times.JustBeforeTimeouts(target, heldUp.Events).Where(IsInRange);
        return [.. InTurns(afterNews).Take((int)(NewsPerHoldup * Search.Effort))
            .Union(beforeTimeouts.Take(TimeoutsPerHoldup)).Order()];

        bool IsInRange(TimeSpan length) => length > shortest && length < longest;
    }

    private List<Aim> ChooseAims()
    {
        var aims = (
            from target in Search.Targets
            from fault in Search.Menu.SinglesFor(target)
            select new Aim(target, fault)).ToList();
        var costPerRun = ScenarioRunner.EventsPerSetup + Search.Baseline.EventCount;
        var affordable = Math.Min(MaxRuns, EventsInScope / costPerRun);
        var limit = (int)(affordable * ShareForFixedLengths);
        IsSample = aims.Count > limit;
        var chosen = IsSample ? EveryKindAndLengthInTurns(aims).Take(limit) : aims;
        return
        [
            .. chosen.Concat(ChoosePartitions())
                .OrderBy(aim => aim.Scheduled.Length > Scale.Outage)
                .ThenBy(aim => aim.Target.Number > FirstFew)
                .ThenBy(aim => MostEverydayFirst.IndexOf(aim.Scheduled.Fault.Kind))
                .ThenBy(aim => aim.Scheduled.Length),
        ];
    }

    private List<Aim> ChoosePartitions()
    {
        if (!Search.Options.Allows(FaultKind.Partition))
            return [];
        var splits = new Splits(Search);
        var limit = (int)(MaxPartitions * Search.Effort);
        var aims = InTurns(splits.List().Select(partition => StartsOf(partition, splits))).Take(limit + 1).ToList();
        IsSample |= splits.IsSample || aims.Count > limit;
        return aims;
    }

    // A partition changes nothing until it drops a message, so it begins at each of those.
    private IEnumerable<Aim> StartsOf(Fault partition, Splits splits)
    {
        var dropped = Search.Targets.Where(target => target.IsMessage && splits.Cuts(partition, target));
        foreach (var message in dropped.DistinctBy(message => message.At))
        {
            yield return new(message, new(partition, message.At, Scale.Outage));
            if (Scale.Longest > Scale.Outage && !message.IsRepeat)
                yield return new(message, new(partition, message.At, Scale.Longest));
        }
    }

    private static IEnumerable<Aim> EveryKindAndLengthInTurns(List<Aim> aims) => InTurns(
        aims.OrderBy(aim => aim.Target.Number).GroupBy(aim => (aim.Scheduled.Fault.Kind, aim.Scheduled.Length)));

    private static TimeSpan? TimeoutOf(Target response, Trace trace) => (
        from happened in trace.Events
        where happened.Kind is TraceKind.Timeout && happened.Message!.Request == response.Event.Message!.Request
        select (TimeSpan?)happened.At).FirstOrDefault();

    private sealed record Aim(Target Target, ScheduledFault Scheduled);
}
