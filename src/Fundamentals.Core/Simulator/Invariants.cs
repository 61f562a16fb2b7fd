namespace Fundamentals.Simulator;

/// <summary>What must never happen in a run, what must be true at its end, and the first rule that broke.</summary>
internal sealed class Invariants(Simulation simulation)
{
    private readonly List<(string What, Func<bool> Happens)> _harms = [];
    private readonly List<(string What, Func<bool> IsTrue)> _goals = [];
    private Violation? _harm;

    public Violation? Violation => _harm ?? (simulation.Guard.Loop.IsRunning ? null
        : _goals.Find(goal => !goal.IsTrue()).What is { } unmet ? Now($"“{unmet}” is still false at the end") : null);

    public bool HasGoals => _goals.Count > 0;

    /// <summary>Gets the verdict as a sentence.</summary>
    public string Verdict => (Violation?.What, _harms) switch
    {
        ({ } what, _) => $"Invariant broken: {what}.",
        (_, []) => $"In the end, {string.Join(", and ", _goals.Select(goal => goal.What))}.",
        _ => _harms.Count + _goals.Count == 1 ? "Invariant holds." : "Invariants hold.",
    };

    public void AddGoal(string what, Func<bool> isTrue) => _goals.Add((what.TrimEnd('.'), isTrue));

    public void AddHarm(string what, Func<bool> happens)
    {
        _harms.Add((what.TrimEnd('.'), happens));
        if (_harm is null && happens())
            _harm = Now(_harms[^1].What);
    }

    public void Check()
    {
        for (var i = 0; _harm is null && i < _harms.Count; i++)
        {
            // Between the end of a crash and the node's start, its fields still describe the dead process.
            if (_harms[i].Happens() && !simulation.Nodes.Exists(node => node.IsRestarting))
                _harm = Now(_harms[i].What);
        }
    }

    private Violation Now(string what) =>
        new(what, simulation.Now, simulation.Guard.Loop.IsRunning ? simulation.Trace.Current : null);
}

/// <summary>A broken rule.</summary>
/// <param name="What">The harm.</param>
/// <param name="At">When it was found.</param>
/// <param name="Step">The ID of the delivery or timer that did it, 0 for any other event, or null after the run.</param>
internal sealed record Violation(string What, TimeSpan At, long? Step);
