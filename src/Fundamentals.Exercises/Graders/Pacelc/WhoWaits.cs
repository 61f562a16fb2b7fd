using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;
using QuorumPlan = System.Collections.Generic.Dictionary<string, (int W, int R)>;

namespace Fundamentals.Exercises;

/// <summary>Exercise 3.5, in which the learner sets W and R for each kind of the shop's data.</summary>
internal static class WhoWaits
{
    public static RepairIt<Action<QuorumPlan>> Repair() => new(
        "3.5",
        "Choose who waits",
        nudge: "Take one row at a time. Does a stale read do harm? If so, which side can afford to wait?",
        idea: "A quorum of 1 is local, and works in a city that's cut off. A quorum of 2 takes up to about 170 ms, "
            + "and works in the two connected cities. A quorum of 3 takes up to about 240 ms, and fails everywhere "
            + "during a partition. Fresh reads need R + W > 3.",
        nearly: "Neither of the card's operations can wait for all three cities, so they share the wait. The product "
            + "page needs R = 1, so setting a price does all the waiting. The newsletter job has time to ask "
            + "everyone, and nobody has to wait for reviews.")
    {
        Original = WaitForNobody,
        Measure = Measure,
        Promise = "no stale read does harm, and the shop is fast and stays up",
        WhenSolved = "No stale read did harm, every wait was within its budget, and the essential operations "
            + "stayed up. The table shows what you gave up for that.",
    };

    private static void WaitForNobody(QuorumPlan quorums)
    {
        foreach (var data in ShopData.All)
            quorums[data.Key] = (W: 1, R: 1);
    }

    private static Measurement Measure(Action<QuorumPlan> configure, Action<Simulation> watch)
    {
        var requests = Simulate(ReadPlan(configure), watch);
        var verdicts = WhoWaitsRules.Judge(requests);
        var shortfall = verdicts.Find(verdict => !verdict.Budget.IsMet).Shortfall;
        var budgets = verdicts.ConvertAll(verdict => verdict.Budget);
        var title = $"Your quorums suit {budgets.Count(budget => budget.IsMet)} of {budgets.Count} kinds of data";
        return new Measurement
        {
            Shortfall = shortfall,
            Chart = BudgetChart.Of(budgets, title),
            Costs = shortfall is null ? CompareCosts(requests, Simulate(ReadPlan(WaitForNobody), watch)) : [],
        };
    }

    private static QuorumPlan ReadPlan(Action<QuorumPlan>? configure)
    {
        QuorumPlan quorums = [];
        configure?.Invoke(quorums);
        return FindMistake(quorums) is { } mistake ? throw new InvalidOperationException(mistake) : quorums;
    }

    private static string? FindMistake(QuorumPlan quorums)
    {
        var keys = ShopData.All.Select(data => data.Key).ToList();
        if (quorums.Keys.Except(keys).FirstOrDefault() is { } unknown)
            return $"The shop has no data called “{unknown}”. It has: {string.Join(", ", keys)}.";
        if (keys.Except(quorums.Keys).FirstOrDefault() is { } missing)
            return $"Your code sets no quorums for “{missing}”.";

        var replicas = ThreeCityRun.Cities.Count;
        foreach (var (key, (w, r)) in quorums)
        {
            if (!IsQuorum(w) || !IsQuorum(r))
                return $"“{key}” has W = {w} and R = {r}. Each must be from 1 to {replicas}, the number of replicas.";
        }

        return null;

        bool IsQuorum(int count) => count >= 1 && count <= replicas;
    }

    // A failure reports its first run, so the healthy network comes first, and then the chapter's cut-off Tokyo.
    private static List<CityRequest> Simulate(QuorumPlan quorums, Action<Simulation> watch)
    {
        string?[] cutOffCities = [null, .. ThreeCityRun.Cities.Reverse()];
        var runs =
            from data in ShopData.All
            from cutOffCity in cutOffCities
            from writerCity in ThreeCityRun.Cities
            select new ThreeCityRun(data, quorums[data.Key], writerCity, cutOffCity);
        return [.. runs.SelectMany(run => run.Play(watch))];
    }

    private static List<string[]> CompareCosts(List<CityRequest> repaired, List<CityRequest> original)
    {
        return
        [
            Compare("The network is healthy", request => !request.IsInPartition),
            Compare("Another city is cut off", request => request.IsInPartition && !request.IsCutOff),
            Compare("The caller's city is cut off", request => request.IsCutOff),
        ];

        string[] Compare(string situation, Predicate<CityRequest> applies) =>
            [situation, DescribeCost(repaired.FindAll(applies)), DescribeCost(original.FindAll(applies))];
    }

    private static string DescribeCost(List<CityRequest> requests)
    {
        var harmfulCount = requests.Count(request => request.IsHarmful);
        if (harmfulCount > 0)
            return $"{harmfulCount} harmful reads";

        var failing = requests.FindAll(request => request.HasFailed);
        if (failing.Count > 0)
            return $"errors for {ListOperations(failing)}";

        var longestMs = requests.Max(request => request.WaitMs);
        return $"up to {longestMs} ms for {ListOperations(requests.FindAll(request => request.WaitMs == longestMs))}";
    }

    private static string ListOperations(List<CityRequest> requests) =>
        string.Join(", ", requests.Select(request => $"“{request.Operation.Name}”").Distinct());
}
