using Fundamentals.Partitioning;

namespace Fundamentals.Exercises;

/// <summary>The keys that an answer gives one day's orders and queries, and what they cost on a ring.</summary>
internal sealed class TenantPlacement
{
    public const int NodeCount = 8;
    public const int MaxKeysPerQuery = 200;

    // On one ring, a key's spelling decides which of its pieces share a node. An average judges the idea instead.
    public const int RingCount = 20;

    public TenantPlacement(
        TenantWorkload workload, Func<int, int, int, int, string> getKey, Func<int, int, IEnumerable<string>?> listKeys)
    {
        Workload = workload;

        // A query runs on another server than the writes, so it goes first, and can't use what they remember.
        Queries = TenantWorkload.Tenants.ToDictionary(
            tenant => tenant,
            tenant => listKeys(tenant, workload.Day)?.Take(MaxKeysPerQuery + 1).ToArray() ?? []);
        Orders =
        [
            .. from order in workload.ListOrders()
               select (order, getKey(order.Tenant, workload.Day, order.Customer, order.Id)),
        ];
    }

    public TenantWorkload Workload { get; }

    /// <summary>Gets each tenant's keys. A list that's too long is cut off one key past the limit.</summary>
    public Dictionary<int, string[]> Queries { get; }

    public List<(TenantOrder Order, string Key)> Orders { get; }

    private static ConsistentHashRing[] Rings => field ??=
    [
        .. from ring in Enumerable.Range(0, RingCount)
           select ConsistentHashRing.Of(Keys.Numbered($"cluster-{ring}-node-", NodeCount)),
    ];

    public IEnumerable<(TenantOrder Order, string Key)> FindMissedOrders() =>
        Orders.Where(stored => !Queries[stored.Order.Tenant].Contains(stored.Key));

    /// <summary>Measures the percentage of the orders that the busiest node takes, on each ring.</summary>
    public double[] MeasurePeakPercents()
    {
        var ordersPerPosition = Orders.CountBy(stored => KeyHash.Default.Of(stored.Key)).ToList();
        return Array.ConvertAll(Rings, ring => 100.0 * CountOnBusiestNode(ring) / Orders.Count);

        int CountOnBusiestNode(ConsistentHashRing ring) => ordersPerPosition
            .GroupBy(position => ring.NodeAt(position.Key), position => position.Value)
            .Max(counts => counts.Sum());
    }

    public double MeasureNodesPerQuery() => Queries.Values.Average(MeasureNodesAsked);

    private static double MeasureNodesAsked(string[] keys)
    {
        var positions = Array.ConvertAll(keys, key => KeyHash.Default.Of(key));
        return Rings.Average(ring => positions.Select(ring.NodeAt).Distinct().Take(NodeCount).Count());
    }
}
