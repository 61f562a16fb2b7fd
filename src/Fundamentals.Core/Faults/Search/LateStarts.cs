namespace Fundamentals.Faults;

/// <summary>Works out how much later a user must start for its steps to meet those of other users and jobs.</summary>
internal sealed class LateStarts(AimedSearch search)
{
    // Shorter than a message's usual latency, so that a step can land between two others.
    private static readonly TimeSpan Margin = 0.5.Milliseconds;

    private readonly Dictionary<string, TimeSpan> _maxDelays = [];

    /// <summary>Gets the users that may start later.</summary>
    public IEnumerable<string> Users => Visits.Select(visit => visit.User)
        .Where(user => search.Runs.Allows(FaultKind.LateStart) && search.Baseline.MayStartLate(user));

    /// <summary>Gets the orders that turned out to be deliberate, such as "Ann before Bob".</summary>
    public List<string> KeptOrders { get; } = [];

    private List<Step> Steps => field ??= ReadSteps();

    private List<Visit> Visits => field ??=
    [
        .. from step in Steps
           where step.User is not null
           group step by step.User into own
           select new Visit(own.Key, own.First().At, own.Last().At),
    ];

    public IEnumerable<FirstFault> MeetingUsers(string user) =>
        Starts(user, DelaysToMeet(user, Steps.Where(step => step.User is not null && step.User != user)));

    // The expiry of a cache entry or a lease is no step, so the usual lengths stand in for it.
    public IEnumerable<FirstFault> MeetingJobs(string user) =>
        Starts(user, search.Scale.Lengths.Concat(DelaysToMeet(user, Steps.Where(step => step.User is null))));

    public Trial Try(FirstFault start)
    {
        var trial = search.Try([start.Scheduled]);
        search.Firsts.AddIfNew(trial, start.At);
        return trial;
    }

    private static ScheduledFault StartLate(string user, TimeSpan delay) => new(Fault.StartLate(user, delay), default);

    private IEnumerable<FirstFault> Starts(string user, IEnumerable<TimeSpan> delays)
    {
        var visit = Visits.First(each => each.User == user);
        if (!_maxDelays.ContainsKey(user))
            _maxDelays[user] = FindMaxDelay(visit);
        return delays.Distinct()
            .Where(delay => delay > TimeSpan.Zero && delay <= _maxDelays[user])
            .Select(delay => new FirstFault(StartLate(user, delay), visit.Start + delay));
    }

    // Only steps at the same node can affect each other, so each lands just before and just after the other one.
    private IEnumerable<TimeSpan> DelaysToMeet(string user, IEnumerable<Step> others) =>
        from other in others
        join own in Steps.Where(step => step.User == user) on other.Node equals own.Node
        where search.Baseline.Trace.Nodes.Contains(own.Node)
        from margin in new[] { -Margin, Margin }
        select other.At - own.At + margin;

    // A rule such as "Bob sees what Ann saved" breaks if Ann simply comes after Bob, without any overlap. That isn't
    // a race but the scenario's plot, so Ann has to stay well ahead of him.
    private TimeSpan FindMaxDelay(Visit visit)
    {
        var previousStart = visit.Start;
        foreach (var next in Visits.Where(other => other.Start > visit.Start))
        {
            var swap = StartLate(visit.User, QuietTimeAfter(next) - visit.Start);
            var schedule = new FaultSchedule(swap) { RunLength = search.Scale.RunLength };
            if (search.Runs.Run(seed: 1, schedule).Failure is not null)
            {
                KeptOrders.Add($"{visit.User} before {next.User}");
                return MaxDelayBefore(next, visit, previousStart);
            }

            previousStart = next.Start;
        }

        // A run that can't be lengthened might end before a late user has finished.
        var endsWithItsUsers = search.Scale.CalmLength <= Visits.Max(each => each.End) + search.Scale.Brief;
        var canWait = search.Scale.RunLength is not null || endsWithItsUsers;
        return canWait ? TimeSpan.MaxValue : search.Scale.CalmLength / 2;
    }

    // The user may still meet the previous one, and use a part of the gap that follows.
    private static TimeSpan MaxDelayBefore(Visit next, Visit visit, TimeSpan previousStart)
    {
        var toPrevious = previousStart - visit.Start;
        var toNext = next.Start - visit.End;
        return TimeScale.Min(toNext, (toPrevious + toNext) / 2);
    }

    private TimeSpan QuietTimeAfter(Visit visit) => Visits.Find(other => other.Start > visit.End) is { } next
        ? (visit.End + next.Start) / 2
        : visit.End + search.Scale.Outage;

    private List<Step> ReadSteps()
    {
        var trace = search.Baseline.Trace;
        var targets = search.Targets.Select(target => target.Event.Id).ToHashSet();
        var userBehind = new string?[trace.Events.Count + 1];
        List<Step> steps = [];
        foreach (var happened in trace.Events)
        {
            var isAtClient = happened.Message is not null && !trace.Nodes.Contains(happened.Node);
            var user = isAtClient ? happened.Node : userBehind[happened.Cause];
            userBehind[happened.Id] = user;

            // A job's idle repeats aren't targets, and meeting one of them is like meeting any other.
            var isUsersStep = user is not null && happened.Kind is TraceKind.Deliver or TraceKind.Timer;
            if (isAtClient || isUsersStep || targets.Contains(happened.Id))
                steps.Add(new Step(happened.Node, happened.At, user));
        }

        return steps;
    }

    /// <summary>Something that happens in the baseline, and the user who set it off, or null if a job did.</summary>
    private sealed record Step(string Node, TimeSpan At, string? User);

    /// <summary>The time from a user's first request to the last step that the user set off.</summary>
    private sealed record Visit(string User, TimeSpan Start, TimeSpan End);
}
