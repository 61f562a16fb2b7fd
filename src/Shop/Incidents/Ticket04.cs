namespace Incidents;

/// <summary>Charged, but there's no order.</summary>
public sealed class Ticket04
{
    [Fact]
    public Task A_crash_leaves_no_charge_without_an_order() => Scenario.ForEachStep(world =>
    {
        var ann = world.Customer("Ann");
        var purchase = ann.NewPurchase();
        world.Steps.CrashBefore(step => step is { Actor: "Ann", Kind: not StepKind.AfterRead });

        ann.Buy(purchase);
        world.Settle();

        RequireBooksBalance(world, purchase);
        world.Require(world.ChargesFor(purchase) <= 1, $"Ann was charged {world.ChargesFor(purchase)} times.");
    });

    [Fact]
    public Task An_outage_leaves_no_charge_without_an_order() => Scenario.Run(world =>
    {
        var ann = world.Customer("Ann");
        var purchase = ann.NewPurchase();
        world.Network.Break(Service.Payments, Fault.LosesTheResponse);

        ann.Buy(purchase);
        world.Network.Heal(Service.Payments);
        world.Settle();

        RequireBooksBalance(world, purchase);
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

        RequireBooksBalance(world, purchase);
    });

    private static void RequireBooksBalance(World world, Purchase purchase)
    {
        var (status, isCharged, stock) = (world.StatusOf(purchase), world.ChargesFor(purchase) > 0, world.Stock());
        var expectedStock = Facts.InitialStock - (isCharged ? 1 : 0);
        world.Require(!isCharged || status is not null, "Ann was charged, but the shop has no record of her order.");
        world.Require(status != "Pending", $"Ann's order is still pending, and nothing will finish it. {World.RealClockNote}");
        world.Require(!isCharged || status == "Paid", $"Ann was charged, but her order's status is {status}.");
        world.Require(isCharged || status != "Paid", "Ann's order counts as paid, but her card wasn't charged.");
        world.Require(stock == expectedStock, $"The stock should be {expectedStock}, but it's {stock}.");
    }
}
