using Fundamentals.Exercises.Repairs;

namespace Fundamentals.Exercises;

/// <summary>Compares the requests of exercise 3.5 with the shop's rules for freshness, latency and uptime.</summary>
internal static class WhoWaitsRules
{
    /// <summary>Returns each budget, with a request that breaks it if there is one.</summary>
    public static List<(Budget Budget, Shortfall? Shortfall)> Judge(List<CityRequest> requests)
    {
        var latencies = requests
            .Where(request => !request.IsInPartition && request.Operation.BudgetMs is not null)
            .GroupBy(request => request.Operation)
            .Select(JudgeLatency);
        return [JudgeFreshness(requests), .. latencies, JudgeAvailability(requests)];
    }

    private static (Budget, Shortfall?) JudgeFreshness(List<CityRequest> requests)
    {
        var harmful = requests.FindAll(request => request.IsHarmful);
        var budget = new Budget("Harmful reads", harmful.Count, Limit: 0);
        if (budget.IsMet)
            return (budget, null);

        var read = harmful[0];
        var run = read.Run;
        return (budget, new Shortfall(
            $"“{run.Data.Write.Name}” completes in {run.WriterCity}. “{read.Operation.Name}” starts "
                + $"{ThreeCityRun.ReadAfterMs} ms later in {read.City}, but {run.Data.StaleHarm}.",
            run.Describe(),
            Expected: "no read misses the completed write",
            Got: "a stale read"));
    }

    private static (Budget, Shortfall?) JudgeLatency(IGrouping<ShopOperation, CityRequest> requests)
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
        var budget = new Budget("Essentials down", outages.Count, Limit: 0);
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
