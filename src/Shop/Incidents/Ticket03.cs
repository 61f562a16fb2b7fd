namespace Incidents;

/// <summary>We sold books that we don't have.</summary>
public sealed partial class Ticket03
{
    [Fact]
    public Task Three_customers_cannot_buy_two_copies() => Race(copies: 2, annsCard: "visa");

    [Fact]
    public Task Three_customers_can_buy_three_copies() => Race(copies: 3, annsCard: "visa");

    [Fact]
    public Task A_declined_card_does_not_use_up_a_copy() => Race(copies: 3, annsCard: "declined");

    // Ann has two rivals, because some wrong fixes happen to get the right number with one.
    private static Task Race(int copies, string annsCard) => Scenario.ForEachStep(world =>
    {
        Customer[] customers = [world.Customer("Ann"), world.Customer("Bob"), world.Customer("Cleo")];
        Server[] servers = [world.ServerA, world.ServerB, world.ServerB];
        var purchases = Array.ConvertAll(customers, customer => customer.NewPurchase());
        purchases[0] = purchases[0] with { Card = annsCard };
        var buyers = purchases.Count(purchase => purchase.Card != "declined");
        world.SetStock(copies);
        world.Steps.PauseBefore(step => step is { Actor: "Ann", Kind: not StepKind.AfterRead });

        var checkouts = customers.Select((customer, i) => customer.StartBuying(purchases[i], servers[i])).ToList();
        world.Steps.Resume();
        var responses = customers.Zip(checkouts, (customer, checkout) => customer.Await(checkout)).ToList();

        var sold = purchases.Count(world.IsPaid);
        var charged = purchases.Sum(world.ChargesFor);
        world.Require(sold <= copies, $"The shop had {copies} copies and sold {sold}.");
        world.Require(charged == sold, $"The shop charged for {charged} copies and sold {sold}.");
        world.Require(
            sold == Math.Min(copies, buyers),
            $"{buyers} customers could pay for a copy and the shop had {copies}, but it sold {sold}.");
        world.Require(
            responses.Count(response => response.Status == 409) == buyers - sold,
            "Exactly the customers who got no copy should be told that it's sold out, with a 409.");
        world.RequireBooksBalance(Ledgers.All);
    });
}
