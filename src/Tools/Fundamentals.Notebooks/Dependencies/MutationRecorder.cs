namespace Fundamentals.Notebooks.Dependencies;

/// <summary>Observes which earlier cells each cell mutates during a run from top to bottom.</summary>
/// <param name="stack">The session's cells.</param>
internal sealed class MutationRecorder(CellStack stack)
{
    private const int MaxValuesPerCell = 3_000_000;

    private readonly List<int[]> _mutations = [];
    private List<StateSnapshot> _before = [];

    /// <summary>Gets, for each cell so far, the positions of the cells that it mutated or may have.</summary>
    public IReadOnlyList<int[]> Mutations => _mutations;

    /// <summary>Call before each cell.</summary>
    public void BeforeCell() => stack.Push();

    /// <summary>Call after each cell, while nothing runs.</summary>
    public void AfterCell()
    {
        var after = Enumerable.Range(0, stack.Count)
            .Select(position => _before.ElementAtOrDefault(position) is { IsOpaque: true } opaque
                ? opaque
                : stack.Snapshot(position, MaxValuesPerCell))
            .ToList();
        _mutations.Add([.. Enumerable.Range(0, _before.Count).Where(position => !_before[position].Matches(after[position]))]);
        _before = after;
    }
}
