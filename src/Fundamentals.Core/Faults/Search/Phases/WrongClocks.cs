namespace Fundamentals.Faults;

/// <summary>Sets each clock that the design reads ahead or behind: first all along, and then with a jump.</summary>
internal sealed class WrongClocks(AimedSearch search) : Phase(search)
{
    public override string Name => "wrong clocks";

    protected override int Budget => 400;

    private TimeSpan MaxOffset => Search.Baseline.MaxClockError ?? TimeScale.Max(Scale.Longest, Scale.Horizon);

    protected override IEnumerable<Trial> Trials()
    {
        if (!Search.Runs.Allows(FaultKind.Skew) || MaxOffset == TimeSpan.Zero)
            return [];
        var nodes = Search.Baseline.Trace.Nodes.Where(Search.Runs.Coverage.HasReadClock).ToList();

        // A wrong clock may change nothing until another fault makes its node take over.
        foreach (var skew in nodes.SelectMany(node => BothWays(node, MaxOffset, TimeSpan.Zero)))
            Search.Firsts.All.Add(new FirstFault(skew, TimeSpan.Zero));
        return InTurns(nodes.Select(Offsets)).Concat(InTurns(nodes.Select(Jumps))).Select(skew => Search.Try([skew]));
    }

    private IEnumerable<ScheduledFault> Offsets(string node) => TimeScale.LadderUpTo(MaxOffset)
        .Union([TimeScale.Min(Scale.Outage, MaxOffset)])
        .SelectMany(offset => BothWays(node, offset, TimeSpan.Zero));

    private IEnumerable<ScheduledFault> Jumps(string node)
    {
        var previous = TimeSpan.Zero;
        var previousInSeries = new Dictionary<Series, TimeSpan>();
        foreach (var step in Search.Targets.Where(target => !target.IsMessage && target.Node == node))
        {
            foreach (var jump in BothWays(node, MaxOffset, step.At))
                yield return jump;

            // A clock that goes back by exactly this much repeats a reading, and so an ID that is made from it.
            var gap = step.At - previousInSeries.GetValueOrDefault(step.Series, previous);
            if (gap > TimeSpan.Zero && gap < MaxOffset)
                yield return Skew(node, -gap, step.At);
            previous = step.At;
            previousInSeries[step.Series] = step.At;
        }
    }

    private ScheduledFault[] BothWays(string node, TimeSpan offset, TimeSpan at) =>
        [Skew(node, -offset, at), Skew(node, offset, at)];

    // The clock is corrected in the end, because no design has to meet its goals during a fault.
    private ScheduledFault Skew(string node, TimeSpan offset, TimeSpan at) =>
        new(Fault.Skew(node, offset), at, For: TimeScale.Max(Scale.Horizon - at, Scale.Outage));
}
