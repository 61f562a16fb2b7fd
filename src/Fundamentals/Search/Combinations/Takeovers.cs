namespace Fundamentals.Faults;

/// <summary>
/// Holds a node up until another one takes over, and crashes that successor during its first piece of work. The first
/// node comes back just then, and may undo the successor's claim, which would have brought the work back.
/// </summary>
internal sealed class Takeovers(AimedSearch search)
{
    private const int MaxRequests = 8;
    private const int MessagesOfSuccessor = 3;

    private readonly Dictionary<Series, int> _usualCounts = search.Messages
        .CountBy(message => message.Series)
        .ToDictionary();

    // A longer run has more polls, but they're no new work.
    private readonly HashSet<Series> _polls =
        [.. search.Targets.Where(target => target.IsRepeat).Select(poll => poll.Series)];

    private TimeScale Scale => search.Scale;

    public IEnumerable<Trial> Trials()
    {
        List<IEnumerable<ScheduledFault[]>> lessLikely = [];
        foreach (var (request, holdup) in Holdups())
        {
            var heldUp = search.Try([holdup]);
            yield return heldUp;
            var work = WorkTakenOver(request, heldUp.Simulation);
            foreach (var message in work)
                yield return search.Try([EndAt(message, holdup, request), CrashBefore(message, Scale.Brief)]);
            lessLikely.Add(OtherOrders(holdup, request, work));
        }

        foreach (var pair in Phase.InTurns(lessLikely))
            yield return search.Try(pair);
    }

    private static ScheduledFault CrashBefore(Target message, TimeSpan downtime) =>
        message.Aim(FaultKind.Crash, downtime);

    private static ScheduledFault EndAt(Target message, ScheduledFault holdup, Target request) =>
        holdup.WithLength(TimeScale.Min(message.At - request.At + TimeScale.Margin, holdup.Length));

    private IEnumerable<(Target Request, ScheduledFault Holdup)> Holdups()
    {
        var workers = search.Baseline.Trace.Nodes.Where(search.Menu.HasWork).ToList();
        if (workers.Count < 2 || !search.Options.Allows(FaultKind.Crash))
            return [];
        var requests = search.Targets
            .Where(target => target is { IsMessage: true, IsResponse: false } && workers.Contains(target.Node))
            .DistinctBy(request => request.Series)
            .OrderBy(request => _polls.Contains(request.Series))
            .Take((int)(MaxRequests * search.Effort));
        return
            from request in requests
            from holdup in HoldupsBefore(request).Index()
            where search.Options.Allows(holdup.Item)
            orderby _polls.Contains(request.Series), holdup.Index
            select (request, holdup.Item);
    }

    private ScheduledFault[] HoldupsBefore(Target request) =>
    [
        new(Fault.Pause(request.Node), request.At, Scale.Longest),
        request.Aim(FaultKind.Delay, Scale.Longest),
        CrashBefore(request, Scale.Longest),
    ];

    // Messages to the node that is held up are only retries.
    private List<Target> WorkTakenOver(Target request, Simulation heldUp) =>
    [
        .. TargetFinder.Find(heldUp, request.At, request.At + Scale.Longest)
            .Where(target => target is { IsMessage: true, IsResponse: false } && IsExtra(target))
            .Where(message => message.Node != request.Node && message.Receiver != request.Node)
            .Where(message => search.Menu.HasWork(message.Node))
            .DistinctBy(message => message.Series)
            .Take(MessagesOfSuccessor),
    ];

    private bool IsExtra(Target message) =>
        !_polls.Contains(message.Series) && message.Number > _usualCounts.GetValueOrDefault(message.Series);

    // The first node comes back while its successor is still at work, or only long after the crash.
    private IEnumerable<ScheduledFault[]> OtherOrders(ScheduledFault holdup, Target request, List<Target> work)
    {
        foreach (var message in work)
        {
            if (message.At > work[0].At)
                yield return [EndAt(work[0], holdup, request), CrashBefore(message, Scale.Brief)];
            yield return [holdup, CrashBefore(message, Scale.Outage)];
        }
    }
}
