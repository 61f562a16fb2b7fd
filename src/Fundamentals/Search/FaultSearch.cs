namespace Fundamentals.Faults;

/// <summary>
/// Runs a scenario under faults until it fails, and shrinks that failure to the faults that it needs. A notebook shows
/// the result with the run's log, a diagram and a regression test.
/// </summary>
/// <remarks>
/// The scenario's prints are held back. At the end, the search prints those of the failing run, or after a pass those
/// of the run without faults.
/// </remarks>
public sealed class FaultSearch
{
    private readonly SearchRuns _runs;
    private readonly string _scenarioCode;
    private readonly bool _returnsFailure;
    private readonly SortedDictionary<FaultKind, int> _exercised = [];
    private Trial _shown;
    private string _report = "";

    private FaultSearch(SearchRuns runs, string scenarioCode, bool returnsFailure)
    {
        _runs = runs;
        _scenarioCode = scenarioCode;
        _returnsFailure = returnsFailure;
        _shown = CalmRun.Check(runs.Runner);
    }

    /// <summary>Gets what went wrong, or null if every run passed.</summary>
    public string? Failure => _shown.Failure;

    /// <summary>
    /// Gets the reasons not to trust a pass, such as a goal that was never false, each with how to settle it. They
    /// don't count as a <see cref="Failure"/>, and a search that failed has none.
    /// </summary>
    public IReadOnlyList<string> Doubts { get; private set; } = [];

    /// <summary>Gets the last seed that ran, which is the failing one if there is one. Seed 0 has no faults.</summary>
    public ulong Seed => _runs.Tally.LastSeed;

    /// <summary>Gets the faults that the failure needs, or none if every run passed.</summary>
    public FaultSchedule Schedule => _shown.Schedule;

    /// <summary>Gets the shrunken failing run with its nodes' states, or the run without faults if none failed.</summary>
    public Trace Trace => _shown.Simulation.Trace;

    internal int RunCount => _runs.Tally.Count;

    /// <summary>Gets the report's sentences that limit what its verdict means, which its picture repeats.</summary>
    internal IReadOnlyList<string> Caveats { get; private set; } = [];

    /// <summary>Gets the lines of a pass's report that say how its runs ended.</summary>
    internal IEnumerable<string> EndingLines => _runs.Tally.Coverage.Endings.Describe();

    /// <summary>Gets how many faults of each requested kind began during the search. A 0 means it wasn't tested.</summary>
    public IReadOnlyDictionary<FaultKind, int> Exercised => _exercised;

    /// <summary>
    /// Searches for the simplest faults that break a scenario's invariants. It aims late starts, single faults, wrong
    /// clocks and combinations at a run without any, and then tries random schedules and permanent faults. The result
    /// is the same on every machine.
    /// </summary>
    /// <param name="scenario">
    /// Adds nodes and clients to the given simulation, states its rules and runs it. An exception counts as a failure,
    /// and so does serving no client or leaving one to hang. It must keep no state between calls.
    /// </param>
    /// <param name="faults">Replaces that search with the nemesis's random schedules for these options.</param>
    /// <param name="seeds">
    /// How many seeds get random schedules. Must be positive. Default: 1,000, or 100 in an aimed search of services.
    /// More than that raises the limits on pairs and the other aimed runs in proportion.
    /// </param>
    /// <param name="without">The kinds of fault to leave out, such as <c>[FaultKind.Duplicate]</c>.</param>
    /// <param name="cancellationToken">Stops the search before its next run.</param>
    /// <param name="scenarioCode">How the regression test names the scenario. The compiler fills this in.</param>
    /// <exception cref="ArgumentException">The scenario doesn't run the simulation, or can't take the faults.</exception>
    /// <exception cref="InvalidOperationException">The scenario keeps state between calls.</exception>
    /// <exception cref="SimulationException">
    /// The model has a mistake, such as a request without a handler, or a run exceeds its
    /// <see cref="Simulation.AllowEventsUpTo">limit on events</see>.
    /// </exception>
    public static FaultSearch Run(
        Action<Simulation> scenario, NemesisOptions? faults = null, int? seeds = null,
        IReadOnlyCollection<FaultKind>? without = null, CancellationToken cancellationToken = default,
        [CallerArgumentExpression(nameof(scenario))] string scenarioCode = "Scenario")
    {
        AsyncVoid.Refuse(scenario, AsyncVoid.ScenarioAdvice);
        var runs = CreateRuns(ReturningNull(scenario), without, cancellationToken);
        return RunQuietly(runs, () =>
            new FaultSearch(runs, scenarioCode, returnsFailure: false).Search(faults, seeds, nameof(scenario)));
    }

    /// <summary>Searches a scenario that also returns what went wrong, or null.</summary>
    /// <inheritdoc cref="Run(Action{Simulation}, NemesisOptions, int?, IReadOnlyCollection{FaultKind}, CancellationToken, string)"/>
    public static FaultSearch Run(
        Func<Simulation, string?> scenario, NemesisOptions? faults = null, int? seeds = null,
        IReadOnlyCollection<FaultKind>? without = null, CancellationToken cancellationToken = default,
        [CallerArgumentExpression(nameof(scenario))] string scenarioCode = "Scenario")
    {
        ArgumentNullException.ThrowIfNull(scenario);
        var runs = CreateRuns(scenario, without, cancellationToken);
        return RunQuietly(runs, () =>
            new FaultSearch(runs, scenarioCode, returnsFailure: true).Search(faults, seeds, nameof(scenario)));
    }

    /// <summary>Runs another scenario, such as the repaired design, with the same seed and faults.</summary>
    /// <param name="scenario">The scenario. It must have the nodes that the faults name.</param>
    /// <returns>
    /// The finished simulation, ready to be drawn. If it passes although a fault never struck or a user still hangs,
    /// its <see cref="Simulation.Warnings"/> say so.
    /// </returns>
    public Simulation Replay(Action<Simulation> scenario)
    {
        AsyncVoid.Refuse(scenario, AsyncVoid.ScenarioAdvice);
        var sim = ScenarioRunner.Create(_shown.Seed, Schedule);
        sim.RecordState();
        scenario(sim);
        if (sim.Violation is not null)
            return sim;
        if (Schedule.DescribeMisses(sim) is { } misses)
            sim.Guard.Warnings.Add(cause: "missed faults", misses);
        if (sim.Clients.Any(user => user.Name == _shown.StuckUser && !user.IsFinished))
            sim.Guard.Warnings.Add(cause: "stuck user", $"{_shown.StuckUser} still hasn't finished in this run.");
        sim.Guard.Warnings.Flush();
        return sim;
    }

    /// <summary>
    /// Returns the source code of an xUnit test that fails until the bug is fixed, and also if a fault never strikes.
    /// </summary>
    /// <param name="name">The test's name.</param>
    /// <exception cref="InvalidOperationException">No run failed.</exception>
    public string ToTest(string name = "Scenario_ShortestFailingSchedule_Passes")
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        var failure = Failure ?? throw new InvalidOperationException("No run failed, so there is nothing to reproduce.");
        var code = new ReplayCode(_scenarioCode, Seed, Schedule);
        List<string> statements = _returnsFailure
            ? [.. code.Prepare("Func<Simulation, string?>"), $"Assert.Null({code.Call});"]
            : [.. code.Prepare("Action<Simulation>"), $"{code.Call};"];
        if (Trace.Invariants is not null || _shown.Simulation.Violation is not null)
            statements.Add($"Assert.Null({code.Sim}.Violation);");
        if (failure.StartsWith(CalmRun.NobodyIsServed, StringComparison.Ordinal))
            statements.Add($"Assert.Contains({code.Sim}.Clients, client => client.IsServed is true);");
        if (_shown.StuckUser is { } user)
            statements.Add($"Assert.True({code.Sim}.Clients.Single(user => user.Name == {Code.Of(user)}).IsFinished);");
        if (Schedule.Faults.Count > 0)
            statements.Add($"{code.Schedule}.AssertStruck({code.Sim});");
        return ReplayCode.TestOf(name, failure, statements);
    }

    /// <summary>Says what failed and which faults that needs, or else its doubts, endings and coverage.</summary>
    public override string ToString() => Failure is null ? _report : FailureReport.WithException(_report, _shown);

    /// <summary>Silently repeats the run of <see cref="Trace"/>, in a simulation that the caller prepares.</summary>
    internal Simulation Repeat(Action<Simulation> prepare) =>
        _runs.Runner.Play(_shown.Seed, Schedule, prepare).Simulation;

    /// <summary>Replays a telling run with a fault that the design survived, or returns null if there is none.</summary>
    internal Simulation? ReplaySurvivedFault() => SurvivedFault.Replay(_runs);

    /// <summary>Runs one of a check's searches. A pass leaves the count in view, for the next to continue.</summary>
    internal static FaultSearch RunInCheck(
        Action<Simulation> scenario, SearchStatus status, int? seeds, SearchOptions options)
    {
        var runner = new ScenarioRunner(ReturningNull(scenario), CancellationToken.None);
        var runs = new SearchRuns(runner, options, status);
        return RunQuietly(runs, Search, keepsCount: true);

        FaultSearch Search() =>
            new FaultSearch(runs, "Scenario", returnsFailure: false).Search(faults: null, seeds, nameof(scenario));
    }

    private static SearchRuns CreateRuns(
        Func<Simulation, string?> scenario, IReadOnlyCollection<FaultKind>? without,
        CancellationToken cancellationToken)
    {
        var options = new SearchOptions { Without = without ?? [] };
        return new SearchRuns(new ScenarioRunner(scenario, cancellationToken), options, new SearchStatus());
    }

    private static Func<Simulation, string?> ReturningNull(Action<Simulation> scenario) => sim =>
    {
        scenario(sim);
        return null;
    };

    private static FaultSearch RunQuietly(SearchRuns runs, Func<FaultSearch> search, bool keepsCount = false)
    {
        FaultSearch? result = null;
        try
        {
            // Rules and messages can print between runs too.
            using (ConsoleTap.Silence())
                result = search();
            return result;
        }
        finally
        {
            var hasPassed = result is { Failure: null };
            if (!keepsCount || !hasPassed)
                SearchStatus.Clear();
            var (run, printed) = result switch
            {
                null => ("The last run", runs.Runner.Printed),
                { Failure: null } => ("The run without faults", result._shown.Printed),
                _ => ("The failing run", result._shown.Printed),
            };
            if (printed.Summarize() is { } text)
                Console.WriteLine($"{run} printed:\n{text}");
        }
    }

    private FaultSearch Search(NemesisOptions? faults, int? seeds, string parameter)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(seeds ?? 1, 1, nameof(seeds));
        var calm = _shown.Simulation;
        if (Failure is not null)
        {
            _report = WithLateRecovery($"The scenario fails without any fault: {Failure}", calm);
            return this;
        }

        if (calm.EventCount <= 1 || calm.Nodes.Count < (faults is null ? 1 : 2))
        {
            throw new ArgumentException("The scenario must add a node to the simulation that it's given, or two nodes "
                + "for the nemesis, and then run it, as with sim.RunFor(10.Seconds). Model a client that may crash "
                + "or pause as a service.", parameter);
        }

        ModelChecks.RequireUsableFaultsToSurvive(calm, isAimed: faults is null);
        _report = faults is null ? RunPhases(calm, seeds) : RunNemesis(calm, faults, seeds);
        if (Failure is null)
            ModelChecks.RequireEveryPartRan(calm);
        else
            ExplainCrashes(_shown.Simulation);
        return this;
    }

    // What a crash does to memory may be a gap in the model instead of a bug in the design.
    private void ExplainCrashes(Simulation failed)
    {
        var rules = failed.StartupRules.Where(rule => rule.HasBrokenAfterCrash && rule.What == failed.Violation);
        string[] advice = [.. failed.Effects.MemoryLoss?.Advice ?? [], .. rules.Take(1).Select(rule => rule.Advice)];
        Caveats = [.. Caveats, .. advice];
        _report = string.Join('\n', [_report, .. advice]);
    }

    private string RunPhases(Simulation calm, int? seeds)
    {
        var search = new AimedSearch(_runs, calm, seeds);
        search.Run();
        CountFaults(requested: Enum.GetValues<FaultKind>());
        if (_runs.Tally.Failed is not { } failed)
        {
            Doubts = [.. new DoubtFinder(_runs, calm, _returnsFailure).OfAimed(search)];
            var report = new PassReport(_runs, calm, Doubts) { LimitOnDelays = search.FarFuture.Limit };
            var outages = new OutageReport(search, new Overtime(_runs, calm));
            Caveats = [.. outages.WeakSpotLines, .. report.Caveats()];
            return report.OfAimed(search, outages);
        }

        _shown = new FailureShrinker(_runs, failed).ShrinkAimed();
        return WithLateRecovery(FailureReport.OfAimed(_shown, _runs.Tally.Count), calm);
    }

    private string RunNemesis(Simulation calm, NemesisOptions faults, int? seeds)
    {
        var search = new NemesisSearch(_runs, calm, faults);
        search.Run(seeds ?? NemesisSearch.UsualSeeds);
        CountFaults(requested: faults.Kinds);
        if (_runs.Tally.Failed is not { } failed)
        {
            Doubts = [.. new DoubtFinder(_runs, calm, _returnsFailure).OfAnySearch()];
            var report = new PassReport(_runs, calm, Doubts);
            Caveats = [.. report.Caveats()];
            return report.OfNemesis(search.Options, Exercised);
        }

        _shown = new FailureShrinker(_runs, failed).Shrink(keepsFailure: false);
        return FailureReport.OfNemesis(failed, _shown, Exercised);
    }

    private string WithLateRecovery(string report, Simulation calm)
    {
        if (new Overtime(_runs, calm).ExplainFailure(_shown) is not { } recovery)
            return report;
        Caveats = [recovery];
        return $"{report}\n{recovery}";
    }

    private void CountFaults(IReadOnlyList<FaultKind> requested)
    {
        foreach (var kind in Enum.GetValues<FaultKind>())
        {
            var count = _runs.Tally.Coverage.CountOf(kind);
            if (count > 0 || requested.Contains(kind))
                _exercised[kind] = count;
        }
    }
}
