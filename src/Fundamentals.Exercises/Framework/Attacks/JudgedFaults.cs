using Fundamentals.Charts.Diagrams;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Attacks;

/// <summary>Says which faults a round's judge adds to the everyday ones, and which the round assumes away.</summary>
internal static class JudgedFaults
{
    /// <summary>Lists the faults that never end: those that the design must survive, and those on the menu.</summary>
    public static List<Fault> Permanent(Simulation calm, AttackOptions options) =>
        [.. calm.Assumptions.FaultsToSurvive.Union(PermanentOnMenu(calm, options))];

    /// <summary>Puts every opt-out into one sentence, so that no verdict can omit one. It's empty without any.</summary>
    public static string DescribeAssumptions(IEnumerable<Simulation> calmRuns, AttackOptions options)
    {
        var clauses = DescribeLeftOut(options.Without).Concat(calmRuns.SelectMany(DescribeLimits)).Distinct().ToList();
        return clauses is [] ? "" : $"Those runs assume that {string.Join(", and that ", clauses)}.";
    }

    private static IEnumerable<Fault> PermanentOnMenu(Simulation calm, AttackOptions options)
    {
        if (options.Outages is Outages.Temporary)
            return [];
        var outages = new Faults.Outages(calm, TargetFinder.Find(calm, TimeSpan.Zero, TimeSpan.MaxValue));
        return outages.Crashes().Concat(outages.Cuts())
            .Where(fault => options.Faults.Contains(fault.Kind))
            .Where(fault => !fault.Nodes.Concat(fault.Others).Any(options.Spared.Contains));
    }

    private static IEnumerable<string> DescribeLeftOut(IReadOnlyList<FaultKind> without)
    {
        var faults = Enum.GetValues<FaultKind>().Except([FaultKind.LateStart]).ToList();
        var leftOut = faults.Intersect(without).Select(NameOf).ToList();
        var tried = faults.Except(without).Select(NameOf).ToList();
        if (leftOut.Count > tried.Count)
            yield return $"the only faults are {Words.List(tried)}";
        else if (leftOut is not [])
            yield return $"there are no {string.Join(" or ", leftOut)}";
        if (without.Contains(FaultKind.LateStart))
            yield return "every user starts on time";
    }

    private static IEnumerable<string> DescribeLimits(Simulation calm)
    {
        if (calm.Assumptions.LongestFault is { } longest)
            yield return $"no fault lasts longer than {FaultWords.Duration(longest)}";
        if (calm.Assumptions.MaxClockError is { } error)
            yield return $"no clock is off by more than {FaultWords.Duration(error)}";
        foreach (var user in calm.Assumptions.FixedStarts)
            yield return $"{user} starts on time";
    }

    private static string NameOf(FaultKind kind) => kind switch
    {
        FaultKind.Partition => "partitions",
        FaultKind.PartitionOneWay => "one-way partitions",
        FaultKind.Isolate => "isolated nodes",
        FaultKind.Hold => "held-back messages",
        FaultKind.Crash => "crashes",
        FaultKind.Pause => "pauses",
        FaultKind.Slow => "slow nodes",
        FaultKind.Skew => "wrong clocks",
        FaultKind.Drift => "drifting clocks",
        FaultKind.Duplicate => "repeated messages",
        FaultKind.Loss => "lost messages",
        FaultKind.Delay => "late messages",
        FaultKind.LateStart => "late starts",
        FaultKind.Error => "error responses",
    };
}
