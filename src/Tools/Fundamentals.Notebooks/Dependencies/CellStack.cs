using Fundamentals.Notebooks.Session;

namespace Fundamentals.Notebooks.Dependencies;

/// <summary>The cells that a session has run, oldest first, with the means to forget the newest ones.</summary>
/// <param name="chain">The session's compiled code.</param>
internal sealed class CellStack(ScriptChain chain)
{
    // The chain before each cell.
    private readonly List<ScriptChain.Savepoint> _starts = [];

    // The namespaces that each cell has imported on behalf of the cells above it.
    private readonly List<string[]> _usings = [];

    /// <summary>Gets the number of cells.</summary>
    public int Count => _starts.Count;

    /// <summary>Marks the start of the next cell.</summary>
    public void Push()
    {
        _starts.Add(chain.Save());
        _usings.Add([]);
    }

    /// <summary>Prepares for the next cell. <c>RunMessage</c> in FrontEnd/contract.ts describes the first three parameters.</summary>
    /// <param name="keep">How many cells to keep, or -1 for all.</param>
    /// <param name="usings">The namespaces that the cells above import.</param>
    /// <param name="watch">The positions of the cells to check for mutations.</param>
    /// <param name="limit">How many values to read from each. A cell with more counts as mutated.</param>
    /// <returns>A function to call after the cell, which returns the watched positions that may have changed.</returns>
    public async Task<Func<int[]>> BeginAsync(int keep, string[] usings, int[] watch, int limit)
    {
        if (keep >= 0)
            Truncate(keep);
        Push();
        await ImportAsync(usings).ConfigureAwait(false);
        var before = Array.ConvertAll(watch, position => Snapshot(position, limit));
        return () => [.. watch.Where((position, i) => before[i].IsOpaque || !before[i].Matches(Snapshot(position, limit)))];
    }

    /// <summary>Forgets the declarations of all but the first cells. What the others did to shared objects remains.</summary>
    /// <param name="count">How many cells to keep.</param>
    public void Truncate(int count)
    {
        if (count >= Count)
            return;
        chain.Restore(_starts[count]);
        _usings.RemoveRange(count, Count - count);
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

    private async Task ImportAsync(string[] namespaces)
    {
        string[] missing = [.. namespaces.Except(_usings.SelectMany(names => names), StringComparer.Ordinal)];
        _usings[^1] = missing;
        if (missing.Length == 0 || await TryImportAsync(missing).ConfigureAwait(false))
            return;
        // A mistyped namespace is an error in its own cell, not in this one.
        foreach (var name in missing)
            await TryImportAsync([name]).ConfigureAwait(false);
    }

    private async Task<bool> TryImportAsync(string[] namespaces)
    {
        try
        {
            foreach (var part in chain.Compile(new CellPart("usings", string.Concat(namespaces.Select(name => $"using {name};\n")))))
                await part.RunAsync().ConfigureAwait(false);
            return true;
        }
        catch (CellCompilationException)
        {
            return false;
        }
    }
}
