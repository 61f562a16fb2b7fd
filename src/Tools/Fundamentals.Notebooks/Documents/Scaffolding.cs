using System.Text.RegularExpressions;

namespace Fundamentals.Notebooks.Documents;

/// <summary>
/// A chapter's long drawing and wiring code. GitHub's preview folds nothing, so the repository keeps that code in a
/// script, which a cell imports. The book and a workspace get it inside the folded cell, so that a
/// reader can edit it, and a kept chapter never meets the script of a later release.
/// </summary>
public static partial class Scaffolding
{
    /// <summary>The folder of the scripts, beside the chapters.</summary>
    public const string FolderName = "scaffolding";

    /// <summary>Returns a notebook with the imports that its file has, for saving over that file.</summary>
    /// <param name="notebook">A loaded notebook whose code hasn't changed since.</param>
    public static NotebookDocument WithImports(NotebookDocument notebook)
    {
        ArgumentNullException.ThrowIfNull(notebook);
        var stored = NotebookDocument.Parse(InputFile.ReadText(notebook.Path), notebook.Path);
        return notebook.WithCells(notebook.Cells.Zip(stored.Cells, KeepImport));

        static Cell KeepImport(Cell cell, Cell stored) =>
            Import().IsMatch(stored.Source) ? cell.WithSource(stored.Source) : cell;
    }

    /// <summary>Replaces each import with its script. A missing script is reported when its cell runs.</summary>
    internal static NotebookDocument Inline(NotebookDocument notebook)
    {
        var folder = Path.GetDirectoryName(notebook.Path)!;
        return notebook.WithCells(notebook.Cells.Select(cell => Inline(cell, folder)));
    }

    /// <summary>Lists the scripts that a loaded notebook still imports, because they don't exist.</summary>
    internal static IEnumerable<string> MissingIn(NotebookDocument notebook) =>
        from cell in notebook.Cells
        where cell.Kind == CellKind.Code
        from import in Import().Matches(cell.Source)
        select import.Groups["file"].Value;

    private static Cell Inline(Cell cell, string folder) => cell.Kind == CellKind.Code && Import().IsMatch(cell.Source)
        ? cell.WithSource(Import().Replace(cell.Source, import => CodeOf(import, folder)))
        : cell;

    private static string CodeOf(Match import, string folder)
    {
        var script = Path.Combine(folder, import.Groups["file"].Value);
        return File.Exists(script) ? InputFile.ReadText(script).ReplaceLineEndings("\n").TrimEnd() : import.Value;
    }

    [GeneratedRegex(
        $"""^#!import "(?<file>{FolderName}/[a-z0-9-]+\.csx)"[ \t\r]*$""",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Import();
}
