using System.Globalization;
using System.Text.RegularExpressions;
using Fundamentals.Book.Pages;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Session;

namespace Fundamentals.Cli.Running;

/// <summary>The files that a notebook's cells name, looked for before anything runs.</summary>
internal static class Prerequisites
{
    /// <summary>Says which files that a notebook refers to are not there: a line for each place that names some.</summary>
    /// <param name="document">The notebook.</param>
    /// <param name="folder">The current folder; paths are shown as seen from it.</param>
    /// <param name="willRun">Whether cells will run. If not, only a file that exists but cannot be read is a problem.</param>
    public static IEnumerable<string> Missing(NotebookDocument document, string folder, bool willRun)
    {
        ArgumentNullException.ThrowIfNull(document);
        var search = new Search(folder, willRun);
        var number = 0;
        foreach (var cell in document.Cells.Where(cell => cell.Kind == CellKind.Code && !string.IsNullOrWhiteSpace(cell.Source)))
        {
            number++;
            if (cell.HasTag(NotebookRunner.MayFailTag))
                continue;
            var place = string.Create(CultureInfo.InvariantCulture, $"{DisplayPath.Of(document.Path, folder)}, cell {number}");
            search.Visit(cell.Source, place, document.Path);
        }

        return search.Problems;
    }

    private sealed class Search(string folder, bool willRun)
    {
        private readonly HashSet<string> _visited = new(StringComparer.Ordinal);

        public List<string> Problems { get; } = [];

        public void Visit(string code, string place, string source)
        {
            var baseFolder = Path.GetDirectoryName(source)!;
            var unbuilt = Files(NotebookDirectives.Reference(), code, baseFolder).Where(file => !File.Exists(file.Path)).ToList();
            if (willRun && unbuilt is [var first, ..])
            {
                var what = unbuilt.Count == 1 ? "which has not been built. Build it first" : $"one of {unbuilt.Count} files that have not been built. Build them first";
                var advice = Repository.Find(baseFolder) is { IsWorkspace: true }
                    ? $"which is missing. {AdviceInWorkspace(source)}"
                    : $"{what}: dotnet build -c Release";
                Problems.Add($"{place}: {first.Line} refers to {DisplayPath.Of(first.Path, folder)}, {advice}");
            }

            var imports = Files(NotebookDirectives.Import(), code, baseFolder).Concat(Files(NotebookDirectives.Load(), code, baseFolder));
            foreach (var (line, path) in imports.Where(file => willRun || File.Exists(file.Path)))
            {
                if (!File.Exists(path))
                    Problems.Add($"{place}: {line} names {DisplayPath.Of(path, folder)}, which does not exist.{AdviceFor(path)}");
                else if (_visited.Add(path))
                    Visit(Read(path, $"{place}: {line}"), DisplayPath.Of(path, folder), path);
            }
        }

        private static string AdviceInWorkspace(string source) =>
            FileAdvice.For(source)?.ReplaceLineEndings(" ") ?? "To restore the workspace's libraries, run init again.";

        // The tool's users have no checkout, so this is usually a chapter that they downloaded from the book.
        private static string AdviceFor(string missing) =>
            Repository.Packaged is not null && Path.GetFileName(missing) == "setup.csx"
                ? " Move the notebook into a workspace, which 'fundamentals init' creates."
                : "";

        private string Read(string path, string directive)
        {
            try
            {
                return InputFile.ReadText(path);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                Problems.Add($"{directive} names {DisplayPath.Of(path, folder)}, which cannot be read: {e.Message}");
                return string.Empty;
            }
        }

        private static IEnumerable<(string Line, string Path)> Files(Regex directive, string code, string baseFolder) =>
            from match in directive.Matches(code)
            let path = Path.GetFullPath(match.Groups["file"].Value, baseFolder)
            select (match.Value.Trim(), SetupScript.Resolve(path, baseFolder));
    }
}
