using System.ComponentModel;
using Fundamentals.Notebooks.Display;

namespace Fundamentals.Notebooks.Session;

public sealed partial class CSharpSession
{
    private readonly List<(Task Run, CancellationTokenSource Interrupt)> _interruptible = [];

    /// <summary>Runs a cell that <see cref="Interrupt"/> can stop. Newer code passes a token instead.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public Task<CellResult> RunAsync(string code, int cellNumber, Action<CellOutput> emit)
    {
        var interrupt = new CancellationTokenSource();
        lock (_queueing)
        {
            var run = RunAsync(code, cellNumber, emit, interrupt.Token);
            _interruptible.RemoveAll(cell => cell.Run.IsCompleted);
            _interruptible.Add((run, interrupt));
            return run;
        }
    }

    /// <summary>Stops the first unfinished cell that was started without a token, if there is one.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void Interrupt()
    {
        CancellationTokenSource? interrupt;
        lock (_queueing)
            interrupt = _interruptible.Find(cell => !cell.Run.IsCompleted).Interrupt;
        interrupt?.Cancel();
    }
}
