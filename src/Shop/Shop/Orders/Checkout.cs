namespace Shop;

public sealed class Checkout(ShopDb db, PaymentClient payments, MessageQueue queue)
{
    /// <summary>Takes the payment and returns the order with its new status.</summary>
    public async Task<Order> PlaceAsync(Order order)
    {
        // The customer's browser may send the same order again.
        if (await db.Orders.FindAsync(order.Id) is { } existing)
            return existing;

        var product = (await db.Products.FindAsync(order.ProductId))!;
        if (product.Stock < order.Quantity)
        {
            order.Status = OrderStatus.SoldOut;
            return order;
        }

        order.Status = await payments.ChargeAsync(order);
        if (order.Status == OrderStatus.Paid)
            product.Stock -= order.Quantity;

        db.Orders.Add(order);
        await db.SaveChangesAsync();

        if (order.Status == OrderStatus.Paid)
            await queue.PublishAsync(OrderPaid.From(order).ToJson());
        return order;
    }
}
