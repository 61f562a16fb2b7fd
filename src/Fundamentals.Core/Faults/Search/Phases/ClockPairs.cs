namespace Fundamentals.Faults;

/// <summary>Adds a wrong clock to other faults, as it may not matter until a node restarts or takes over.</summary>
internal sealed class ClockPairs(AimedSearch search) : Phase(search)
{
    private const int FirstsPerKind = 12;

    public override string Name => "other combinations";

    protected override int Budget => 160;

    protected override IEnumerable<Trial> Trials()
    {
        var readers = Search.ClockReaders;
        var kinds = Search.Firsts.All
            .Where(first => first.Kind is FaultKind.Crash or FaultKind.Loss or FaultKind.Isolate or FaultKind.LateStart)
            .GroupBy(first => (first.Kind, IsLong: first.Scheduled.For > Scale.Brief))
            .Select(firsts => AtMost(FirstsPerKind, firsts));
        return TryEach(
            from first in InTurns(kinds)
            from node in readers
            from skew in SkewsFor(first, node, isOnlyClock: readers.Count == 1)
            select new[] { first.Scheduled, skew });
    }

    private ScheduledFault[] SkewsFor(FirstFault first, string node, bool isOnlyClock)
    {
        var restarts = first.Kind is FaultKind.Crash && first.Node == node;
        if (restarts && (isOnlyClock || first.Scheduled.Length <= Scale.Brief))
            return Search.Menu.SkewBothWays(node, Scale.MaxClockError, at: first.At + 1.Milliseconds);

        // Once replicas have settled into their own rhythms, a jump can come between their steps.
        if (first.Kind is FaultKind.LateStart && first.Node == node)
            return Search.Menu.SkewBothWays(node, Scale.MaxClockError, at: Scale.Outage);

        // A clock that is wrong all along still agrees with itself.
        return isOnlyClock ? [] : Search.Menu.SkewBothWays(node, Scale.MaxClockError, at: TimeSpan.Zero);
    }
}
