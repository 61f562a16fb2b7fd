namespace Incidents;

/// <summary>Charged, but there's no order.</summary>
public sealed partial class Ticket04
{
    // After a crash or a database error, the bugs of tickets 5 and 6 can spoil the others.
    private const Ledgers MoneyAndStock = Ledgers.Money | Ledgers.Stock;

    [Theory]
    [InlineData(Mishap.Crash, "visa")]
    [InlineData(Mishap.Crash, "declined")]
    [InlineData(Mishap.Crash, "invalid")]
    [InlineData(Mishap.DatabaseError, "visa")]
    [InlineData(Mishap.Disconnect, "visa")]
    public Task A_broken_checkout_leaves_no_charge_without_an_order(Mishap mishap, string card) => Scenario.ForEachStep(world =>
    {
        var ann = world.Customer("Ann");
        world.Steps.Inject(mishap, step => step is { Actor: "Ann", IsChange: true });

        ann.Buy(OrderTwoCopies(ann, card));

        world.RequireBooksBalance(MoneyAndStock);
    });

    [Fact]
    public Task An_order_that_is_sent_again_after_a_crash_counts_once() => Scenario.ForEachStep(world =>
    {
        var ann = world.Customer("Ann");
        var purchase = OrderTwoCopies(ann);
        world.Steps.Inject(Mishap.Crash, step => step is { Actor: "Ann", IsChange: true });

        ann.Buy(purchase);
        world.Steps.Resume();
        ann.TryBuy(purchase);

        world.RequireBooksBalance(MoneyAndStock);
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

            ann.TryBuy(OrderTwoCopies(ann));
            world.Settle();

            world.RequireBooksBalance(Ledgers.All);
        });

    [Fact]
    public Task A_refused_retry_leaves_no_charge_without_an_order() => Scenario.Run(world =>
    {
        var ann = world.Customer("Ann");
        world.Network.Break(Service.Payments, first: Fault.LosesTheResponse, later: Fault.RefusesConnections);

        ann.TryBuy(OrderTwoCopies(ann));
        world.Settle();

        world.RequireBooksBalance(Ledgers.All);
    });

    [Fact]
    public Task An_outage_that_outlasts_the_key_charges_nobody_again() => Scenario.ForEach(
        [Fault.LosesTheResponse, Fault.RefusesConnections],
        (world, fault) =>
        {
            var ann = world.Customer("Ann");
            world.Network.Break(Service.Payments, fault);
            ann.TryBuy(OrderTwoCopies(ann));

            world.Network.Break(Service.Payments, Fault.RefusesConnections);
            world.Skip(TimeSpan.FromHours(25), step: TimeSpan.FromHours(5));

            world.RequireBooksBalance(Ledgers.All);
        });

    // To another server, a checkout that is merely slow looks like one that has crashed.
    [Theory]
    [InlineData("visa")]
    [InlineData("declined")]
    public Task A_slow_checkout_is_finished_only_once(string card) => Scenario.ForEachStep(world =>
    {
        var ann = world.Customer("Ann");
        _ = world.ServerB;
        world.Steps.PauseBefore(step => step.Actor == "Ann"
            && (step.Kind == StepKind.Call || (step.Kind == StepKind.Write && world.Network.Calls.Count > 0)));

        var checkout = ann.StartBuying(OrderTwoCopies(ann, card));
        world.Settle();
        world.Steps.Resume();
        ann.Await(checkout);
        world.Settle();

        world.RequireBooksBalance(Ledgers.All);
    });

    [Theory]
    [InlineData("visa")]
    [InlineData("declined")]
    public Task A_crash_while_an_order_is_being_finished_loses_nothing(string card) => Scenario.ForEachStep(world =>
    {
        var purchase = BuyDuringAnOutage(world, ("Ann", card))[0];
        world.Network.Heal(Service.Payments);
        world.Steps.Inject(Mishap.Crash, step => step.IsChange);

        world.Settle(until: () => world.StatusOf(purchase) != "Pending");

        world.RequireBooksBalance(MoneyAndStock);
    });

    // The bad orders come first and last, so it doesn't matter at which end a job starts.
    [Fact]
    public Task An_outage_with_several_kinds_of_card_leaves_no_order_pending() => Scenario.Run(world =>
    {
        BuyDuringAnOutage(
            world, ("Bob", "invalid"), ("Ann", "visa"), ("Eli", "declined"), ("Cleo", "amex"), ("Finn", "invalid"));

        world.RequireBooksBalance(Ledgers.All);
    });

    [Fact]
    public Task An_order_that_keeps_failing_does_not_hold_up_the_others() => Scenario.Run(world =>
    {
        var annsOrder = BuyDuringAnOutage(world, ("Cleo", "stuck-1"), ("Ann", "visa"), ("Dana", "stuck-2"))[1];
        world.Network.Break(Service.Payments, Fault.RefusesConnections, containing: "stuck");
        world.Story.Note("The outage is over, but every attempt to charge Cleo or Dana still fails.");

        bool IsFinished() => world.StatusOf(annsOrder) != "Pending";
        world.Skip(TimeSpan.FromMinutes(30), step: TimeSpan.FromSeconds(30), until: IsFinished);

        world.Require(IsFinished(), "There's nothing wrong with Ann's order, but it's stuck behind another one.");
        world.RequireBooksBalance(Ledgers.All);
    });

    private static Purchase OrderTwoCopies(Customer customer, string card = "visa") =>
        customer.NewPurchase() with { Card = card, Quantity = 2 };

    private static List<Purchase> BuyDuringAnOutage(World world, params (string Name, string Card)[] buyers)
    {
        world.Network.Break(Service.Payments, Fault.LosesTheResponse);
        foreach (var (name, card) in buyers)
        {
            var customer = world.Customer(name);
            customer.TryBuy(OrderTwoCopies(customer, card));
        }

        return [.. world.Purchases];
    }
}
