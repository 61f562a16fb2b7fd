using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Pages;

/// <summary>Tells the reader of a lab's page how to run the lab, which the browser can't do.</summary>
internal static class LabNote
{
    /// <summary>Adds the note to the end of the lab's introduction.</summary>
    public static NotebookDocument AddTo(NotebookDocument lab)
    {
        var introduction = lab.Cells.FirstOrDefault(cell => cell.Kind == CellKind.Markdown);
        var note = $"""


            > [!NOTE]
            > This page shows a saved run. Labs start real servers, so they can't run in the browser.
            > To run this one, open `labs/{Path.GetFileName(lab.Path)}` in Jupyter or VS Code. You'll find it in the
            > workspace that `fundamentals init` creates, or under `notebooks` in a checkout.
            """;
        return lab.WithCells(
            lab.Cells.Select(cell => cell == introduction ? cell.WithSource(cell.Source + note) : cell));
    }
}
