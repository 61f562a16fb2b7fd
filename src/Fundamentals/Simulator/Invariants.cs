namespace Fundamentals.Simulator;

/// <summary>What must never happen in a run, what must be true at its end, and the first rule that broke.</summary>
internal sealed class Invariants(Simulation simulation)
{
    private readonly List<(string What, Func<bool> Happens)> _harms = [];
    private readonly List<(string What, Func<bool> IsTrue)> _goals = [];
    private IReadOnlyList<string> _ignored = [];
    private Violation? _harm;

    /// <summary>Gets the first broken rule for a verdict or a picture, after which it needs no warning.</summary>
    public Violation? Violation
    {
        get
        {
            var violation = _harm;
            if (violation is null && !simulation.Guard.Loop.IsRunning && UnmetGoal is { } goal)
                violation = Now(DescribeUnmet(goal));
            simulation.Unread.OnRead(violation?.What);
            return violation;
        }
    }

    /// <summary>Gets the first goal that is false now, or null.</summary>
    public string? UnmetGoal => _goals.Find(static goal => !goal.IsTrue()).What;

    /// <summary>Gets the first goal that is false now or can't be read, or null.</summary>
    public string? GoalNotMetYet => _goals.Find(static goal => !IsTrueYet(goal.IsTrue)).What;

    public IEnumerable<string> Harms => _harms.Select(harm => harm.What);

    public IEnumerable<string> Goals => _goals.Select(goal => goal.What);

    public bool HasGoals => _goals.Count > 0;

    public bool IsHarmed => _harm is not null;

    /// <summary>Gets whether time alone could break a rule, because one read the clock at its latest check.</summary>
    public bool DependsOnTime { get; private set; }

    /// <summary>Gets whether more time could still turn the verdict into a pass.</summary>
    public bool IsWaitingForGoal => !IsHarmed && UnmetGoal is not null;

    /// <summary>Gets the verdict as a sentence.</summary>
    public string Verdict => (Violation?.What, _harms) switch
    {
        ({ } what, _) => $"Invariant broken: {what}.",
        (_, []) => $"In the end, {string.Join(", and ", _goals.Select(goal => goal.What))}.",
        _ => _harms.Count + _goals.Count == 1 ? "Invariant holds." : "Invariants hold.",
    };

    /// <summary>Describes the first broken rule, without counting as a look at the <see cref="Violation"/>.</summary>
    public string? PeekAtViolation() => _harm?.What ?? (GoalNotMetYet is { } goal ? DescribeUnmet(goal) : null);

    /// <summary>Leaves out the rules with these names, including those that are stated later.</summary>
    public void Ignore(IReadOnlyList<string> rules)
    {
        _ignored = [.. _ignored, .. rules];
        _harms.RemoveAll(harm => rules.Contains(harm.What));
        _goals.RemoveAll(goal => rules.Contains(goal.What));
    }

    public void AddGoal(string what, Func<bool> isTrue)
    {
        var name = what.TrimEnd('.');
        if (_ignored.Contains(name))
            return;
        _goals.Add((name, isTrue));
        simulation.GoalObserver?.OnGoalAdded(name, () => IsTrueYet(isTrue));
    }

    public void AddHarm(string what, Func<bool> happens)
    {
        if (_ignored.Contains(what.TrimEnd('.')))
            return;
        _harms.Add((what.TrimEnd('.'), happens));
        var clockReads = simulation.ClockReads;
        if (_harm is null && happens())
            _harm = Now(_harms[^1].What);
        DependsOnTime |= simulation.ClockReads != clockReads;
    }

    public void Check()
    {
        simulation.GoalObserver?.OnEventEnded();
        if (_harm is not null)
            return;
        var clockReads = simulation.ClockReads;
        if (FindHarm() is { } what)
            _harm = Now(what);
        DependsOnTime = simulation.ClockReads != clockReads;
    }

    /// <summary>Checks whether a rule breaks during a time without events, and finds the moment by bisection.</summary>
    /// <param name="from">The first tick, at which the rules held.</param>
    /// <param name="to">The last tick.</param>
    /// <param name="setClock">Sets the simulation's clock to a tick.</param>
    public void CheckIdleTime(long from, long to, Action<long> setClock)
    {
        if (_harm is not null)
            return;
        for (var tick = to; tick > from; tick = from + ((to - from) / 2))
        {
            setClock(tick);
            if (FindHarm() is { } what)
            {
                _harm = new Violation(what, TimeSpan.FromTicks(tick), Step: 0) { IsFromTime = true };
                to = tick;
            }
            else
            {
                from = tick;
            }
        }
    }

    private string? FindHarm()
    {
        for (var i = 0; i < _harms.Count; i++)
        {
            // Between the end of a crash and the node's start, its fields still describe the dead process.
            if (_harms[i].Happens() && !simulation.Nodes.Exists(node => node.IsRestarting))
                return _harms[i].What;
        }

        return null;
    }

    // A goal is written for the end of a run, so it may read something that doesn't exist yet.
    private static bool IsTrueYet(Func<bool> goal)
    {
        try
        {
            return goal();
        }
        catch (Exception error) when (error is not ThreadInterruptedException)
        {
            return false;
        }
    }

    private static string DescribeUnmet(string goal) => $"“{goal}” is still false at the end";

    private Violation Now(string what) =>
        new(what, simulation.Now, simulation.Guard.Loop.IsRunning ? simulation.Trace.Current : null);
}

/// <summary>A broken rule.</summary>
/// <param name="What">The harm.</param>
/// <param name="At">When it was found.</param>
/// <param name="Step">The ID of the delivery or timer that did it, 0 for another cause, or null after the run.</param>
internal sealed record Violation(string What, TimeSpan At, long? Step)
{
    /// <summary>Gets whether the rule broke between events, only because time passed.</summary>
    public bool IsFromTime { get; init; }
}
