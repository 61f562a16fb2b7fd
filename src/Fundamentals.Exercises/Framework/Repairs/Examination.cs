using Fundamentals.Charts.Diagrams;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Repairs;

/// <summary>One check of one design: without faults, with the search that readers use, and then by measurement.</summary>
internal sealed class Examination<TDesign>(RepairIt<TDesign> exercise)
    where TDesign : notnull
{
    private const int CalmSeeds = 30;
    private const string Unrepeatable =
        "A run failed, but passed when it was repeated. Use only the simulation's time and randomness.";

    // A pass shows what the design printed in its first run, which may follow one of the original design.
    private const int OpeningRuns = 2;

    private readonly SearchStatus _status = new();
    private Simulation? _current;
    private long _runs;
    private string? _realTimerAdvice;
    private ThrownError? _calmError;

    // A check repeats whatever the design prints a thousand times, so it shows the prints of only one run.
    private PrintedText _printed = new();
    private string? _firstPrints;

    // The scenario that is being played.
    private Action<Shoppers, TDesign>? _scenario;

    /// <summary>Gets a number that changes with every event.</summary>
    public long Progress => (_runs << 32) + (_current?.EventCount ?? 0);

    /// <summary>Gets what the latest run has printed, or null.</summary>
    public string? Printed => _printed.Summarize();

    public CheckResult Judge(TDesign design)
    {
        var variables = new SharedVariables(design);
        using var console = ConsoleTap.Divert(text => _printed.Add(text));
        try
        {
            var result = FindFailure(design, exercise.Scenario, variables)
                ?? FindStagedFailure(design)
                ?? FindFailure(design, exercise.OtherScenario, variables)
                ?? RejectRealTimer()
                ?? Measure(design);
            return RejectShared(variables.Changed) ?? result;
        }
        catch (Exception error) when (error is not ThreadInterruptedException && variables.Changed is not null)
        {
            return RejectShared(variables.Changed)!;
        }
        catch (EndlessRunException endless)
        {
            ModelChecks.RequireClientsInside(_current!);
            return endless.Explain(exercise.Wrong(""), Watch);
        }
    }

    private static string Join(params string?[] sentences) => string.Join(' ', sentences.OfType<string>());

    private CheckResult? FindFailure(TDesign design, Action<Shoppers, TDesign>? scenario, SharedVariables variables)
    {
        if (scenario is null)
            return null;
        _scenario = scenario;
        Simulation? story = null;

        // Some rules, such as "a good order is paid", apply only when nothing fails.
        for (var seed = 1UL; seed <= CalmSeeds; seed++)
        {
            var run = TryCalmRun(design, seed);
            if (seed == 1 && variables.Changed is { } name)
                return RejectShared(name);
            if (seed == 1)
                story = run?.Simulation;
            if (run is { Simulation.Violation: null })
                continue;

            // A customer may be stuck at an await that the simulator doesn't support.
            if (run is not null)
                ModelChecks.RequireClientsInside(run.Simulation);
            return Explain(seed, FaultSchedule.Empty);
        }

        try
        {
            // The search would report such code only after a pass, and a job that keeps throwing makes it very slow.
            ModelChecks.RequireNoBrokenCode(story!);
            if (TryCalmRun(design, seed: 1, isLong: true) is not { Simulation.Violation: null })
                return Fail(design, Prepare(seed: 1, FaultSchedule.Empty, isLong: true));
            return Search(design) is { } failed ? Explain(failed.Seed, failed.Faults) : null;
        }
        catch (SimulationException slip)
            when (story!.Trace.FirstError is not null && slip.InnerException is not (null or NotImplementedException))
        {
            // Code that throws without a fault is wrong, even if no rule breaks.
            return Explain(seed: 1, FaultSchedule.Empty);
        }

        CheckResult Explain(ulong seed, FaultSchedule faults) =>
            RejectShared(variables.FindFilledBy(() => Run(design, seed, faults)))
                ?? Fail(design, Prepare(seed, faults));
    }

    private CheckResult? FindStagedFailure(TDesign design) =>
        exercise.StagedFaults
            .Concat(exercise.PlanFaults?.Invoke(StoryOf(design)) ?? [])
            .Where(faults => Run(design, seed: 1, faults).Simulation.Violation is not null)
            .Select(faults => Fail(design, Prepare(seed: 1, faults)))
            .FirstOrDefault();

    // The search only doubts a rule that breaks when two users swap. An exercise's rules hold in any order.
    private (ulong Seed, FaultSchedule Faults)? Search(TDesign design)
    {
        (ulong, FaultSchedule)? failedSwap = null;
        var options = SearchOptions.Quick with { Without = exercise.Without };
        var search = FaultSearch.RunInCheck(PlayAndWatchSwaps, _status, exercise.Seeds, options);
        return search.Failure is null ? failedSwap : (search.Seed, search.Schedule);

        void PlayAndWatchSwaps(Simulation sim)
        {
            Play(design, new(sim));
            if (sim.Faults.Schedule.Faults is not [{ Fault: { Kind: FaultKind.LateStart } start }])
                return;
            if (start.Delay <= Shoppers.Outage && sim.Violation is not null)
                failedSwap ??= (sim.Seed, new FaultSchedule(new ScheduledFault(start, TimeSpan.Zero)));
        }
    }

    // Returns null if the design's exception ends the run.
    private Shoppers? TryCalmRun(TDesign design, ulong seed, bool isLong = false)
    {
        try
        {
            var run = Play(design, Prepare(seed, FaultSchedule.Empty, isLong));
            _calmError ??= run.Simulation.Trace.FirstError;
            return run;
        }
        catch (SimulationException error) when (LoggedRun.IsFromDesign(error))
        {
            return null;
        }
    }

    private CheckResult? RejectShared(string? variable) => variable is null ? null : exercise.Wrong(
        $"Move “{variable}” into a service's function. Out there, it keeps what earlier cells and runs put in it, "
        + "every machine shares it and no crash wipes it. A real system has no such memory.");

    // A real timer never fires during a run, so the search hasn't tried the code that follows it.
    private CheckResult? RejectRealTimer() => _realTimerAdvice is { } advice ? exercise.CannotSimulate(advice) : null;

    private CheckResult Measure(TDesign design)
    {
        var searchedRuns = _runs;
        Measurement measurement;
        try
        {
            measurement = exercise.Measure?.Invoke(design, WatchAndReport) ?? new();
        }
        catch (SimulationException error) when (LoggedRun.IsFromDesign(error) && _current is { Trace.IsOn: true })
        {
            return ExplainThrow(design, failedRun: _runs - searchedRuns);
        }
        catch (EndlessRunException endless)
        {
            var failedRun = _runs - searchedRuns;
            if (_current!.Faults.Schedule is { Faults.Count: > 0 } faults)
                endless.Tried ??= FaultWords.Of(faults);
            endless.Repeat ??= record => RepeatMeasurement(design, failedRun, record);
            throw;
        }

        if (measurement.Shortfall is not { } shortfall)
            return Pass(design, searchedRuns, measurement);
        var result = exercise.Wrong(shortfall.Message) with
        {
            Tried = shortfall.Tried,
            Expected = shortfall.Expected,
            Got = shortfall.Got,
            Diagram = measurement.Diagram,
            Chart = measurement.Chart,
            Printed = Printed,
        };
        return measurement.Replay?.Explain(result, isCalm: false) ?? result;

        // These runs are judged together at the end, so the design can't be said to have survived any.
        void WatchAndReport(Simulation sim)
        {
            Watch(sim);
            NotebookHost.ShowStatus($"Measuring your design: run {_runs - searchedRuns}");
        }
    }

    private CheckResult ExplainThrow(TDesign design, long failedRun)
    {
        var logged = new LoggedRun(Watch, record =>
        {
            RepeatMeasurement(design, failedRun, record);
            throw new InvalidOperationException(Unrepeatable);
        });
        return logged.Explain(exercise.Wrong(""), isCalm: true);
    }

    // A measurement has no result to say how to repeat the run that threw, so this repeats it up to that run.
    private void RepeatMeasurement(TDesign design, long failedRun, Action<Simulation> record)
    {
        var runs = 0;
        exercise.Measure!(design, sim =>
        {
            Watch(sim);
            runs++;
            if (runs == failedRun)
                record(sim);
        });
    }

    private CheckResult Pass(TDesign design, long searchedRuns, Measurement measurement)
    {
        _scenario = exercise.Scenario;
        var evidence = searchedRuns == 0 ? null : $"Your design survived {searchedRuns:N0} runs. "
            + "That's evidence, not proof: faults lasted up to a minute, and their combinations were sampled.";
        var waits = searchedRuns == 0
            ? []
            : RepairCosts.Of(StoryOf(exercise.Original), StoryOf(design), exercise.Bottleneck);
        List<string[]> costs = [.. waits, .. measurement.Costs];
        var goal = exercise.SecondGoal?.Judge(StoryOf(design));

        // Throwing is a legitimate way to refuse a request, so it doesn't fail the check.
        var thrown = (_calmError ?? measurement.CalmError) is { } error ? $"Even without a fault, {error}" : null;
        return new(exercise.Id, exercise.Title, CheckStatus.Solved, Join(evidence, thrown, goal, exercise.WhenSolved))
        {
            Costs = costs.Count > 0 ? [["When", "With your repair", "Before"], .. costs] : null,
            Chart = measurement.Chart,
            Printed = _firstPrints,
        };
    }

    private CheckResult Fail(TDesign design, Shoppers run)
    {
        SearchStatus.Clear();
        var faults = run.Faults!;
        var sim = run.Simulation;
        var logged = new LoggedRun(Watch, record =>
        {
            Play(design, run, record);
            return sim.Violation is null ? null : run.FindHarm();
        });
        var isCalm = faults.Faults.Count == 0;
        var tried = FaultWords.Of(faults);
        if (logged.HasEndedEarly || sim.Violation is null)
            return logged.Explain(exercise.Wrong(logged.Error is null ? Unrepeatable : "") with { Tried = tried }, isCalm);
        if (logged.Error is null && run.FindUnreadableShow?.Invoke() is { } request)
            return exercise.CannotSimulate(request);

        var verdict = $"Invariant broken: {sim.Violation}.";
        var result = exercise.Wrong(verdict) with
        {
            Tried = tried,
            Expected = exercise.Promise,
            Got = run.Outcome(),
            Diagram = FailureStory.Draw(sim.Trace, verdict, faults, logged.Harm, followsVerdict: true),
        };
        return logged.Explain(result, isCalm, harmless: isCalm ? null : _calmError);
    }

    private Func<FaultSchedule, Shoppers> StoryOf(TDesign design) => faults => Run(design, seed: 1, faults);

    private Shoppers Run(TDesign design, ulong seed, FaultSchedule faults) => Play(design, Prepare(seed, faults));

    private static Shoppers Prepare(ulong seed, FaultSchedule faults, bool isLong = false)
    {
        var sim = new Simulation(seed);
        sim.Limit = new RunLimit(sim);
        sim.At(TimeSpan.Zero, () => faults.Install(sim));
        return new(sim) { Faults = faults, IsLong = isLong };
    }

    private Shoppers Play(TDesign design, Shoppers shoppers, Action<Simulation>? record = null)
    {
        var sim = shoppers.Simulation;
        Watch(sim);
        record?.Invoke(sim);
        sim.AssumeFaultsLastUpTo(Shoppers.Outage);
        sim.Eventually(Shoppers.ServiceRule, shoppers.AreServed);
        try
        {
            _scenario!(shoppers, design);
            return shoppers;
        }
        catch (EndlessRunException endless)
        {
            var faults = shoppers.Faults ?? sim.Faults.Schedule;
            endless.Tried = FaultWords.Of(faults);
            endless.Repeat = observe => Play(design, Prepare(sim.Seed, faults, shoppers.IsLong), observe);
            throw;
        }
    }

    private void Watch(Simulation sim)
    {
        if (_runs is > 0 and <= OpeningRuns)
            _firstPrints ??= Printed;
        if (_current?.Guard.RealTimers is [var advice, ..])
            _realTimerAdvice ??= advice;
        _printed = new PrintedText();
        EndlessRunException.Guard(sim);
        _current = sim;
        _runs++;
    }
}
