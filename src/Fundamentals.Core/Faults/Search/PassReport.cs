namespace Fundamentals.Faults;

/// <summary>The sentences that say what a passing search covered, and so what its pass means.</summary>
internal sealed class PassReport(SearchRuns runs, Simulation calm, bool returnsFailure)
{
    private Coverage Coverage => runs.Coverage;

    public string OfAimed(AimedSearch search)
    {
        var leftOut = Enum.GetValues<FaultKind>().Where(kind => !runs.Allows(kind)).ToList();
        List<string> lines = [Invariant($"No failure in {runs.Count:N0} runs.") + DescribePhases(search), .. Limits()];
        if (leftOut.Count > 0)
            lines.Add($"Never exercised: {string.Join(", ", leftOut)}.");
        if (search.Starts.DeliberateOrders is [_, ..] orders)
        {
            lines.Add($"Check this: your rules hold only with {ListOf(orders)}, which the search took to be "
                + "deliberate. If any order should work, swap their start times to see the failure.");
        }

        return string.Join('\n', lines.Concat(Doubts()));
    }

    public string OfNemesis(NemesisOptions options, IReadOnlyDictionary<FaultKind, int> exercised)
    {
        var verdict = Invariant($"No failure with seeds 1 to {runs.LastSeed:N0}.");
        if (options.HealAtEnd && options.MaxFaultDuration >= options.Duration)
            verdict += $" HealAtEnd cut every fault short at {Code.Words(options.Start + options.Duration)}.";
        return string.Join('\n', [verdict, .. Limits(), DescribeKinds(exercised), .. Doubts()]);
    }

    public static string DescribeKinds(IReadOnlyDictionary<FaultKind, int> exercised)
    {
        var counts = exercised.Where(kind => kind.Value > 0).Select(kind => Invariant($"{kind.Key} {kind.Value:N0}"));
        var missed = string.Join(", ", exercised.Where(kind => kind.Value == 0).Select(kind => kind.Key));
        return $"Faults exercised: {string.Join(", ", counts.DefaultIfEmpty("none"))}."
            + (missed.Length > 0 ? $" Never exercised: {missed}." : "");
    }

    private static string DescribePhases(AimedSearch search)
    {
        var phases = search.Phases.Where(phase => phase.RunCount > 0).ToList();
        var sampled = phases.Where(phase => phase.IsSample).Select(phase => phase.Name).Distinct().ToList();
        var complete = phases.Select(phase => phase.Name).Except(sampled).ToList();
        List<string> parts = [];
        if (complete.Count > 0)
            parts.Add($"all of its {ListOf(complete)}");
        if (sampled.Count > 0)
            parts.Add($"a sample of {ListOf(sampled)}");
        return parts.Count == 0 ? "" : $"\nIt tried {string.Join(", and ", parts)}.";
    }

    private IEnumerable<string> Limits()
    {
        var readsClocks = calm.Trace.Nodes.Any(Coverage.HasReadClock);
        var clocks = readsClocks ? $" Clocks were up to {Code.Words(Coverage.LargestSkew)} off." : "";
        var longest = Code.Words(Coverage.LongestFault);
        yield return $"Faults lasted up to {longest}, so a longer timeout or lease is untested.{clocks}";
        if (Coverage.CountOf(FaultKind.Crash) > 0)
        {
            var fates = calm.Nodes.GroupBy(node => IsWiped(node) ? "wiped" : "kept", node => node.Name)
                .Select(names => $"{names.Key} the memory of {ListOf([.. names])}");
            yield return $"A crash {string.Join(", and ", fates)}.";
        }

        yield return DescribeService();
    }

    private string DescribeService()
    {
        if (calm.Clients.Any(client => client.IsServed is not null))
            return Invariant($"Every client was served in {Coverage.RunsThatServedEveryone:N0} of the runs.");
        return calm.Trace.Invariants is { HasGoals: true }
            ? "No client waits for a response."
            : "No client waits for a response, so add sim.Eventually to check that the work gets done.";
    }

    // These may be deliberate, so they don't fail the search.
    private IEnumerable<string> Doubts()
    {
        if (!returnsFailure && calm.Trace.Invariants is null)
            yield return "Check this: the scenario never calls sim.Never or sim.Eventually.";
        foreach (var client in calm.Clients)
        {
            if (client.IsServed is false && !Coverage.HasServed(client.Name))
                yield return $"Check this: {client.Name} ends with a timeout or an error in every run.";
            else if (!client.IsFinished)
                yield return $"Check this: {client.Name} hasn't finished when the run ends, even without faults.";
        }

        foreach (var node in calm.Nodes.Where(node => node.Service is not null && !Coverage.HasTakenPart(node.Name)))
            yield return $"Check this: {node.Name} never gets a message or runs a job.";
        foreach (var (what, runCount) in Coverage.Exceptions)
            yield return Invariant($"Check this: {what} in {runCount:N0} runs.");
    }

    private bool IsWiped(Node node) =>
        node.Service is { } service ? !service.IsDurable : Coverage.HasWipedStateMachines;

    private static string ListOf(List<string> items) =>
        items.Count == 1 ? items[0] : $"{string.Join(", ", items[..^1])} and {items[^1]}";
}
