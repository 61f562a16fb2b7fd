using System.Text;
using Fundamentals.Notebooks.Documents;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;

namespace Fundamentals.Notebooks.Session;

/// <summary>Finds the files that <c>#load</c> names, and leaves the names of cells as they are: they are not files.</summary>
internal sealed class CellSourceResolver(string workingDirectory) : SourceFileResolver([], workingDirectory)
{
    public override string? NormalizePath(string path, string? baseFilePath) =>
        Path.IsPathRooted(path) ? base.NormalizePath(path, baseFilePath) : path;

    // The compiler's own reader would guess at a file that isn't valid Unicode.
    public override SourceText ReadText(string resolvedPath) =>
        SourceText.From(InputFile.ReadText(resolvedPath), Encoding.UTF8);
}
