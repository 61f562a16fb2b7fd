namespace Fundamentals.Notebooks.Session;

/// <summary>
/// Calls a library back at each loop iteration and function entry of cell code on one thread. The callback can throw
/// to end an infinite loop, which works even in a browser, where no second thread could notice it.
/// </summary>
internal sealed class StepObserver : IDisposable
{
    [ThreadStatic]
    private static StepObserver? Current;

    private readonly Action _onStep;
    private readonly StepObserver? _outer = Current;
    private bool _isDisposed;

    /// <summary>Starts observing the current thread. Dispose of the observer on the same thread.</summary>
    public StepObserver(Action onStep)
    {
        _onStep = onStep;
        Current = this;
        Checkpoint.Count(interrupted: +1);
    }

    /// <summary>Reports a step to this thread's observer, and returns whether there is one.</summary>
    public static bool Notify()
    {
        if (Current is not { } observer)
            return false;
        observer._onStep();
        return true;
    }

    public void Dispose()
    {
        if (_isDisposed)
            return;
        (Current, _isDisposed) = (_outer, true);
        Checkpoint.Count(interrupted: -1);
    }
}
