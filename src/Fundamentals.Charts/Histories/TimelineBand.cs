using Fundamentals.Simulator;

namespace Fundamentals.Charts;

/// <summary>A shaded time range in an <see cref="OperationTimeline"/>, such as a partition.</summary>
/// <param name="From">The start, since the history started.</param>
/// <param name="To">
/// The end, or <see cref="TimeSpan.MaxValue"/> if it never ends. Must not be before <paramref name="From"/>.
/// </param>
/// <param name="Label">The band's label.</param>
public sealed record TimelineBand(TimeSpan From, TimeSpan To, string Label)
{
    /// <summary>Gets the fill color, in a format that plotly accepts.</summary>
    internal string Fill { get; init; } = Palette.Grid;

    /// <summary>Creates a band for each fault in a run, in start order, colored as in a space-time diagram.</summary>
    /// <param name="trace">The run's trace. If it is filtered, all of the run's faults are still included.</param>
    /// <param name="start">
    /// The simulation time at which the history's recorder was created. Faults that ended earlier are omitted. Default:
    /// 0.
    /// </param>
    /// <exception cref="ArgumentException">The trace is off or empty.</exception>
    public static IReadOnlyList<TimelineBand> Of(Trace trace, TimeSpan start = default)
    {
        ArgumentNullException.ThrowIfNull(trace);
        Traceable.Require(trace.Whole);
        return
        [
            .. FaultSpan.Of(trace.Whole.Events, start, TimeSpan.MaxValue).Where(fault => fault.End is not { } end || end > start).Select(fault =>
                new TimelineBand(fault.From - start, fault.End is { } end ? end - start : TimeSpan.MaxValue, fault.Fault.ToString()) { Fill = FaultSpan.FillOf(fault.Fault.Kind) }),
        ];
    }
}
