using System.Diagnostics.CodeAnalysis;
using Fundamentals.Notebooks.Display;

namespace Fundamentals.Notebooks.Session;

/// <summary>
/// Bounds the size and rate of one cell's output, for every host. What remains when the cell has ended doesn't depend
/// on timing. Thread-safe, and emits one output at a time.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "Tasks can outlive a cell, and an idle timer holds nothing.")]
internal sealed class BoundedOutput
{
    private const int FlushIntervalMs = 100;

    private readonly Lock _lock = new();
    private readonly OutputLimiter _limiter;
    private readonly RedrawThrottle _throttle;
    private readonly Timer _timer;
    private long? _flushAt;

    public BoundedOutput(Action<CellOutput> emit, OutputSize limit)
    {
        _throttle = new RedrawThrottle(emit);
        _limiter = new OutputLimiter(_throttle.Add, limit);
        _timer = new Timer(_ => Flush());
    }

    public void Add(CellOutput output)
    {
        lock (_lock)
        {
            _limiter.Add(output);
            if (_limiter.NeedsFlush || _throttle.NeedsFlush)
                FlushSoon();
        }
    }

    /// <summary>Emits everything that was held back.</summary>
    public void End()
    {
        lock (_lock)
        {
            _limiter.End();
            _throttle.Flush();
        }
    }

    // The timer covers a cell that falls silent, and the clock a busy one in a browser, where no timer can fire.
    private void FlushSoon()
    {
        if (_flushAt is null)
        {
            _flushAt = Environment.TickCount64 + FlushIntervalMs;
            _timer.Change(FlushIntervalMs, Timeout.Infinite);
        }
        else if (Environment.TickCount64 >= _flushAt)
        {
            Flush();
        }
    }

    private void Flush()
    {
        lock (_lock)
        {
            _flushAt = null;
            _limiter.Flush();
            _throttle.Flush();
        }
    }
}
