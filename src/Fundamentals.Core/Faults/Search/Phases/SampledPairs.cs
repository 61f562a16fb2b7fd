namespace Fundamentals.Faults;

/// <summary>Follows a fault or a late start with a second fault of any kind.</summary>
internal sealed class SampledPairs(AimedSearch search) : Phase(search)
{
    private const int PairsPerFirst = 5;
    private const int MinPairs = 120;
    private const int SharedWithEverydayPairs = 450;

    // What happens only after a fault is the retry and recovery code, so second faults mostly go there.
    private const int PreferenceForRecovery = 4;

    public override string Name => "other combinations";

    protected override int Budget =>
        Math.Max(MinPairs, SharedWithEverydayPairs - Search.Phases.OfType<EverydayPairs>().Single().RunCount);

    protected override IEnumerable<Trial> Trials()
    {
        IsSample = true;
        var kinds = Search.Firsts.All.OrderBy(_ => Search.Random.NextDouble()).GroupBy(first => first.Kind);
        var firsts = InTurns(kinds).Take(MaxRuns / PairsPerFirst).OrderBy(first => first.Scheduled.Length);
        return TryEach(InTurns(firsts.Select(PairsFor)));
    }

    private IEnumerable<ScheduledFault[]> PairsFor(FirstFault first)
    {
        var targets = Search.TargetsAfter(first.Scheduled, first.At).OrderBy(DrawRank);
        foreach (var second in InTurns(targets.Select(ShuffledFaultsFor)))
        {
            if (!StrikeTheSameMessage(first.Scheduled.Fault, second.Fault))
                yield return [first.Scheduled, second];
        }
    }

    private double DrawRank(Target target) =>
        Search.Random.NextDouble() * (Search.IsRecovery(target) ? 1 : PreferenceForRecovery);

    // An iterator, so that the many targets that never get a turn cost nothing.
    private IEnumerable<ScheduledFault> ShuffledFaultsFor(Target target)
    {
        foreach (var fault in Search.Menu.For(target, Scale.Lengths).OrderBy(_ => Search.Random.NextDouble()))
            yield return fault;
    }

    private static bool StrikeTheSameMessage(Fault one, Fault other) => one.Aim is not null
        && one.Aim == other.Aim && one.Nodes[0] == other.Nodes[0] && one.Others[0] == other.Others[0];
}
