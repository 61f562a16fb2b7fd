using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Fundamentals.Book.Pages;
using Fundamentals.Cli.Commands;
using Fundamentals.Cli.Lessons;
using Fundamentals.Cli.Running;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Executing;

/// <summary>
/// Runs notebooks one after the other in a process of its own, each in a session of its own: cells share a process's
/// current folder, its console and what is registered for display, so that only processes can run at the same time. The
/// compiler starts once for all. The learner's progress is neither read nor written. For one caller at a time.
/// </summary>
/// <param name="folder">The current folder; notebooks are named as seen from it.</param>
/// <param name="recordsMutations">Selects the notebooks in which to note which cells mutate which. Default: none.</param>
internal sealed class NotebookWorker(string folder, Predicate<NotebookDocument>? recordsMutations = null) : IAsyncDisposable
{
    private readonly DirectoryInfo _scratch = Directory.CreateTempSubdirectory("fundamentals-execute-");
    private Process? _process;
    private Task<string> _errors = Task.FromResult("");
    private int _count;

    /// <summary>Runs one notebook. Does not throw for what its cells do; where they end the process, the next notebook gets another.</summary>
    /// <param name="document">The notebook; its file is left as it is.</param>
    /// <param name="progress">Is told how far it has come.</param>
    /// <param name="cancellationToken">Gives up; the worker is then of no more use.</param>
    /// <exception cref="OperationCanceledException">It was given up.</exception>
    public async Task<Execution> RunAsync(NotebookDocument document, Action<NotebookProgress> progress, CancellationToken cancellationToken)
    {
        var started = Stopwatch.GetTimestamp();
        var name = DisplayPath.Of(document.Path, folder);
        // In a folder of its own, where its exercises find no progress yet.
        var result = Path.Combine(_scratch.CreateSubdirectory((++_count).ToString(CultureInfo.InvariantCulture)).FullName, "result.ipynb");
        if (_process is null or { HasExited: true })
            Start();
        var order = new WorkerOrder(
            document.Path, result, recordsMutations?.Invoke(document) == true, HasRecordings(document));
        await _process!.StandardInput.WriteLineAsync(JsonSerializer.Serialize(order));
        await _process.StandardInput.FlushAsync(cancellationToken);
        var failure = await FailureAsync(name, progress, cancellationToken);
        if (failure is not null)
            return new Execution(name, document, Executed: null, failure, Stopwatch.GetElapsedTime(started));
        var executed = NotebookDocument.Parse(await File.ReadAllTextAsync(result, cancellationToken), document.Path);
        var moves = await File.ReadAllTextAsync(order.Moves, cancellationToken);
        var problems = await File.ReadAllTextAsync(order.Problems, cancellationToken);
        return new Execution(name, document, executed, Failure: null, Stopwatch.GetElapsedTime(started))
        {
            Recordings = order.RecordsMoves ? JsonSerializer.Deserialize<Dictionary<string, string>>(moves) : null,
            LessonProblems = JsonSerializer.Deserialize<List<LessonProblem>>(problems)!,
        };
    }

    /// <summary>Ends the process, whatever it does, and removes what it wrote.</summary>
    public async ValueTask DisposeAsync()
    {
        await EndAsync();
        _scratch.Delete(recursive: true);
    }

    // Only a clone's own chapters have them, because a page trusts no others.
    private static bool HasRecordings(NotebookDocument document)
    {
        var notebooks = Path.GetDirectoryName(document.Path)!;
        var isInClone = Repository.Find(notebooks) is { IsCheckout: true } clone && clone.Notebooks == notebooks;
        return isInClone && CoursePart.Find(Path.GetFileName(document.Path)) is not null;
    }

    // Reads what the process says until the notebook has ended; null if all is well.
    private async Task<string?> FailureAsync(string name, Action<NotebookProgress> progress, CancellationToken cancellationToken)
    {
        while (await _process!.StandardOutput.ReadLineAsync(cancellationToken) is { } line)
        {
            if (ProgressLine.Read(line) is { } step)
                progress(step);
            else if (line.StartsWith(WorkerOrder.EndMark, StringComparison.Ordinal))
                return JsonSerializer.Deserialize<string?>(line[WorkerOrder.EndMark.Length..]);
        }

        await _process.WaitForExitAsync(cancellationToken);
        var (code, error) = (_process.ExitCode, (await _errors).Trim());
        await EndAsync();
        return error.Length > 0 ? error : $"{name}: the process that ran it ended with exit code {code}.";
    }

    private void Start()
    {
        _process?.Dispose();
        _process = ChildProcess.StartSelf([ExecuteCommand.Name], folder);
        _errors = _process.StandardError.ReadToEndAsync(CancellationToken.None);
    }

    private async Task EndAsync()
    {
        if (_process is not { } process)
            return;
        _process = null;
        if (!process.HasExited)
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync(CancellationToken.None);
        }

        process.Dispose();
    }
}

/// <summary>What a worker's process is told in one line.</summary>
/// <param name="Notebook">The full path of the notebook to run.</param>
/// <param name="Result">The full path of the file to write it to, with its outputs.</param>
/// <param name="RecordsMutations">See <see cref="NotebookRunOptions.RecordsMutations"/>.</param>
/// <param name="RecordsMoves">Whether to record the likely moves of its games.</param>
internal sealed record WorkerOrder(string Notebook, string Result, bool RecordsMutations, bool RecordsMoves = false)
{
    /// <summary>Gets the full path of the file to write the recordings to, by their cells' IDs.</summary>
    public string Moves => $"{Result}.moves";

    /// <summary>Gets the full path of the file to write the problems of a <see cref="LessonTrial"/> to.</summary>
    public string Problems => $"{Result}.problems";

    /// <summary>How the line begins in which the process says that the notebook has ended; why it failed follows as JSON, or null.</summary>
    public const string EndMark = "ended: ";
}
