using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Checking;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Repairs;

/// <summary>One check of one design: without faults, with the search that readers use, and then by measurement.</summary>
internal sealed class Examination<TDesign>(RepairIt<TDesign> exercise)
    where TDesign : notnull
{
    private const int CalmSeeds = 30;

    private Simulation? _current;
    private long _runs;

    // The scenario that is being searched. The last one also prices a repair.
    private Action<Shoppers, TDesign>? _scenario;

    /// <summary>Gets a number that changes with every event.</summary>
    public long Progress => (_runs << 32) + (_current?.EventCount ?? 0);

    public CheckResult Judge(TDesign design)
    {
        var variables = new SharedVariables(design);
        try
        {
            var result = FindFailure(design, exercise.Scenario, variables)
                ?? FindFailure(design, exercise.OtherScenario, variables)
                ?? Measure(design);
            return RejectShared(variables.Changed) ?? result;
        }
        catch (Exception error) when (error is not ThreadInterruptedException && variables.Changed is not null)
        {
            return RejectShared(variables.Changed)!;
        }
    }

    private static string Describe(ScheduledFault each) => each.For is { } length
        ? $"{each.Fault} at {Results.Write(each.At)}, for {Results.Write(length)}"
        : $"{each.Fault}";

    private static string Join(params string?[] sentences) => string.Join(' ', sentences.OfType<string>());

    private CheckResult? FindFailure(TDesign design, Action<Shoppers, TDesign>? scenario, SharedVariables variables)
    {
        if (scenario is null)
            return null;
        _scenario = scenario;

        // Some rules, such as "a good order is paid", apply only when nothing fails.
        for (var seed = 1UL; seed <= CalmSeeds; seed++)
        {
            var run = Run(design, seed, FaultSchedule.Empty);
            if (seed == 1 && variables.Changed is { } name)
                return RejectShared(name);
            if (run.Simulation.Violation is null)
                continue;

            // A customer may be stuck at an await that the simulator doesn't support. If so, the search throws.
            if (!run.AreServed())
                _ = Search();
            return Explain(seed, FaultSchedule.Empty);
        }

        var search = Search();
        return search.Failure is null ? null : Explain(search.Seed, search.Schedule);

        FaultSearch Search() => FaultSearch.Run(sim => { _ = Play(design, new(sim)); }, seeds: exercise.Seeds);

        CheckResult Explain(ulong seed, FaultSchedule faults) =>
            RejectShared(variables.FindFilledBy(() => Run(design, seed, faults))) ?? Fail(design, seed, faults);
    }

    private CheckResult? RejectShared(string? variable) => variable is null ? null : exercise.Wrong(
        $"Move “{variable}” into a service's function. Out there, it keeps what earlier cells and runs put in it, "
        + "every machine shares it and no crash wipes it. A real system has no such memory.");

    private CheckResult Measure(TDesign design)
    {
        var searchedRuns = _runs;
        var measurement = exercise.Measure?.Invoke(design, Watch) ?? new();
        if (measurement.Shortfall is not { } shortfall)
            return Pass(design, searchedRuns, measurement);
        return exercise.Wrong(shortfall.Message) with
        {
            Tried = shortfall.Tried,
            Expected = shortfall.Expected,
            Got = shortfall.Got,
            Diagram = measurement.Diagram,
            Chart = measurement.Chart,
        };
    }

    private CheckResult Pass(TDesign design, long searchedRuns, Measurement measurement)
    {
        var evidence = searchedRuns == 0 ? null : $"Your design survived {searchedRuns:N0} runs. "
            + "That's evidence, not proof: faults lasted up to a minute, and their combinations were sampled.";
        var waits = searchedRuns == 0
            ? []
            : RepairCosts.Of(StoryOf(exercise.Original), StoryOf(design), exercise.Bottleneck);
        List<string[]> costs = [.. waits, .. measurement.Costs];
        var goal = exercise.SecondGoal?.Judge(StoryOf(design));
        return new(exercise.Id, exercise.Title, CheckStatus.Solved, Join(evidence, goal, exercise.WhenSolved))
        {
            Costs = costs.Count > 0 ? [["When", "With your repair", "Before"], .. costs] : null,
            Chart = measurement.Chart,
        };
    }

    private CheckResult Fail(TDesign design, ulong seed, FaultSchedule faults)
    {
        var run = Run(design, seed, faults, recordsState: true);
        var sim = run.Simulation;
        var verdict = $"Invariant broken: {sim.Violation}.";
        var isCalm = faults.Faults.Count == 0;
        return exercise.Wrong(Join(verdict, ThrownErrors.Describe(run), "The picture shows your design's run.")) with
        {
            Tried = isCalm ? "no fault" : string.Join('\n', faults.Faults.Select(Describe)),
            Expected = exercise.Promise,
            Got = run.Outcome(),
            Harm = run.FindHarm(),
            Diagram = FailureStory.Draw(sim.Trace, verdict, faults, run.FindHarm(), followsVerdict: true),
        };
    }

    private Func<FaultSchedule, Shoppers> StoryOf(TDesign design) => faults => Run(design, seed: 1, faults);

    private Shoppers Run(TDesign design, ulong seed, FaultSchedule faults, bool recordsState = false)
    {
        var sim = new Simulation(seed);
        if (recordsState)
            sim.RecordState();
        sim.At(TimeSpan.Zero, () => faults.Install(sim));
        return Play(design, new(sim) { Faults = faults });
    }

    private Shoppers Play(TDesign design, Shoppers shoppers)
    {
        var sim = shoppers.Simulation;
        Watch(sim);
        sim.AssumeFaultsLastUpTo(Shoppers.Outage);
        sim.Eventually("every customer is served", shoppers.AreServed);
        _scenario!(shoppers, design);
        return shoppers;
    }

    private void Watch(Simulation sim)
    {
        _current = sim;
        _runs++;
    }
}
