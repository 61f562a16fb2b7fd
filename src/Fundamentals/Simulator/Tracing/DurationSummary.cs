namespace Fundamentals.Tracing;

/// <summary>An immutable set of durations, with their mean and percentiles.</summary>
public sealed class DurationSummary
{
    private readonly TimeSpan[] _sorted;

    /// <summary>Summarizes durations. O(n log n).</summary>
    /// <param name="durations">The durations. There must be at least one, and none may be negative.</param>
    /// <exception cref="ArgumentException">There are no durations, or one is negative.</exception>
    public DurationSummary(IEnumerable<TimeSpan> durations)
    {
        ArgumentNullException.ThrowIfNull(durations);
        _sorted = [.. durations.Order()];
        if (_sorted.Length == 0)
            throw new ArgumentException("There is no duration; give at least one. Calls that were never answered have none.", nameof(durations));
        if (_sorted[0] < TimeSpan.Zero)
            throw new ArgumentException($"A duration is negative: {_sorted[0]}.", nameof(durations));
    }

    private DurationSummary(TimeSpan[] sorted) => _sorted = sorted;

    /// <summary>Gets the number of durations.</summary>
    public int Count => _sorted.Length;

    /// <summary>Gets the durations, shortest first.</summary>
    public IReadOnlyList<TimeSpan> Sorted => _sorted;

    /// <summary>Gets the mean.</summary>
    public TimeSpan Mean => new((long)_sorted.Average(duration => (double)duration.Ticks));

    /// <summary>Returns a nearest-rank percentile, which is always one of the durations. O(1).</summary>
    /// <param name="share">The percentile as a fraction, above 0 and at most 1. For p99, pass 0.99.</param>
    public TimeSpan Percentile(double share)
    {
        if (share is not (> 0 and <= 1))
            throw new ArgumentOutOfRangeException(nameof(share), share, "The share must be above 0 and at most 1: 0.99 for p99.");

        // In double arithmetic, 0.07 * 100 is slightly above 7, which mustn't select the eighth duration.
        const double RoundingError = 1e-15;
        var rank = (int)Math.Ceiling(share * _sorted.Length * (1 - RoundingError));
        return _sorted[Math.Clamp(rank, 1, _sorted.Length) - 1];
    }

    /// <summary>
    /// Wraps an array without copying or checking it. It must be sorted, nonempty and free of negative values.
    /// </summary>
    internal static DurationSummary OfSorted(TimeSpan[] sorted) => new(sorted);

    /// <summary>Returns the count, p50, p99, p99.9 and maximum as text.</summary>
    public override string ToString() =>
        $"{Count:N0} {(Count == 1 ? "duration" : "durations")}: p50 {Percentile(0.5).TotalMilliseconds:0.###} ms, p99 {Percentile(0.99).TotalMilliseconds:0.###} ms, p99.9 {Percentile(0.999).TotalMilliseconds:0.###} ms, longest {_sorted[^1].TotalMilliseconds:0.###} ms";
}
