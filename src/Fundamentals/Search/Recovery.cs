namespace Fundamentals.Faults;

/// <summary>How far a run goes on after its usual end: until it's done, or out of time or events.</summary>
internal sealed record ExtraTime(TimeSpan Length, long Events, Func<Simulation, bool> IsDone);

/// <summary>
/// Lengthens a run that has reached its <see cref="FaultSchedule.RunLength"/>, so that a design isn't judged before it
/// has had time to recover from its faults.
/// </summary>
internal sealed class Recovery(Simulation simulation, TimeSpan runLength)
{
    /// <summary>Gets how long the run goes on after the last fault is over.</summary>
    public TimeSpan Length => runLength / 2;

    /// <summary>Gets how far the run goes on even after that, or null.</summary>
    public ExtraTime? Overtime { get; init; }

    /// <summary>Gets the goal that was false when the run should have ended, and for how much longer it was.</summary>
    public (string Goal, TimeSpan Length)? GoalWait { get; private set; }

    // A scenario may run in stages, and only the last one is lengthened.
    private bool HasScenarioEnded => simulation.Now >= runLength;

    // This moves on whenever an aimed fault strikes.
    private TimeSpan End => simulation.Effects.CalmSince + Length;

    /// <summary>Says whether no service is in the middle of a request or a job's run.</summary>
    public static bool IsResting(Simulation sim) =>
        !sim.Nodes.Exists(static node => node is { IsRunning: true, Service.IsBusy: true });

    public void Run()
    {
        if (!HasScenarioEnded)
            return;
        while (End > simulation.Now)
            simulation.AdvanceTo(End);
        WaitForGoals();
        RunOvertime();
    }

    /// <summary>Runs on while a goal is false, because the end of a run may fall in the middle of a job.</summary>
    public void WaitForGoals()
    {
        if (!HasScenarioEnded || simulation.Trace.Invariants is not { IsHarmed: false, UnmetGoal: { } goal } rules)
            return;

        // A lease that was stamped by a fast clock lasts that much longer.
        var gracePeriod = runLength + simulation.Effects.LargestSkew();
        var start = simulation.Now;
        var hasRested = false;
        TimeSpan? metAt = null;

        // A goal can also be true only in the middle of a job, so it counts when the services are at rest.
        RunOn(gracePeriod, () =>
        {
            var isResting = IsResting(simulation);
            hasRested |= isResting;
            metAt ??= rules.GoalNotMetYet is null ? simulation.Now : null;
            return !isResting || rules.IsWaitingForGoal;
        });

        // A service with an endless loop never rests.
        if (!hasRested)
            RunOn(gracePeriod, () => rules.IsWaitingForGoal);
        if (metAt is { } end)
            GoalWait = (goal, end - TimeScale.Max(start, End));
    }

    private void RunOn(TimeSpan limit, Func<bool> shouldContinue)
    {
        var start = simulation.Now;
        do
        {
            // An aimed fault can still strike during this time, and then the wait begins again.
            start = TimeScale.Max(start, End);
            simulation.RunEvents(start + limit, shouldContinue);
        }
        while (End > start);
        simulation.SkipIdleTime(start + limit);
    }

    private void RunOvertime()
    {
        if (Overtime is not var (length, events, isDone))
            return;
        var lastEvent = simulation.EventCount + events;
        simulation.RunEvents(simulation.Now + length, () => !isDone(simulation) && simulation.EventCount < lastEvent);
    }
}
