using System.Globalization;
using System.Runtime.CompilerServices;

namespace Fundamentals.Faults;

/// <summary>
/// Runs a scenario under random faults until it fails, and shrinks that failure to the faults that it needs. A notebook
/// shows the result with a diagram and a regression test.
/// </summary>
public sealed class FaultSearch
{
    private readonly Func<Simulation, string?> _scenario;
    private readonly string _scenarioCode;
    private readonly bool _returnsFailure;
    private readonly SortedDictionary<FaultKind, int> _exercised = [];
    private int _faultsBeforeShrinking;

    private FaultSearch(Func<Simulation, string?> scenario, string code, bool returnsFailure)
    {
        _scenario = sim => scenario(sim) ?? (sim.Violation is null ? null : sim.Trace.Invariants!.Verdict);
        (_scenarioCode, _returnsFailure) = (code, returnsFailure);
    }

    /// <summary>Gets what went wrong, or null if every run passed.</summary>
    public string? Failure { get; private set; }

    /// <summary>Gets the last seed that ran, which is the failing one if there is one. Seed 0 has no faults.</summary>
    public ulong Seed { get; private set; }

    /// <summary>Gets the faults that the failure needs, or none if every run passed.</summary>
    public FaultSchedule Schedule { get; private set; } = FaultSchedule.Empty;

    /// <summary>Gets the shrunken failing run with its nodes' states, or the run without faults if none failed.</summary>
    public Trace Trace { get; private set; } = null!;

    /// <summary>Gets how many faults of each requested kind began during the search. A 0 means it wasn't tested.</summary>
    public IReadOnlyDictionary<FaultKind, int> Exercised => _exercised;

    /// <summary>Runs a scenario once without faults, and then with each seed's faults until it fails.</summary>
    /// <param name="scenario">
    /// Adds nodes and clients to the given simulation, runs it, and returns what went wrong, or null. An exception
    /// counts as a failure, and so does a <see cref="Simulation.Violation"/>. It must keep no state between calls.
    /// </param>
    /// <param name="faults">
    /// Which faults to inject. Default: about ten of any kind but duplicates, spread over the length of the first run,
    /// each lasting up to a fifth of it.
    /// </param>
    /// <param name="seeds">How many seeds to try, from 1 up. Must be positive. Default: 1,000.</param>
    /// <param name="scenarioCode">How the regression test names the scenario. The compiler fills this in.</param>
    /// <exception cref="ArgumentException">
    /// The scenario doesn't run the simulation, has fewer than two nodes, or can't take the requested faults.
    /// </exception>
    public static FaultSearch Run(
        Func<Simulation, string?> scenario, NemesisOptions? faults = null, int seeds = 1000,
        [CallerArgumentExpression(nameof(scenario))] string scenarioCode = "Scenario")
    {
        ArgumentNullException.ThrowIfNull(scenario);
        return Search(scenario, faults, seeds, scenarioCode, returnsFailure: true);
    }

    /// <summary>Searches for faults that cause what a scenario says must <see cref="Simulation.Never"/> happen.</summary>
    /// <param name="scenario">
    /// Adds nodes and clients to the given simulation, states its invariants and runs it. An exception counts as a
    /// failure too. It must keep no state between calls.
    /// </param>
    /// <param name="faults">Which faults to inject. Default: about ten of any kind but duplicates.</param>
    /// <param name="seeds">How many seeds to try, from 1 up. Must be positive. Default: 1,000.</param>
    /// <param name="scenarioCode">How the regression test names the scenario. The compiler fills this in.</param>
    /// <exception cref="ArgumentException">
    /// The scenario doesn't run the simulation, has fewer than two nodes, or can't take the requested faults.
    /// </exception>
    public static FaultSearch Run(
        Action<Simulation> scenario, NemesisOptions? faults = null, int seeds = 1000,
        [CallerArgumentExpression(nameof(scenario))] string scenarioCode = "Scenario")
    {
        ArgumentNullException.ThrowIfNull(scenario);
        return Search(RunScenario, faults, seeds, scenarioCode, returnsFailure: false);

        string? RunScenario(Simulation sim)
        {
            scenario(sim);
            return null;
        }
    }

    /// <summary>Returns the source code of an xUnit test that fails until the bug is fixed.</summary>
    /// <param name="name">The test's name.</param>
    /// <exception cref="InvalidOperationException">No run failed.</exception>
    public string ToTest(string name = "Scenario_ShortestFailingSchedule_Passes")
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        var failure = Failure ?? throw new InvalidOperationException("No run failed, so there is nothing to reproduce.");
        var (type, check) = _returnsFailure
            ? ("Func<Simulation, string?>", "Assert.Null(scenario(sim));")
            : ("Action<Simulation>", "scenario(sim);");
        if (Trace.Invariants is not null)
            check += "\n    Assert.Null(sim.Violation);";
        return $$"""
            [Fact]
            public void {{name}}()
            {
                // Failed with: {{failure.ReplaceLineEndings(" ")}}
                {{type}} scenario = {{_scenarioCode}};
                var schedule = {{Schedule.ToCode().Replace("\n", "\n    ", StringComparison.Ordinal)}};
                var sim = new Simulation(seed: {{Seed}});
                sim.At(TimeSpan.Zero, () => schedule.Install(sim));
                {{check}}
            }
            """;
    }

    /// <summary>Says what failed, which faults that needs, and which faults the search exercised.</summary>
    public override string ToString()
    {
        if (Seed == 0)
            return $"The scenario fails without any fault: {Failure}";
        var counts = _exercised.Where(kind => kind.Value > 0).Select(kind => $"{kind.Key} {Number(kind.Value)}");
        var missed = string.Join(", ", _exercised.Where(kind => kind.Value == 0).Select(kind => kind.Key));
        var result = Failure is null
            ? $"No failure with seeds 1 to {Number((long)Seed)}."
            : $"Seed {Seed} fails: {Failure}\nIt needs {Schedule.Faults.Count} of its {_faultsBeforeShrinking} faults.";
        if (Failure is null && !_returnsFailure && Trace.Invariants is null)
            result += " The scenario never calls sim.Never, so only an exception could have failed it.";
        return $"{result}\nFaults exercised: {string.Join(", ", counts.DefaultIfEmpty("none"))}."
            + (missed.Length > 0 ? $" Never exercised: {missed}." : "");

        static string Number(long count) => count.ToString("N0", CultureInfo.InvariantCulture);
    }

    private static FaultSearch Search(
        Func<Simulation, string?> scenario, NemesisOptions? faults, int seeds, string code, bool returnsFailure)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(seeds, 1);
        var search = new FaultSearch(scenario, code, returnsFailure);
        var calm = search.Replay();
        if (search.Failure is not null)
            return search;
        if (calm.EventCount <= 1 || calm.Trace.Nodes.Count < 2)
        {
            throw new ArgumentException(
                "The scenario must add at least two nodes to the simulation that it's given, and then run it. "
                + "Faults strike only nodes, so model a client that may crash or pause as a node.",
                nameof(scenario));
        }

        search.TrySeeds(calm, faults ?? SpreadOver(calm.Now), seeds);
        return search;
    }

    private static NemesisOptions SpreadOver(TimeSpan length)
    {
        return new()
        {
            Duration = Part(1),
            MeanInterval = Part(10),
            MinFaultDuration = Part(100),
            MaxFaultDuration = Part(5),
        };

        TimeSpan Part(int divisor) => TimeSpan.FromMilliseconds(Math.Max(1, (long)length.TotalMilliseconds / divisor));
    }

    // The scenario hasn't added its nodes yet, so the faults are installed by the run's first event.
    private static Simulation Create(Attempt attempt)
    {
        var sim = new Simulation(attempt.Seed);
        sim.At(TimeSpan.Zero, () => attempt.Schedule.Install(sim));
        return sim;
    }

    private void TrySeeds(Simulation calm, NemesisOptions options, int seeds)
    {
        foreach (var kind in options.Kinds)
            _exercised[kind] = 0;
        while (Seed < (ulong)seeds)
        {
            Thread.Sleep(0); // Lets a notebook's interrupt in, which short runs don't.
            var attempt = new Attempt(++Seed, Nemesis.Generate(Seed, calm.Trace.Nodes, options), Clients: 0);

            // Inside the run, a fault that these nodes can't take would look like a bug in the scenario.
            foreach (var scheduled in attempt.Schedule.Faults)
                calm.Faults.Require(scheduled.Fault);
            var sim = Create(attempt);
            var failure = Judge(sim);
            foreach (var begun in attempt.Schedule.Faults.Where(scheduled => scheduled.At < sim.Now))
                _exercised[begun.Fault.Kind] = _exercised.GetValueOrDefault(begun.Fault.Kind) + 1;
            if (failure is null)
                continue;
            Shrink(attempt);
            return;
        }
    }

    private void Shrink(Attempt failing)
    {
        var shrinking = new ShrinkSearch(attempt => _scenario(Create(attempt)), maxRuns: 500);
        if (shrinking.Fails(failing))
        {
            shrinking.Run();
            (Schedule, _faultsBeforeShrinking) = (shrinking.Best.Schedule, failing.Schedule.Faults.Count);
            Replay();
        }

        if (Failure is null)
        {
            throw new InvalidOperationException($"Seed {Seed} failed, but passed when it ran again. The scenario must keep "
                + "no state between calls, and take its time and random numbers from the simulation.");
        }
    }

    private Simulation Replay()
    {
        var sim = Create(new Attempt(Seed, Schedule, Clients: 0));
        sim.RecordState();
        (Failure, Trace) = (Judge(sim), sim.Trace);
        return sim;
    }

    private string? Judge(Simulation sim)
    {
        try
        {
            return _scenario(sim);
        }
        catch (Exception error) when (error is not (ThreadInterruptedException or OperationCanceledException))
        {
            return $"{error.GetType().Name}: {error.Message}";
        }
    }
}
