namespace Incidents;

/// <summary>"Declined", but the money is gone.</summary>
public sealed partial class Ticket02
{
    private static readonly Fault[] Faults =
    [
        Fault.FailsAfterTheWork(502), Fault.FailsAfterTheWork(500), Fault.Fails(503), Fault.Fails(429),
        Fault.FailsAfterTheWork(409), Fault.NeverResponds, Fault.LosesTheResponse, Fault.StallsTheBody,
        Fault.RefusesConnections,
    ];

    [Fact]
    public Task A_provider_error_is_neither_a_decline_nor_a_payment() => Scenario.ForEach(Faults, (world, fault) =>
    {
        var ann = world.Customer("Ann");
        var purchase = ann.NewPurchase();
        world.Network.Break(Service.Payments, fault);

        var status = ann.TryBuy(purchase)?.Status;

        var isCharged = world.ChargesFor(purchase) > 0;
        world.Require(
            status != 402 && world.StatusOf(purchase) != "Declined",
            $"Ann was told that her card was declined, but {(isCharged ? "it was charged" : "nobody tried it")}.");
        world.Require(
            isCharged || (status != 201 && !world.IsPaid(purchase)),
            "Ann's order counts as paid, but her card wasn't charged.");
        world.RequireBooksBalance(Ledgers.Parcels | Ledgers.Points);
    });

    [Fact]
    public Task A_real_decline_is_still_a_decline() => Scenario.Run(world =>
    {
        var ann = world.Customer("Ann");

        var response = ann.Buy(ann.NewPurchase() with { Card = "declined" });

        world.Require(response.Status == 402, "The provider declined Ann's card, but she didn't get a 402.");
    });
}
