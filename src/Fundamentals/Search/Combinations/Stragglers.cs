namespace Fundamentals.Faults;

/// <summary>
/// Lands one user's very late request in the middle of a second user's work, just before a third user arrives. That's
/// how a release without an owner check lets two users into a lock.
/// </summary>
internal sealed class Stragglers(AimedSearch search)
{
    private const int MaxUsers = 3;
    private const int RequestsPerUser = 4;
    private const int GapsPerVisit = 3;

    // Almost as late as a message can be, so that leases have expired, but with time left for the second user's steps.
    private const double ShareOfLongestFault = 0.9;

    // The request and the third user come early in a gap, while the second user is still at work.
    private const int PartsOfGap = 8;

    private static readonly TimeSpan LongestPart = 100.Milliseconds;

    private UserActivity Activity => search.Starts.Activity;

    public IEnumerable<Trial> Trials()
    {
        if (!search.Options.Allows(FaultKind.Delay))
            return [];

        // If users start together, only the one that gets the lock goes on to release it, and that may be any of them.
        var busiest = search.Starts.Movable.OrderByDescending(visit => RequestsOf(visit).Count()).Take(MaxUsers);
        return
            from sender in busiest
            from request in RequestsOf(sender).TakeLast(RequestsPerUser).Reverse()
            let others = OthersAt(request.Receiver, sender)
            where others.Count == 2
            from trial in LandBetween(request, sender, holder: others[0], next: others[1])
            select trial;
    }

    private static List<TimeSpan> StepsOf(string user, string node, UserActivity activity) =>
        [.. activity.Steps.Where(step => step.User == user && step.Node == node).Select(step => step.At).Distinct()];

    private IEnumerable<Target> RequestsOf(Visit visit) => search.Targets
        .Where(target => target is { IsMessage: true, IsResponse: false, IsRepeat: false })
        .Where(request => Activity.UserBehind(request.Event) == visit.User)
        .Where(request => search.Baseline.Trace.Nodes.Contains(request.Receiver));

    private List<Visit> OthersAt(string node, Visit sender) => search.Starts.Movable
        .Where(other => other != sender && StepsOf(other.User, node, Activity) is not [])
        .Take(2)
        .ToList();

    private IEnumerable<Trial> LandBetween(Target request, Visit sender, Visit holder, Visit next)
    {
        // No user can start earlier, so the sender waits if the others come too long after its request.
        var node = request.Receiver;
        var age = search.Scale.Longest * ShareOfLongestFault;
        var usualArrivalOfNext = StepsOf(next.User, node, Activity)[0];
        var meeting = TimeScale.Max(request.At + age, TimeScale.Max(holder.Start, usualArrivalOfNext));
        var senderDelay = meeting - age - request.At;
        var holderDelay = meeting - holder.Start;
        var nextDelay = meeting + search.Scale.Outage - usualArrivalOfNext;
        var canAllWait = search.Starts.CanWait(sender, senderDelay)
            && search.Starts.CanWait(holder, holderDelay)
            && search.Starts.CanWait(next, nextDelay);
        if (!canAllWait)
            yield break;

        // This run shows when the holder acts, while the request and the next user are still out of its way.
        var apart = Try(search.Scale.Longest, nextDelay);
        yield return apart;
        var steps = StepsOf(holder.User, node, new UserActivity(apart.Simulation.Trace, targets: []));
        var usualArrival = ArrivalOf(request) + senderDelay;
        foreach (var (step, nextStep) in steps.Zip(steps.Skip(1)).Take(GapsPerVisit))
        {
            var part = TimeScale.Min((nextStep - step) / PartsOfGap, LongestPart);
            var delay = step + part - usualArrival;
            var nextArrival = step + (2 * part);
            if (delay > TimeSpan.Zero && delay <= search.Scale.Longest && nextArrival >= usualArrivalOfNext)
                yield return Try(delay, nextArrival - usualArrivalOfNext);
        }

        Trial Try(TimeSpan requestDelay, TimeSpan delayOfNext)
        {
            ScheduledFault[] lateStarts =
                [sender.StartLate(senderDelay), holder.StartLate(holderDelay), next.StartLate(delayOfNext)];
            var needed = lateStarts.Where(start => start.Length > TimeSpan.Zero);
            return search.Try([.. needed, request.Aim(FaultKind.Delay, requestDelay)]);
        }
    }

    private TimeSpan ArrivalOf(Target request) => search.Baseline.Trace.Events
        .FirstOrDefault(end => end.Kind is TraceKind.Deliver && end.Cause == request.Event.Id, request.Event).At;
}
