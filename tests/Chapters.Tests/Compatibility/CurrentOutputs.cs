using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests.Compatibility;

/// <summary>Finds what released code shows with the current libraries and setup.csx, running it at most once.</summary>
/// <remarks><see cref="ReleasedSetupTests"/> covers each release's own setup.csx.</remarks>
/// <param name="run">Runs a notebook.</param>
internal sealed class CurrentOutputs(Func<NotebookDocument, Task<NotebookDocument>> run)
{
    private readonly Dictionary<string, Task<NotebookDocument>> _runs = [];

    public static IEnumerable<string> CodeOf(NotebookDocument notebook) =>
        notebook.Cells.Where(cell => cell.Kind == CellKind.Code).Select(cell => cell.Source);

    /// <summary>Gets a notebook with the same code cells and their current outputs. Its other cells may differ.</summary>
    /// <param name="release">The release that the notebook comes from.</param>
    /// <param name="name">The notebook's path within the notebooks folder, without the extension.</param>
    /// <param name="notebook">Its content, if that isn't the released one.</param>
    public Task<NotebookDocument> OfAsync(Release release, string name, NotebookDocument? notebook = null)
    {
        notebook ??= release.Load(name);
        // The tests of verify check the current notebook's committed outputs.
        var current = NotebookDocument.Load(Book.PathOf($"{name}.ipynb"));
        if (CodeOf(notebook).SequenceEqual(CodeOf(current)))
            return Task.FromResult(current);

        var code = string.Join('\0', CodeOf(notebook));
        if (!_runs.TryGetValue(code, out var executed))
            _runs[code] = executed = run(release.SaveWithCurrentSetup(notebook, Path.GetDirectoryName(name)!));
        return executed;
    }
}
