using Fundamentals.Book;
using Fundamentals.Cli.Executing;
using Fundamentals.Cli.Running;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Verifying;

/// <summary>Runs notebooks again and says where their outputs differ from those in the files.</summary>
/// <param name="folder">The current folder; paths are shown as seen from it.</param>
/// <param name="report">Shows progress.</param>
/// <param name="output">Where the result is said.</param>
/// <param name="error">Where differences are said.</param>
internal sealed class VerifyRun(string folder, IRunReport report, TextWriter output, TextWriter error)
{
    private const string Keep = "--keep";

    /// <summary>Gets the folder to write the executed notebooks to, or null.</summary>
    public string? KeepIn { get; init; }

    /// <summary>Verifies notebooks.</summary>
    /// <param name="named">The notebooks as typed; empty for all of the repository.</param>
    /// <param name="cancellationToken">Stops.</param>
    /// <returns>The exit code.</returns>
    /// <exception cref="UserException">A notebook or a file it needs is missing or broken.</exception>
    public async Task<int> RunAsync(IReadOnlyList<string> named, CancellationToken cancellationToken)
    {
        var selection = NotebookSelection.Read(named, folder);
        var inWorkspace = selection.Documents.All(WorkspaceVerification.AppliesTo);
        var passed = inWorkspace ? "runs" : "as committed";
        var root = selection.Repository?.Notebooks ?? folder;
        var keep = KeepIn is null ? null : OutputPath.Check(Keep, KeepIn, folder);
        if (File.Exists(keep))
            throw new UserException($"{KeepIn} is a file; --keep needs a folder.");
        var kept = keep is null ? [] : Places(keep, root, selection.Documents);
        foreach (var place in kept.Values)
            OwnFile.Require(Keep, place);
        var findings = await Executions.ForEachAsync(selection.Documents, folder, report, execution =>
        {
            if (execution.Executed is { } executed && kept.TryGetValue(execution.Document.Path, out var place))
                OwnFile.Write(Keep, place, executed.ToJson());
            var found = Verification.Of(execution);
            var isLesson = LessonVerification.AppliesTo(execution.Document);
            var note = found.Count == 0 ? (isLesson ? "plays" : passed) : Plural.Count(found.Count, "problem");
            report.Finished(execution.Name, found.Count == 0, execution.Duration, note);
            return Task.FromResult(found);
        }, cancellationToken);
        foreach (var line in findings.Zip(selection.Documents, Told).SelectMany(lines => lines))
            await error.WriteLineAsync(TerminalText.Lines(line), CancellationToken.None);
        var differing = findings.Count(found => found.Count > 0);
        var summary = selection.Documents.All(LessonVerification.AppliesTo)
            ? LessonVerification.Summarize(findings.Count, differing)
            : Summarize(Plural.Count(findings.Count, "notebook"), differing, inWorkspace);
        await output.WriteLineAsync(summary, CancellationToken.None);
        return differing == 0 ? ExitCodes.Success : ExitCodes.Differs;
    }

    private static string Summarize(string notebooks, int failed, bool inWorkspace) => (failed, inWorkspace) switch
    {
        (0, true) => $"{notebooks}: every cell runs, and no saved output differs.",
        (_, true) => $"{failed} of {notebooks} failed.{Environment.NewLine}{WorkspaceVerification.Advice}",
        (0, false) => $"{notebooks}: every output is as committed.",
        (_, false) => $"{failed} of {notebooks} not as committed.",
    };

    // By the path below the notebooks. One from elsewhere goes by its name; where another has that already, with the folders
    // before it that tell them apart.
    private static Dictionary<string, string> Places(string keep, string root, IEnumerable<NotebookDocument> documents)
    {
        var taken = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        var places = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var path in documents.Select(document => document.Path))
        {
            var relative = DisplayPath.Of(path, root);
            var place = Path.IsPathRooted(relative) ? Path.GetFileName(path) : relative;
            for (var above = Path.GetDirectoryName(path); !taken.Add(place); above = Path.GetDirectoryName(above))
                place = Path.Combine(Path.GetFileName(above) is { Length: > 0 } name ? name : "other", place);
            places.Add(path, Path.Combine(keep, place));
        }

        return places;
    }

    // A difference after the first is often its consequence, but a lesson's problems are independent.
    private static IEnumerable<string> Told(IReadOnlyList<Finding> findings, NotebookDocument document) =>
        findings.Count <= 1 || LessonVerification.AppliesTo(document)
        ? findings.Select(finding => finding.ToString())
        : [findings[0].ToString(), $"    and {findings.Count - 1} more: {string.Join("; ", findings.Skip(1).Select(finding => finding.Place))}"];
}
