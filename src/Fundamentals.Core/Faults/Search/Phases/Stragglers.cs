namespace Fundamentals.Faults;

/// <summary>
/// Lets a request arrive after its sender has given up on it, has restarted and forgotten it, or has lost its lease.
/// </summary>
internal sealed class Stragglers(AimedSearch search) : Phase(search)
{
    private const int MaxRequests = 20;
    private const int RequestsPerSeries = 2;
    private const int Successors = 3;

    private static readonly int[] UsualAttempts = [1, 2, 3, 4, 6];

    public override string Name => "other combinations";

    protected override int Budget => 120;

    protected override IEnumerable<Trial> Trials()
    {
        if (!Search.Runs.Allows(FaultKind.Delay))
            return [];
        var requests = AtMost(MaxRequests, Search.Targets.Where(target =>
            target is { IsMessage: true, IsResponse: false, Number: <= RequestsPerSeries }));
        var lastVisit = Search.Starts.Movable.TakeLast(1);
        return TryEach(lastVisit.SelectMany(LateIntoVisit))
            .Concat(InTurns(requests.Select(LateAttempts).Concat(requests.Select(LateAcrossRestart))));
    }

    // A request and its retries are all late, so that whatever the sender tries next overtakes them.
    private IEnumerable<Trial> LateAttempts(Target request)
    {
        var isFirstCall = request is { Number: 1, Event.Message.Request: > 0 };
        foreach (var count in isFirstCall ? UsualAttempts : [1])
        {
            var attempts = Enumerable.Range(request.Number, count).Select(number => request with { Number = number });
            var trial = Search.Try(attempts.Select(attempt => attempt.Aim(FaultKind.Delay, Scale.Longest)));
            yield return trial;
            var hasGivenUp = trial.Simulation.Trace.Strikes.Count < count;
            if (hasGivenUp)
                yield break;
        }
    }

    // A user comes after every lease has expired, and an old request arrives just after one of that user's own.
    private IEnumerable<ScheduledFault[]> LateIntoVisit(Visit visit)
    {
        var wait = TimeScale.Min(Search.Starts.LatestDelayOf(visit), Scale.Longest - visit.End);
        if (wait <= TimeSpan.Zero)
            return [];
        var start = visit.StartLate(wait);
        var requests = TargetFinder.Find(Search.Try([start]).Simulation, TimeSpan.Zero, visit.End + wait)
            .FindAll(target => target is { IsMessage: true, IsResponse: false, IsRepeat: false });
        var isLate = requests.ToLookup(request => request.At >= visit.Start + wait);
        return AtMost(MaxRequests,
            from old in isLate[false]
            from next in isLate[true].Where(next => next.Receiver == old.Receiver).Take(Successors)
            select new[] { start, old.Aim(FaultKind.Delay, next.At - old.At + TimeScale.Margin) });
    }

    // The sender restarts, and its old request arrives between two of its next ones.
    private IEnumerable<Trial> LateAcrossRestart(Target request)
    {
        if (!Search.Menu.HasWork(request.Node) || !Search.Runs.Allows(FaultKind.Crash))
            return [];
        var restart = FaultMenu.CrashAfter(request, Scale.Brief);
        var delays = LateBy(Scale.Outage).Simulation.Trace.Events
            .Where(next => next.Kind is TraceKind.Send && next.At > request.At && next.Message!.To == request.Receiver)
            .Where(next => next.Node == request.Node)
            .Select(next => next.At - request.At + 1.Milliseconds)
            .Where(delay => delay < Scale.Longest)
            .Take(Successors)
            .ToList();
        return delays.Select(LateBy);

        Trial LateBy(TimeSpan delay) => Search.Try([request.Aim(FaultKind.Delay, delay), restart]);
    }
}
