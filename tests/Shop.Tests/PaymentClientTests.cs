using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Shop.Tests;

/// <summary>Only the provider's own answer settles an order, on a real connection.</summary>
[Trait("Runs", "InCi")]
public sealed class PaymentClientTests
{
    private const string OrderId = "00000000-0000-0000-0000-000000000007";
    private const string Receipt = $$"""{"reference":"{{OrderId}}"}""";

    private static readonly Order Order = new() { Id = new(OrderId), Customer = "Ann", Address = "Oak St" };

    [Theory]
    [InlineData(200, Receipt, "Paid")]
    [InlineData(404, """{"error":"no_such_charge"}""", "Canceled")]
    [InlineData(200, "<h1>Back soon</h1>", "Unknown outcome: OK")]
    [InlineData(200, """{"reference":"00000000-0000-0000-0000-000000000008"}""", "Unknown outcome: OK")]
    [InlineData(202, Receipt, "Unknown outcome: Accepted")]
    [InlineData(404, "<h1>No such route</h1>", "Unknown outcome: NotFound")]
    [InlineData(404, "", "Unknown outcome: NotFound")]
    public async Task Reconcile_GivenAResponse_BelievesOnlyTheProvider(int status, string body, string expected) =>
        Assert.Equal(expected, await CallAsync(
            payments => payments.ReconcileAsync(Order), Results.Text(body, statusCode: status)));

    [Fact]
    public async Task Reconcile_GivenAPageInAnUnknownCharset_IsUnknown()
    {
        var page = Results.Text("<h1>Back soon</h1>"u8, "text/html; charset=windows-1252");

        Assert.Equal("Unknown outcome: OK", await CallAsync(payments => payments.ReconcileAsync(Order), page));
    }

    [Theory]
    [InlineData(200, Receipt, "Paid")]
    [InlineData(404, """{"error":"no_such_charge"}""", "Pending")]
    [InlineData(404, "<h1>No such route</h1>", "Unknown outcome: NotFound")]
    public async Task Charge_ThatGetsA400_IsSettledOnlyIfTheLookupFindsIt(int status, string body, string expected) =>
        Assert.Equal(expected, await CallAsync(
            payments => payments.ChargeAsync(Order), Results.BadRequest(), lookup: Results.Text(body, statusCode: status)));

    [Fact]
    public async Task Charge_ThatIsOnlyAccepted_IsUnknown() => Assert.Equal(
        "Unknown outcome: Accepted", await CallAsync(payments => payments.ChargeAsync(Order), Results.Accepted()));

    [Fact]
    public async Task Charge_Redirected_IsUnknownAndDoesNotFollow() => Assert.Equal(
        "Unknown outcome: Found", await CallAsync(payments => payments.ChargeAsync(Order), Results.Redirect("/sorry")));

    private static async Task<string> CallAsync(
        Func<PaymentClient, Task<OrderStatus>> call, IResult response, IResult? lookup = null)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        await using var gateway = builder.Build();
        gateway.MapPost("/charges", () => response);
        gateway.MapGet("/charges/{reference}", () => lookup ?? response);
        gateway.MapGet("/sorry", () => "Back soon");
        await gateway.StartAsync(TestContext.Current.CancellationToken);

        var services = new ServiceCollection();
        services.AddPaymentClient();
        services.AddHttpClient(nameof(PaymentClient), http => http.BaseAddress = new(gateway.Urls.Single()));
        await using var shop = services.BuildServiceProvider();
        try
        {
            return $"{await call(shop.GetRequiredService<PaymentClient>())}";
        }
        catch (HttpRequestException unknown)
        {
            return unknown.Message;
        }
    }
}
