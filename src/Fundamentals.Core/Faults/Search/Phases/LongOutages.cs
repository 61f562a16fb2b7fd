namespace Fundamentals.Faults;

/// <summary>Takes away a node, a link or two links for longer than any series of retries lasts.</summary>
internal sealed class LongOutages(AimedSearch search) : Phase(search)
{
    // Later steps of a series are mostly heartbeats, and a long run is expensive.
    private const int StepsPerSeries = 2;

    public override string Name => "other combinations";

    protected override int Budget => 150;

    /// <summary>Cuts each link that carries one of the targets, in one direction.</summary>
    public static List<ScheduledFault> CutsOf(IEnumerable<Target> targets, TimeSpan length) =>
    [
        .. targets.Where(target => target.IsMessage)
            .Select(message => Fault.PartitionOneWay([message.Node], [message.Receiver]))
            .Distinct()
            .Select(cut => new ScheduledFault(cut, TimeSpan.Zero, length)),
    ];

    protected override IEnumerable<Trial> Trials()
    {
        var cuts = CutsOf(Search.Targets, Scale.Longest);
        var singleCuts = cuts.Select(cut => new[] { cut });
        var doubleCuts = cuts.Select((first, index) => cuts.Skip(index + 1).Select(second => new[] { first, second }));
        return TryEach(InTurns([NodeOutages(), singleCuts.Concat(InTurns(doubleCuts))]));
    }

    private IEnumerable<ScheduledFault[]> NodeOutages()
    {
        foreach (var step in Search.Targets)
        {
            if (step.Event.Kind is not TraceKind.Deliver || step.Number > StepsPerSeries)
                continue;
            yield return [new(Fault.Crash(step.Node), step.At, Scale.Longest)];
            if (Search.Menu.HasWork(step.Node))
                yield return [new(Fault.Isolate(step.Node), step.At, Scale.Longest)];
        }
    }
}
