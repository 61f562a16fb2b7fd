using System.Net;
using System.Text.Json;

namespace Shop;

/// <summary>Calls the payment provider. Both methods throw if the outcome is unknown.</summary>
public sealed class PaymentClient(HttpClient http)
{
    /// <summary>Charges the order's card. It's safe to repeat for 24 hours.</summary>
    /// <returns>Paid, Declined, or Pending if the request is invalid and nothing is charged so far.</returns>
    public async Task<OrderStatus> ChargeAsync(Order order)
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
            HttpStatusCode.BadRequest => await CheckRefusalAsync(order), // A retry can't help.
            _ => throw new HttpRequestException($"Unknown outcome: {response.StatusCode}"),
        };
    }

    /// <summary>Asks whether the order was charged, without charging it.</summary>
    public async Task<OrderStatus> ReconcileAsync(Order order)
    {
        using var response = await http.GetAsync($"charges/{order.Id}");

        // A gateway's own pages also come with a 200 or a 404, so the status alone settles nothing.
        var answer = await ReadAnswerAsync(response);
        return response.StatusCode switch
        {
            HttpStatusCode.OK when answer?.Reference == order.Id => OrderStatus.Paid,
            HttpStatusCode.NotFound when answer?.Error == "no_such_charge" => OrderStatus.Canceled,
            _ => throw new HttpRequestException($"Unknown outcome: {response.StatusCode}"),
        };
    }

    // An earlier attempt may have charged the card, or still be on its way. So only "paid" is final.
    private async Task<OrderStatus> CheckRefusalAsync(Order order) =>
        await ReconcileAsync(order) == OrderStatus.Paid ? OrderStatus.Paid : OrderStatus.Pending;

    private static async Task<Answer?> ReadAnswerAsync(HttpResponseMessage response)
    {
        try
        {
            // ReadFromJsonAsync would throw another error if a gateway's page has an unknown charset.
            var body = await response.Content.ReadAsByteArrayAsync();
            return JsonSerializer.Deserialize<Answer>(body, JsonSerializerOptions.Web);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private sealed record Answer(Guid? Reference, string? Error);
}
