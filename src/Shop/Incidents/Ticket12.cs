namespace Incidents;

/// <summary>We can't follow an order to the warehouse.</summary>
public sealed class Ticket12
{
    [Fact]
    public Task Each_parcel_belongs_to_the_trace_of_its_checkout() => Scenario.Run(world =>
    {
        Customer[] customers = [world.Customer("Ann"), world.Customer("Bob")];
        customers[1].IsSampled = false;
        world.Story.Traces = new(customers);
        world.Story.Note("Ann's trace is sampled and Bob's isn't, so only its ID in the logs connects his order's steps.");
        var purchases = Array.ConvertAll(customers, customer => customer.NewPurchase());
        foreach (var (customer, purchase) in customers.Zip(purchases))
            customer.Buy(purchase);

        world.Story.Note("Server A is shut down for a deployment.");
        world.ServerA.Kill();
        world.Settle();

        foreach (var (customer, purchase) in customers.Zip(purchases))
        {
            var calls = world.Network.Calls.FindAll(call => call.Url.AbsolutePath == $"/parcels/{purchase.OrderId}");
            world.Require(calls.Count > 0, $"{purchase.Customer}'s order never reached the warehouse.");
            world.Require(
                calls.TrueForAll(call => call.Traces.Contains(customer.Trace)),
                $"The warehouse call for {purchase.Customer}'s order is in a different trace from the checkout, with no link to it.");
        }
    });
}
