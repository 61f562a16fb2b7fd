namespace Incidents;

/// <summary>Nothing has shipped since this morning.</summary>
public sealed class Ticket07
{
    [Theory]
    [InlineData("PO Box 7")]
    [InlineData("7 Crash Lane")]
    public Task An_order_that_cannot_ship_is_set_aside(string address) => Scenario.Run(world =>
    {
        var (bob, ann) = (world.Customer("Bob"), world.Customer("Ann"));
        var (unshippable, ordinary) = (bob.NewPurchase() with { Address = address }, ann.NewPurchase());
        world.Network.Break(Service.Warehouse, Fault.Fails(500), containing: "Crash Lane");

        bob.Buy(unshippable);
        ann.Buy(ordinary);
        world.Scheduler.RunFor(TimeSpan.FromMinutes(5), until: () => world.HasShipped(ordinary));

        world.Require(world.HasShipped(ordinary), "There's nothing wrong with Ann's order, but after 5 minutes it hasn't shipped.");
        world.Settle(halfHours: 24);
        world.Require(
            world.IsDeadLettered($"{unshippable.OrderId}"),
            "Bob has paid for an order that can't ship, but support can't find it in /admin/dead-letters.");
    });

    [Fact]
    public Task A_five_minute_outage_loses_no_order() => Scenario.Run(world =>
    {
        var ann = world.Customer("Ann");
        var purchase = ann.NewPurchase();
        world.Network.Break(Service.Warehouse, Fault.Fails(503));

        ann.Buy(purchase);
        world.Wait(TimeSpan.FromMinutes(5));
        world.Network.Heal(Service.Warehouse);
        world.Settle(halfHours: 2);

        world.Require(world.HasShipped(purchase), "The warehouse was down for only 5 minutes, but Ann's order never shipped.");
    });
}
