namespace Fundamentals.Faults;

/// <summary>Lets a few runs go on long after their end, to find out whether the scenario stops too early.</summary>
/// <remarks>The scenario didn't ask for that time, so nothing that happens in it counts as a failure.</remarks>
internal sealed class Overtime(SearchRuns runs, Simulation calm)
{
    private const int MaxLosses = 6;
    private const int MaxUsers = 2;

    // Both limits are multiples of the events in the run without faults. A rule that reads a growing list makes
    // a run's cost grow with the square of its length.
    private const int LengthAfterPass = 15;
    private const int LengthAfterFailure = 40;
    private const int MaxEvents = 50_000;

    private static readonly TimeSpan Longest = 24.Hours;

    private TimeSpan RunLength => calm.Now;

    /// <summary>Says when a run that missed a goal would have met it, or returns null if it wouldn't.</summary>
    public string? ExplainFailure(Trial failed)
    {
        if (!calm.StoppedOnTime || failed is not { IsHarmed: false, Error: null, StuckUser: null })
            return null;
        return FindLatePass(failed.Seed, failed.Schedule) is { } end
            ? $"The run may only be too short, because with more time it passes by {Code.Words(end)}. "
                + "If that's soon enough, make RunFor longer than that, and search again."
            : null;
    }

    /// <summary>Returns the time by which a run that missed a goal meets them all, or null if it doesn't.</summary>
    public TimeSpan? FindLatePass(ulong seed, FaultSchedule schedule)
    {
        var longer = Extend(seed, schedule, LengthAfterFailure,
            isDone: sim => Recovery.IsResting(sim)
                && sim.Trace.Invariants is { HasGoals: true, IsWaitingForGoal: false });
        return longer is { Failure: null, Simulation: var recovered } && !CalmRun.ServesNobody(recovered)
            ? recovered.Now
            : null;
    }

    /// <summary>Returns the first reason to doubt a pass that longer runs give, or null.</summary>
    public string? FindDoubt(AimedSearch search)
    {
        if (!calm.StoppedOnTime)
            return null;
        var losses = Phase.SampleEvenly(search.Firsts.All.FindAll(first => first.Kind is FaultKind.Loss), MaxLosses);
        var chosen = losses.Select(loss => (Seed: 1UL, Schedule: new FaultSchedule(loss.Scheduled))).ToList();
        if (runs.Tally.Coverage.SlowestRecovery is { } slowest)
            chosen.Add((slowest.Seed, slowest.Schedule));

        // If the work ends only while the run waits for its goals, then no run has had time to retry its last message.
        var lastMessage = search.Targets.FindLast(target => target.IsMessage);
        if (lastMessage?.At > RunLength && runs.Options.Allows(FaultKind.Loss))
            chosen.Add((1, new FaultSchedule(lastMessage.Aim(FaultKind.Loss))));
        var lastVisits = search.Starts.Movable.TakeLast(MaxUsers).Reverse();
        var failovers = search.RequiredOutages.Faults.Select(fault => new ScheduledFault(fault, RunLength / 2));
        return FindDoubt(seed: 1, FaultSchedule.Empty) ?? failovers.Select(FindFlapping)
            .Concat(chosen.Select(run => FindDoubt(run.Seed, run.Schedule)))
            .Concat(lastVisits.Select(visit => FindLateExpiry(visit, search.Starts)))
            .FirstOrDefault(doubt => doubt is not null);
    }

    private static string? FindRelapse(Simulation sim) =>
        Recovery.IsResting(sim) && sim.Network.IsIdle ? sim.Trace.Invariants?.UnmetGoal : null;

    // A goal needs to be true only for a moment, so a failover that keeps falling back would pass.
    private string? FindFlapping(ScheduledFault outage)
    {
        var schedule = new FaultSchedule(outage);
        var longer = Extend(seed: 1, schedule, LengthAfterPass, isDone: sim => FindRelapse(sim) is not null);
        if (longer is not { Error: null, Simulation: var extended } || FindRelapse(extended) is not { } goal)
            return null;
        return $"“{goal}” never settles. {FailureReport.DescribeWhen(schedule)} that never ends, it's met, but false "
            + $"again at {Code.Words(extended.Now)}. Check that nothing goes back to the part that has failed.";
    }

    // An expiry that is checked only on a read shows only if a user comes after it.
    private string? FindLateExpiry(Visit visit, LateStarts starts)
    {
        if (starts.SettledMessagesOf(visit) is not { } known || LengthAfterPass * calm.EventCount > MaxEvents)
            return null;
        var delay = LengthAfterPass * RunLength;
        var later = Extend(seed: 1, new FaultSchedule(visit.StartLate(delay)), length: 0, isDone: _ => true);
        var messages = later is null ? [] : UserActivity.MessagesOf(visit.User, later.Simulation.Trace);
        if (messages.Except(known).FirstOrDefault() is not { } late)
            return null;
        var what = $"{visit.User} takes a new path, on which {late.Node} sends “{late.Name}”, after a start";
        return TooShort(what, visit.Start + delay);
    }

    private string? FindDoubt(ulong seed, FaultSchedule schedule)
    {
        TimeSpan? usualEnd = null;
        string? relapsed = null;
        var longer = Extend(seed, schedule, LengthAfterPass, isDone: sim =>
        {
            usualEnd ??= sim.Now;
            relapsed = FindRelapse(sim);
            return relapsed is not null;
        });
        if (longer is not { Error: null, Simulation: var extended } || usualEnd is null)
            return null;

        var when = FailureReport.DescribeWhen(schedule);
        if (extended.Trace.Invariants is { IsHarmed: true, Violation: { } harm })
            return TooShort($"{when}, “{harm.What}” happens", harm.At);
        if (FindLateMessage(extended.Trace, usualEnd.Value) is { Message: { } late } sent)
            return TooShort($"{when}, {late.From} sends “{Fault.NameOf(late.Body)}” to {late.To}", sent.At);
        return relapsed is null ? null
            : $"“{relapsed}” never settles. {when}, it's true at {Code.Words(usualEnd.Value)} and false again at "
                + $"{Code.Words(extended.Now)}. If new work keeps arriving, stop that work before RunFor ends.";
    }

    private string TooShort(string what, TimeSpan at) =>
        $"A run of {Code.Words(RunLength)} is too short for the design's own timers. {what} at {Code.Words(at)}. "
        + "Make RunFor longer than that.";

    // Finds the first new activity after a whole run's length with nothing but the usual polls.
    private TraceEvent? FindLateMessage(Trace trace, TimeSpan usualEnd)
    {
        var lastSent = new Dictionary<Series, TimeSpan>();
        var lastNews = TimeSpan.Zero;
        foreach (var sent in trace.Events.Where(happened => happened.Kind is TraceKind.Send))
        {
            var series = Series.Of(sent.Message!);
            var isUsual = lastSent.TryGetValue(series, out var previous) && sent.At - previous <= RunLength;
            lastSent[series] = sent.At;
            if (isUsual)
                continue;
            if (sent.At > usualEnd && sent.At - lastNews > RunLength)
                return sent;
            lastNews = sent.At;
        }

        return null;
    }

    private Trial? Extend(ulong seed, FaultSchedule schedule, int length, Func<Simulation, bool> isDone)
    {
        var events = Math.Min(length * calm.EventCount, MaxEvents);
        return runs.Probes.RunOn(seed, schedule, RunLength, new ExtraTime(Longest, events, isDone));
    }
}
