using Activity = System.Diagnostics.Activity;

namespace Fundamentals.Simulator;

/// <summary>
/// The thread that a run owns while it lasts. Whatever the simulation does happens on it; while it runs the thread has no
/// synchronization context, so that the code after an <c>await</c> goes on at once, on this thread. Nor has it an activity:
/// that of a host which traces itself would travel with the requests of clients, and make them longer.
/// </summary>
internal sealed class LoopThread
{
    private static readonly AsyncLocal<LoopThread?> Origin = new();

    private volatile Thread? _thread;
    private LoopThread? _outer;
    private SynchronizationContext? _context;
    private Activity? _activity;

    /// <summary>Gets a value indicating whether this code started in a run, but is now running outside it.</summary>
    public static bool HasEscaped => Origin.Value is { IsCurrent: false };

    public bool IsRunning => _thread is not null;

    /// <summary>Gets a value indicating whether a run is under way, and this is its thread.</summary>
    public bool IsCurrent => _thread == Thread.CurrentThread;

    /// <summary>Gets a value indicating whether the thread of the run under way waits for something.</summary>
    public bool IsBlocked => _thread is { } thread && (thread.ThreadState & ThreadState.WaitSleepJoin) != ThreadState.Running;

    /// <summary>Takes the current thread.</summary>
    /// <exception cref="SimulationException">A run is under way, or the thread cannot be used.</exception>
    public void Enter()
    {
        if (IsRunning)
            throw new SimulationException("The simulation is running already. Do not call Run from simulated code: inside a client script, wait with client.Delay or client.Call; inside a node, set a timer.");
        if (TaskScheduler.Current != TaskScheduler.Default)
            throw new SimulationException("A simulation cannot run inside a task of a scheduler of its own: the code after an await would be sent there. Call Run from ordinary code.");
        _context = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(null);
        (_activity, Activity.Current) = (Activity.Current, null);
        (_outer, Origin.Value) = (Origin.Value, this);
        _thread = Thread.CurrentThread;
    }

    public void Exit()
    {
        _thread = null;
        SynchronizationContext.SetSynchronizationContext(_context);
        Activity.Current = _activity;
        Origin.Value = _outer;
        (_context, _activity, _outer) = (null, null, null);
    }

    /// <summary>Throws if a run is under way and this is not its thread.</summary>
    public void RequireNotElsewhere(string operation)
    {
        if (IsRunning && !IsCurrent)
            throw new LeftSimulationException($"{operation} was called outside the simulation's thread: the code before it left the simulation.", Whereabouts.Cause);
    }

    /// <summary>Throws unless this is the thread of a run under way.</summary>
    public void RequireInside(string operation)
    {
        RequireNotElsewhere(operation);
        if (!IsRunning)
            throw new LeftSimulationException($"{operation} works only while the simulation runs. Put the code into a client script, sim.AddClient(\"name\", async client => …), and call sim.Run(). If it is already in one, an earlier await moved it off the simulation's thread.", Whereabouts.Cause);
    }
}
