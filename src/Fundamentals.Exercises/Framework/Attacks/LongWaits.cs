using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Attacks;

/// <summary>
/// Keeps a scenario running past its end while a timeout or pause is pending. Otherwise, a design could escape every
/// attack by waiting for longer than the scenario lasts.
/// </summary>
internal sealed class LongWaits
{
    // A loop that never ends takes this many, and an idle wait of any length takes one.
    private const long MaxEvents = 4_000;

    private readonly HashSet<string> _endless = new(StringComparer.Ordinal);
    private bool _isSkipping;

    /// <summary>Gets when the scenario itself ends, without faults.</summary>
    public TimeSpan? ScenarioLength { get; private set; }

    /// <summary>Gets whether the latest run went on after the scenario had returned.</summary>
    public bool HasRunOn { get; private set; }

    /// <summary>Gets whether the latest run was still busy when it reached the limit.</summary>
    public bool HasGivenUp { get; private set; }

    // Every run has this long to recover from its last fault, so shorter waits end by themselves.
    private TimeSpan RecoveryTime => ScenarioLength.GetValueOrDefault() / 2;

    public void Run(Action<Simulation> scenario, Simulation sim)
    {
        HasRunOn = false;
        HasGivenUp = false;
        scenario(sim);
        if (!sim.StoppedOnTime)
            return;
        ScenarioLength ??= sim.Now;
        if (_isSkipping || !FindWaiting(sim).Any())
            return;
        HasRunOn = true;
        var lastEvent = sim.EventCount + MaxEvents;
        var isWaiting = true;
        while (isWaiting && sim.EventCount < lastEvent)
            isWaiting = sim.Step() && FindWaiting(sim).Any();
        HasGivenUp = isWaiting;
        sim.RunFor(RecoveryTime);
    }

    /// <summary>Makes one run that ends when its scenario does.</summary>
    public T Skip<T>(Func<T> run)
    {
        _isSkipping = true;
        try
        {
            return run();
        }
        finally
        {
            _isSkipping = false;
        }
    }

    /// <summary>Stops waiting for those that don't finish even without a fault, and says if there are any.</summary>
    public bool IgnoreEndless(Simulation calm)
    {
        if (HasRunOn)
            _endless.UnionWith([.. FindWaiting(calm)]);
        return _endless.Count > 0;
    }

    public IEnumerable<string> FindUnfinishedUsers(Simulation sim) =>
        sim.Clients.Where(user => !user.IsFinished && !_endless.Contains(user.Name)).Select(user => user.Name);

    private IEnumerable<string> FindWaiting(Simulation sim)
    {
        var services = sim.Nodes
            .Where(node => node.IsRunning && node.Service?.App is { } app && app.Waits.Any(IsLong))
            .Select(node => node.Name)
            .Where(name => !_endless.Contains(name));
        return FindUnfinishedUsers(sim).Concat(services);
    }

    // A call without a timeout may still be canceled by a timer, such as Polly's.
    private bool IsLong(Wait wait) =>
        wait.Length > RecoveryTime || (wait is CallWait && wait.Length == Timeout.InfiniteTimeSpan);
}
