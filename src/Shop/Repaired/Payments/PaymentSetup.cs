namespace Shop;

public static class PaymentSetup
{
    // Both limits are below the 30 s for which a server that is shutting down waits for requests.
    public static void AddPaymentClient(this IServiceCollection services)
    {
        var client = services.AddHttpClient<PaymentClient>(
            http => http.BaseAddress = new("https://payments.example/"));
        client.AddStandardResilienceHandler(
            options => options.TotalRequestTimeout.Timeout = TimeSpan.FromSeconds(20));

        // The handler's timeouts end at the headers, and it turns off HttpClient.Timeout,
        // which covers the body too. So set that afterward.
        client.ConfigureHttpClient(http => http.Timeout = TimeSpan.FromSeconds(25));
    }
}
