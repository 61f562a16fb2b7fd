using Microsoft.EntityFrameworkCore;

namespace Shop;

/// <summary>The "My orders" page, which is too busy to run on the primary.</summary>
public sealed class OrderHistory(ReplicaDb replica, ShopDb primary)
{
    // lastOrder comes from a cookie that the checkout sets, so it reaches every server.
    public async Task<List<Order>> ListAsync(string customer, string? lastOrder)
    {
        var orders = await ListAsync(replica, customer);
        var hasCaughtUp = !Guid.TryParse(lastOrder, out var id)
            || orders.Exists(o => o.Id == id && o.Status != OrderStatus.Pending);
        return hasCaughtUp ? orders : await ListAsync(primary, customer);
    }

    private static Task<List<Order>> ListAsync(ShopSchema db, string customer) => db.Orders
        .Where(o => o.Customer == customer)
        .OrderByDescending(o => o.PlacedAt)
        .AsNoTracking()
        .ToListAsync();
}
