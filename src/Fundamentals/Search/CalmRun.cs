namespace Fundamentals.Faults;

/// <summary>Runs a scenario twice without faults, to check that it works and keeps no state between calls.</summary>
internal static class CalmRun
{
    public const string NobodyIsServed = "No client is served.";

    // Eight digits of a GUID have no letter in one run of 43, and so in five runs practically never.
    private const int RerunsForCounter = 3;

    /// <summary>Returns the first run, which has a failure if the design doesn't even work without faults.</summary>
    public static Trial Check(ScenarioRunner runner)
    {
        var firstGoals = new GoalHistory();
        var first = RunWatched(runner, firstGoals);
        var sim = first.Simulation;
        ModelChecks.RequireClientsInside(sim);

        // The second run could change the objects that the first one's messages share with it.
        var firstFacts = FactsOf(sim).ToList();
        if (first.Failure is not null && !PassesWithMoreTime(first, runner))
            return first;
        var secondGoals = new GoalHistory();
        var second = RunWatched(runner, secondGoals);
        RequireOwnNodes(sim, second.Simulation);
        var secondFacts = FactsOf(second.Simulation).ToList();
        RequireSameFacts(firstFacts, secondFacts);
        RequireNoCounter(firstFacts, secondFacts, runner);
        if (second.Failure != first.Failure || second.Simulation.EventCount != sim.EventCount)
            throw KeepsState("The same run went differently.");
        if (!firstGoals.Values.SequenceEqual(secondGoals.Values))
            throw KeepsState("In a second run, a goal of sim.Eventually was true at other times.");
        return first with { Failure = DescribeIfNobodyIsServed(sim) };
    }

    public static InvalidOperationException KeepsState(string evidence) => new(
        "Create every node and variable inside the scenario, so that it keeps no state between calls, "
        + $"and use the simulation's time and randomness. {evidence}");

    public static bool ServesNobody(Simulation sim) =>
        sim.Clients.Any(client => client.IsServed is false) && !sim.Clients.Any(client => client.IsServed is true);

    private static Trial RunWatched(ScenarioRunner runner, GoalHistory goals) =>
        runner.Run(seed: 0, FaultSchedule.Empty, sim =>
        {
            sim.RecordState();
            sim.GoalObserver = goals;
        });

    // Even without faults, a run can end in the middle of a job.
    private static bool PassesWithMoreTime(Trial failed, ScenarioRunner runner) =>
        failed.Simulation is { StoppedOnTime: true, Trace.Invariants: { HasGoals: true, IsHarmed: false } } sim
        && runner.Run(seed: 0, new FaultSchedule { RunLength = sim.Now }).Failure is null;

    private static IEnumerable<string> FactsOf(Simulation sim)
    {
        foreach (var happened in sim.Trace.Events)
        {
            if (happened.Kind is TraceKind.Send)
                yield return $"{happened.Message}";
            else if (happened.Kind is TraceKind.Note)
                yield return $"{happened.Node} {happened.Detail}";
        }

        foreach (var change in sim.Trace.States)
            yield return $"{change.Node} shows {change.State.Value}";
    }

    private static void RequireOwnNodes(Simulation first, Simulation second)
    {
        foreach (var (one, other) in first.Nodes.Zip(second.Nodes))
        {
            if (ReferenceEquals(one.Machine, other.Machine) && BodyContents.HasMutableFields(one.Machine.GetType()))
                throw KeepsState($"Two runs shared the node {one.Name}.");
        }
    }

    private static void RequireSameFacts(IEnumerable<string> first, IEnumerable<string> second)
    {
        foreach (var (one, other) in first.Zip(second))
        {
            if (one != other && RandomIds.Mask(one) != RandomIds.Mask(other))
                throw WentDifferently(one, other);
        }
    }

    // A long number may be a counter, or a part of a GUID that happens to have no letter. Only a counter stays one.
    private static void RequireNoCounter(List<string> first, List<string> second, ScenarioRunner runner)
    {
        var suspects = ChangedNumbers(first, second).ToList();
        for (var rerun = 0; rerun < RerunsForCounter && suspects.Count > 0; rerun++)
        {
            var later = FactsOf(RunWatched(runner, new GoalHistory()).Simulation);
            suspects = [.. suspects.Intersect(ChangedNumbers(first, later))];
        }

        if (suspects is [var (fact, _), ..])
            throw WentDifferently(first[fact], second[fact]);
    }

    private static IEnumerable<(int Fact, int At)> ChangedNumbers(List<string> first, IEnumerable<string> other) =>
        from facts in first.Zip(other).Index()
        where facts.Item.First != facts.Item.Second
        from position in RandomIds.FindChangedNumbers(facts.Item.First, facts.Item.Second)
        select (facts.Index, position);

    private static InvalidOperationException WentDifferently(string one, string other) =>
        KeepsState($"The same run went differently: first “{one}”, and then “{other}”.");

    private static string? DescribeIfNobodyIsServed(Simulation sim)
    {
        if (!ServesNobody(sim))
            return null;
        var unserved = sim.Clients.Where(client => client.IsServed is false).Select(client => client.Name);
        var causes =
            from node in sim.Nodes
            from error in node.Service?.Errors ?? []
            select $" {new ThrownError(node.Name, error)}";
        return $"{NobodyIsServed} {string.Join(" and ", unserved)} got only timeouts or errors.{string.Concat(causes)}";
    }
}
