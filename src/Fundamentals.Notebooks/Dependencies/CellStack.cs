using Fundamentals.Notebooks.Session;

namespace Fundamentals.Notebooks.Dependencies;

/// <summary>The cells that a session has run, oldest first, with the means to forget the newest ones.</summary>
/// <param name="chain">The session's compiled code.</param>
internal sealed class CellStack(ScriptChain chain)
{
    // The chain before each cell.
    private readonly List<ScriptChain.Savepoint> _starts = [];

    /// <summary>Gets the number of cells.</summary>
    public int Count => _starts.Count;

    /// <summary>Marks the start of the next cell.</summary>
    public void Push() => _starts.Add(chain.Save());

    /// <summary>Forgets the declarations of all but the first cells. What the others did to shared objects remains.</summary>
    /// <param name="count">How many cells to keep.</param>
    public void Truncate(int count)
    {
        if (count >= Count)
            return;
        chain.Restore(_starts[count]);
        _starts.RemoveRange(count, Count - count);
    }

    /// <summary>Records the current state of a cell's variables.</summary>
    /// <param name="position">The cell, from 0.</param>
    /// <param name="limit">How many values to read before giving up.</param>
    public StateSnapshot Snapshot(int position, int limit)
    {
        var end = position + 1 < Count ? _starts[position + 1] : chain.Save();
        var added = end.Submissions.Except(_starts[position].Submissions, ReferenceEqualityComparer.Instance);
        return new StateSnapshot(added.OfType<object>(), limit);
    }
}
