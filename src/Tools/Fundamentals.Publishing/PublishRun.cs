using Fundamentals.Book.Pages;
using Fundamentals.Cli.Executing;
using Fundamentals.Cli.Running;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Publishing.Pictures;

namespace Fundamentals.Publishing;

/// <summary>Executes notebooks and writes them back, each as a whole or not at all.</summary>
/// <param name="folder">The current folder; paths are shown as seen from it.</param>
/// <param name="artist">Draws the pictures that are missing.</param>
/// <param name="report">Shows progress.</param>
/// <param name="output">Where the result is said.</param>
/// <param name="error">Where failures are said.</param>
internal sealed class PublishRun(string folder, Artist artist, IRunReport report, TextWriter output, TextWriter error)
{
    /// <summary>Publishes notebooks.</summary>
    /// <param name="named">The notebooks as typed; empty for all of the repository.</param>
    /// <param name="cancellationToken">Stops; what is not written yet stays as it was.</param>
    /// <returns>The exit code.</returns>
    /// <exception cref="UserException">A notebook or a file it needs is missing or broken, or there is no Chromium.</exception>
    public async Task<int> RunAsync(IReadOnlyList<string> named, CancellationToken cancellationToken)
    {
        var selection = NotebookSelection.Read(named, folder);
        artist.RequireProgram();
        var failures = await Executions.ForEachAsync(
            selection.Documents, folder, report, execution => PublishAsync(execution, cancellationToken), cancellationToken, RunsInTheBook);
        foreach (var line in failures.OfType<string>())
            await error.WriteLineAsync(TerminalText.Lines(line), CancellationToken.None);
        var failed = failures.Count(line => line is not null);
        var summary = failed == 0
            ? $"Published: {failures.Count}."
            : $"Published: {failures.Count - failed} of {failures.Count}. The others are as they were.";
        await output.WriteLineAsync(summary, CancellationToken.None);
        return failed == 0 ? ExitCodes.Success : ExitCodes.CellFailed;

        bool RunsInTheBook(NotebookDocument notebook) =>
            selection.Repository is { } course
            && course.LiveFolders.Contains(Path.GetDirectoryName(notebook.Path), StringComparer.Ordinal);
    }

    private async Task<string?> PublishAsync(Execution execution, CancellationToken cancellationToken)
    {
        var failure = execution.Failure;
        var note = "failed";
        if (execution.Executed is { } executed)
        {
            try
            {
                var published = new PublishedNotebook(execution.Document, executed, artist);
                var document = await published.CreateAsync(cancellationToken);
                cancellationToken.ThrowIfCancellationRequested();
                if (HasChanged(execution.Document))
                    failure = $"{execution.Name} was changed while it ran, and stays as it is now. Publish it again.";
                else
                    note = Write(execution, document, published);
            }
            catch (PictureException e)
            {
                failure = $"{execution.Name}, {e.Message}";
            }
        }

        report.Finished(execution.Name, failure is null, execution.Duration, note);
        return failure;
    }

    // Somebody may have gone on writing in it: a chapter runs for a minute.
    private static bool HasChanged(NotebookDocument before)
    {
        try
        {
            return NotebookDocument.Load(before.Path).ToJson() != before.ToJson();
        }
        catch (Exception e) when (e is NotebookFormatException or IOException)
        {
            return true;
        }
    }

    private static string Write(Execution execution, NotebookDocument after, PublishedNotebook published)
    {
        if (execution.Recordings is { } recordings)
            new Recordings(after.Path).Write(recordings);
        var isSame = after.ToJson() == execution.Document.ToJson();
        if (!isSame)
            Scaffolding.WithImports(after).Save(after.Path);
        var pictures = $"{published.Drawn} of {published.Pictures} pictures drawn, {new FileInfo(after.Path).Length / 1000.0:N0} kB";
        return isSame ? $"unchanged, {pictures}" : pictures;
    }
}
