namespace Fundamentals.Faults;

/// <summary>Loses, delays and duplicates each message, and crashes, pauses and isolates a node at each step.</summary>
internal sealed class SingleFaults(AimedSearch search) : Phase(search)
{
    // A failure among the first few messages of a series makes a shorter picture.
    private const int FirstFew = 3;

    // A duplicate comes last, because it breaks any handler that isn't idempotent, and would hide the rest.
    private static readonly List<FaultKind> MostEverydayFirst =
    [
        FaultKind.Loss, FaultKind.Error, FaultKind.Delay, FaultKind.Crash, FaultKind.Pause, FaultKind.Isolate,
        FaultKind.Duplicate,
    ];

    public override string Name => "single faults";

    protected override int Budget => 1500;

    protected override IEnumerable<Trial> Trials()
    {
        // Once a response comes too late for its caller, a longer delay is the same as losing it.
        var tooLate = new HashSet<long>();
        foreach (var (target, scheduled) in ChooseAims())
        {
            var delaysResponse = scheduled.Fault.Kind is FaultKind.Delay && target.IsResponse;
            if (delaysResponse && tooLate.Contains(target.Event.Id))
                continue;
            var trial = Search.Try([scheduled]);
            if (delaysResponse && CameTooLate(target, trial))
                tooLate.Add(target.Event.Id);
            if (scheduled.Length <= Scale.Outage)
                Search.Firsts.AddIfNew(trial, target.At);
            yield return trial;
        }
    }

    private IEnumerable<Aim> ChooseAims()
    {
        var canOutlastRun = Scale.RunLength is not null && Scale.Longest > Scale.Outage;
        var lengths = canOutlastRun ? [.. Scale.Lengths, Scale.Longest] : Scale.Lengths;
        var aims = Search.Targets
            .SelectMany(target => Search.Menu.For(target, lengths).Select(fault => new Aim(target, fault)))
            .ToList();
        IsSample = aims.Count > MaxRuns;
        return (IsSample ? SampleEveryKindAndLength(aims) : aims)
            .OrderBy(aim => aim.Scheduled.Length > Scale.Outage)
            .ThenBy(aim => aim.Target.Number > FirstFew)
            .ThenBy(aim => MostEverydayFirst.IndexOf(aim.Scheduled.Fault.Kind))
            .ThenBy(aim => aim.Scheduled.Length);
    }

    private IEnumerable<Aim> SampleEveryKindAndLength(List<Aim> aims)
    {
        var groups = aims.OrderBy(aim => aim.Target.Number)
            .GroupBy(aim => (aim.Scheduled.Fault.Kind, aim.Scheduled.Length));
        return InTurns(groups).Take(MaxRuns);
    }

    private static bool CameTooLate(Target response, Trial trial) => trial.Simulation.Trace.Events.Any(happened =>
        happened.Cause == response.Event.Id && happened.Detail is Dropped { Reason: DropReason.Late });

    private sealed record Aim(Target Target, ScheduledFault Scheduled);
}
