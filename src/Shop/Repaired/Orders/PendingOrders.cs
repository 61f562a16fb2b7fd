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
            .AsNoTracking()
            .ToListAsync();

        foreach (var order in orders)
            await services.GetRequiredService<Checkout>().PayAsync(order);
        return false;
    }
}
