using Microsoft.EntityFrameworkCore;

namespace Shop;

/// <summary>The "My orders" page, which is too busy to run on the primary.</summary>
public sealed class OrderHistory(ReplicaDb replica, ShopDb primary)
{
    // The IDs come from cookies that the checkout sets, so they reach every server.
    public async Task<List<Order>> ListAsync(string customer, string[] recentOrderIds)
    {
        var orders = await ListAsync(replica, customer);
        var hasCaughtUp = recentOrderIds.All(id =>
            orders.Exists(o => o.Id.ToString() == id && o.Status != OrderStatus.Pending));
        return hasCaughtUp ? orders : await ListAsync(primary, customer);
    }

    private static Task<List<Order>> ListAsync(ShopSchema db, string customer) => db.Orders
        .Where(o => o.Customer == customer && o.Status != OrderStatus.SoldOut)
        .OrderByDescending(o => o.PlacedAt)
        .AsNoTracking()
        .ToListAsync();
}
