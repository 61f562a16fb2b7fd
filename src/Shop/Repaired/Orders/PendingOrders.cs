using Microsoft.EntityFrameworkCore;

namespace Shop;

/// <summary>Finishes the checkouts that a crash or a provider outage left pending.</summary>
public sealed class PendingOrders(IServiceProvider root)
    : PollingWorker(root, TimeSpan.FromSeconds(30))
{
    private static readonly TimeSpan RetryWindow = TimeSpan.FromHours(12); // Keys last 24 hours.
    private static readonly TimeSpan LongestDelay = TimeSpan.FromMinutes(15); // An assumption.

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
                await FinishAsync(order, services);
            }
            catch (Exception error)
            {
                // One order that always fails mustn't block the others.
                Logger.LogError(error, "Order {OrderId} is still pending", order.Id);
            }
        }

        return false;
    }

    private async Task FinishAsync(Order order, IServiceProvider services)
    {
        var checkout = services.GetRequiredService<Checkout>();
        var payments = services.GetRequiredService<PaymentClient>();

        // Read it again, because another server may have got a 400 since this pass began.
        var refusedAt = await services.GetRequiredService<ShopDb>().Orders
            .Where(o => o.Id == order.Id)
            .Select(o => o.RefusedAt)
            .SingleAsync();

        // Retry until a 400, and only while the provider remembers the key.
        var retriesEnd = refusedAt ?? order.PlacedAt + RetryWindow;
        var now = Clock.GetUtcNow().UtcDateTime;
        if (now < retriesEnd)
            await checkout.PayAsync(order);
        else if (now > retriesEnd + LongestDelay) // No attempt can still be in flight.
            await checkout.SettleAsync(order, await payments.ReconcileAsync(order));
    }
}
