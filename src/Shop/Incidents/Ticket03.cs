namespace Incidents;

/// <summary>We sold books that we don't have.</summary>
public sealed class Ticket03
{
    [Fact]
    public Task Three_customers_cannot_buy_two_copies() => Race(copies: 2);

    [Fact]
    public Task Three_customers_can_buy_three_copies() => Race(copies: 3);

    [Fact]
    public Task A_declined_card_does_not_use_up_a_copy() => Scenario.Run(world =>
    {
        var ann = world.Customer("Ann");
        world.SetStock(2);

        ann.Buy(ann.NewPurchase() with { Card = "declined" });
        world.Settle();

        world.Require(world.Stock() == 2, $"Nothing was sold, but the stock went from 2 to {world.Stock()}.");
    });

    // Ann has two rivals, because some wrong fixes happen to get the right number with one.
    private static Task Race(int copies) => Scenario.ForEachStep(world =>
    {
        Customer[] customers = [world.Customer("Ann"), world.Customer("Bob"), world.Customer("Cleo")];
        Server[] servers = [world.ServerA, world.ServerB, world.ServerB];
        var purchases = Array.ConvertAll(customers, customer => customer.NewPurchase());
        world.SetStock(copies);
        world.Steps.PauseBefore(step => step is { Actor: "Ann", Kind: not StepKind.AfterRead });

        var checkouts = customers.Select((customer, i) => customer.StartBuying(purchases[i], servers[i])).ToList();
        world.Steps.Resume();
        var responses = customers.Zip(checkouts, (customer, checkout) => customer.Await(checkout)).ToList();

        var sold = purchases.Count(world.IsPaid);
        var charged = purchases.Sum(world.ChargesFor);
        world.Require(sold <= copies, $"The shop had {copies} copies and sold {sold}.");
        world.Require(charged == sold, $"The shop charged for {charged} copies and sold {sold}.");
        world.Require(sold == copies, $"Three customers wanted a copy and the shop had {copies}, but it sold {sold}.");
        world.Require(world.Stock() == 0, $"The shop sold all {copies} copies, but its stock is {world.Stock()}.");
        world.Require(
            responses.Count(response => response.Status == 409) == customers.Length - copies,
            "Exactly the customers who got no copy should be told that it's sold out, with a 409.");
    });
}
