namespace Fundamentals.Simulator;

/// <summary>What must never happen in a run, and the first of those things that did.</summary>
internal sealed class Invariants
{
    private readonly List<(string What, Func<bool> Happens)> _harms = [];

    public (string What, TimeSpan At)? Violation { get; private set; }

    /// <summary>Gets the verdict as a sentence.</summary>
    public string Verdict => (Violation?.What, _harms) switch
    {
        ({ } what, _) => $"Invariant broken: {what}.",
        (_, [var only]) => $"Invariant holds: “{only.What}” didn't happen.",
        _ => $"Invariants hold: neither {string.Join(" nor ", _harms.Select(harm => $"“{harm.What}”"))} happened.",
    };

    public void Add(string what, Func<bool> happens) => _harms.Add((what.TrimEnd('.'), happens));

    public void Check(TimeSpan now)
    {
        foreach (var (what, happens) in _harms)
        {
            if (Violation is null && happens())
                Violation = (what, now);
        }
    }
}
