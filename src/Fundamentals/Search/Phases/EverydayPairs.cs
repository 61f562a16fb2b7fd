namespace Fundamentals.Faults;

/// <summary>Follows each lost message with each loss and each brief crash that can come after it.</summary>
internal sealed class EverydayPairs(AimedSearch search) : Phase(search)
{
    private const int MaxLosses = 60;

    private bool _isLarge;

    public override string Name => "everyday pairs";

    // Most of the budget is for completeness, which a large model can't reach anyway.
    protected override int Budget => _isLarge ? 300 : 700;

    protected override IEnumerable<Trial> Trials()
    {
        if (!Search.Options.Allows(FaultKind.Loss))
            return [];
        var losses = AtMost(MaxLosses, MessagesWorthLosing());
        _isLarge = IsSample;
        return TryEach(InTurns(losses.Select(PairsFor)));
    }

    // Losing the repeat of a poll is like losing the first one, unless it led to a new order of events.
    private IEnumerable<Target> MessagesWorthLosing()
    {
        var distinctFaults = Search.Firsts.All.Select(first => first.Scheduled).ToHashSet();
        return Search.Targets.Where(target => target.IsMessage)
            .Where(message => !message.IsRepeat || distinctFaults.Contains(message.Aim(FaultKind.Loss)));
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
