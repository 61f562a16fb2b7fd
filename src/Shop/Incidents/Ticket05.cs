namespace Incidents;

/// <summary>Paid, but never shipped.</summary>
public sealed class Ticket05
{
    [Fact]
    public Task An_order_ships_if_and_only_if_it_is_paid_despite_a_crash() => Scenario.ForEachStep(world =>
    {
        var ann = world.Customer("Ann");
        var purchase = ann.NewPurchase();
        world.Steps.CrashBefore(step => step.Kind is StepKind.Write or StepKind.Call);

        ann.Buy(purchase);
        world.Settle();

        var (isPaid, hasShipped) = (world.IsPaid(purchase), world.HasShipped(purchase));
        world.Require(!isPaid || hasShipped, "Ann's order is paid, but the warehouse never heard of it.");
        world.Require(isPaid || !hasShipped, "The warehouse sent a parcel, but the shop has no paid order for it.");
    });

    [Fact]
    public Task An_order_is_accepted_while_the_warehouse_is_down() => Scenario.Run(world =>
    {
        var ann = world.Customer("Ann");
        var purchase = ann.NewPurchase();
        world.Network.Break(Service.Warehouse, Fault.RefusesConnections);

        world.Require(ann.Buy(purchase).Status == 201, "The checkout shouldn't depend on the warehouse.");
        world.Network.Heal(Service.Warehouse);
        world.Settle();

        world.Require(world.HasShipped(purchase), $"Ann's order never shipped. {World.RealClockNote}");
    });
}
