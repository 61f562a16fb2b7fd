using System.CommandLine;
using System.Diagnostics;
using System.Text.Json;
using System.Threading.Channels;
using Fundamentals.Book.Lessons;
using Fundamentals.Cli.Executing;
using Fundamentals.Cli.Lessons;
using Fundamentals.Cli.Recording;
using Fundamentals.Cli.Running;
using Fundamentals.Cli.Workspaces;
using Fundamentals.Exercises;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Commands;

/// <summary>The verb <c>execute</c>, which other verbs start as a process: it runs the notebooks that it is told on standard input.</summary>
internal static class ExecuteCommand
{
    public const string Name = "execute";

    // Cells hand their results to the host through these, so both must use the host's copies, as in a kernel.
    private static readonly string[] DisplayLibraries =
        ["Fundamentals.Controls", "Microsoft.AspNetCore.Html.Abstractions", "Microsoft.DotNet.Interactive.Formatting"];

    public static Command Create()
    {
        var command = new DescribedCommand(Name, "Runs the notebooks that standard input names, for the other verbs.") { Hidden = true, Examples = [Name] };
        command.SetAction((_, cancellationToken) => ExecuteAsync(cancellationToken));
        return command;
    }

    private static async Task<int> ExecuteAsync(CancellationToken cancellationToken)
    {
        // Taken before the first cell runs, since a cell may print, and its session changes the current folder.
        var (folder, output) = (Environment.CurrentDirectory, Console.Out);
        var orders = Channel.CreateUnbounded<string>();
        var parentEnded = ChildProcess.WatchParent(line => orders.Writer.TryWrite(line));

        // An orderly exit could wait forever for a cell, and only the parent needs the result.
        await using var stop = parentEnded.Register(() => Process.GetCurrentProcess().Kill());
        await foreach (var line in orders.Reader.ReadAllAsync(cancellationToken))
        {
            var order = JsonSerializer.Deserialize<WorkerOrder>(line)!;
            Environment.SetEnvironmentVariable(ProgressFile.FolderVariable, Path.GetDirectoryName(order.Result));
            var moves = new MoveRecorder();
            var notebook = NotebookDocument.Load(order.Notebook);
            var trial = new LessonTrial(notebook);
            Func<FinishedCell, CancellationToken, Task>? record = order.RecordsMoves ? moves.RecordAsync : null;
            var options = new NotebookRunOptions
            {
                Progress = progress => output.WriteLine(ProgressLine.Of(progress)),
                RecordsMutations = order.RecordsMutations,
                PrefersFile = IsWorkspaceLibrary,
                AfterCell = Lesson.Is(notebook) ? trial.TryAsync : record,
            };
            var run = await NotebookRunner.RunAsync(notebook, options, cancellationToken);
            run.Document.Save(order.Result);
            await File.WriteAllTextAsync(order.Moves, JsonSerializer.Serialize(moves.Recordings), cancellationToken);
            await File.WriteAllTextAsync(order.Problems, JsonSerializer.Serialize(trial.Problems), cancellationToken);
            var failure = run.Failure?.Describe(DisplayPath.Of(order.Notebook, folder));
            var lastLine = WorkerOrder.EndMark + JsonSerializer.Serialize(failure);
            await output.WriteLineAsync(lastLine, CancellationToken.None);
        }

        return ExitCodes.Success;
    }

    // A workspace's libraries can be older than this program's.
    private static bool IsWorkspaceLibrary(string path) =>
        path.Replace('\\', '/').Contains($"/{WorkspaceContents.Libraries}/", StringComparison.Ordinal)
        && !DisplayLibraries.Contains(Path.GetFileNameWithoutExtension(path));
}
