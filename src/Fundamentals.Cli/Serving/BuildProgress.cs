using System.Globalization;
using Fundamentals.Cli.Running;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Serving;

/// <summary>Prints a line every few seconds while <c>serve</c> builds, so that it never looks hung.</summary>
internal sealed class BuildProgress : IRunReport, IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly ITimer _timer;
    private volatile int _notebooks;
    private volatile int _finished;

    /// <summary>Says what is being built, and starts the timer.</summary>
    /// <param name="output">Receives the lines.</param>
    /// <param name="engineBuild">The engine's build, or null if it's up to date.</param>
    /// <param name="time">The clock.</param>
    public BuildProgress(TextWriter output, Task? engineBuild, TimeProvider time)
    {
        output.WriteLine(engineBuild is null
            ? "Writing the book's pages."
            : "Writing the book's pages and building the engine that runs their cells. This takes a minute or two.");
        var started = time.GetTimestamp();
        _timer = time.CreateTimer(_ => output.WriteLine(Describe()), state: null, Interval, Interval);

        string Describe()
        {
            var engine = engineBuild is { IsCompleted: false } ? ", still building the engine" : string.Empty;
            return string.Create(
                CultureInfo.InvariantCulture,
                $"  {time.GetElapsedTime(started):m\\:ss}  {_finished} of {_notebooks} notebooks written{engine}");
        }
    }

    public Task DuringAsync(IReadOnlyList<string> notebooks, Func<Task> work)
    {
        _notebooks = notebooks.Count;
        return work();
    }

    public void Progress(string notebook, NotebookProgress progress)
    {
    }

    public void Finished(string notebook, bool succeeded, TimeSpan duration, string note) => _finished++;

    public void Dispose() => _timer.Dispose();
}
