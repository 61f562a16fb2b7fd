namespace Incidents;

/// <summary>Product pages won't load.</summary>
public sealed class Ticket10
{
    private static readonly TimeSpan Budget = TimeSpan.FromSeconds(2);

    private static readonly Fault[] Faults =
    [
        Fault.NeverResponds, Fault.Fails(500), Fault.RefusesConnections, Fault.Fails(200), Fault.StallsTheBody,
        Fault.DropsTheBody,
    ];

    [Fact]
    public Task The_page_loads_within_two_seconds_without_recommendations() => Scenario.ForEach(
        Faults,
        (world, fault) =>
        {
            world.Network.Break(Service.Recommendations, fault);
            foreach (var name in new[] { "Ann", "Bob" })
            {
                var visitor = world.Customer(name);

                var page = visitor.Await(visitor.Start(HttpMethod.Get, "/products/1"), Budget);

                world.Require(
                    page.Status == 200 && (int?)page.Body?["priceCents"] == 2000, $"{name} can't see the book's price.");
            }
        });

    [Fact]
    public Task Recommendations_come_back_when_the_service_does() => Scenario.Run(world =>
    {
        var ann = world.Customer("Ann");
        world.Network.Break(Service.Recommendations, Fault.Fails(500));
        ann.Get("/products/1");

        world.Network.Break(Service.Recommendations, Fault.Takes(TimeSpan.FromMilliseconds(300)));
        world.Settle();
        var page = ann.Get("/products/1");

        world.Require(
            page.Body?["alsoBought"]?.AsArray().Count == 2,
            "The recommendations service is back to its usual 300 ms, but the page recommends nothing.");
    });

    [Fact]
    public Task A_visitor_who_leaves_does_not_cost_the_next_one_anything() => Scenario.ForEachStep(world =>
    {
        world.Steps.Inject(Mishap.Disconnect, step => step.Actor == "Ann");

        world.Customer("Ann").Get("/products/1");
        var page = world.Customer("Bob").Get("/products/1");

        world.Require(
            page.Body?["alsoBought"]?.AsArray().Count == 2,
            "The recommendations service is healthy, but after Ann left, Bob's page recommends nothing.");
    });
}
