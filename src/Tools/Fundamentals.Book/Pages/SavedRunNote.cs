using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Pages;

/// <summary>Tells the reader how to run a lab or an extra notebook that the browser can't run.</summary>
internal static class SavedRunNote
{
    /// <summary>Adds the note to the end of the introduction, or returns null if the notebook needs none.</summary>
    public static NotebookDocument? AddTo(NotebookDocument notebook, PlannedPage page)
    {
        if (page.Role != PageRole.Lab && !(page.Role == PageRole.Extra && notebook.Cells.Any(LoadsPackage)))
            return null;
        var reason = page.Role == PageRole.Lab ? " Labs start real servers, so they can't run in the browser." : "";
        var introduction = notebook.Cells.FirstOrDefault(cell => cell.Kind == CellKind.Markdown);
        var note = $"""


            > [!NOTE]
            > This page shows a saved run.{reason}
            > To run this one, open `{Path.ChangeExtension(page.File, "ipynb")}` in Jupyter or VS Code. You'll find it
            > in the workspace that the course's `code` or `init` command creates.
            """;
        return notebook.WithCells(
            notebook.Cells.Select(cell => cell == introduction ? cell.WithSource(cell.Source + note) : cell));
    }

    private static bool LoadsPackage(Cell cell) =>
        cell.Kind == CellKind.Code && cell.Source.Contains("#r \"nuget:", StringComparison.Ordinal);
}
