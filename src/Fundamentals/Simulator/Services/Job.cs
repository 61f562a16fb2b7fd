namespace Fundamentals.Simulator;

/// <summary>A service's background job and its schedule. Its counts go on across restarts.</summary>
internal sealed class Job(Simulation simulation, ServiceHost host) : IAlarm
{
    private TimeSpan _due;

    /// <summary>Gets or sets the job's code, from the latest startup.</summary>
    public Handler Handler { get; set; } = null!;

    /// <summary>Gets or sets the time between runs, or null for a job that runs once after each start.</summary>
    public TimeSpan? Period { get; set; }

    /// <summary>Gets how many runs have begun.</summary>
    public int Runs { get; private set; }

    /// <summary>Gets how many runs have thrown, which includes failed calls.</summary>
    public int Failures { get; private set; }

    public Exception? LastError { get; private set; }

    public void Start()
    {
        if (Period is { } period)
        {
            var wait = host.Node.Incarnation == 0 ? simulation.Effects.PlanStart(host.Node.Name, period) : period;
            _due = Forever.Add(simulation.Now, wait);
            host.SetAlarm(wait, this);
        }
        else
        {
            Ring();
        }
    }

    public long Record(Trace trace, TimeSpan now, string name) =>
        trace.Add(now, TraceKind.Timer, name, detail: IAlarm.TimerName, cause: 0);

    public void Ring()
    {
        if (Period is { Ticks: var period })
        {
            // As with a PeriodicTimer, all the ticks that were missed count as one.
            var missedTicks = Math.Max(0, (simulation.Now - _due).Ticks / period);
            _due += TimeSpan.FromTicks((missedTicks + 1) * period);
        }

        Runs++;
        simulation.Trace.Observer?.OnStarted(host.Node.Name, this);
        host.Run(Handler, new(Job: this));
    }

    public void OnEnded(Exception? error)
    {
        if (error is not null)
        {
            Failures++;
            LastError = error;
        }

        if (Period is not null)
            host.SetAlarm(_due > simulation.Now ? _due - simulation.Now : TimeSpan.Zero, this);
    }
}
