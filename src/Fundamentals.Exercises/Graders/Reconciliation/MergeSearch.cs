using System.Text;
using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>
/// Searches for the smallest scenario in which a merge fails. It tries every short scenario, shortest first. If they
/// all pass, it runs longer random scenarios and shrinks the ones that fail.
/// </summary>
internal static class MergeSearch
{
    public const int ExhaustiveSteps = 4;

    private const int RandomScenarios = 60;
    private const int RandomSteps = 20;
    private const int FailuresToShrink = 5;

    public static string Coverage { get; } =
        $"Your merge passed every scenario of up to {ExhaustiveSteps} steps and {RandomScenarios} longer random ones.";

    public static Finding Check<TState>(IMergeSpecification<TState> type, Func<TState, TState, TState?> merge)
        where TState : class
    {
        var start = new MergeScenario<TState>(type, merge);
        MergeScenario<TState>? failed;
        using (CheckConsole.Keep(new StringBuilder()))
            failed = SearchExhaustively(start, ListSteps(type.Keys)) ?? SearchRandomly(start, type.Keys);
        if (failed?.Failure is not { } failure)
            return new Finding(Coverage);

        // Replayed so that the learner sees only what the merge prints in this scenario.
        Run(start, failed.Steps);
        var label = failed.Steps.Count <= ExhaustiveSteps + 1
            ? "smallest counterexample"
            : "counterexample, shrunk until no step can be left out";
        return new Finding(failure.Got, failure.Message) { Counterexample = ($"{label}: {failed}", failure.Expected) };
    }

    private static List<ScenarioStep> ListSteps(IEnumerable<string> keys)
    {
        var replicas = Enumerable.Range(0, ScenarioStep.Replicas.Count).ToList();
        return
        [
            .. from replica in replicas
               from key in keys
               from isRemoval in (bool[])[false, true]
               select new ScenarioStep.Update(replica, key, isRemoval),
            .. from replica in replicas
               from source in replicas
               where source != replica
               select new ScenarioStep.Merge(replica, source),
        ];
    }

    private static MergeScenario<TState>? SearchExhaustively<TState>(
        MergeScenario<TState> start, List<ScenarioStep> steps)
        where TState : class
    {
        List<MergeScenario<TState>> level = [start];
        for (var length = 1; length <= ExhaustiveSteps; length++)
        {
            // Only a merge can fail, so the longest scenarios needn't end in an update.
            var lastSteps = length < ExhaustiveSteps ? steps : steps.FindAll(step => step is ScenarioStep.Merge);
            List<MergeScenario<TState>> next = [];
            foreach (var scenario in level.SelectMany(prefix => lastSteps.Where(prefix.Allows).Select(prefix.Take)))
            {
                if (scenario.Failure is not null)
                    return scenario;
                if (!scenario.EndsInEmptyMerge)
                    next.Add(scenario);
            }

            level = next;
        }

        return null;
    }

    private static MergeScenario<TState>? SearchRandomly<TState>(
        MergeScenario<TState> start, IReadOnlyList<string> keys)
        where TState : class =>
        Enumerable.Range(0, RandomScenarios)
            .Select(seed => Run(start, DrawSteps(seed, keys)))
            .Where(scenario => scenario.Failure is not null)
            .Take(FailuresToShrink)
            .Select(scenario => Shrink(start, scenario))
            .MinBy(scenario => scenario.Steps.Count);

    private static IEnumerable<ScenarioStep> DrawSteps(int seed, IReadOnlyList<string> keys)
    {
        // Most scenarios use a single key, which makes conflicts more frequent.
        var steps = ListSteps(seed % 4 == 0 ? keys : keys.Take(1));
        var random = new RandomStream((ulong)seed, "merge scenario");
        return Enumerable.Range(0, RandomSteps).Select(_ => random.Pick(steps));
    }

    /// <summary>Takes the allowed steps in order, and stops at the first failure.</summary>
    private static MergeScenario<TState> Run<TState>(MergeScenario<TState> start, IEnumerable<ScenarioStep> steps)
        where TState : class =>
        steps.Aggregate(start, (scenario, step) =>
            scenario.Failure is null && scenario.Allows(step) ? scenario.Take(step) : scenario);

    private static MergeScenario<TState> Shrink<TState>(MergeScenario<TState> start, MergeScenario<TState> failed)
        where TState : class
    {
        var steps = failed.Steps;
        var smaller = Enumerable.Range(0, steps.Count)
            .Select(omitted => Run(start, steps.Where((_, index) => index != omitted)))
            .FirstOrDefault(scenario => scenario.Failure is not null);
        return smaller is null ? failed : Shrink(start, smaller);
    }
}
