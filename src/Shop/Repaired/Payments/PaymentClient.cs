using System.Net;
using Polly;

namespace Shop;

/// <summary>Calls the payment provider, whose API is described in the README.</summary>
public sealed class PaymentClient(
    HttpClient http, TimeProvider clock, ILogger<PaymentClient> logger)
{
    // The provider forgets a key after 24 hours, and a retry would then charge the card again.
    private static readonly TimeSpan RetryWindow = TimeSpan.FromHours(12);

    // We assume that no request takes longer than this to reach the provider.
    private static readonly TimeSpan LongestDelay = TimeSpan.FromMinutes(15);

    /// <summary>Charges the order's card once. Returns Pending if the outcome is unknown.</summary>
    public async Task<OrderStatus> ChargeAsync(Order order)
    {
        try
        {
            var age = clock.GetUtcNow().UtcDateTime - order.PlacedAt;
            if (age < RetryWindow)
                return await PostChargeAsync(order);

            // "No such charge" is final only when the last retry can't still be on its way.
            return age < RetryWindow + LongestDelay
                ? OrderStatus.Pending
                : await ReconcileAsync(order);
        }
        catch (Exception error) when (
            error is HttpRequestException or TaskCanceledException or ExecutionRejectedException)
        {
            // A broken connection, a timeout or an open circuit. The card may have been charged.
            logger.LogWarning(error, "The charge for order {OrderId} is unconfirmed", order.Id);
            return OrderStatus.Pending;
        }
    }

    private async Task<OrderStatus> PostChargeAsync(Order order)
    {
        var charge = new { Reference = order.Id, order.Card, AmountCents = order.TotalCents };
        using var request = new HttpRequestMessage(HttpMethod.Post, "charges");
        request.Content = JsonContent.Create(charge);

        // The same key on every attempt, from every server.
        request.Headers.Add("Idempotency-Key", order.Id.ToString());
        using var response = await http.SendAsync(request);
        return response.StatusCode switch
        {
            HttpStatusCode.Created => OrderStatus.Paid,
            HttpStatusCode.PaymentRequired => OrderStatus.Declined,
            HttpStatusCode.BadRequest => await ReconcileAsync(order), // A retry can't help.
            _ => Unconfirmed(order, response),
        };
    }

    // Asks the provider what happened, instead of trying again.
    private async Task<OrderStatus> ReconcileAsync(Order order)
    {
        logger.LogError("The charge for order {OrderId} was refused or is overdue", order.Id);
        using var response = await http.GetAsync($"charges/{order.Id}");
        return response.StatusCode switch
        {
            HttpStatusCode.OK => OrderStatus.Paid,
            HttpStatusCode.NotFound => OrderStatus.Canceled,
            _ => Unconfirmed(order, response),
        };
    }

    private OrderStatus Unconfirmed(Order order, HttpResponseMessage response)
    {
        logger.LogWarning(
            "The provider responded {Status} for order {OrderId}", response.StatusCode, order.Id);
        return OrderStatus.Pending;
    }
}
