using System.Collections.Concurrent;
using Fundamentals.Cli.Executing;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests;

/// <summary>
/// Runs a notebook from top to bottom as <c>verify</c> does, once for all tests. A test that only reads outputs should
/// load the committed notebook instead, because <see cref="VerifyTests"/> proves that they are the same.
/// </summary>
internal static class ExecutedNotebook
{
    private static readonly SemaphoreSlim Turn = new(1);
    private static readonly ConcurrentDictionary<string, Lazy<Task<Execution>>> Runs = new(StringComparer.Ordinal);

    // One process for all, because each needs several seconds to warm up its compiler.
    private static NotebookWorker Worker = NewWorker();

    static ExecutedNotebook() => AppDomain.CurrentDomain.ProcessExit += (_, _) => Worker.DisposeAsync().AsTask().Wait();

    /// <summary>Gives the run, which in the full tier also records which cells mutate which.</summary>
    public static Task<Execution> RunAsync(string notebook) =>
        Runs.GetOrAdd(notebook, name => new(() => RunOnceAsync(name))).Value;

    /// <summary>Gives a notebook with the outputs of that run.</summary>
    public static async Task<NotebookDocument> OfAsync(string notebook)
    {
        var execution = await RunAsync(notebook);
        Assert.True(execution.Failure is null, execution.Failure);
        return execution.Executed!;
    }

    private static NotebookWorker NewWorker() => new(Book.Root, recordsMutations: _ => Sweep.IsWhole);

    private static async Task<Execution> RunOnceAsync(string notebook)
    {
        var document = NotebookDocument.Load(Book.PathOf(notebook));
        await Turn.WaitAsync(CancellationToken.None);
        try
        {
            using var limit = new CancellationTokenSource(Patience.Limit * 3);
            return await Worker.RunAsync(document, _ => { }, limit.Token);
        }
        catch (OperationCanceledException stopped)
        {
            await Worker.DisposeAsync();
            Worker = NewWorker();
            throw new TimeoutException($"{notebook} doesn't end.", stopped);
        }
        finally
        {
            Turn.Release();
        }
    }
}
