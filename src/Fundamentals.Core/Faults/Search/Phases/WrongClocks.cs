namespace Fundamentals.Faults;

/// <summary>Sets each clock that the design reads ahead or behind: first all along, and then with a jump.</summary>
internal sealed class WrongClocks(AimedSearch search) : Phase(search)
{
    public override string Name => "wrong clocks";

    protected override int Budget => 400;

    protected override IEnumerable<Trial> Trials()
    {
        var offsets = InTurns(Search.ClockReaders.Select(Offsets));
        var jumps = InTurns(Search.ClockReaders.Select(Jumps));
        return TryEach(offsets.Concat(jumps).Select(skew => new[] { skew }));
    }

    private IEnumerable<ScheduledFault> Offsets(string node) => TimeScale.LadderUpTo(Scale.MaxClockError)
        .Union([TimeScale.Min(Scale.Outage, Scale.MaxClockError)])
        .SelectMany(offset => Search.Menu.SkewBothWays(node, offset, TimeSpan.Zero));

    private IEnumerable<ScheduledFault> Jumps(string node)
    {
        var previous = TimeSpan.Zero;
        var previousInSeries = new Dictionary<Series, TimeSpan>();
        foreach (var step in Search.Targets.Where(target => !target.IsMessage && target.Node == node))
        {
            foreach (var jump in Search.Menu.SkewBothWays(node, Scale.MaxClockError, step.At))
                yield return jump;

            // A clock that goes back by exactly this much repeats a reading, and so an ID that is made from it.
            var gap = step.At - previousInSeries.GetValueOrDefault(step.Series, previous);
            if (gap > TimeSpan.Zero && gap < Scale.MaxClockError)
                yield return Search.Menu.Skew(node, -gap, step.At);
            previous = step.At;
            previousInSeries[step.Series] = step.At;
        }
    }
}
