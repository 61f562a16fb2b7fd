using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Pages;

/// <summary>The HTML with which a workspace's notebooks hide their answers from a reader in an editor.</summary>
/// <remarks>VS Code ignores the format's own ways to collapse a cell. Markdown needs the blank lines.</remarks>
internal static class WorkspaceFolds
{
    public const string AnswerStart =
        "<details>\n<summary>Run the cell above, then open the explanation</summary>\n\n";

    public const string ExplanationStart =
        $"<details class=\"explanation\">\n<summary>{Explanation.Label}</summary>\n\n";

    public const string End = "\n\n</details>";

    /// <summary>Unwraps a notebook's questions, which a page wouldn't recognize inside a fold.</summary>
    public static NotebookDocument RemoveFromQuestions(NotebookDocument notebook) =>
        notebook.WithCells(notebook.Cells.Select(cell =>
            QuizQuestion.HasKey(cell) ? Unwrap(Unwrap(cell, ExplanationStart), AnswerStart) : cell));

    private static Cell Unwrap(Cell cell, string start)
    {
        var text = cell.Source;
        var isWrapped = text.StartsWith(start, StringComparison.Ordinal)
            && text[start.Length..].EndsWith(End, StringComparison.Ordinal);
        return isWrapped ? cell.WithSource(text[start.Length..^End.Length]) : cell;
    }
}
