namespace Fundamentals.Faults;

/// <summary>
/// Lets one node fall behind. It's held up until its successor crashes (<see cref="Takeovers"/>), or its calls are all
/// slow (<see cref="DelayStack"/>), or it misses a message, and then the nodes that know better fail.
/// Or work goes around it, and its caller then forgets that (<see cref="Detours"/>). In each, the faults are far
/// apart, so pairs that follow the retries miss them.
/// </summary>
internal sealed class LaggingNodes(AimedSearch search) : Phase(search)
{
    private const int MaxMessages = 30;
    private const int NextRequests = 2;

    private static readonly double[] RestartsAtShareOfCut = [0.4, 0.6, 0.8];

    public override string Name => "other combinations";

    protected override int Budget => 240;

    private Trace Calm => Search.Baseline.Trace;

    protected override IEnumerable<Trial> Trials() => InTurns(
        [new Takeovers(Search).Trials(), DelayStack.TryAll(Search), MissedMessages(), TryEach(Search.Detours.Pairs)]);

    private IEnumerable<Trial> MissedMessages()
    {
        var updates = Search.Targets.Where(target => target.IsMessage && Calm.Nodes.Contains(target.Receiver));
        var schedules = AtMost(MaxMessages, updates)
            .Select(missed => OthersFail(missed).Concat(OthersForget(missed)).Concat(SenderForgets(missed)));
        return TryEach(InTurns(schedules));
    }

    // A node misses a message, and the other nodes in use are down when a client's next request comes.
    private IEnumerable<ScheduledFault[]> OthersFail(Target missed)
    {
        if (missed.IsResponse || !Search.Options.Allows(FaultKind.Loss))
            yield break;
        var loss = missed.Aim(FaultKind.Loss);
        var targets = Search.TargetsAfter(loss, since: TimeSpan.Zero);
        var requestTimes = targets.Where(target => target.At > missed.At && !Calm.Nodes.Contains(target.Node))
            .Select(request => request.At).Distinct().Take(NextRequests);
        foreach (var at in requestTimes)
        {
            // Services without a disk stay up, because they have to pass the request on.
            var others = targets.Where(target => !target.IsMessage && target.At < at).Select(step => step.Node)
                .Except([missed.Receiver, .. Calm.Forgetful]).ToList();
            if (others.Count > 0)
                yield return [loss, .. others.Select(node => new ScheduledFault(Fault.Crash(node), at, Scale.Longest))];
        }
    }

    // A link stays cut while the other services restart, and so forget what they have seen.
    private IEnumerable<ScheduledFault[]> OthersForget(Target missed)
    {
        var restarts = (
            from share in RestartsAtShareOfCut
            from node in Calm.Forgetful.Except([missed.Node, missed.Receiver])
            select new ScheduledFault(Fault.Crash(node), missed.At + (Scale.Outage * share), Scale.Brief)).ToList();
        if (restarts.Count > 0)
            yield return [new(Fault.Partition([missed.Node], [missed.Receiver]), missed.At, Scale.Outage), .. restarts];
    }

    // A follower restarts just as its leader goes down, so it can't catch up before it has to take over.
    private IEnumerable<ScheduledFault[]> SenderForgets(Target missed)
    {
        if (missed.IsResponse || !Calm.Forgetful.Contains(missed.Node))
            yield break;
        var outage = new ScheduledFault(Fault.Crash(missed.Receiver), missed.At, Scale.Outage);
        yield return [FaultMenu.CrashAfter(missed, Scale.Brief), outage];
    }
}
