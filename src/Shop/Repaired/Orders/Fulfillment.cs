using Microsoft.EntityFrameworkCore;

namespace Shop;

/// <summary>An order whose message has been processed.</summary>
[PrimaryKey(nameof(OrderId))]
public sealed record InboxEntry(Guid OrderId);

/// <summary>What happens in the background after an order is paid.</summary>
public sealed class Fulfillment(ShopDb db, WarehouseClient warehouse)
{
    public async Task HandleAsync(OrderPaid order)
    {
        // This is safe to repeat, because the warehouse sends one parcel per order ID.
        await warehouse.ShipAsync(order);

        // One SaveChangesAsync is one transaction, so both rows are saved or neither is.
        db.Inbox.Add(new InboxEntry(order.OrderId));
        db.Points.Add(PointsEntry.For(order));
        try
        {
            await db.SaveChangesAsync();
        }
        catch (DbUpdateException error) when (error.IsDuplicateKey<InboxEntry>(db))
        {
            // Already processed. Return normally, so that the message is acknowledged.
        }
    }
}
