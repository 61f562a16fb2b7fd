using System.Text.RegularExpressions;

namespace Fundamentals.Notebooks.Documents;

/// <summary>
/// A chapter's long drawing and wiring code. GitHub's preview folds nothing, so the repository keeps that code in a
/// script, which a cell imports on its last line. The book and a workspace get it inside the folded cell, so that a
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

    private static Cell Inline(Cell cell, string folder)
    {
        if (cell.Kind != CellKind.Code || Import().Match(cell.Source) is not { Success: true } import)
            return cell;
        var script = Path.Combine(folder, import.Groups["file"].Value);
        if (!File.Exists(script))
            return cell;
        var code = InputFile.ReadText(script).ReplaceLineEndings("\n").TrimEnd();
        return cell.WithSource(cell.Source[..import.Index] + code);
    }

    [GeneratedRegex(
        $"""^#!import "(?<file>{FolderName}/[a-z0-9-]+\.csx)"\z""",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Import();
}
