namespace Fundamentals.Integrations.Tests.Example;

public sealed class PaymentClient(HttpClient http)
{
    public async Task ChargeAsync(string order, string? idempotencyKey)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/charges");
        request.Content = JsonContent.Create(new { order });
        if (idempotencyKey is not null)
            request.Headers.Add("Idempotency-Key", idempotencyKey);
        using var response = await http.SendAsync(request);
        response.EnsureSuccessStatusCode();
    }
}
