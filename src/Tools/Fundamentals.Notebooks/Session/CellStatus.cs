namespace Fundamentals.Notebooks.Session;

/// <summary>
/// A line in which a library says how far a running cell has got. It isn't an output, so it's never saved and may
/// depend on timing. Thread-safe.
/// </summary>
/// <param name="send">Receives each text that is worth showing, or null to take the last one away.</param>
/// <param name="clock">The real clock, except in tests.</param>
internal sealed class CellStatus(Action<string?> send, TimeProvider clock)
{
    // Work that ends sooner would only make the line flash.
    private static readonly TimeSpan FirstDelay = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    private readonly Lock _lock = new();
    private long? _quietSince;
    private TimeSpan _quietFor = FirstDelay;
    private string? _shown;
    private bool _hasEnded;

    /// <summary>Shows a text, or skips it if it comes too soon. Null clears the line, and is never skipped.</summary>
    public void Show(string? text)
    {
        lock (_lock)
        {
            if (_hasEnded || text == _shown)
                return;
            if (text is not null)
            {
                // A browser fires no timer while a cell runs, so a skipped text can't be sent later.
                _quietSince ??= clock.GetTimestamp();
                if (clock.GetElapsedTime(_quietSince.Value) < _quietFor)
                    return;
                _quietSince = clock.GetTimestamp();
                _quietFor = Interval;
            }

            _shown = text;
            send(text);
        }
    }

    /// <summary>Clears the line for good, because a thread that the cell started may go on reporting.</summary>
    public void End()
    {
        lock (_lock)
        {
            Show(null);
            _hasEnded = true;
        }
    }
}
