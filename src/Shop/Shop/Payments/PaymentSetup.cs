namespace Shop;

public static class PaymentSetup
{
    public static void AddPaymentClient(this IServiceCollection services) => services
        .AddHttpClient<PaymentClient>(http => http.BaseAddress = new("https://payments.example/"))
        .AddStandardResilienceHandler();
}
