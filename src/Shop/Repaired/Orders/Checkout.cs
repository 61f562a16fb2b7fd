using Microsoft.EntityFrameworkCore;

namespace Shop;

public sealed class Checkout(ShopDb db, PaymentClient payments)
{
    /// <summary>Takes the payment and returns the order with its new status.</summary>
    public async Task<Order> PlaceAsync(Order order)
    {
        try
        {
            // Record the order before charging, so that a crash can't leave a charge without one.
            if (!await TryReserveAsync(order))
                return SoldOut(order);
            await PayAsync(order);
        }
        catch (DbUpdateException error) when (error.IsDuplicateKey())
        {
            // The customer's browser sent the same order again.
        }

        return await db.Orders.AsNoTracking().SingleAsync(o => o.Id == order.Id);
    }

    /// <summary>Charges a pending order and records the result. It's safe to repeat.</summary>
    public async Task PayAsync(Order order)
    {
        var status = await payments.ChargeAsync(order);
        if (status == OrderStatus.Pending)
            return;

        // Two servers may get here with the same order. Only one of them changes the row.
        await using var transaction = await db.Database.BeginTransactionAsync();
        var rows = await db.Orders
            .Where(o => o.Id == order.Id && o.Status == OrderStatus.Pending)
            .ExecuteUpdateAsync(s => s.SetProperty(o => o.Status, status));
        if (rows == 0)
            return;

        if (status == OrderStatus.Paid)
            db.Outbox.Add(OutboxMessage.For(OrderPaid.From(order)));
        else
            await ReleaseStockAsync(order);
        await db.SaveChangesAsync();
        await transaction.CommitAsync();
    }

    private static Order SoldOut(Order order)
    {
        order.Status = OrderStatus.SoldOut;
        return order;
    }

    private async Task<bool> TryReserveAsync(Order order)
    {
        await using var transaction = await db.Database.BeginTransactionAsync();
        db.Orders.Add(order);
        await db.SaveChangesAsync();

        // One statement checks and decrements, so no other checkout can get in between.
        var rows = await db.Products
            .Where(p => p.Id == order.ProductId && p.Stock >= order.Quantity)
            .ExecuteUpdateAsync(s => s.SetProperty(p => p.Stock, p => p.Stock - order.Quantity));
        if (rows == 0)
            return false;

        await transaction.CommitAsync();
        return true;
    }

    private Task<int> ReleaseStockAsync(Order order) => db.Products
        .Where(p => p.Id == order.ProductId)
        .ExecuteUpdateAsync(s => s.SetProperty(p => p.Stock, p => p.Stock + order.Quantity));
}
