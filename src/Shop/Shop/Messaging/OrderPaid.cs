using System.Text.Json;

namespace Shop;

/// <summary>The message that the checkout publishes and the consumer handles.</summary>
public sealed record OrderPaid(
    Guid OrderId, string Customer, int ProductId, int Quantity, int TotalCents, string Address)
{
    public static OrderPaid From(Order order) => new(
        order.Id, order.Customer, order.ProductId, order.Quantity, order.TotalCents, order.Address);

    public static OrderPaid Parse(string json) => JsonSerializer.Deserialize<OrderPaid>(json)!;

    public string ToJson() => JsonSerializer.Serialize(this);
}
