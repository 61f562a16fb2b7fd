namespace Shop;

/// <summary>Calls the payment provider, whose API is described in the README.</summary>
public sealed class PaymentClient(HttpClient http)
{
    /// <summary>Charges the order's card, and returns the order's new status.</summary>
    public async Task<OrderStatus> ChargeAsync(Order order)
    {
        var charge = new { Reference = order.Id, order.Card, AmountCents = order.TotalCents };
        using var request = new HttpRequestMessage(HttpMethod.Post, "charges");
        request.Content = JsonContent.Create(charge);

        using var response = await http.SendAsync(request);
        return response.IsSuccessStatusCode ? OrderStatus.Paid : OrderStatus.Declined;
    }
}
