using System.Net;
using Polly;

namespace Shop;

/// <summary>Calls the payment provider, whose API is described in the README.</summary>
public sealed class PaymentClient(HttpClient http, ILogger<PaymentClient> logger)
{
    /// <summary>Charges the order's card. Returns Pending if the outcome is unknown.</summary>
    public async Task<OrderStatus> ChargeAsync(Order order)
    {
        var charge = new { Reference = order.Id, order.Card, AmountCents = order.TotalCents };
        using var request = new HttpRequestMessage(HttpMethod.Post, "charges");
        request.Content = JsonContent.Create(charge);

        // The same key on every attempt, from every server.
        request.Headers.Add("Idempotency-Key", order.Id.ToString());
        try
        {
            using var response = await http.SendAsync(request);
            return response.StatusCode switch
            {
                HttpStatusCode.Created => OrderStatus.Paid,
                HttpStatusCode.PaymentRequired => OrderStatus.Declined,
                _ => OrderStatus.Pending,
            };
        }
        catch (Exception error) when (error is HttpRequestException or ExecutionRejectedException)
        {
            // A broken connection, a timeout or an open circuit. The card may have been charged.
            logger.LogWarning(error, "The charge for order {OrderId} is unconfirmed", order.Id);
            return OrderStatus.Pending;
        }
    }
}
