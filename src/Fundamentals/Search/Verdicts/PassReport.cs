namespace Fundamentals.Faults;

/// <summary>The sentences that say what a passing search covered, and so what its pass means.</summary>
internal sealed class PassReport(SearchRuns runs, Simulation calm, IReadOnlyList<string> doubts)
{
    /// <summary>Gets a sentence on why no message could be later, or null.</summary>
    public string? LimitOnDelays { get; init; }

    private Coverage Coverage => runs.Tally.Coverage;

    public string OfAimed(AimedSearch search, OutageReport outages)
    {
        var lead = Lead(Invariant($"in {runs.Tally.Count:N0} runs."));
        var availability = outages.Describe(hasDoubts: doubts.Count > 0);
        string[] extent = [.. Gaps(), .. DescribePhases(search), .. Limits()];
        return string.Join('\n', [lead, .. availability, .. Coverage.Endings.Describe(), .. extent]);
    }

    /// <summary>Lists what the pass leaves untested.</summary>
    public IEnumerable<string> Caveats() => Gaps().Prepend(DescribeLongestFault());

    public string OfNemesis(NemesisOptions options, IReadOnlyDictionary<FaultKind, int> exercised)
    {
        var extent = Invariant($"with seeds 1 to {runs.Tally.LastSeed:N0}.");
        if (options.HealAtEnd && options.MaxFaultDuration >= options.Duration)
            extent += $" HealAtEnd cut every fault short at {Code.Words(options.Start + options.Duration)}.";
        var endings = Coverage.Endings.Describe();
        return string.Join('\n', [Lead(extent), .. endings, .. Unused(), .. Limits(), DescribeKinds(exercised)]);
    }

    public static string DescribeKinds(IReadOnlyDictionary<FaultKind, int> exercised)
    {
        var counts = exercised.Where(kind => kind.Value > 0).Select(kind => Invariant($"{kind.Key} {kind.Value:N0}"));
        var missed = string.Join(", ", exercised.Where(kind => kind.Value == 0).Select(kind => kind.Key));
        return $"Faults exercised: {string.Join(", ", counts.DefaultIfEmpty("none"))}."
            + (missed.Length > 0 ? $" Never exercised: {missed}." : "");
    }

    private string Lead(string extent)
    {
        var verdict = doubts.Count == 0 ? $"No failure {extent}" : $"Nothing else went wrong {extent}";
        var lines = doubts.Select(doubt => $"Doubt: {doubt}");
        return string.Join('\n', [.. lines, verdict]);
    }

    private static string[] DescribePhases(AimedSearch search)
    {
        var phases = search.Phases.Where(phase => phase.RunCount > 0).ToList();
        var sampled = phases.Where(phase => phase.IsSample).Select(phase => phase.Name).Distinct().ToList();
        var complete = phases.Select(phase => phase.Name).Except(sampled).ToList();
        List<string> parts = [];
        if (complete.Count > 0)
            parts.Add($"all of its {Sentence.And(complete)}");
        if (sampled.Count > 0)
            parts.Add($"a sample of {Sentence.And(sampled)}");
        return parts.Count == 0 ? [] : [$"It tried {string.Join(", and ", parts)}."];
    }

    private IEnumerable<string> Unused()
    {
        foreach (var service in Coverage.IdleServicesOf(calm))
            yield return $"{service} never gets a message or runs a job.";
        if (runs.Tally.Handlers.DescribeUnreached() is { } handlers)
            yield return handlers;
    }

    private IEnumerable<string> Gaps()
    {
        foreach (var unused in Unused())
            yield return unused;
        if (runs.Hangs is { UnwatchedRuns: > 0 and var count })
            yield return Invariant($"Waits were so long that {count:N0} of the runs weren't checked for a hang.");
        var leftOut = Enum.GetValues<FaultKind>().Where(kind => !runs.Options.Allows(kind)).ToList();
        if (leftOut.Count > 0)
            yield return $"Never exercised: {string.Join(", ", leftOut)}.";
    }

    private string DescribeLongestFault()
    {
        var readsWrongClocks = runs.Options.Allows(FaultKind.Skew) && calm.Trace.Nodes.Any(Coverage.HasReadClock);
        var clocks = readsWrongClocks ? $" Clocks were up to {Code.Words(Coverage.LargestSkew)} off." : "";
        var longest = Code.Words(Coverage.LongestFault);
        var beyondThat = Coverage.LatestMessage == TimeSpan.Zero
            ? "so a longer timeout or lease is untested."
            : $"and some messages were up to {FaultWords.Duration(Coverage.LatestMessage)} late.";
        var reason = LimitOnDelays is null ? "" : $" {LimitOnDelays}";
        return $"Temporary faults lasted up to {longest}, {beyondThat}{reason}{clocks}";
    }

    private IEnumerable<string> Limits()
    {
        yield return DescribeLongestFault();
        if (Coverage.CountOf(FaultKind.Crash) > 0)
        {
            var fates = calm.Nodes.GroupBy(node => IsWiped(node) ? "wiped" : "kept", node => node.Name)
                .Select(names => $"{names.Key} the memory of {Sentence.And([.. names])}");
            yield return $"A crash {string.Join(", and ", fates)}.";
        }

        var judgesProgress = calm.Clients.Any(client => client.IsServed is not null)
            || calm.Trace.Invariants is { HasGoals: true };
        if (!judgesProgress)
            yield return "No client waits for a response, so add sim.Eventually to check that the work gets done.";
    }

    private bool IsWiped(Node node) =>
        node.Service is { } service ? !service.IsDurable : Coverage.HasWiped(node.Name);
}
