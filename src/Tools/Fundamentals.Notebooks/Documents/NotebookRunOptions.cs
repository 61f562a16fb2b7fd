using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Session;

namespace Fundamentals.Notebooks.Documents;

/// <summary>How a notebook is run.</summary>
public sealed record NotebookRunOptions
{
    /// <summary>
    /// Gets what is told before each code cell starts and once after the last. Called on the thread that runs the
    /// notebook; what it throws ends the run. Default: null, nothing is told.
    /// </summary>
    public Action<NotebookProgress>? Progress { get; init; }

    /// <summary>
    /// Gets a value indicating whether a successful run notes in the notebook's metadata which cells mutate the
    /// variables of earlier cells. The live book uses this to skip cells that only read. Default: false.
    /// </summary>
    public bool RecordsMutations { get; init; }

    /// <summary>
    /// Gets what selects, by their full paths, the libraries that cells load from the files that they refer to, even
    /// if this program has a library of the same name. Default: null, so cells share this program's copy.
    /// </summary>
    public Predicate<string>? PrefersFile { get; init; }

    /// <summary>Gets what is called with each cell that has succeeded, before the next one runs.</summary>
    internal Func<FinishedCell, CancellationToken, Task>? AfterCell { get; init; }
}

/// <summary>A cell that has just run, with its new outputs and the session that can move their controls.</summary>
internal sealed record FinishedCell(Cell Cell, IReadOnlyList<CellOutput> Outputs, CSharpSession Session);

/// <summary>How far the run of a notebook has come.</summary>
/// <param name="CellsDone">How many code cells have run.</param>
/// <param name="CellCount">How many code cells the notebook has, empty ones left out.</param>
public sealed record NotebookProgress(int CellsDone, int CellCount);
