using System.Diagnostics.Metrics;
using Microsoft.EntityFrameworkCore;
using Polly;

namespace Shop;

public sealed class Checkout(
    ShopDb db, TimeProvider clock, ILogger<Checkout> logger, PaymentClient payments)
{
    // From the click to the charge. The boundary at 1 s makes the count of slower orders exact.
    private static readonly Histogram<double> OrderWait = Telemetry.Meter.CreateHistogram<double>(
        "shop.order.wait", unit: "s",
        advice: new() { HistogramBucketBoundaries = [0.25, 0.5, 1, 2.5, 10, 60] });

    /// <summary>Takes the payment and returns the order with its new status.</summary>
    public async Task<Order> PlaceAsync(Order order)
    {
        try
        {
            // Record the order before charging, so that a crash can't leave a charge without one.
            await ReserveAsync(order);
            if (order.Status == OrderStatus.SoldOut)
                return order;
            await PayAsync(order);
        }
        catch (DbUpdateException error) when (error.IsDuplicateKey<Order>(db))
        {
            // The browser sent the same order again, or EF Core repeated a commit that had worked.
        }
        catch (Exception error) when (
            error is HttpRequestException or TaskCanceledException or ExecutionRejectedException)
        {
            // The card may have been charged, so PendingOrders has to finish this order.
            logger.LogWarning(error, "The charge for order {OrderId} is unconfirmed", order.Id);
        }

        return await db.Orders.AsNoTracking().SingleAsync(o => o.Id == order.Id);
    }

    /// <summary>Charges a pending order and records the result. It's safe to repeat.</summary>
    public async Task PayAsync(Order order)
    {
        var status = await payments.ChargeAsync(order);
        if (status == OrderStatus.Pending)
            await RecordRefusalAsync(order);
        else
            await SettleAsync(order, status);
    }

    /// <summary>Records a payment's outcome, unless the order already has one.</summary>
    public async Task SettleAsync(Order order, OrderStatus status)
    {
        if (status == OrderStatus.Pending || !await TrySettleAsync(order, status))
            return;
        if (status == OrderStatus.Paid)
            OrderWait.Record((clock.GetUtcNow().UtcDateTime - order.PlacedAt).TotalSeconds);
        if (status == OrderStatus.Canceled)
            logger.LogError("The charge for order {OrderId} was refused or is overdue", order.Id);
    }

    private async Task ReserveAsync(Order order) => await TryCommitAsync(async () =>
    {
        // One statement checks and decrements, so no other checkout can get in between.
        var rows = await db.Products
            .Where(p => p.Id == order.ProductId && p.Stock >= order.Quantity)
            .ExecuteUpdateAsync(s => s.SetProperty(p => p.Stock, p => p.Stock - order.Quantity));

        // Save a refusal too, or a late repeat could buy a copy that has come back.
        order.Status = rows > 0 ? OrderStatus.Pending : OrderStatus.SoldOut;
        db.Orders.Add(order);
        await db.SaveChangesAsync();
        return true;
    });

    private Task<bool> TrySettleAsync(Order order, OrderStatus status) => TryCommitAsync(async () =>
    {
        // Lock the product before the order, as ReserveAsync does, or the two can deadlock.
        if (status != OrderStatus.Paid)
            await ReleaseStockAsync(order);

        // Two servers may get here with the same order. One changes the row, and one rolls back.
        var rows = await db.Orders
            .Where(o => o.Id == order.Id && o.Status == OrderStatus.Pending)
            .ExecuteUpdateAsync(s => s.SetProperty(o => o.Status, status));
        if (rows == 0)
            return false;

        if (status == OrderStatus.Paid)
            db.Outbox.Add(OutboxMessage.For(OrderPaid.From(order)));
        await db.SaveChangesAsync();
        return true;
    });

    // This ends the retries on every server, and PendingOrders settles the order later.
    private Task<int> RecordRefusalAsync(Order order) => db.Orders
        .Where(o => o.Id == order.Id)
        .ExecuteUpdateAsync(s => s.SetProperty(o => o.RefusedAt, clock.GetUtcNow().UtcDateTime));

    private Task<int> ReleaseStockAsync(Order order) => db.Products
        .Where(p => p.Id == order.ProductId)
        .ExecuteUpdateAsync(s => s.SetProperty(p => p.Stock, p => p.Stock + order.Quantity));

    // Commits the work if it returns true. With EnableRetryOnFailure, the strategy repeats the
    // whole transaction, even one whose commit worked, so the work must be safe to repeat.
    private Task<bool> TryCommitAsync(Func<Task<bool>> work) =>
        db.Database.CreateExecutionStrategy().ExecuteAsync(async () =>
        {
            db.ChangeTracker.Clear();
            db.Database.AutoSavepointsEnabled = false; // A failed release isn't retried.
            await using var transaction = await db.Database.BeginTransactionAsync();
            var shouldCommit = await work();
            if (shouldCommit)
                await transaction.CommitAsync();
            return shouldCommit;
        });
}
