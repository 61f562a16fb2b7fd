namespace Fundamentals.Simulator;

/// <summary>What must never happen in a run, and the first of those things that did.</summary>
internal sealed class Invariants
{
    private readonly List<(string What, Func<bool> Happens)> _harms = [];

    public (string What, TimeSpan At)? Violation { get; private set; }

    /// <summary>Gets the verdict as a sentence. One run can break an invariant, but can't prove it.</summary>
    public string Verdict => Violation is var (what, _)
        ? $"Invariant broken: {what.TrimEnd('.')}."
        : $"Didn't happen in this run: {string.Join("; ", _harms.Select(harm => harm.What.TrimEnd('.')))}.";

    public void Add(string what, Func<bool> happens) => _harms.Add((what, happens));

    public void Check(TimeSpan now)
    {
        foreach (var (what, happens) in _harms)
        {
            if (Violation is null && happens())
                Violation = (what, now);
        }
    }
}
