using System.Text.Json.Serialization;

namespace Shop;

[JsonConverter(typeof(JsonStringEnumConverter<OrderStatus>))]
public enum OrderStatus
{
    Pending,
    Paid,
    Declined,
    SoldOut,

    /// <summary>The shop gave up on the order, and the card wasn't charged.</summary>
    Canceled,
}

public sealed class Order
{
    public Guid Id { get; set; }

    public required string Customer { get; set; }

    public int ProductId { get; set; }

    public int Quantity { get; set; }

    public int TotalCents { get; set; }

    public required string Address { get; set; }

    /// <summary>The payment provider's token for the customer's card.</summary>
    [JsonIgnore]
    public string Card { get; set; } = "";

    public OrderStatus Status { get; set; }

    public DateTime PlacedAt { get; set; }

    /// <summary>When the provider last rejected the charge as invalid, which ends its retries.</summary>
    [JsonIgnore]
    public DateTime? RefusedAt { get; set; }
}

public static class OrderQueries
{
    public static IQueryable<int> TopProductIds(this IQueryable<Order> orders) => orders
        .Where(o => o.Status == OrderStatus.Paid)
        .GroupBy(o => o.ProductId)
        .OrderByDescending(product => product.Sum(o => o.Quantity))
        .Select(product => product.Key)
        .Take(10);
}
