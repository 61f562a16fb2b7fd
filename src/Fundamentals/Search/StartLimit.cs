namespace Fundamentals.Faults;

/// <summary>How late a user can start without changing an order on which the scenario's rules rely.</summary>
/// <remarks>
/// A rule such as "Bob sees what Ann saved" breaks if Ann simply comes after Bob, without any overlap. That may be
/// the scenario's plot or a bug, so it's a doubt, and that rule applies only while Ann stays well ahead of him.
/// </remarks>
internal sealed class StartLimit
{
    private readonly AimedSearch _search;
    private readonly List<Visit> _visits;
    private readonly Dictionary<string, TimeSpan> _latestByRule = [];

    public StartLimit(AimedSearch search, List<Visit> visits, Visit visit)
    {
        _search = search;
        _visits = visits;

        // A run that can't be lengthened might end before a late user has finished.
        var endsWithItsUsers = search.Scale.CalmLength <= visits.Max(each => each.End) + search.Scale.Brief;
        var canWait = search.Scale.RunLength is not null || endsWithItsUsers;
        Latest = canWait ? TimeSpan.MaxValue : (search.Scale.CalmLength - visit.End) / 2;
        foreach (var next in visits.Where(other => other.Start > visit.Start || other.End > visit.End))
        {
            var canGoLater = TrySwap(visit, next, canWait);
            if (!canGoLater)
                break;
        }
    }

    /// <summary>Gets the longest delay after which a run can still be judged.</summary>
    public TimeSpan Latest { get; private set; }

    public List<string> Doubts { get; } = [];

    public IEnumerable<string> RulesUpsetBy(TimeSpan delay) =>
        _latestByRule.Where(rule => delay > rule.Value).Select(rule => rule.Key);

    // Returns false for a failure that no rule names, such as an exception, because a run can't ignore that.
    private bool TrySwap(Visit visit, Visit next, bool canWait)
    {
        var delay = QuietTimeAfter(next) - visit.Start;
        var swap = visit.StartLate(delay);
        while (true)
        {
            var swapped = _search.Probe(swap, ignoredRules: [.. _latestByRule.Keys]);
            if (swapped.Failure is null)
                return true;
            var rules = swapped.Error is null ? swapped.Simulation.Trace.Invariants : null;
            var rule = rules is { IsHarmed: true } ? rules.Violation!.What : rules?.UnmetGoal;
            if (canWait || swapped.IsHarmed)
                Doubts.Add(DescribeDoubt(rule ?? swapped.Failure, visit, next, delay));
            if (rule is null || _latestByRule.ContainsKey(rule))
            {
                Latest = TimeScale.Min(Latest, MaxDelayBefore(next, visit));
                return false;
            }

            _latestByRule[rule] = MaxDelayBefore(next, visit);
        }
    }

    private static string DescribeDoubt(string rule, Visit visit, Visit next, TimeSpan delay) =>
        $"The rule “{rule}” breaks without any fault when {visit.User} comes after {next.User}. "
        + $"If either order should work, that's a bug, so start {visit.User} {Code.Words(delay)} later to see it. "
        + $"If not, let the rule check the order, or call sim.AssumeFixedStart({Code.Of(visit.User)}).";

    // The user may still meet the previous one, and use half of the gap that follows.
    private TimeSpan MaxDelayBefore(Visit next, Visit visit)
    {
        var previous = _visits.FindLast(other => other.Start < next.Start) ?? visit;
        var toPrevious = previous.Start - visit.Start;
        var toNext = next.Start - visit.End;
        return TimeScale.Min(toNext, (toPrevious + toNext) / 2);
    }

    private TimeSpan QuietTimeAfter(Visit visit) => _visits.Find(other => other.Start > visit.End) is { } next
        ? (visit.End + next.Start) / 2
        : visit.End + (_search.Scale.Horizon / 2);
}
