namespace Fundamentals.Simulator;

/// <summary>
/// Stops a step that keeps starting calls, messages and timers. A loop that lacks its <c>await</c> never ends its step,
/// so it would fill the memory before any limit on events is checked.
/// </summary>
internal sealed class StepLimit(Simulation simulation)
{
    // A pending call takes about a kilobyte, so a plain run stops at a few hundred megabytes.
    private const int EventsPerStart = 50;

    private static readonly long UsualEventBudget = new SimulationOptions().EventBudget;

    private long _event;
    private long _starts;
    private SimulationException? _error;
    private IDisposable? _loopBreaker;

    private long MaxStarts => simulation.Limit is { } limit
        ? Math.Max(limit.MaxEvents, RunLimit.UsualMaxEvents) / EventsPerStart
        : Math.Max(simulation.Options.EventBudget, UsualEventBudget) / EventsPerStart;

    /// <summary>Call this before simulated code schedules anything, but only where it can get an exception.</summary>
    public void CountStart()
    {
        if (_event != simulation.EventCount)
            BeginStep();
        _starts++;
        if (_starts <= MaxStarts || simulation.Guard.UnderWay is not { } step)
            return;
        if (_error is not null)
            throw _error;
        var error = simulation.Guard.Diagnosis.OfEndlessStep(step.Who, MaxStarts);
        _error = error;
        simulation.Guard.Fail(error);

        // An async helper would keep the exception in the task that the loop ignores, so a cell's loop throws it first.
        _loopBreaker = NotebookHost.ObserveSteps(() => throw error);
    }

    public void BeginStep()
    {
        _event = simulation.EventCount;
        _starts = 0;
    }

    public void Reset()
    {
        _loopBreaker?.Dispose();
        _loopBreaker = null;
        _error = null;
    }
}
