namespace Fundamentals.Faults;

/// <summary>How long a search's faults last, judging by the length of the scenario's run without faults.</summary>
internal sealed class TimeScale
{
    /// <summary>Shorter than a message's usual latency, so that a step can land between two others.</summary>
    public static readonly TimeSpan Margin = 0.5.Milliseconds;

    private const int TimeoutsPerOutage = 3;

    // A wrong clock or a second fault has no run to take its size from, so it climbs a ladder instead.
    private static readonly TimeSpan[] Ladder =
        [20.Milliseconds, 100.Milliseconds, 500.Milliseconds, 2.Seconds, 10.Seconds, 1.Minutes, 10.Minutes, 1.Hours];

    public TimeScale(Simulation calm)
    {
        var shortestOutage = calm.StoppedOnTime ? 2.Milliseconds : TimeoutsPerOutage * calm.Options.CallTimeout;
        var usualOutage = Max(calm.Now / 2, shortestOutage);
        CalmLength = calm.Now;
        RunLength = calm.StoppedOnTime ? calm.Now : null;
        Horizon = 2 * usualOutage;

        // Only a run that ends on time can be lengthened, so that a fault may outlast it.
        Longest = calm.Assumptions.LongestFault ?? Max(usualOutage, (2 * RunLength) ?? TimeSpan.Zero);
        Outage = Min(usualOutage, Longest);
        Lengths = LadderUpTo(Outage);
        MaxClockError = calm.Assumptions.MaxClockError ?? Max(Longest, 2 * Horizon);
    }

    public TimeSpan CalmLength { get; }

    /// <summary>Gets the time at which the scenario ends, or null if it ends when its work is done.</summary>
    public TimeSpan? RunLength { get; }

    /// <summary>Gets the run's start, middle and end, because an idle design can change with age.</summary>
    public TimeSpan[] Milestones => [TimeSpan.Zero, CalmLength / 2, CalmLength];

    /// <summary>Gets how long after one fault the next one may strike.</summary>
    public TimeSpan Horizon { get; }

    /// <summary>Gets the length of a quick restart.</summary>
    public TimeSpan Brief => Lengths[0];

    /// <summary>Gets a length that outlasts a few timeouts.</summary>
    public TimeSpan Outage { get; }

    /// <summary>Gets a length that should outlast every timeout, lease and series of retries.</summary>
    public TimeSpan Longest { get; }

    /// <summary>Gets the lengths from <see cref="Brief"/> to <see cref="Outage"/>.</summary>
    public TimeSpan[] Lengths { get; }

    public TimeSpan MaxClockError { get; }

    public static TimeSpan[] LadderUpTo(TimeSpan top) => [.. Ladder.Where(rung => rung < top), top];

    public static TimeSpan Max(TimeSpan one, TimeSpan other) => one > other ? one : other;

    public static TimeSpan Min(TimeSpan one, TimeSpan other) => one < other ? one : other;
}
