using Fundamentals.Notebooks.Documents;
using Markdig.Syntax;

namespace Fundamentals.Book.Pages;

/// <summary>One exercise's section of a solutions notebook.</summary>
/// <param name="Anchor">The anchor of the section's heading.</param>
/// <param name="Code">The cell with the check, preceded by the section's cells that declare what it needs.</param>
/// <param name="Explanation">The Markdown from the heading to the text that follows the check.</param>
internal sealed record Solution(string Anchor, string Code, string Explanation)
{
    /// <summary>Finds the first solution whose cell satisfies a condition. Returns null if there is none.</summary>
    public static Solution? Find(NotebookDocument notebook, Func<Cell, bool> isCheck)
    {
        var cells = notebook.Cells.ToList();
        var check = cells.FindIndex(cell => isCheck(cell));
        var start = check < 0 ? -1 : cells.FindLastIndex(check, cell => LastHeading(cell) is not null);
        if (start < 0)
            return null;
        var heading = LastHeading(cells[start])!;
        var before = cells[(start + 1)..check];
        var after = cells.Skip(check + 1).Take(1).Where(cell => LastHeading(cell) is null);
        var code = before.Where(IsDeclaration).Append(cells[check]).Select(cell => cell.Source.TrimEnd());
        var text = before.Concat(after).Where(cell => cell.Kind == CellKind.Markdown).Select(cell => cell.Source);
        return new Solution(
            MarkdownHtml.SlugOf(MarkdownHtml.PlainText(heading.Inline)),
            string.Join("\n\n", code),
            string.Join("\n\n", text.Prepend(cells[start].Source[(heading.Span.End + 1)..])));
    }

    // A cell that ends in an expression only explores the problem, and can't be followed by more code.
    private static bool IsDeclaration(Cell cell) => cell.Kind == CellKind.Code && cell.Source.TrimEnd() is [.., ';' or '}'];

    private static HeadingBlock? LastHeading(Cell cell) =>
        cell.Kind == CellKind.Markdown ? MarkdownHtml.Parse(cell.Source).OfType<HeadingBlock>().LastOrDefault() : null;
}
