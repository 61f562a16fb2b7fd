using Microsoft.EntityFrameworkCore;

namespace Shop;

/// <summary>The "My orders" page, which is too busy to run on the primary.</summary>
public sealed class OrderHistory(ReplicaDb replica)
{
    public Task<List<Order>> ListAsync(string customer) => replica.Orders
        .Where(o => o.Customer == customer)
        .OrderByDescending(o => o.PlacedAt)
        .AsNoTracking()
        .ToListAsync();
}
