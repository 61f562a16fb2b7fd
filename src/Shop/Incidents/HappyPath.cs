using System.Text;

// The harness watches the whole process's thread pool, so only one test can run at a time.
[assembly: Xunit.v3.Parallelization(Mode = Xunit.Sdk.ParallelMode.None)]

namespace Incidents;

/// <summary>What the shop does when nothing goes wrong. These pass from the start, and should keep passing.</summary>
public sealed class HappyPath
{
    [Fact]
    public Task An_order_is_charged_shipped_and_listed() => Scenario.Run(world =>
    {
        var ann = world.Customer("Ann");
        var purchase = ann.NewPurchase() with { Quantity = 2 };

        world.Require(ann.Buy(purchase).Status == 201, "Ann's order should get a 201.");
        world.Require(ann.Buy(purchase).Status == 201, "The same order, sent again, should get a 201 too.");
        world.Settle();

        world.Require(world.Network.Outside.Charges is [{ AmountCents: 4000 }], "Ann should be charged 40 EUR, once.");
        world.Require(world.Stock() == Facts.InitialStock - 2, "The stock should go down by 2.");
        world.Require(world.HasShipped(purchase), $"The order should ship.{world.ClockNote}");
        world.Require(world.PointsOf("Ann") == 40, "Ann should have 40 points.");
        world.Require(ann.Get("/customers/Ann/orders").Body?.AsArray().Count == 1, "Ann should see her order.");
        world.Require(ann.Get("/bestsellers").Body?.ToJsonString() == "[1]", "Her book should be the bestseller.");
    },
    hasSeparateReplica: false);

    [Fact]
    public Task A_declined_or_sold_out_order_changes_nothing() => Scenario.Run(world =>
    {
        var ann = world.Customer("Ann");
        world.SetStock(2);

        world.Require(ann.Buy(ann.NewPurchase() with { Card = "declined" }).Status == 402, "That should be a 402.");
        world.Require(ann.Buy(ann.NewPurchase() with { Quantity = 3 }).Status == 409, "That should be a 409.");
        world.Settle();

        world.Require(world.Stock() == 2, $"Nothing was sold, but the stock is {world.Stock()}.");
        world.Require(world.Network.Outside.Charges.All(charge => charge.IsRefunded), "Ann shouldn't pay anything.");
        world.Require(world.Network.Outside.Parcels is [], "Nothing should ship.");
    });

    [Fact]
    public Task A_product_page_shows_the_price_and_recommendations() => Scenario.Run(world =>
    {
        var ann = world.Customer("Ann");
        var page = ann.Get("/products/1").Body;

        world.Require((int?)page?["priceCents"] == 2000, "The page should show 20 EUR.");
        world.Require(page?["alsoBought"]?.AsArray().Count == 2, "The page should recommend two titles.");
        world.Require(ann.Get("/products/99").Status == 404, "An unknown product should be a 404.");
    });

    [Fact]
    public Task An_invalid_request_gets_a_400_with_problem_details() => Scenario.Run(world =>
    {
        var ann = world.Customer("Ann");
        var valid = ann.NewPurchase();
        (HttpMethod, string, object)[] requests =
        [
            (HttpMethod.Post, "/orders", valid with { Quantity = 0 }),
            (HttpMethod.Post, "/orders", valid with { OrderId = Guid.Empty }),
            (HttpMethod.Post, "/orders", valid with { Address = "" }),
            (HttpMethod.Post, "/orders", valid with { ProductId = 99 }),
            (HttpMethod.Post, "/orders", new { valid.Customer, valid.ProductId, valid.Quantity, valid.Address, valid.Card }),
            (HttpMethod.Post, "/orders", new StringContent("{ not JSON", Encoding.UTF8, "application/json")),
            (HttpMethod.Put, "/admin/products/1/price", new { PriceCents = -1 }),
            (HttpMethod.Put, "/admin/products/1/stock", new { }),
        ];

        foreach (var (method, path, body) in requests)
        {
            var response = ann.Await(ann.Start(method, path, body));
            world.Require(
                response is { Status: 400, ContentType: "application/problem+json" },
                $"The last request was invalid, so it should get a 400 with problem details. Its body was {body}.");
        }
    });
}
