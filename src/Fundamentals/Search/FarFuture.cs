namespace Fundamentals.Faults;

/// <summary>
/// Makes a message as late as a run can afford. Idle time costs nothing, so that's weeks in a design that comes to
/// rest, and a few thousand events in one that polls.
/// </summary>
internal sealed class FarFuture(AimedSearch search)
{
    /// <summary>Outlasts a retention of two weeks, but doesn't overflow a model's int of milliseconds.</summary>
    public static readonly TimeSpan Farthest = TimeSpan.FromDays(20);

    private const int ExtraEvents = 4_000;
    private const int UsualRunsPerLongRun = 4;

    // How closely the search approaches the time at which the model fails by itself.
    private const double Precision = 0.01;

    private TimeSpan? _calmReach;
    private TimeSpan? _soundUntil;

    /// <summary>Gets a sentence on why no message could be later, if the model itself is the reason.</summary>
    public string? Limit { get; private set; }

    private TimeSpan CalmReach => _calmReach ??= FindCalmReach();

    /// <summary>Returns how many events a run may take in all, if it goes on long after the scenario's end.</summary>
    public static long MaxEventsFor(Simulation baseline) => (UsualRunsPerLongRun * baseline.EventCount) + ExtraEvents;

    /// <summary>Says whether a fault delays a message or its copy for as long as an ordinary fault can last.</summary>
    public bool CanStretch(ScheduledFault scheduled) => scheduled.Length == search.Scale.Longest
        && scheduled.Fault is { Aim: not null, Kind: FaultKind.Delay or FaultKind.Duplicate };

    /// <summary>Runs a schedule with its longest delays stretched, or returns null if it can't afford that.</summary>
    public Trial? TryStretched(FaultSchedule schedule)
    {
        if (CalmReach <= search.Scale.Longest)
            return null;

        // Until it arrives, a late message is a lost one, and the retries can make the design busier.
        ScheduledFault[] meanwhile =
        [
            .. schedule.Faults.Where(fault => !CanStretch(fault)),
            .. schedule.Faults.Where(fault => CanStretch(fault) && fault.Fault.Kind is FaultKind.Delay).Select(AsLoss),
        ];
        var reach = meanwhile is [] ? CalmReach : TimeScale.Min(ReachWith(meanwhile), CalmReach);
        var length = Math.Floor(reach.TotalSeconds).Seconds;
        if (length <= search.Scale.Longest)
            return null;
        var faults = schedule.Faults.Select(fault => CanStretch(fault) ? fault.WithLength(length) : fault);
        var stretched = new FaultSchedule(faults)
        {
            RunLength = schedule.RunLength,
            IgnoredRules = schedule.IgnoredRules,
        };
        return search.Runs.Try(seed: 1, stretched, isVeryLate: true, judgedUntil: _soundUntil);
    }

    private static ScheduledFault AsLoss(ScheduledFault delay)
    {
        var (from, to) = (delay.Fault.Nodes[0], delay.Fault.Others[0]);
        var (message, number) = delay.Fault.Aim.GetValueOrDefault();
        return delay with { Fault = Fault.Aimed(FaultKind.Loss, from, to, TimeSpan.Zero, message, number) };
    }

    private TimeSpan FindCalmReach()
    {
        if (search.Scale.RunLength is null || search.Baseline.Assumptions.LongestFault is not null)
            return TimeSpan.Zero;

        // So busy a design couldn't get much further than with an ordinary delay.
        if (search.Baseline.EventCount > ExtraEvents)
            return TimeSpan.Zero;

        var reach = ReachWith([]);
        var calm = WaitWithoutFaults(reach);
        return calm.Failure is null ? reach : ReachBefore(calm, reach);
    }

    // Once the model fails even without a fault, a late message isn't to blame, so it has to arrive before that.
    private TimeSpan ReachBefore(Trial failed, TimeSpan tooLong)
    {
        var reach = TimeSpan.Zero;
        _soundUntil = search.Baseline.Now;
        while (tooLong - reach > TimeScale.Max(search.Scale.Outage, reach * Precision))
        {
            var middle = (reach + tooLong) / 2;
            var calm = WaitWithoutFaults(middle);
            if (calm.Failure is null)
            {
                reach = middle;
                _soundUntil = calm.Simulation.Now;
            }
            else
            {
                tooLong = middle;
                failed = calm;
            }
        }

        Limit = $"No message could be later, because by {FaultWords.Duration(failed.JudgedAt)} the scenario fails "
            + $"without any fault. {failed.Failure}";

        // A message may be sent at the run's end, and the goals may take another whole length after it arrives.
        return reach - search.Baseline.Now - search.Scale.CalmLength;
    }

    private Trial WaitWithoutFaults(TimeSpan length) =>
        search.Runs.Probes.RunBeyondDesign(search.ScheduleOf(), sim => sim.Effects.PostponeCalm(length));

    private TimeSpan ReachWith(ScheduledFault[] faults)
    {
        // It takes several such runs to try one late message, so a scope's budget must pay for more than one.
        var eventsInScope = (long?)(search.Options.Scope?.EventsPerPhase * search.Effort / 2);
        var maxEvents = Math.Min(MaxEventsFor(search.Baseline), eventsInScope ?? long.MaxValue);
        var overtime = new ExtraTime(Farthest, maxEvents, IsDone: sim => sim.EventCount >= maxEvents);
        var probe = search.Runs.Probes.RunOn(seed: 1, new FaultSchedule(faults), search.Scale.CalmLength, overtime);
        if (probe?.Simulation is not { } extended)
            return TimeSpan.Zero;

        // An exception has ended the run, and it takes a longer delay to get that far.
        if (probe.Error is not null)
            return extended.Now;
        return extended.EventCount >= maxEvents ? TimeScale.Min(extended.Now, Farthest) : Farthest;
    }
}
