namespace Fundamentals.Faults;

/// <summary>One run of a scenario, and what went wrong in it.</summary>
internal sealed record Trial(FaultSchedule Schedule, Simulation Simulation, string? Failure);

/// <summary>Chooses the runs of a search.</summary>
internal interface ISearchStrategy
{
    /// <summary>Gets what was tried, once every trial has passed.</summary>
    string Covered { get; }

    /// <summary>Makes each run when it's asked for, so that the search can stop at the first failure.</summary>
    IEnumerable<Trial> Trials();

    string Explain(Trial failed, Trial shrunk);
}

/// <summary>Runs and judges a scenario for a search, and keeps count of what the runs covered.</summary>
internal sealed class SearchRuns(
    Func<Simulation, string?> scenario, IReadOnlyCollection<FaultKind> without, CancellationToken cancellationToken)
{
    public const string NobodyIsServed = "No client is served.";

    // Counted in events instead of seconds, so that a notebook's output is the same on every machine.
    private const long EventsBetweenReports = 400_000;

    private readonly SortedDictionary<string, int> _surprises = new(StringComparer.Ordinal);
    private TimeSpan _latest, _longest;
    private int _served, _forgetful;
    private long _events;

    public int Count { get; private set; }

    public ulong LastSeed { get; private set; }

    public SortedDictionary<FaultKind, int> Exercised { get; } = [];

    // The scenario hasn't added its nodes yet, so the faults are installed by the run's first event.
    public static Simulation Create(ulong seed, FaultSchedule schedule)
    {
        var sim = new Simulation(seed) { IsUnwatched = true };
        sim.At(TimeSpan.Zero, () => schedule.Install(sim));
        return sim;
    }

    public bool Allows(FaultKind kind) => !without.Contains(kind);

    /// <summary>Runs seed 0 twice, to find the mistakes that would make every later verdict worthless.</summary>
    public Trial RunWithoutFaults()
    {
        var first = Run(seed: 0, FaultSchedule.Empty, recordsState: true);
        var (sim, clients) = (first.Simulation, first.Simulation.Clients);
        if (clients.FirstOrDefault(client => client.AdviceIfOutside is not null) is { } lost)
            throw sim.Guard.Diagnosis.OfMistake(lost.AdviceIfOutside!, $"Client {lost.Name}");
        if (first.Failure is not null)
            return first;
        var second = Run(seed: 0, FaultSchedule.Empty);
        var reused = sim.Nodes.Zip(second.Simulation.Nodes).FirstOrDefault(nodes =>
            ReferenceEquals(nodes.First.Machine, nodes.Second.Machine)
            && BodyContents.HasMutableFields(nodes.First.Machine.GetType())).First;
        if (reused is not null)
            throw KeepsState($"Two runs shared the node {reused.Name}.");
        if (second.Failure is not null || second.Simulation.EventCount != sim.EventCount)
            throw KeepsState("The same run went differently.");
        var outcome = clients.Where(client => client.IsServed is false).Select(client => client.Name);
        return outcome.Any() && !clients.Any(client => client.IsServed is true)
            ? first with { Failure = $"{NobodyIsServed} {string.Join(" and ", outcome)} got only timeouts or errors." }
            : first;
    }

    /// <summary>Runs the scenario as part of the search.</summary>
    public Trial Try(ulong seed, FaultSchedule schedule)
    {
        var trial = Run(LastSeed = seed, schedule);
        var sim = trial.Simulation;
        foreach (var (fault, at, length) in schedule.Faults)
        {
            var begun = fault.Aim is null ? at : StrikeOf(fault);
            if (begun >= sim.Now)
                continue;
            Exercised[fault.Kind] = Exercised.GetValueOrDefault(fault.Kind) + 1;
            (_latest, _longest) = (Max(_latest, begun), Max(_longest, length ?? fault.Delay));
            _forgetful += fault.LoseMemory ? 1 : 0;
        }

        foreach (var node in sim.Nodes)
        {
            if (node.Service?.Surprise is { } error && $"{node.Name} throws {error.GetType().Name}" is var surprise)
                _surprises[surprise] = _surprises.GetValueOrDefault(surprise) + 1;
        }

        (Count, _served) = (Count + 1, _served + (sim.Clients.All(client => client.IsServed is not false) ? 1 : 0));
        if (_events / EventsBetweenReports != (_events += sim.EventCount) / EventsBetweenReports)
            ShowProgress("Searching…");
        return trial;

        TimeSpan StrikeOf(Fault aimed) =>
            sim.Trace.Strikes.Find(strike => strike.Fault == aimed).Sent is { Id: > 0 } sent ? sent.At : sim.Now;
    }

    /// <summary>Removes and shortens faults for as long as the run fails, and reruns it with its states.</summary>
    public Trial Shrink(Trial failed)
    {
        var seed = failed.Simulation.Seed;
        var shrinking = new ShrinkSearch(attempt => Run(seed, Lengthened(attempt.Schedule)).Failure, maxRuns: 500);
        if (shrinking.Fails(new Attempt(seed, failed.Schedule, Clients: 0)))
        {
            shrinking.Run();
            var shrunk = Run(seed, Lengthened(shrinking.Best.Schedule), recordsState: true);
            var wasLengthened = shrunk.Simulation.Now > failed.Schedule.RunLength;
            if (shrunk.Failure is not null)
                return wasLengthened ? shrunk : shrunk with { Schedule = new(shrunk.Schedule.Faults) };
        }

        throw KeepsState($"Seed {seed} failed, but passed when it ran again.");

        FaultSchedule Lengthened(FaultSchedule schedule) => new(schedule.Faults) { RunLength = failed.Schedule.RunLength };
    }

    /// <summary>Reports to .NET's trace listeners, and so to a notebook. A short search says nothing.</summary>
    public void ShowProgress(string verb)
    {
        if (_events >= EventsBetweenReports)
            System.Diagnostics.Trace.WriteLine(Invariant($"{verb} {Count:N0} runs"), "Progress");
    }

    /// <summary>Says what the runs had in common, which limits what a pass means.</summary>
    public string Describe(Simulation calm)
    {
        var memory = calm.Nodes.GroupBy(FateOfMemory, node => node.Name)
            .Select(names => $"{names.Key} the memory of {string.Join(", ", names)}");
        var served = calm.Clients.Any(client => client.IsServed is not null)
            ? Invariant($"Every client was served in {_served:N0} of {Count:N0} runs.")
            : calm.Trace.Invariants is { HasGoals: true } ? "No client waits for a response."
            : "No client waits for a response, so add sim.Eventually to check that the work gets done.";
        string?[] lines =
        [
            $"Without faults, the run takes {Code.Words(calm.Now)}. Faults began as late as {Code.Words(_latest)} and "
                + $"lasted up to {Code.Words(_longest)}, so a longer timeout or lease is untested.",
            Exercised.GetValueOrDefault(FaultKind.Crash) > 0 ? $"A crash {string.Join(", and ", memory)}." : null,
            served,
            DescribeKinds(),
            .. _surprises.Select(surprise => Invariant($"Check this: {surprise.Key} in {surprise.Value:N0} runs.")),
        ];
        return string.Join('\n', lines.OfType<string>());
    }

    public string DescribeKinds()
    {
        var counts = Exercised.Where(kind => kind.Value > 0).Select(kind => Invariant($"{kind.Key} {kind.Value:N0}"));
        var missed = string.Join(", ", Exercised.Where(kind => kind.Value == 0).Select(kind => kind.Key));
        return $"Faults exercised: {string.Join(", ", counts.DefaultIfEmpty("none"))}."
            + (missed.Length > 0 ? $" Never exercised: {missed}." : "");
    }

    public static TimeSpan Max(TimeSpan one, TimeSpan other) => one > other ? one : other;

    private string FateOfMemory(Node node) => (!node.Service?.IsDurable ?? _forgetful > 0) ? "wiped" : "kept";

    private static InvalidOperationException KeepsState(string evidence) => new(
        "Create every node and variable inside the scenario, so that it keeps no state between calls, "
        + $"and use the simulation's time and randomness. {evidence}");

    /// <summary>Runs the scenario without counting that as part of the search.</summary>
    public Trial Run(ulong seed, FaultSchedule schedule, bool recordsState = false)
    {
        cancellationToken.ThrowIfCancellationRequested();
        Thread.Sleep(0); // Lets a notebook's interrupt in, which short runs don't.
        var sim = Create(seed, schedule);
        if (recordsState)
            sim.RecordState();
        try
        {
            return new(schedule, sim, scenario(sim) ?? (sim.Violation is null ? null : sim.Trace.Invariants!.Verdict));
        }
        catch (Exception error) when (error is not (
            ThreadInterruptedException or OperationCanceledException or SimulationException { IsMistake: true }))
        {
            return new(schedule, sim, $"{error.GetType().Name}: {error.Message}");
        }
    }
}
