namespace Fundamentals.Replication;

/// <summary>
/// The immutable result of a PBS simulation: read and write latencies, and how soon writes are visible.
/// </summary>
public sealed class PbsResult
{
    private readonly TimeSpan[] _visible;

    internal PbsResult(WarsOptions options, DurationSummary readLatency, DurationSummary writeLatency, TimeSpan[] visible) =>
        (Options, ReadLatency, WriteLatency, _visible) = (options, readLatency, writeLatency, visible);

    /// <summary>Gets the latencies and quorums that were simulated.</summary>
    public WarsOptions Options { get; }

    /// <summary>Gets the read latencies, from the coordinator's request until R replicas have responded.</summary>
    public DurationSummary ReadLatency { get; }

    /// <summary>Gets the write latencies, from the coordinator's request until W replicas have acknowledged.</summary>
    public DurationSummary WriteLatency { get; }

    /// <summary>Gets the number of trials.</summary>
    public int Trials => _visible.Length;

    /// <summary>
    /// Returns the fraction of trials in which a read that starts after a delay sees the write. O(log n).
    /// </summary>
    /// <param name="delay">t, the time from the write's acknowledgment to the read; not negative.</param>
    /// <returns>A fraction from 0 to 1, which never decreases as the delay grows.</returns>
    public double ConsistentAt(TimeSpan delay)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(delay, TimeSpan.Zero);
        return (double)Sorted.CountWhile(_visible.AsSpan(), delay, static (visible, delay) => visible <= delay) / _visible.Length;
    }

    /// <summary>
    /// Returns the t-visibility: how long after a write's acknowledgment a read sees it with a given probability. O(1).
    /// </summary>
    /// <param name="probability">The probability; greater than 0 and at most 1, such as 0.999.</param>
    /// <returns>
    /// The shortest delay at which <see cref="ConsistentAt"/> reaches that probability, which may be zero.
    /// </returns>
    public TimeSpan TimeToConsistency(double probability) => probability is > 0 and <= 1
        ? DurationSummary.OfSorted(_visible).Percentile(probability)
        : throw new ArgumentOutOfRangeException(nameof(probability), probability, "The probability must be above 0 and at most 1: 0.999 for 99.9%.");

    /// <summary>Summarizes the main results.</summary>
    public override string ToString() => FormattableString.Invariant(
        $"N={Options.Replicas} R={Options.ReadQuorum} W={Options.WriteQuorum}, {Trials:N0} trials: p99.9 of reads {ReadLatency.Percentile(0.999).TotalMilliseconds:0.###} ms and of writes {WriteLatency.Percentile(0.999).TotalMilliseconds:0.###} ms; {ConsistentAt(TimeSpan.Zero):0.0%} fresh immediately, 99.9% after {TimeToConsistency(0.999).TotalMilliseconds:0.###} ms");
}
