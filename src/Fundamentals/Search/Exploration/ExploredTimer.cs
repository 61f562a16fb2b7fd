namespace Fundamentals.Simulator;

/// <summary>
/// A timer in an exploration. There is no clock, but durations still order the timers of one node: a timer can't
/// overtake an earlier one that had no more than its own duration left when it was set.
/// </summary>
internal sealed class ExploredTimer : IDisposable
{
    private readonly Execution _execution;

    // For each earlier timer of the node: the most time that it can have left when this one is due.
    private readonly List<(ExploredTimer Timer, TimeSpan Left)>? _earlier;
    private TimeSpan _mostTimeLeft;

    public ExploredTimer(Execution execution, ExploredNode node, TimeSpan duration, object payload)
    {
        (_execution, Node, _mostTimeLeft, Payload) = (execution, node, duration, payload);
        Key = node.History.Then(node.NextNumber());
        foreach (var other in execution.Timers)
        {
            if (other.Node == node)
                (_earlier ??= []).Add((other, other._mostTimeLeft - duration));
        }
    }

    public ExploredNode Node { get; }

    public object Payload { get; }

    public HistoryHash Key { get; }

    public bool IsPending { get; set; } = true;

    public bool CanFire =>
        _earlier?.Exists(static earlier => earlier.Timer.IsPending && earlier.Left <= TimeSpan.Zero) != true;

    /// <summary>Accounts for the time that must have passed, so that retries can't put off a deadline forever.</summary>
    public void Elapse()
    {
        if (_earlier is null)
            return;
        foreach (var (timer, left) in _earlier)
        {
            if (left < timer._mostTimeLeft)
                timer._mostTimeLeft = left;
        }
    }

    public void Dispose()
    {
        if (IsPending)
            _execution.Cancel(this);
    }
}
