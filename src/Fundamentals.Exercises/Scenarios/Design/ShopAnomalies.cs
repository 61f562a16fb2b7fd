using Fundamentals.Replication;

namespace Fundamentals.Exercises;

/// <summary>One occurrence of something that an invariant can forbid, with the requests that show it.</summary>
internal sealed record ShopAnomaly(Never Kind, string Description, params CustomerRequest[] Requests);

/// <summary>Finds anomalies in what the customers saw, the provider's charges and the replicas' final state.</summary>
internal sealed class ShopAnomalies(
    IReadOnlyList<CustomerRequest> requests,
    IReadOnlyList<IReadOnlyDictionary<string, string>> replicas,
    IReadOnlyList<string> chargedOrders,
    int units,
    Never loss = Never.LoseWrite)
{
    private readonly ILookup<string, CustomerRequest> _acknowledged =
        requests.Where(request => request.IsAcknowledged).OrderBy(write => write.End).ToLookup(write => write.Key);

    /// <summary>Finds all of them, the most harmful kind first, whichever invariants a design states.</summary>
    public List<ShopAnomaly> Find() => [.. FindDoubleCharges(), .. FindOversold(), .. FindLostWrites(),
        .. FindUnrecordedCharges(), .. FindStaleReads()];

    private IEnumerable<ShopAnomaly> FindDoubleCharges() =>
        from order in chargedOrders.CountBy(order => order)
        where order.Value > 1
        orderby order.Value descending
        select new ShopAnomaly(Never.ChargeTwice, $"{order.Key} is charged {order.Value} times", PaymentsOf(order.Key));

    private IEnumerable<ShopAnomaly> FindOversold() =>
        from sales in _acknowledged
        from extra in sales.Skip(units)
        let earlier = sales.FirstOrDefault(IsLost) ?? sales.ElementAt(units - 1)
        select new ShopAnomaly(
            Never.Oversell, $"{sales.Key} has {units} copies, but {sales.Count()} are sold", earlier, extra);

    private IEnumerable<ShopAnomaly> FindLostWrites() =>
        from write in _acknowledged.SelectMany(writes => writes).Where(IsLost)
        orderby write.End
        select new ShopAnomaly(loss, $"\"{write}\" is acknowledged and then lost", write);

    private IEnumerable<ShopAnomaly> FindUnrecordedCharges() =>
        from order in chargedOrders.Distinct()
        let payments = PaymentsOf(order)
        where payments.All(IsLost)
        select new ShopAnomaly(Never.ChargeWithoutRecord, $"{order} is charged but not recorded as paid", payments);

    private IEnumerable<ShopAnomaly> FindStaleReads()
    {
        foreach (var read in requests)
        {
            if (read.Response is not ReadAnswer { Value: var seen })
                continue;
            var missed = _acknowledged[read.Key]
                .LastOrDefault(write => write.End < read.Start && !AddItem.Contains(seen, write.Item!));
            if (missed is not null)
                yield return new(Never.ReadStale, $"\"{read}\" misses the acknowledged \"{missed}\"", missed, read);
        }
    }

    private CustomerRequest[] PaymentsOf(string order) =>
        [.. requests.Where(request => request.Item is not null && request.Key == order)];

    // A write that is still in a surviving queue is late, but not lost.
    private bool IsLost(CustomerRequest write) => !write.IsQueued
        && !replicas.Any(replica => AddItem.Contains(replica.GetValueOrDefault(write.Key), write.Item!));
}
