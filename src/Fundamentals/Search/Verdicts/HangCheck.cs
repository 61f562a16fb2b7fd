namespace Fundamentals.Faults;

/// <summary>A user who never finishes.</summary>
/// <param name="User">The user's name.</param>
/// <param name="WatchedUntil">When the limit on events ended the wait, or null if the design came to rest.</param>
internal sealed record Hang(string User, TimeSpan? WatchedUntil);

/// <summary>Finds a user who finishes without faults, but is left waiting for the design by faults that end.</summary>
internal sealed class HangCheck(SearchRuns runs, Simulation baseline)
{
    // A design can be slow in most of its runs, and each look at one takes a much longer run.
    private const long MaxEventsInVain = 200_000;

    // A hang ends the search, so it can afford one long look before it reports one.
    private const long EventsToConfirm = 100_000;

    // A timer that has had time to fire this often isn't going to help.
    private const int TurnsPerTimer = 10;

    private readonly HashSet<string> _finishers =
        [.. baseline.Clients.Where(user => user.IsFinished).Select(user => user.Name)];

    private long _eventsInVain;

    /// <summary>Gets a doubt about the first wait that the limit on events ended too early to judge, or null.</summary>
    public string? Doubt { get; private set; }

    /// <summary>Gets how many runs ended with a waiting user after the budget for waits was spent.</summary>
    public int UnwatchedRuns { get; private set; }

    private long MaxEvents => FarFuture.MaxEventsFor(baseline);

    /// <summary>Returns the hang in a run that has broken no rule, or null.</summary>
    public Hang? Find(Trial trial)
    {
        if (!IsWorthWatching(trial) || WaitAfter(trial, MaxEvents, jumpsClocks: false) is not { } longer)
            return null;
        if (FindStuckUser(trial, longer) is not { } user)
            return null;
        var isCutShort = longer.EventCount - trial.Simulation.EventCount >= MaxEvents;
        if (!isCutShort)
            return new Hang(user, WatchedUntil: null);

        // While another failure shrinks, a wait that may only be slow mustn't take its place.
        if (runs.Tally.Failed is { Hang: null })
            return null;
        if (IsHopeless(trial, longer))
            return new Hang(user, longer.Now);
        Doubt ??= DescribeDoubt(trial, user, longer.Now);
        return null;
    }

    private static string DescribeDoubt(Trial trial, string user, TimeSpan watchedUntil) =>
        $"{FailureReport.DescribeWhen(trial.Schedule)}, {user} is still waiting at "
        + $"{FaultWords.Duration(watchedUntil)}, where the limit on events ended the wait. "
        + "If a later retry or expiry finishes the work, make RunFor longer than that takes.";

    private static bool IsInEndlessCall(Client user) =>
        user.Calls.Values.Any(call => call.Length == Timeout.InfiniteTimeSpan);

    private static bool IsCalling(Client user, TimeSpan since) => IsInEndlessCall(user)
        || user.Simulation.Trace.Events.Any(sent => sent.At > since && sent.Message?.From == user.Name);

    private static bool IsAnyWaitLongerThan(TimeSpan length, Simulation sim) => sim.Clients
        .Concat(sim.Nodes.Select(node => node.Service?.App).OfType<Caller>())
        .Any(caller => caller.Waits.Any(wait => wait.Length > length));

    private static void JumpClocks(Simulation sim)
    {
        foreach (var node in sim.Nodes)
            sim.Faults.Begin(Fault.Skew(node.Name, FarFuture.Farthest));
    }

    private bool IsWorthWatching(Trial trial)
    {
        if (trial.Schedule.RunLength is null || !Suspects(trial.Simulation).Any())
            return false;

        // Behind a fault that never ends, waiting may be the right thing to do, so there the goals decide.
        var faults = trial.Schedule.Faults.Where(scheduled => scheduled.Fault.Kind is not FaultKind.LateStart).ToList();
        if (faults.Count == 0 || faults.Exists(scheduled => scheduled.NeverEnds))
            return false;
        var isSpent = _eventsInVain > MaxEventsInVain && runs.Tally.Failed is null;
        UnwatchedRuns += isSpent ? 1 : 0;
        return !isSpent;
    }

    // Polls use the events up long before a slow retry is due, so a second look lets the clocks skip that time.
    private bool IsHopeless(Trial trial, Simulation longer)
    {
        var canAffordLongLook = runs.Tally.Failed is null && runs.Options.ConfirmsHangsAtLength;
        var events = canAffordLongLook ? Math.Max(MaxEvents, EventsToConfirm) : MaxEvents;
        var wouldRepeat = !canAffordLongLook && !longer.Nodes.Exists(node => node.HasReadClock);
        var longest = wouldRepeat ? longer : WaitAfter(trial, events, jumpsClocks: true);
        if (longest is null || FindStuckUser(trial, longest) is null)
            return false;
        var waited = longest.Now - trial.Simulation.Now;
        return !IsAnyWaitLongerThan(TimeScale.Max(baseline.Now, waited / TurnsPerTimer), longest);
    }

    // The scenario didn't ask for this time, so a rule that breaks in it mustn't end the wait.
    private Simulation? WaitAfter(Trial trial, long events, bool jumpsClocks)
    {
        var harms = trial.Simulation.Trace.Invariants?.Harms ?? [];
        var faults = new FaultSchedule(trial.Schedule.Faults)
        {
            IgnoredRules = [.. trial.Schedule.IgnoredRules, .. harms],
        };
        var overtime = new ExtraTime(FarFuture.Farthest, events, IsDone: sim => !Suspects(sim).Any());
        var longer = runs.Probes.RunBeyondEnd(trial.Seed, faults, sim =>
        {
            sim.Recovery = new Recovery(sim, trial.Schedule.RunLength.GetValueOrDefault()) { Overtime = overtime };
            if (jumpsClocks)
                sim.At(trial.Simulation.Now + TimeScale.Margin, () => JumpClocks(sim));
        });
        _eventsInVain += longer?.Simulation.EventCount ?? 0;
        return longer is { Error: null } ? longer.Simulation : null;
    }

    private string? FindStuckUser(Trial trial, Simulation longer) =>
        Suspects(longer).FirstOrDefault(user => IsCalling(user, since: trial.Simulation.Now))?.Name;

    // A user who polls may be waiting for another one, who has given up.
    private IEnumerable<Client> Suspects(Simulation sim) => sim.Clients.Where(user =>
        user is { IsFinished: false, HasNoSimulatedWait: false } && _finishers.Contains(user.Name)
        && (IsInEndlessCall(user) || !sim.Clients.Any(other => other is { IsFinished: true, IsServed: false })));
}
