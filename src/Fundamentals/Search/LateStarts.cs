namespace Fundamentals.Faults;

/// <summary>Starts users just so much later that their steps meet other users, jobs and expiries.</summary>
internal sealed class LateStarts(AimedSearch search)
{
    private const int ExpiriesPerUser = 2;

    private readonly UserActivity _activity = new(search.Baseline.Trace, search.Targets);
    private readonly Dictionary<string, StartLimit> _limits = [];

    // For each user, the messages that it set off after each delay.
    private readonly Dictionary<string, SortedList<TimeSpan, HashSet<Series>>> _paths = [];

    /// <summary>Gets the visits of the users who may start later.</summary>
    public IEnumerable<Visit> Movable => _activity.Visits
        .Where(_ => search.Options.Allows(FaultKind.LateStart))
        .Where(visit => search.Baseline.Assumptions.MayStartLate(visit.User));

    /// <summary>Gets who is behind each step of the run without faults.</summary>
    public UserActivity Activity => _activity;

    /// <summary>Gets a doubt for each rule that breaks when two users swap.</summary>
    public IEnumerable<string> Doubts => _limits.Values.SelectMany(limit => limit.Doubts);

    /// <summary>Gets the messages at which the starts so far have brought two users or jobs close together.</summary>
    public List<Overlap> Overlaps { get; } = [];

    /// <summary>Keeps a late start for later phases, unless an earlier one led to the same order of events.</summary>
    public void Remember(Trial late, TimeSpan at)
    {
        if (search.Firsts.AddIfNew(late, at))
            Overlaps.AddRange(new OverlapFinder(search, late).Find());
    }

    /// <summary>Lists the rules that rely on an order which a late start changes.</summary>
    public IEnumerable<string> RulesUpsetBy(ScheduledFault scheduled) =>
        scheduled.Fault is { Kind: FaultKind.LateStart } start && _limits.TryGetValue(start.Nodes[0], out var limit)
            ? limit.RulesUpsetBy(start.Delay)
            : [];

    public IEnumerable<Trial> MeetUsers(Visit visit) =>
        TryEach(visit, DelaysToMeet(visit, step => step.User is not null && step.User != visit.User));

    public IEnumerable<Trial> MeetJobs(Visit visit) => TryEach(visit, DelaysToMeet(visit, step => step.User is null));

    /// <summary>
    /// An expiry is no step, but it changes the answers that a user gets. Halving the time between two starts with
    /// different answers leads to the start at which the expiry falls between two of the user's steps.
    /// </summary>
    public IEnumerable<Trial> MeetExpiries(Visit visit)
    {
        var latest = LatestDelayOf(visit);
        foreach (var trial in TryEach(visit, [latest / 2, latest]))
            yield return trial;

        var paths = _paths[visit.User];
        var gaps = paths.Zip(paths.Skip(1))
            .Where(pair => !pair.First.Value.SetEquals(pair.Second.Value))
            .Select(pair => (Early: pair.First.Key, Late: pair.Second.Key))
            .OrderByDescending(gap => gap.Late - gap.Early)
            .Take(ExpiriesPerUser)
            .ToList();
        foreach (var trial in gaps.SelectMany(gap => Bisect(visit, gap.Early, gap.Late)))
            yield return trial;
    }

    /// <summary>Returns a delay that should outlast every lease, as far as the scenario allows.</summary>
    public TimeSpan LatestDelayOf(Visit visit) => TimeScale.Min(search.Scale.Horizon, LimitOf(visit).Latest);

    /// <summary>Says whether a run in which a user starts so late can still be judged.</summary>
    public bool CanWait(Visit visit, TimeSpan delay) => delay <= LimitOf(visit).Latest;

    /// <summary>Returns the messages that a user set off after any start, or null if they keep changing.</summary>
    public HashSet<Series>? SettledMessagesOf(Visit visit)
    {
        if (!_paths.TryGetValue(visit.User, out var paths) || LimitOf(visit).Latest != TimeSpan.MaxValue)
            return null;
        return paths.Values is [.., var earlier, var latest] && latest.SetEquals(earlier)
            ? [.. paths.Values.SelectMany(path => path)]
            : null;
    }

    private IEnumerable<Trial> Bisect(Visit visit, TimeSpan early, TimeSpan late)
    {
        var paths = _paths[visit.User];
        while (late - early > 2 * TimeScale.Margin)
        {
            var middle = (early + late) / 2;
            yield return Try(visit, middle);
            if (paths[middle].SetEquals(paths[early]))
                early = middle;
            else
                late = middle;
        }
    }

    // Only steps at the same node can affect each other, so each lands just before and just after the other one.
    private IEnumerable<TimeSpan> DelaysToMeet(Visit visit, Func<OwnedStep, bool> isOther) =>
        from other in _activity.Steps.Where(isOther)
        join own in _activity.Steps.Where(step => step.User == visit.User) on other.Node equals own.Node
        from margin in new[] { -TimeScale.Margin, TimeScale.Margin }
        select other.At - own.At + margin;

    private StartLimit LimitOf(Visit visit)
    {
        if (_limits.TryGetValue(visit.User, out var known))
            return known;
        _paths[visit.User] = new() { [TimeSpan.Zero] = UserActivity.MessagesOf(visit.User, search.Baseline.Trace) };
        _limits[visit.User] = new StartLimit(search, _activity.Visits, visit);
        return _limits[visit.User];
    }

    private IEnumerable<Trial> TryEach(Visit visit, IEnumerable<TimeSpan> delays)
    {
        var latest = LimitOf(visit).Latest;
        return delays.Where(delay => delay > TimeSpan.Zero && delay <= latest)
            .Where(delay => !_paths[visit.User].ContainsKey(delay))
            .Select(delay => Try(visit, delay));
    }

    private Trial Try(Visit visit, TimeSpan delay)
    {
        var trial = search.Try([visit.StartLate(delay)]);
        Remember(trial, visit.Start + delay);
        _paths[visit.User][delay] = UserActivity.MessagesOf(visit.User, trial.Simulation.Trace);
        return trial;
    }
}
