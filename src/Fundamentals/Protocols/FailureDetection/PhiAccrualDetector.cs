namespace Fundamentals.FailureDetection;

/// <summary>
/// A failure detector that reports a suspicion level, φ, instead of "alive" or "dead". It learns the distribution of
/// heartbeat intervals, and φ = 3 means that about one interval in 1,000 would be as long as the current silence.
/// </summary>
/// <remarks>
/// See Hayashibara, Défago, Yared and Katayama, "The φ Accrual Failure Detector" (SRDS 2004), section 4. Intervals are
/// assumed to be normally distributed, with the approximation that Akka uses. If the network's latency has a heavy
/// tail, false positives are more frequent than φ suggests.
/// </remarks>
public sealed class PhiAccrualDetector
{
    private readonly Queue<double> _intervals = [];
    private readonly int _windowSize;
    private readonly double _minDeviation;
    private double _sum;
    private double _sumOfSquares;
    private TimeSpan? _lastArrival;

    /// <summary>Creates a detector that monitors one node.</summary>
    /// <param name="every">The expected heartbeat interval, which seeds the estimate; positive.</param>
    /// <param name="memory">
    /// The number of recent intervals in the sampling window; at least 2. A large window is more stable, and a small
    /// one adapts faster.
    /// </param>
    /// <param name="minDeviation">
    /// A lower bound on the standard deviation, so that very regular heartbeats don't make the detector oversensitive;
    /// positive. Default: 10 ms.
    /// </param>
    public PhiAccrualDetector(TimeSpan every, int memory = 1000, TimeSpan? minDeviation = null)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(every, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThan(memory, 2);
        _windowSize = memory;
        _minDeviation = (minDeviation ?? TimeSpan.FromMilliseconds(10)).TotalSeconds;
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(_minDeviation, 0, nameof(minDeviation));
        AddInterval(0.75 * every.TotalSeconds);
        AddInterval(1.25 * every.TotalSeconds);
    }

    /// <summary>Records the arrival of a heartbeat.</summary>
    /// <param name="now">The arrival time, which must not be earlier than the previous one.</param>
    public void Heartbeat(TimeSpan now)
    {
        if (_lastArrival is { } last)
        {
            ArgumentOutOfRangeException.ThrowIfLessThan(now, last);
            AddInterval((now - last).TotalSeconds);
        }

        _lastArrival = now;
    }

    /// <summary>Returns φ for the time since the last heartbeat, or 0 if none has arrived yet.</summary>
    /// <param name="now">The current time.</param>
    public double Phi(TimeSpan now) => _lastArrival is { } last ? Phi((now - last).TotalSeconds, Mean, Deviation) : 0;

    /// <summary>Returns how long after a heartbeat φ reaches a threshold, given the intervals seen so far.</summary>
    /// <param name="threshold">The value of φ; greater than 0 and at most 100.</param>
    public TimeSpan TimeoutAt(double threshold)
    {
        if (threshold is not (> 0 and <= 100))
            throw new ArgumentOutOfRangeException(nameof(threshold), threshold, "The threshold must be greater than 0 and at most 100. Typical values are 1 to 12.");

        // φ increases with the elapsed time, so binary search for the number of standard deviations.
        var (low, high) = (-20.0, 20.0);
        while (high - low > 1e-9)
        {
            var middle = (low + high) / 2;
            (low, high) = Phi(middle, 0, 1) < threshold ? (middle, high) : (low, middle);
        }

        return TimeSpan.FromSeconds(Math.Max(0, Mean + (high * Deviation)));
    }

    /// <summary>Returns -log10 of the probability that an interval is longer than the elapsed time.</summary>
    internal static double Phi(double elapsed, double mean, double deviation)
    {
        var y = (elapsed - mean) / deviation;
        var e = Math.Exp(-y * (1.5976 + (0.070566 * y * y)));
        return elapsed > mean ? -Math.Log10(e / (1 + e)) : -Math.Log10(1 - (1 / (1 + e)));
    }

    private double Mean => _sum / _intervals.Count;

    private double Deviation =>
        Math.Max(_minDeviation, Math.Sqrt(Math.Max(0, (_sumOfSquares / _intervals.Count) - (Mean * Mean))));

    private void AddInterval(double interval)
    {
        _intervals.Enqueue(interval);
        _sum += interval;
        _sumOfSquares += interval * interval;
        if (_intervals.Count <= _windowSize)
            return;
        var oldest = _intervals.Dequeue();
        _sum -= oldest;
        _sumOfSquares -= oldest * oldest;
    }
}
