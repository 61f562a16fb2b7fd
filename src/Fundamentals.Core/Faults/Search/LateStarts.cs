namespace Fundamentals.Faults;

/// <summary>Starts users just so much later that their steps meet those of other users and jobs.</summary>
internal sealed class LateStarts(AimedSearch search)
{
    public const int MaxUsers = 8;

    // Shorter than a message's usual latency, so that a step can land between two others.
    private static readonly TimeSpan Margin = 0.5.Milliseconds;

    private readonly UserActivity _activity = new(search.Baseline.Trace, search.Targets);
    private readonly Dictionary<string, StartLimit> _limits = [];

    /// <summary>Gets the visits of the users who may start later.</summary>
    public IEnumerable<Visit> Movable => _activity.Visits
        .Where(visit => search.Runs.Allows(FaultKind.LateStart) && search.Baseline.MayStartLate(visit.User));

    public List<string> DeliberateOrders => [.. _limits.Values.Select(limit => limit.DeliberateOrder).OfType<string>()];

    public IEnumerable<Trial> MeetUsers(Visit visit) =>
        TryEach(visit, DelaysToMeet(visit, step => step.User is not null && step.User != visit.User));

    public IEnumerable<Trial> MeetJobs(Visit visit)
    {
        // An expiry that a node reads from its clock is no step, so the usual lengths stand in for it.
        var expiries = search.Baseline.Nodes.Exists(node => node.HasReadClock) ? search.Scale.Lengths : [];
        return TryEach(visit, expiries.Concat(DelaysToMeet(visit, step => step.User is null)));
    }

    // Only steps at the same node can affect each other, so each lands just before and just after the other one.
    private IEnumerable<TimeSpan> DelaysToMeet(Visit visit, Func<OwnedStep, bool> isOther) =>
        from other in _activity.Steps.Where(isOther)
        join own in _activity.Steps.Where(step => step.User == visit.User) on other.Node equals own.Node
        from margin in new[] { -Margin, Margin }
        select other.At - own.At + margin;

    private IEnumerable<Trial> TryEach(Visit visit, IEnumerable<TimeSpan> delays)
    {
        if (!_limits.ContainsKey(visit.User))
            _limits[visit.User] = new StartLimit(search, _activity.Visits, visit);
        var limit = _limits[visit.User];
        return delays.Where(delay => delay > TimeSpan.Zero && delay <= limit.ForHarms).Distinct()
            .Select(delay => Try(visit, delay, judgesGoals: delay <= limit.ForGoals));
    }

    private Trial Try(Visit visit, TimeSpan delay, bool judgesGoals)
    {
        var start = new ScheduledFault(Fault.StartLate(visit.User, delay), TimeSpan.Zero);
        if (!judgesGoals)
        {
            var probe = search.Probe(start);
            return probe.IsHarmed ? search.Try([start]) : probe;
        }

        var trial = search.Try([start]);
        search.Firsts.AddIfNew(trial, visit.Start + delay);
        return trial;
    }
}
