namespace Fundamentals.Notebooks.Session;

/// <summary>
/// Prints what one thread displays as plain text, so that a library that captures the console gets that too.
/// </summary>
internal sealed class DisplayDiversion : IDisposable
{
    private readonly bool _wasActive = IsActive;

    public DisplayDiversion() => IsActive = true;

    [field: ThreadStatic]
    public static bool IsActive { get; private set; }

    public void Dispose() => IsActive = _wasActive;
}
