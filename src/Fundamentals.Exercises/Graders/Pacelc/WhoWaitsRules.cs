using Fundamentals.Exercises.Repairs;

namespace Fundamentals.Exercises;

/// <summary>Compares the requests of exercise 3.5 with the shop's rules for freshness, latency and uptime.</summary>
internal static class WhoWaitsRules
{
    /// <summary>Returns one budget for each kind of data: the first that it breaks, or else its tightest.</summary>
    public static List<(Budget Budget, Shortfall? Shortfall)> Judge(List<CityRequest> requests) =>
        [.. requests.GroupBy(request => request.Run.Data).Select(kind => JudgeData(kind.Key, [.. kind]))];

    private static (Budget, Shortfall?) JudgeData(ShopData data, List<CityRequest> requests)
    {
        var latencies = requests
            .Where(request => !request.IsInPartition && request.Operation.BudgetMs is not null)
            .GroupBy(request => request.Operation)
            .Select(JudgeLatency)
            .ToList();
        var tightest = latencies.MaxBy(latency => latency.Budget.Value / latency.Budget.Limit);
        (Budget Budget, Shortfall?)[] verdicts = [JudgeFreshness(requests), tightest, JudgeAvailability(requests)];
        var (budget, shortfall) = verdicts.FirstOrDefault(verdict => !verdict.Budget.IsMet, tightest);
        return (budget with { Name = $"{data.Key}: {budget.Name}" }, shortfall);
    }

    private static (Budget, Shortfall?) JudgeFreshness(List<CityRequest> requests)
    {
        var harmful = requests.FindAll(request => request.IsHarmful);
        var budget = new Budget("stale reads", harmful.Count, Limit: 0);
        if (budget.IsMet)
            return (budget, null);

        var read = harmful[0];
        var run = read.Run;
        var (w, r) = run.Quorums;
        return (budget, new Shortfall(
            $"“{run.Data.Write.Name}” completes in {run.WriterCity}. “{read.Operation.Name}” starts "
                + $"{ThreeCityRun.ReadAfterMs} ms later in {read.City}, but {run.Data.StaleHarm}. The quorums "
                + $"can miss each other, because W + R = {w} + {r} ≤ {ThreeCityRun.Cities.Count}.",
            run.Describe(),
            Expected: "no read misses the completed write",
            Got: "a stale read"));
    }

    private static (Budget Budget, Shortfall?) JudgeLatency(IGrouping<ShopOperation, CityRequest> requests)
    {
        var operation = requests.Key;
        var slowest = requests.MaxBy(request => request.WaitMs)!;
        var budget = new Budget(operation.Name, slowest.WaitMs, operation.BudgetMs!.Value, "ms");
        if (budget.IsMet)
            return (budget, null);

        var wait = budget.Format(budget.Value);
        return (budget, new Shortfall(
            $"A customer in {slowest.City} waits {wait} for “{operation.Name}”.",
            slowest.Run.Describe(),
            Expected: $"at most {budget.Format(budget.Limit)} in every city",
            Got: wait));
    }

    private static (Budget, Shortfall?) JudgeAvailability(List<CityRequest> requests)
    {
        var outages = requests
            .Where(request => request.IsOutage)
            .DistinctBy(request => request.Operation)
            .ToList();
        var budget = new Budget("outages", outages.Count, Limit: 0);
        if (budget.IsMet)
            return (budget, null);

        var failed = outages[0];
        return (budget, new Shortfall(
            $"While {failed.Run.CutOffCity} is cut off, “{failed.Operation.Name}” fails in {failed.City}.",
            failed.Run.Describe(),
            Expected: $"it works in {(failed.Operation.MustWorkCutOff ? "every city" : "the two connected cities")}",
            Got: $"an error after {failed.WaitMs} ms"));
    }
}
