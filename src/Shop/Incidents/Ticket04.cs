namespace Incidents;

/// <summary>Charged, but there's no order.</summary>
public sealed partial class Ticket04
{
    [Theory]
    [InlineData(Mishap.Crash, "visa")]
    [InlineData(Mishap.Crash, "declined")]
    [InlineData(Mishap.DatabaseError, "visa")]
    public Task A_broken_checkout_leaves_no_charge_without_an_order(Mishap mishap, string card) => Scenario.ForEachStep(world =>
    {
        var ann = world.Customer("Ann");
        var purchase = ann.NewPurchase() with { Card = card };
        world.Steps.Inject(mishap, step => step is { Actor: "Ann", IsChange: true });

        ann.Buy(purchase);

        world.RequireBooksBalance(Ledgers.Money | Ledgers.Stock);
        var charges = world.ChargesFor(purchase);
        world.Require(charges <= 1, $"Ann was charged {charges} times.{world.Network.KeyNote(purchase)}");
    });

    [Fact]
    public Task An_outage_leaves_no_charge_without_an_order() => Scenario.ForEach(
        [Fault.LosesTheResponse, Fault.StallsTheBody, Fault.RefusesConnections],
        (world, fault) =>
        {
            var ann = world.Customer("Ann");
            world.Network.Break(Service.Payments, fault);

            ann.TryBuy(ann.NewPurchase());
            world.Settle();

            world.RequireBooksBalance(Ledgers.Money | Ledgers.Stock);
        });

    [Fact]
    public Task An_outage_that_outlasts_the_key_charges_nobody_again() => Scenario.ForEach(
        [Fault.LosesTheResponse, Fault.RefusesConnections],
        (world, fault) =>
        {
            var ann = world.Customer("Ann");
            var purchase = ann.NewPurchase();
            world.Network.Break(Service.Payments, fault);
            ann.TryBuy(purchase);
            var allowedCharges = Math.Max(1, world.ChargesFor(purchase));

            world.Network.Break(Service.Payments, Fault.RefusesConnections);
            world.Skip(TimeSpan.FromHours(25), step: TimeSpan.FromHours(5));
            world.RequireBooksBalance(Ledgers.Money | Ledgers.Stock);

            world.Require(
                world.ChargesFor(purchase) <= allowedCharges,
                $"Ann was charged again after the outage.{world.Network.KeyNote(purchase)}");
        });

    // To another server, a checkout that is merely slow looks like one that has crashed.
    [Theory]
    [InlineData("visa")]
    [InlineData("declined")]
    public Task A_slow_checkout_is_finished_only_once(string card) => Scenario.ForEachStep(world =>
    {
        var ann = world.Customer("Ann");
        var purchase = ann.NewPurchase() with { Card = card };
        _ = world.ServerB;
        world.Steps.PauseBefore(step => step.Actor == "Ann"
            && (step.Kind == StepKind.Call || (step.Kind == StepKind.Write && world.Network.Calls.Count > 0)));

        var checkout = ann.StartBuying(purchase);
        world.Settle();
        world.Steps.Resume();
        ann.Await(checkout);
        world.Settle();

        world.RequireBooksBalance(Ledgers.Money | Ledgers.Stock);
    });
}
