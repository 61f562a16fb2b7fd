namespace Shop;

/// <summary>What happens in the background after an order is paid.</summary>
public sealed class Fulfillment(ShopDb db, WarehouseClient warehouse)
{
    public async Task HandleAsync(OrderPaid order)
    {
        await warehouse.ShipAsync(order);

        db.Points.Add(PointsEntry.For(order));
        await db.SaveChangesAsync();
    }
}
