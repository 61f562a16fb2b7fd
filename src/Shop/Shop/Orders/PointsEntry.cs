namespace Shop;

/// <summary>A row in the ledger of loyalty points. A customer's balance is the sum.</summary>
public sealed class PointsEntry
{
    public long Id { get; set; }

    public required string Customer { get; set; }

    public int Points { get; set; }

    /// <summary>Awards one point per euro.</summary>
    public static PointsEntry For(OrderPaid order) =>
        new() { Customer = order.Customer, Points = order.TotalCents / 100 };
}
