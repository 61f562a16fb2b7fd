namespace Fundamentals.Transactions;

/// <summary>
/// Detects client logs that were concatenated instead of merged, which would claim that each client waited for the
/// previous one. Small steps back in time are normal, because threads race to write the log.
/// </summary>
internal sealed class EventTimes(string source)
{
    private const double NanosecondsPerMillisecond = 1e6;

    private long _earliest = long.MaxValue;
    private long _latest;
    private (long Time, int Line) _latestCompletion;
    private (long Nanoseconds, int FromLine, int ToLine) _largestStepBack;

    public void Add(long nanoseconds, bool isInvoke, int line)
    {
        (_earliest, _latest) = (Math.Min(_earliest, nanoseconds), Math.Max(_latest, nanoseconds));
        if (!isInvoke && nanoseconds > _latestCompletion.Time)
            _latestCompletion = (nanoseconds, line);
        if (isInvoke && _latestCompletion.Time - nanoseconds > _largestStepBack.Nanoseconds)
            _largestStepBack = (_latestCompletion.Time - nanoseconds, _latestCompletion.Line, line);
    }

    /// <exception cref="HistoryFormatException">Time steps back by more than half of the history's length.</exception>
    public void RequireChronologicalOrder()
    {
        var (nanoseconds, fromLine, toLine) = _largestStepBack;
        if (nanoseconds == 0 || nanoseconds <= (_latest - _earliest) / 2)
            return;
        throw new HistoryFormatException(source, toLine, $"comes after line {fromLine}, and its time is "
            + $"{nanoseconds / NanosecondsPerMillisecond} ms earlier. Events must be in chronological order: "
            + "sort them by time, or omit the times if the order is already correct.");
    }
}
