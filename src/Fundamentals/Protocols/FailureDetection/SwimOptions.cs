namespace Fundamentals.FailureDetection;

/// <summary>Settings for <see cref="SwimMember"/>.</summary>
public sealed record SwimOptions
{
    /// <summary>
    /// Gets the protocol period: the time between a member's probes. Keep it above twice <see cref="Timeout"/>, so that
    /// each probe ends before the next begins. Default: 1 s.
    /// </summary>
    public TimeSpan Period { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Gets how long a member waits for an ack, first to its ping and then again to its ping-reqs. Default: 300 ms.
    /// </summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromMilliseconds(300);

    /// <summary>Gets k, the number of members asked to probe a target that missed a ping. Default: 3.</summary>
    public int Helpers { get; init; } = 3;

    /// <summary>
    /// Gets how long a suspected member has to refute the suspicion before it is declared dead. Zero declares it dead
    /// immediately. Default: null, which uses <see cref="SuspicionTime"/> with a factor of 4.
    /// </summary>
    public TimeSpan? SuspicionTimeout { get; init; }

    /// <summary>
    /// Gets a value indicating whether a member refutes claims that it is suspected or dead. If false, a false positive
    /// is permanent. Default: true.
    /// </summary>
    public bool Refutes { get; init; } = true;

    /// <summary>
    /// Returns the suspicion timeout that HashiCorp's memberlist uses. It grows with the logarithm of the group's size,
    /// like the time that gossip takes to spread.
    /// </summary>
    /// <param name="members">The number of members; at least 1.</param>
    /// <param name="period">The protocol period.</param>
    /// <param name="factor">The timeout in periods for a group of up to 10; positive.</param>
    public static TimeSpan SuspicionTime(int members, TimeSpan period, double factor)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(members, 1);
        return factor * Math.Max(1, Math.Log10(members)) * period;
    }
}
