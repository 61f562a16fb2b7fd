namespace Incidents;

/// <summary>We sold books that we don't have.</summary>
public sealed partial class Ticket03
{
    private static readonly Fault[] UnknownOutcomes = [Fault.LosesTheResponse, Fault.FailsAfterTheWork(502)];

    [Fact]
    public Task Three_customers_cannot_buy_two_copies() => Race(copies: 2, annsQuantity: 1);

    [Fact]
    public Task Three_customers_can_buy_three_copies() => Race(copies: 3, annsQuantity: 1);

    [Fact]
    public Task An_order_gets_all_of_its_copies_or_none() => Race(copies: 3, annsQuantity: 2);

    [Fact]
    public Task An_order_for_too_many_copies_blocks_nobody() => Race(copies: 2, annsQuantity: 3);

    [Fact]
    public Task A_declined_card_does_not_use_up_a_copy() => Race(copies: 4, annsQuantity: 2, annsCard: "declined");

    [Theory]
    [InlineData(5, "visa")]
    [InlineData(2, "visa")]
    [InlineData(5, "declined")]
    public Task A_double_click_changes_the_stock_once(int copies, string card) => Scenario.ForEachStep(world =>
    {
        var ann = world.Customer("Ann");
        var purchase = ann.NewPurchase() with { Card = card, Quantity = 2 };
        var serverB = world.ServerB;
        world.SetStock(copies);
        world.Story.Note("Ann orders 2 copies, and clicks twice.");
        world.Steps.PauseBefore(step => step is { Actor: "Ann", Server.Name: "A", IsChange: true });

        var firstClick = ann.StartBuying(purchase);
        var secondClick = ann.StartBuying(purchase, serverB);
        world.Steps.Resume();
        ann.Await(firstClick);
        ann.Await(secondClick);

        world.RequireBooksBalance(Ledgers.All);
        world.Require(card == "declined" || world.IsPaid(purchase), "There were enough copies, but Ann got none.");
    });

    [Fact]
    public Task A_customer_who_leaves_does_not_use_up_a_copy() => Scenario.ForEachStep(world =>
    {
        var ann = world.Customer("Ann");
        world.SetStock(5);
        world.Steps.Inject(Mishap.Disconnect, step => step.IsChange);

        ann.Buy(ann.NewPurchase() with { Quantity = 2 });

        world.RequireBooksBalance(Ledgers.Money | Ledgers.Stock);
    });

    [Fact]
    public Task A_copy_that_may_be_paid_for_is_not_sold_again() => Scenario.ForEach(UnknownOutcomes, (world, fault) =>
    {
        var ann = world.Customer("Ann");
        var bob = world.Customer("Bob");
        var annsPurchase = ann.NewPurchase();
        var bobsPurchase = bob.NewPurchase();
        world.SetStock(1);
        world.Network.Break(Service.Payments, fault, containing: annsPurchase.Card);

        ann.TryBuy(annsPurchase);
        bob.Buy(bobsPurchase);

        // Repeated charges are ticket 1's bug, a false decline is ticket 2's, and an unfinished order is ticket 4's.
        var areBothCharged = world.ChargesFor(annsPurchase) > 0 && world.ChargesFor(bobsPurchase) > 0;
        world.Require(
            !areBothCharged || world.StatusOf(annsPurchase) == "Declined",
            "The shop had 1 copy, and charged both Ann and Bob for it. A call that fails may still have charged the card.");
        world.RequireBooksBalance(Ledgers.Stock);
    });

    // Ann has two rivals, because some wrong fixes happen to get the right number with one.
    private static Task Race(int copies, int annsQuantity, string annsCard = "visa") => Scenario.ForEachStep(world =>
    {
        Customer[] customers = [world.Customer("Ann"), world.Customer("Bob"), world.Customer("Cleo")];
        Server[] servers = [world.ServerA, world.ServerB, world.ServerB];
        var purchases = Array.ConvertAll(customers, customer => customer.NewPurchase());
        purchases[0] = purchases[0] with { Card = annsCard, Quantity = annsQuantity };
        world.SetStock(copies);
        world.Story.Note($"Ann wants {annsQuantity}, and Bob and Cleo want 1 each.");
        world.Steps.PauseBefore(step => step is { Actor: "Ann", Kind: not StepKind.AfterRead });

        var checkouts = customers.Select((customer, i) => customer.StartBuying(purchases[i], servers[i])).ToList();
        world.Steps.Resume();
        var responses = customers.Zip(checkouts, (customer, checkout) => customer.Await(checkout)).ToList();

        var sold = purchases.Where(world.IsPaid).Sum(purchase => purchase.Quantity);
        var charged = purchases.Sum(purchase => world.ChargesFor(purchase) * purchase.Quantity);
        world.Require(sold <= copies, $"The shop had {copies} copies and sold {sold}.");
        world.Require(charged == sold, $"The shop charged for {charged} copies and sold {sold}.");
        foreach (var (purchase, response) in purchases.Zip(responses))
        {
            var isTurnedAway = purchase.Card != "declined" && !world.IsPaid(purchase);
            world.Require(
                !isTurnedAway || purchase.Quantity > copies - sold,
                $"{purchase.Customer} was turned away. The shop had {copies} copies, but it sold {sold}.");
            world.Require(
                isTurnedAway == (response.Status == 409),
                "Exactly the customers who got no copy should be told that it's sold out, with a 409.");
        }

        world.RequireBooksBalance(Ledgers.All);
    });
}
