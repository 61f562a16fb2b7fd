namespace Fundamentals.Faults;

/// <summary>The sentences of a pass that say which permanent faults the design survives.</summary>
internal sealed class OutageReport(AimedSearch search, Overtime overtime)
{
    private const int MaxConditions = 4;
    private const int MaxGoals = 3;
    private const int MaxUsers = 4;

    private static readonly FaultKind[] Kinds =
        [FaultKind.Crash, FaultKind.Partition, FaultKind.PartitionOneWay, FaultKind.Isolate];

    /// <summary>Gets the sentences about the faults that it doesn't survive.</summary>
    public List<string> WeakSpotLines => field ??= DescribeWeakSpots();

    private Simulation Baseline => search.Baseline;

    private List<WeakSpot> WeakSpots => search.OtherOutages.WeakSpots;

    private List<Fault> Required => search.RequiredOutages.Faults;

    private bool HasGoals => Baseline.Trace.Invariants is { HasGoals: true };

    private List<WeakSpot> Crashes =>
    [
        .. from node in Baseline.Nodes
           from spot in WeakSpots
           where IsCrash(spot.Fault) && spot.Fault.Nodes[0] == node.Name
           select spot,
    ];

    private bool NeedsEveryNode => Crashes.Count > 1 && Crashes.Count == Baseline.Nodes.Count;

    private bool SurvivesAnyOne =>
        WeakSpots.Count == 0 && search.OtherOutages.RunCount > 0 && Kinds.All(search.Options.Allows);

    /// <summary>Lists the sentences.</summary>
    /// <param name="hasDoubts">Whether the search doubts its pass, and so claims nothing about the goals.</param>
    public IEnumerable<string> Describe(bool hasDoubts)
    {
        if (HasGoals && !hasDoubts && (Required.Count > 0 || SurvivesAnyOne))
            yield return DescribeGoalsMet();
        foreach (var line in WeakSpotLines)
            yield return line;
        if (WeakSpots.Count > 0)
            yield break;
        if (HasGoals && search.Scale.RunLength is null)
            yield return "No node stayed down for good, because the scenario doesn't end with RunFor.";
        if (!HasGoals && !hasDoubts && search.OtherOutages.RunCount > 0)
            yield return "To see what stops if a node stays down, state a goal with sim.Eventually.";
    }

    private static string DescribeAlike(IEnumerable<WeakSpot> spots)
    {
        var first = spots.First();
        var outcome = spots.Max(spot => spot.MetLateAt) is { } late
            ? $"“{first.MissedGoal}” is met only by {Code.Words(late)}, so the run may be too short"
            : first.Outcome;
        return $"If {ListConditions([.. spots.Select(spot => spot.Fault)])}, {outcome}.{DescribeTiming(spots)}";
    }

    private static string DescribeTiming(IEnumerable<WeakSpot> spots)
    {
        if (spots.Max(spot => spot.HarmlessFrom) is not { } harmlessFrom)
            return "";
        var rounded = Math.Ceiling(harmlessFrom.TotalMilliseconds).Milliseconds;
        return $" A fault that began at {Code.ExactWords(rounded)} or later did no harm.";
    }

    private static string DescribeCondition(Fault fault) => fault switch
    {
        { Kind: FaultKind.Isolate } => $"{fault.Nodes[0]} stays cut off from the other nodes",
        { Kind: FaultKind.Partition, Nodes: [var one], Others: [var other] } =>
            $"the link between {one} and {other} stays cut",
        { Kind: FaultKind.PartitionOneWay } =>
            $"messages from {Sentence.And(fault.Nodes)} to {Sentence.And(fault.Others)} never arrive",
        _ => $"“{fault}” never ends",
    };

    private static string ListConditions(List<Fault> faults)
    {
        var down = faults.Where(IsCrash).Select(crash => crash.Nodes[0]).Distinct().ToList();
        var conditions = faults.Where(fault => !IsCrash(fault)).Select(DescribeCondition).ToList();
        if (down.Count > 0)
            conditions.Insert(0, $"{Sentence.Or(down)} stays down");
        if (conditions.Count > MaxConditions)
        {
            const int Kept = MaxConditions - 1;
            conditions = [.. conditions[..Kept], $"one of {conditions.Count - Kept} other faults never ends"];
        }

        return string.Join(", or if ", conditions);
    }

    private static bool IsCrash(Fault fault) => fault.Kind is FaultKind.Crash;

    // These are the two ends of a link, or the one node whose links are all cut.
    private static string[] SubjectsOf(Fault fault) =>
        [.. new[] { fault.Nodes, fault.Others }.Where(side => side.Count == 1).Select(side => side[0])];

    // A cut is no news if it only separates nodes that are needed anyway, or if a simpler cut has been named.
    private List<WeakSpot> ChooseTelling()
    {
        var crashes = Crashes;
        var needed = crashes.ConvertAll(crash => crash.Fault.Nodes[0]);
        var cuts = WeakSpots.Except(crashes)
            .Where(cut => !SubjectsOf(cut.Fault).All(needed.Contains))
            .OrderByDescending(cut => SubjectsOf(cut.Fault).Length)
            .ThenBy(cut => cut.Fault.Kind is FaultKind.PartitionOneWay);
        List<WeakSpot> named = [];
        foreach (var cut in cuts)
        {
            if (!named.Exists(simpler => SubjectsOf(cut.Fault).All(SubjectsOf(simpler.Fault).Contains)))
                named.Add(cut);
        }

        return [.. crashes, .. named];
    }

    private string DescribeGoalsMet()
    {
        var goals = Baseline.Trace.Invariants!.Goals.Distinct().Select(goal => $"“{goal}”").ToList();
        var met = goals.Count switch
        {
            1 => $"The goal {goals[0]} is met",
            <= MaxGoals => $"The goals {Sentence.And(goals)} are met",
            _ => $"All {goals.Count} goals are met",
        };
        var unanswered = Baseline.Clients.Select(user => user.Name).Where(IsUnanswered).ToList();
        var but = unanswered.Count switch
        {
            0 => "",
            <= MaxUsers => $", but {Sentence.And(unanswered)} got no answer in some of those runs",
            _ => $", but {unanswered.Count} users got no answer in some of those runs",
        };
        return $"{met} even if {ListSurvived()}{but}.";
    }

    private bool IsUnanswered(string user) => search.RequiredOutages.Unanswered.Contains(user)
        || (SurvivesAnyOne && search.OtherOutages.Unanswered.Contains(user));

    private string ListSurvived()
    {
        if (!SurvivesAnyOne)
            return ListConditions(Required);
        const string AnyOne = "any one node stays down or any one link between nodes stays cut";
        var beyondThose = Required.FindAll(fault => !Kinds.Contains(fault.Kind) || SubjectsOf(fault) is []);
        return beyondThose.Count == 0 ? AnyOne : $"{AnyOne}, or if {ListConditions(beyondThose)}";
    }

    private List<string> DescribeWeakSpots()
    {
        var spots = ChooseTelling().ConvertAll(spot => spot with { MetLateAt = FindLatePass(spot) });
        var areAlike = spots.TrueForAll(spot => !spot.IsOnlySlow && spot.IsOnlyEarly == spots[0].IsOnlyEarly);
        if (NeedsEveryNode && areAlike)
            return [$"Every node is needed: the design stops working if any one stays down.{DescribeTiming(spots)}"];
        return [.. spots.GroupBy(spot => (spot.Outcome, spot.IsOnlySlow, spot.IsOnlyEarly)).Select(DescribeAlike)];
    }

    private TimeSpan? FindLatePass(WeakSpot spot) =>
        spot.MissedGoal is null ? null : overtime.FindLatePass(seed: 1, new FaultSchedule(spot.Outage));
}
