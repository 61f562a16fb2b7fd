using System.ComponentModel.DataAnnotations;
using Microsoft.EntityFrameworkCore;

namespace Shop;

/// <summary>The checkout page generates the order ID, and reuses it if it retries.</summary>
public sealed record OrderRequest(
    [Required] Guid? OrderId,
    [Required, RegularExpression(@"[\w .'’-]{1,40}")] string Customer,
    int ProductId,
    [Range(1, 100)] int Quantity,
    [Required, RegularExpression(@"[^\x00]{1,200}")] string Address,
    [Required, RegularExpression(@"[\w-]{1,40}")] string Card) : IValidatableObject
{
    // EF Core would replace an empty key with a new one.
    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext) =>
        OrderId == Guid.Empty ? [new("The order ID can't be all zeros.", [nameof(OrderId)])] : [];

    /// <summary>Builds a pending order at today's price, or null for an unknown product.</summary>
    public async Task<Order?> ToOrderAsync(ShopDb db, TimeProvider clock)
    {
        var product = await db.Products.AsNoTracking().SingleOrDefaultAsync(p => p.Id == ProductId);
        return product is null ? null : new Order
        {
            Id = OrderId!.Value,
            Customer = Customer,
            ProductId = ProductId,
            Quantity = Quantity,
            TotalCents = Quantity * product.PriceCents,
            Address = Address,
            Card = Card,
            Status = OrderStatus.Pending,
            PlacedAt = clock.GetUtcNow().UtcDateTime,
        };
    }
}

public static class OrderResponse
{
    public static IResult ToResponse(this Order order) => order.Status switch
    {
        OrderStatus.Paid => Results.Created($"/orders/{order.Id}", order),
        OrderStatus.Declined => Results.Problem("Your card was declined.", statusCode: 402),
        OrderStatus.SoldOut => Results.Problem("This book is sold out.", statusCode: 409),
        _ => Results.Accepted($"/orders/{order.Id}", order),
    };
}
