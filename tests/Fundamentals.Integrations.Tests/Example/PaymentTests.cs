using Fundamentals.Faults;
using Fundamentals.Simulator;
using Microsoft.Extensions.DependencyInjection;

namespace Fundamentals.Integrations.Tests.Example;

public sealed class PaymentTests
{
    [Fact]
    public void Charge_WithoutAKey_CanChargeTwice()
    {
        var search = Search(idempotencyKey: null);

        Assert.Contains("Ann is charged twice", search.Failure);
        Assert.Contains("POST /charges", search.ToString());
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public void Charge_WithAKey_ChargesOnce()
    {
        var search = Search(idempotencyKey: "order-7");

        search.AssertPassed();
    }

    private static FaultSearch Search(string? idempotencyKey) => FaultSearch.Run(sim =>
    {
        sim.AddService("shop", shop =>
        {
            var services = new ServiceCollection();
            services.AddHttpClient<PaymentClient>(http => http.BaseAddress = new Uri("https://bank"))
                .AddStandardResilienceHandler();
            services.AddSimulation(shop);
            var payments = services.BuildServiceProvider().GetRequiredService<PaymentClient>();
            shop.Map("buy", () => payments.ChargeAsync("order-7", idempotencyKey));
        });
        sim.AddDurableService("bank", bank =>
        {
            var charges = new List<string?>();
            bank.MapPost("/charges", request =>
            {
                var key = request.Payload["Idempotency-Key"];
                if (key is null || !charges.Contains(key))
                    charges.Add(key);
                return HttpReply.Of(201);
            });
            bank.Show(() => charges.Count);
        });
        sim.AddUser("Ann", ann => ann.Call("shop", "buy", timeout: 40.Seconds));

        sim.Never("Ann is charged twice", () => sim.StateOf<int>("bank") > 1);
        sim.RunFor(60.Seconds);
    });
}
