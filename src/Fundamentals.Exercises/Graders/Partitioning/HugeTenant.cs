using Fundamentals.Exercises.Checking;
using Fundamentals.Exercises.Repairs;
using Design = (
    System.Func<int, int, int, int, string> GetPartitionKey,
    System.Func<int, int, System.Collections.Generic.IEnumerable<string>> ListKeysToQuery);

namespace Fundamentals.Exercises;

/// <summary>Exercise 10.6: a partition key that spreads one huge tenant, and keeps most queries on one node.</summary>
internal static class HugeTenant
{
    private const double MaxPeakPercent = 30;
    private const double MaxNodesPerQuery = 1.5;
    private const int KeysShown = 3;

    public static Exercise<Func<Design>, string, Finding> Make() => new(
        "10.6",
        "One huge tenant",
        nudge: "With the tenant as the key, which budgets does the design miss? Does every tenant need the same "
            + "kind of key?",
        idea: "Split only the huge tenant into a fixed number of pieces, so that its query can list them all. Choose "
            + "an order's piece by something that varies even when one customer places most of a day's orders.",
        nearly: "For tenant 7, the key is $\"{tenant}#{orderId % 80}\", and the query lists all 80 of those keys. For "
            + "any other tenant, both functions use just $\"{tenant}\".")
    {
        Cases = [$"three days of orders, on {TenantPlacement.RingCount} rings of {TenantPlacement.NodeCount} nodes"],
        Ask = (answer, _, _) => Judge(answer()),
        Right = _ => new Finding(
            $"no order missed, a load of at most {MaxPeakPercent}%, and at most {MaxNodesPerQuery} nodes per query"),
        WhenSolved = "Every query finds its orders, and the busiest node's load is within its budget. The huge "
            + "tenant pays for that with a query that asks several nodes.",
    };

    private static Finding Judge(Design design)
    {
        List<TenantPlacement> days =
        [
            .. from workload in TenantWorkload.All
               select new TenantPlacement(workload, design.GetPartitionKey, design.ListKeysToQuery),
        ];
        return days.SelectMany(FindUnusableKeys).FirstOrDefault() ?? Measure(days);
    }

    private static IEnumerable<Finding> FindUnusableKeys(TenantPlacement day)
    {
        foreach (var (order, _) in day.Orders.Where(stored => stored.Key is null))
            yield return new("null", $"The partition key of tenant {order.Tenant}'s order {order.Id} is null.");
        foreach (var (tenant, keys) in day.Queries)
        {
            var problem = keys switch
            {
                [] => "no keys",
                { Length: > TenantPlacement.MaxKeysPerQuery } => $"more than {TenantPlacement.MaxKeysPerQuery} keys",
                _ when Array.Exists(keys, key => key is null) => "a key that is null",
                _ => null,
            };
            if (problem is not null)
                yield return new(problem, $"Tenant {tenant}'s query lists {problem}.");
        }
    }

    private static Finding Measure(List<TenantPlacement> days)
    {
        var missed = new Budget("orders missed", days.Sum(day => day.FindMissedOrders().Count()), Limit: 0);
        var loads = days.ConvertAll(day => day.MeasurePeakPercents());
        var peaks = days.Zip(loads, (day, rings) =>
            new Budget($"load, {day.Workload.Name}", Math.Round(rings.Average()), MaxPeakPercent, "%")).ToList();
        var worstRingPercent = Math.Round(loads.Max(rings => rings.Max()));
        var (worstDay, peak) = days.Zip(peaks).MaxBy(each => each.Second.Value);
        var nodesPerQuery = Math.Round(days.Average(day => day.MeasureNodesPerQuery()), digits: 2);
        var fanOut = new Budget("nodes per query", nodesPerQuery, MaxNodesPerQuery);

        List<string> problems = [];
        if (!missed.IsMet)
            problems.Add(DescribeMiss(days.First(day => day.FindMissedOrders().Any())));
        if (!peak.IsMet)
            problems.Add(DescribePeak(worstDay, peak));
        if (!fanOut.IsMet)
            problems.Add(DescribeFanOut(days, fanOut));

        var mistake = problems is [] ? null : string.Join(' ', problems);
        return new(Summarize(missed.Value, peak.Value, fanOut.Value), mistake)
        {
            Caveat = worstRingPercent <= MaxPeakPercent ? null : "That load is an average, though. On the worst "
                + $"ring, one node takes {worstRingPercent}% of a day's orders, and more pieces would even that out.",
            DrawChart = () => BudgetChart.Of([missed, .. peaks, fanOut]),
        };
    }

    private static string Summarize(double missedOrders, double peakPercent, double nodesPerQuery) =>
        $"orders missed: {missedOrders:N0}, busiest node's load: {peakPercent}%, nodes per query: {nodesPerQuery}";

    private static string DescribeMiss(TenantPlacement day)
    {
        var (order, key) = day.FindMissedOrders().First();
        var listed = day.Queries[order.Tenant];
        var shown = string.Join(", ", listed.Take(KeysShown).Select(each => $"“{each}”"));
        var rest = listed.Length > KeysShown ? $" and {listed.Length - KeysShown} more" : "";
        return $"Order {order.Id} is stored under “{key}”, which tenant {order.Tenant}'s query for day "
            + $"{day.Workload.Day} doesn't list. It lists {shown}{rest}.";
    }

    private static string DescribePeak(TenantPlacement day, Budget peak)
    {
        var (key, count) = day.Orders.CountBy(stored => stored.Key).MaxBy(each => each.Value);
        var keyPercent = Math.Round(100.0 * count / day.Orders.Count);
        var collision = keyPercent <= peak.Limit ? " That alone would fit, but several keys hash to one node." : "";
        return $"On the {day.Workload.Name}, the busiest node takes {peak.Format(peak.Value)} of the orders. "
            + $"The busiest key, “{key}”, has {peak.Format(keyPercent)} of that day's orders.{collision}";
    }

    private static string DescribeFanOut(List<TenantPlacement> days, Budget fanOut)
    {
        var splitTenants = TenantWorkload.Tenants.Count(tenant => days.Exists(day => day.Queries[tenant].Length > 1));
        return $"The average query asks {fanOut.Format(fanOut.Value)} nodes, and {splitTenants} of the "
            + $"{TenantWorkload.Tenants.Count} tenants' queries list several keys.";
    }
}
