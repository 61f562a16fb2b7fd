namespace Fundamentals.Faults;

/// <summary>Follows each lost message with each loss and each brief crash that can come after it.</summary>
internal sealed class EverydayPairs(AimedSearch search) : Phase(search)
{
    private const int MaxLosses = 60;

    public override string Name => "everyday pairs";

    protected override int Budget => 800;

    protected override IEnumerable<Trial> Trials()
    {
        var messages = Search.Targets.Where(target => target.IsMessage && Search.Runs.Allows(FaultKind.Loss));
        return TryEach(InTurns(AtMost(MaxLosses, messages).Select(PairsFor)));
    }

    private IEnumerable<ScheduledFault[]> PairsFor(Target lost)
    {
        var loss = lost.Aim(FaultKind.Loss);
        foreach (var target in Search.TargetsAfter(loss, lost.At))
        {
            // An earlier message has its own turn as the first of a pair.
            if (target.IsMessage && target.Event.Id <= lost.Event.Id)
                continue;
            if (target.IsMessage)
                yield return [loss, target.Aim(FaultKind.Loss)];
            if (Search.Menu.HasWork(target.Node))
                yield return [loss, BriefCrashAt(target)];
        }
    }

    // A crash before a step finds the node as its previous step left it, so crashing after each step covers that too.
    private ScheduledFault BriefCrashAt(Target target) =>
        target.IsMessage ? target.Aim(FaultKind.Crash, Scale.Brief) : FaultMenu.CrashAfter(target, Scale.Brief);
}
