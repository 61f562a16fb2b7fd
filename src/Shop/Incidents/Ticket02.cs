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
        world.Network.Break(Service.Payments, fault);

        var purchase = BuyAndRequireTheTruth(world, "card-Ann");

        RequireTheTruthToLast(world, purchase);
    });

    // The provider can still be asked, and truthfully finds no charge.
    [Fact]
    public Task A_charge_that_never_arrived_is_not_a_decline() => Scenario.Run(world =>
    {
        world.Network.Break(Service.Payments, Fault.Fails(503), containing: "card-Ann");

        var purchase = BuyAndRequireTheTruth(world, "card-Ann");

        RequireTheTruthToLast(world, purchase);
    });

    // The error describes only the last attempt, and an earlier one has charged the card.
    [Fact]
    public Task A_refused_retry_does_not_mean_that_nothing_was_charged() => Scenario.Run(world =>
    {
        world.Network.Break(Service.Payments, first: Fault.LosesTheResponse, later: Fault.RefusesConnections);

        var purchase = BuyAndRequireTheTruth(world, "card-Ann");

        RequireTheTruthToLast(world, purchase);
    });

    [Fact]
    public Task An_invalid_card_is_neither_a_decline_nor_a_payment() => Scenario.Run(world =>
    {
        var purchase = BuyAndRequireTheTruth(world, "invalid");

        RequireTheTruthToLast(world, purchase);
    });

    [Fact]
    public Task A_day_of_errors_is_not_a_decline() => Scenario.Run(world =>
    {
        world.Network.Break(Service.Payments, Fault.FailsAfterTheWork(502));
        var purchase = BuyAndRequireTheTruth(world, "card-Ann");

        world.Network.Break(Service.Payments, Fault.Fails(503));
        world.Skip(TimeSpan.FromHours(25), step: TimeSpan.FromHours(5));

        RequireTheTruthToLast(world, purchase);
    });

    [Fact]
    public Task A_real_decline_is_still_a_decline() => Scenario.Run(world =>
    {
        var ann = world.Customer("Ann");

        var response = ann.Buy(ann.NewPurchase() with { Card = "declined", Quantity = 2 });

        world.Require(response.Status == 402, "The provider declined Ann's card, but she didn't get a 402.");
        world.RequireBooksBalance(Ledgers.All);
    });

    [Fact]
    public Task A_charge_that_is_still_in_progress_is_not_a_payment() => Scenario.Run(world =>
    {
        var ann = world.Customer("Ann");
        var purchase = ann.NewPurchase() with { Card = "declined" };
        var timeToDecline = TimeSpan.FromSeconds(20);
        world.Network.Break(Service.Payments, Fault.Takes(timeToDecline));

        var checkout = ann.StartBuying(purchase);
        world.Network.Break(Service.Payments, Fault.Fails(409), containing: purchase.Card);
        world.Wait(timeToDecline);
        world.Story.Note("The provider finishes the first request, and declines the card.");
        world.Network.HealAll();
        var response = ann.Await(checkout);

        const string Failure = "Ann's order counts as paid, but the provider declined her card. "
            + "A 409 only means that it hasn't decided yet.";
        world.Require(response.Status != 201 && !world.IsPaid(purchase), Failure);
        world.RequireBooksBalance(Ledgers.Stock | Ledgers.Parcels | Ledgers.Points);
        world.Require(!world.IsPaid(purchase), Failure);
    });

    private static Purchase BuyAndRequireTheTruth(World world, string card)
    {
        var ann = world.Customer("Ann");
        var purchase = ann.NewPurchase() with { Card = card, Quantity = 2 };
        RequireTheTruth(world, purchase, ann.TryBuy(purchase));
        return purchase;
    }

    // A background job can draw the wrong conclusion too, during the outage or after it.
    private static void RequireTheTruthToLast(World world, Purchase purchase)
    {
        world.Settle();
        RequireTheTruth(world, purchase);

        world.RequireBooksBalance(Ledgers.Stock | Ledgers.Parcels | Ledgers.Points);
        RequireTheTruth(world, purchase);
        world.Require(
            world.StatusOf(purchase) != "Canceled" || world.ChargesFor(purchase) == 0,
            "Ann's order is canceled, but her card was charged.");
    }

    private static void RequireTheTruth(World world, Purchase purchase, Response? response = null)
    {
        var isCharged = world.ChargesFor(purchase) > 0;
        var truth = isCharged ? "it was charged"
            : purchase.Card == "invalid" ? "the provider only found the request invalid. Leave it Pending or Canceled"
            : "nobody tried it";
        world.Require(
            response?.Status != 402 && world.StatusOf(purchase) != "Declined",
            $"Ann was told that her card was declined, but {truth}.");
        world.Require(
            isCharged || (response?.Status != 201 && !world.IsPaid(purchase)),
            "Ann's order counts as paid, but her card wasn't charged.");
    }
}
