using Microsoft.EntityFrameworkCore;

namespace Shop;

/// <summary>Finishes the checkouts that a crash or a provider outage left pending.</summary>
public sealed class PendingOrders(IServiceProvider root)
    : PollingWorker(root, TimeSpan.FromSeconds(30))
{
    protected override async Task<bool> PollAsync(IServiceProvider services)
    {
        // A younger order is probably still being handled by its own request.
        var cutoff = Clock.GetUtcNow().UtcDateTime.AddMinutes(-1);
        var orders = await services.GetRequiredService<ShopDb>().Orders
            .Where(o => o.Status == OrderStatus.Pending && o.PlacedAt < cutoff)
            .OrderByDescending(o => o.PlacedAt)
            .AsNoTracking()
            .ToListAsync();

        foreach (var order in orders.TakeWhile(_ => !IsStopping))
        {
            try
            {
                await services.GetRequiredService<Checkout>().PayAsync(order);
            }
            catch (Exception error)
            {
                // One order that always fails mustn't block the others.
                Logger.LogError(error, "Order {OrderId} is still pending", order.Id);
            }
        }

        return false;
    }
}
