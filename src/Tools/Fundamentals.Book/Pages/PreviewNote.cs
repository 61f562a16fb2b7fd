using System.Text.RegularExpressions;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Pages;

/// <summary>
/// The line under a committed notebook's title that tells readers of the clone or of GitHub's preview how to start.
/// It would be false in the book and in a workspace.
/// </summary>
internal static partial class PreviewNote
{
    /// <summary>Returns the notebook without that line.</summary>
    public static NotebookDocument RemoveFrom(NotebookDocument notebook) =>
        notebook.Cells is [{ Kind: CellKind.Markdown } first, ..] && Line().IsMatch(first.Source)
            ? notebook.WithCells(notebook.Cells.SetItem(0, first.WithSource(Line().Replace(first.Source, ""))))
            : notebook;

    // The second opening is that of earlier releases.
    [GeneratedRegex(@"^> \*\*(?:To see and run this notebook|This preview shows) .*\s*", RegexOptions.Multiline, 1000)]
    private static partial Regex Line();
}
