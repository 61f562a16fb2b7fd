namespace Fundamentals.Faults;

/// <summary>How late a user can start without changing an order on which the scenario's rules rely.</summary>
/// <remarks>
/// A rule such as "Bob sees what Ann saved" breaks if Ann simply comes after Bob, without any overlap. That isn't a
/// race but the scenario's plot, so Ann has to stay well ahead of him.
/// </remarks>
internal sealed class StartLimit
{
    private readonly AimedSearch _search;
    private readonly List<Visit> _visits;

    public StartLimit(AimedSearch search, List<Visit> visits, Visit visit)
    {
        _search = search;
        _visits = visits;

        // A run that can't be lengthened might end before a late user has finished.
        var endsWithItsUsers = search.Scale.CalmLength <= visits.Max(each => each.End) + search.Scale.Brief;
        var canWait = search.Scale.RunLength is not null || endsWithItsUsers;
        ForHarms = canWait ? TimeSpan.MaxValue : (search.Scale.CalmLength - visit.End) / 2;
        ForGoals = ForHarms;
        TryEachOrder(visit);
    }

    /// <summary>Gets the longest delay for which the rules of <see cref="Simulation.Never"/> apply.</summary>
    public TimeSpan ForHarms { get; private set; }

    /// <summary>Gets the longest delay for which the goals apply too.</summary>
    public TimeSpan ForGoals { get; private set; }

    /// <summary>Gets the order that turned out to be deliberate, such as "Ann before Bob", or null.</summary>
    public string? DeliberateOrder { get; private set; }

    private void TryEachOrder(Visit visit)
    {
        foreach (var next in _visits.Where(other => other.Start > visit.Start || other.End > visit.End))
        {
            var swap = Fault.StartLate(visit.User, QuietTimeAfter(next) - visit.Start);
            var swapped = _search.Probe(new ScheduledFault(swap, TimeSpan.Zero));
            if (swapped.Failure is null)
                continue;
            DeliberateOrder ??= $"{visit.User} before {next.User}";
            ForGoals = TimeScale.Min(ForGoals, MaxDelayBefore(next, visit));
            if (swapped.Simulation.Trace.Invariants is { IsWaitingForGoal: true })
                continue;
            ForHarms = TimeScale.Min(ForHarms, MaxDelayBefore(next, visit));
            return;
        }
    }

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
