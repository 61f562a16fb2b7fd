using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Charts;

/// <summary>A fault with its time, as far as it lies in the picture.</summary>
internal sealed record FaultSpan(Fault Fault, TimeSpan From, TimeSpan To, TimeSpan Begin, TimeSpan? End)
{
    /// <summary>Finds the faults that last during some part of a span of time.</summary>
    public static IReadOnlyList<FaultSpan> Of(IEnumerable<TraceEvent> events, TimeSpan from, TimeSpan to)
    {
        var changes = events.Where(happened => happened.Detail is FaultChange).Select(happened => (happened.At, Change: (FaultChange)happened.Detail!)).ToList();
        var ends = changes.Where(change => !change.Change.Begins).ToDictionary(change => change.Change.Number, change => change.At);
        return
        [
            .. changes
                .Where(change => change.Change.Begins)
                .Select(change => (change.Change.Fault, Begin: change.At, End: ends.TryGetValue(change.Change.Number, out var end) ? end : (TimeSpan?)null))
                .Where(fault => fault.Begin <= to && (fault.End ?? to) >= from)
                .Select(fault => new FaultSpan(fault.Fault, Max(fault.Begin, from), Min(fault.End ?? to, to), fault.Begin, fault.End)),
        ];
    }

    /// <summary>Takes the faults of a schedule up to a moment.</summary>
    public static IReadOnlyList<FaultSpan> Of(FaultSchedule schedule, TimeSpan to) =>
        [.. schedule.Faults.Where(fault => fault.At <= to).Select(fault => new FaultSpan(fault.Fault, fault.At, Min(fault.At + fault.For ?? to, to), fault.At, fault.At + fault.For))];

    /// <summary>Gets the red with which a chart shades a fault. A crash is darker, and overlapping faults add up.</summary>
    public static string FillOf(FaultKind kind) => Palette.Translucent(Palette.Harm, kind == FaultKind.Crash ? 0.25 : 0.1);

    public TraceEvent BeginIn(Trace whole) => whole.Events.First(happened =>
        happened.At == Begin && happened.Detail is FaultChange { Begins: true } change && change.Fault == Fault);

    private static TimeSpan Max(TimeSpan one, TimeSpan other) => one > other ? one : other;

    private static TimeSpan Min(TimeSpan one, TimeSpan other) => one < other ? one : other;
}
