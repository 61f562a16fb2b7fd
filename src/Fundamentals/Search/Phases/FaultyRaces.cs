namespace Fundamentals.Faults;

/// <summary>
/// Adds one fault to a late start, where it overlaps another user or a job. With equal latencies, no request can
/// overtake another, as a whole write does when it slips between a cache miss's read and its fill.
/// <see cref="Stragglers"/> moves two users.
/// </summary>
internal sealed class FaultyRaces(AimedSearch search) : Phase(search)
{
    private const int RunsForPairs = 160;
    private const int RunsForStragglers = 50;

    // A message gets this many faults with its closest start before it gets the first one with its next closest.
    private const int FaultsPerTurn = 4;

    public override string Name => "other combinations";

    protected override int Budget => RunsForPairs + RunsForStragglers;

    // Only a design whose users overlap spends this, and there a race is the likeliest bug.
    protected override int Shares => 3;

    protected override IEnumerable<Trial> Trials()
    {
        var pairs = Pairs().Where(pair => pair.All(Search.Options.Allows));
        var chosen = pairs.Take((int)(RunsForPairs * Search.Effort));
        return TryEach(chosen).Concat(new Stragglers(Search).Trials());
    }

    private IEnumerable<ScheduledFault[]> Pairs() =>
        from alike in Search.Starts.Overlaps.GroupBy(overlap => (overlap.Actor, overlap.Rival, overlap.Message.Series))
        from turn in alike.OrderBy(overlap => overlap.Lead).Index()
        let overlap = turn.Item
        from fault in FaultsFor(overlap).Index()
        orderby (turn.Index * FaultsPerTurn) + fault.Index, overlap.Lead
        select new[] { overlap.Start, fault.Item };

    // The shortest delay that lets the rival overtake is the likeliest to fit into the call's timeout.
    private IEnumerable<ScheduledFault> FaultsFor(Overlap overlap)
    {
        var delays = overlap.Delays.Select(delay => overlap.Message.Aim(FaultKind.Delay, delay));
        var others = Search.Menu.For(overlap.Message, OverlapFinder.WindowOf(Search))
            .Distinct()
            .OrderBy(scheduled => scheduled.Fault.Kind is FaultKind.Error);
        return delays.Concat(others);
    }
}
