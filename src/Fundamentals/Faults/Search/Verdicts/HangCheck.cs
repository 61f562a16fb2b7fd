namespace Fundamentals.Faults;

/// <summary>Finds a user who finishes without faults, but is left waiting for the design by faults that end.</summary>
internal sealed class HangCheck(SearchRuns runs, Simulation baseline)
{
    // A design can be slow in most of its runs, and each look at one takes a much longer run.
    private const long MaxEventsInVain = 200_000;

    private readonly HashSet<string> _finishers =
        [.. baseline.Clients.Where(user => user.IsFinished).Select(user => user.Name)];

    private long _eventsInVain;

    /// <summary>Returns the name of a user who hangs in a run that has broken no rule, or null.</summary>
    public string? FindStuckUser(Trial trial)
    {
        if (trial.Schedule.RunLength is not { } runLength || !Suspects(trial.Simulation).Any())
            return null;

        // Behind a fault that never ends, waiting may be the right thing to do, so there the goals decide.
        var faults = trial.Schedule.Faults.Where(scheduled => scheduled.Fault.Kind is not FaultKind.LateStart).ToList();
        if (faults.Count == 0 || faults.Exists(scheduled => scheduled.NeverEnds))
            return null;
        if (_eventsInVain > MaxEventsInVain && runs.Failed is null)
            return null;

        var maxEvents = FarFuture.MaxEventsFor(baseline);
        var overtime = new ExtraTime(FarFuture.Farthest, maxEvents, IsDone: sim => !Suspects(sim).Any());
        if (runs.RunOn(trial.Seed, trial.Schedule, runLength, overtime) is not { Error: null, Simulation: var longer })
            return null;
        _eventsInVain += longer.EventCount;
        if (longer.EventCount > maxEvents && IsAnyWaitLongerThan(runLength, longer))
            return null;
        return Suspects(longer).FirstOrDefault(user => IsCalling(user, since: trial.Simulation.Now))?.Name;
    }

    private static bool IsInEndlessCall(Client user) =>
        user.Calls.Values.Any(call => call.Length == Timeout.InfiniteTimeSpan);

    private static bool IsCalling(Client user, TimeSpan since) => IsInEndlessCall(user)
        || user.Simulation.Trace.Events.Any(sent => sent.At > since && sent.Message?.From == user.Name);

    // The run has spent its events before that wait was over, so the user may yet finish.
    private static bool IsAnyWaitLongerThan(TimeSpan length, Simulation sim) => sim.Clients
        .Concat(sim.Nodes.Select(node => node.Service?.App).OfType<Caller>())
        .Any(caller => caller.Waits.Any(wait => wait.Length > length));

    // A user who polls may be waiting for another one, who has given up.
    private IEnumerable<Client> Suspects(Simulation sim) => sim.Clients.Where(user =>
        user is { IsFinished: false, HasNoSimulatedWait: false } && _finishers.Contains(user.Name)
        && (IsInEndlessCall(user) || !sim.Clients.Any(other => other is { IsFinished: true, IsServed: false })));
}
