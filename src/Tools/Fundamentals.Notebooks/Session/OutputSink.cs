using System.Collections.Concurrent;
using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Display;

namespace Fundamentals.Notebooks.Session;

/// <summary>Takes what one cell puts out. It flows with the cell's execution context, to its tasks and threads too.</summary>
internal sealed class OutputSink(Action<CellOutput> emit, Func<string, bool, string>? readLine, OutputSize limit)
{
    private static readonly AsyncLocal<OutputSink?> Flowing = new(CountThreads);
    private readonly BoundedOutput _output = new(emit, limit);
    private int _otherThreads;

    /// <summary>Gets how many threads, apart from the session's own, run code of the cell right now.</summary>
    public int OtherThreads => Volatile.Read(ref _otherThreads);

    /// <summary>Gets what the cell leaves to be disposed when it ends. It is here since it must flow with the cell, too.</summary>
    public ConcurrentStack<object> Resources { get; } = [];

    /// <summary>Gets the functions that each return a warning, or null, once the cell has shown its result.</summary>
    public ConcurrentQueue<Func<string?>> FinalWarnings { get; } = [];

    /// <summary>Gets what interrupts the cell; null where nothing does.</summary>
    public CellInterruption? Interruption { get; init; }

    /// <summary>Gets where the cell's controls are kept; null where they can't be moved.</summary>
    public Interactions? Interactions { get; init; }

    /// <summary>Gets the cell's status line; null where the front end has none.</summary>
    public CellStatus? Status { get; init; }

    /// <summary>Gets or sets the sink of the cell that the current code belongs to; null outside of cells.</summary>
    public static OutputSink? Current
    {
        get => Flowing.Value;
        set => Flowing.Value = value;
    }

    public void Emit(CellOutput output) => _output.Add(output);

    /// <summary>Emits a value that code has asked to display, unless a <see cref="DisplayDiversion"/> takes it.</summary>
    public void Display(DisplayOutput output)
    {
        if (DisplayDiversion.IsActive)
            Console.WriteLine(output.Data.Text);
        else
            Emit(output);
    }

    /// <summary>Emits the output that was held back. Call it when the cell has ended.</summary>
    public void End()
    {
        foreach (var warning in FinalWarnings.Select(read => read()).OfType<string>().Distinct())
            Emit(new StreamOutput(StreamName.Stderr, $"Warning: {warning}\n"));
        FinalWarnings.Clear();
        _output.End();
    }

    public string ReadLine(string prompt, bool isPassword = false) => readLine is null
        ? throw new InvalidOperationException("This cell reads input, but this run is not interactive. Run it in VS Code or Jupyter, or set the value in code.")
        : readLine(prompt, isPassword);

    // Called whenever a thread takes up work that the cell started, or puts it down.
    private static void CountThreads(AsyncLocalValueChangedArgs<OutputSink?> change)
    {
        if (!change.ThreadContextChanged || CellThread.IsCurrent)
            return;
        if (change.PreviousValue is { } left)
            Interlocked.Decrement(ref left._otherThreads);
        if (change.CurrentValue is { } entered)
            Interlocked.Increment(ref entered._otherThreads);
    }
}
