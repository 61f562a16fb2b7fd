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
            .Select(message => CutOf(message.Node, message.Receiver))
            .Distinct()
            .Select(cut => new ScheduledFault(cut, TimeSpan.Zero, length)),
    ];

    protected override IEnumerable<Trial> Trials() => InTurns([TryEach(NodeOutages()), LinkOutages()]);

    private static Fault CutOf(string from, string to) => Fault.PartitionOneWay([from], [to]);

    private IEnumerable<Trial> LinkOutages()
    {
        var cuts = CutsOf(Search.Targets, Scale.Longest).FindAll(Search.Runs.Allows);
        var stillInUse = new Dictionary<ScheduledFault, HashSet<Fault>>();
        foreach (var cut in cuts)
        {
            var trial = Search.Try([cut]);
            stillInUse[cut] = CutsThatWouldStrike(trial.Simulation.Trace);
            yield return trial;
        }

        // If one cut leaves the other link idle, the pair is equivalent to that cut alone.
        var pairs = cuts.Select((first, index) =>
            from second in cuts.Skip(index + 1)
            where stillInUse[first].Contains(second.Fault) && stillInUse[second].Contains(first.Fault)
            select new[] { first, second });
        foreach (var trial in TryEach(InTurns(pairs)))
            yield return trial;
    }

    private HashSet<Fault> CutsThatWouldStrike(Trace trace) =>
    [
        .. trace.Events.Where(happened => happened.Kind is TraceKind.Send && happened.At < Scale.Longest)
            .Select(sent => (sent.Node, sent.Message!.To))
            .Distinct()
            .Select(link => CutOf(link.Node, link.To)),
    ];

    private IEnumerable<ScheduledFault[]> NodeOutages()
    {
        var firstRequests = Search.Targets.Where(target => target.Number == 1);
        foreach (var errors in firstRequests.SelectMany(first => Search.Menu.PeriodsOfErrors(first, Scale.Longest)))
            yield return [errors];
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
