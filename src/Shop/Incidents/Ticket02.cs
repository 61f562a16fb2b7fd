namespace Incidents;

/// <summary>"Declined", but the money is gone.</summary>
public sealed class Ticket02
{
    [Fact]
    public async Task A_provider_error_is_neither_a_decline_nor_a_payment()
    {
        Fault[] faults = [Fault.FailsAfterTheWork(502), Fault.FailsAfterTheWork(500), Fault.Fails(503), Fault.Fails(429)];
        foreach (var fault in faults)
        {
            await Scenario.Run(world =>
            {
                var ann = world.Customer("Ann");
                var purchase = ann.NewPurchase();
                world.Network.Break(Service.Payments, fault);

                var response = ann.Buy(purchase);

                var isCharged = world.ChargesFor(purchase) > 0;
                world.Require(
                    response.Status != 402 && world.StatusOf(purchase) != "Declined",
                    $"Ann was told that her card was declined, but {(isCharged ? "it was charged" : "nobody tried it")}.");
                world.Require(
                    isCharged || (response.Status != 201 && !world.IsPaid(purchase)),
                    "Ann's order counts as paid, but her card wasn't charged.");
            });
        }
    }

    [Fact]
    public Task A_real_decline_is_still_a_decline() => Scenario.Run(world =>
    {
        var ann = world.Customer("Ann");

        var response = ann.Buy(ann.NewPurchase() with { Card = "declined" });

        world.Require(response.Status == 402, "The provider declined Ann's card, but she didn't get a 402.");
    });
}
