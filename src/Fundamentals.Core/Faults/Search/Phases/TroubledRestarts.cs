namespace Fundamentals.Faults;

/// <summary>Crashes a node, and loses one of the first messages that it sends after its restart.</summary>
internal sealed class TroubledRestarts(AimedSearch search) : Phase(search)
{
    private const int MaxCrashes = 25;
    private const int MessagesPerRestart = 3;

    public override string Name => "other combinations";

    protected override int Budget => MaxCrashes * MessagesPerRestart;

    protected override IEnumerable<Trial> Trials()
    {
        var crashes = Search.Firsts.All.Where(first => first.Kind is FaultKind.Crash)
            .Where(crash => Search.Menu.HasWork(crash.Scheduled.Fault.Nodes[0]));
        return TryEach(InTurns(AtMost(MaxCrashes, crashes).Select(PairsFor)));
    }

    private IEnumerable<ScheduledFault[]> PairsFor(FirstFault crash) =>
        Search.TargetsAfter(crash.Scheduled, since: crash.At + crash.Scheduled.Length)
            .Where(target => target.IsMessage && target.Node == crash.Scheduled.Fault.Nodes[0])
            .Take(MessagesPerRestart)
            .Select(message => new[] { crash.Scheduled, message.Aim(FaultKind.Loss) });
}
