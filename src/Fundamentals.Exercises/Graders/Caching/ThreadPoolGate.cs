namespace Fundamentals.Exercises;

/// <summary>
/// Holds back work that a learner's code sends to the thread pool until a test case is over, as a browser's single
/// thread does. Otherwise the verdict would depend on whether that work gets ahead of the check.
/// </summary>
internal static class ThreadPoolGate
{
    // Frees the pool's threads if the learner's code blocks, and the test case never ends.
    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(30);

    // The handler runs on a thread just before it starts work that was queued during the test case.
    private static readonly AsyncLocal<Lock?> Current = new(change =>
    {
        if (change is { ThreadContextChanged: true, CurrentValue: { } gate } && gate.TryEnter(LongestWait))
            gate.Exit();
    });

    /// <summary>Calls a function. Work that it starts on other threads waits until it has returned.</summary>
    public static T RunClosed<T>(Func<T> function)
    {
        var gate = new Lock();
        using var closed = gate.EnterScope();
        Current.Value = gate;
        try
        {
            return function();
        }
        finally
        {
            Current.Value = null;
        }
    }
}
