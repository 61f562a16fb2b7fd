using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>A checkout that has to keep a ledger, a card provider and the stock in step.</summary>
internal static class StockCheckout
{
    public static Action<Service> Original => Shop;

    public static Exercise<Func<Action<Service>>> Repair() => new RepairIt<Action<Service>>(
        "17.5",
        "Repair the checkout",
        "The recovery job finds only pending orders. Which calls must therefore happen while the order is pending?",
        "Reserving and releasing a copy are side effects, like the charge. If the shop crashes after one of them, or "
            + "before it, the order must be pending, so that the job comes back to it.",
        "Save the pending order first, and its final status last. In between, reserve, charge, and release if unpaid.")
    {
        Original = Original,
        Scenario = (shoppers, shop) => RunOrder(shoppers, shop, isApproved: true),
        OtherScenario = (shoppers, shop) => RunOrder(shoppers, shop, isApproved: false),
        Promise = "a paid order with one charge and a reserved copy, or else neither a charge nor a copy",
        WhenSolved = "In all of them, the ledger, the provider and the stock ended up in agreement.",
    };

    private static void Shop(Service shop)
    {
        shop.Map("buy", Checkout);
        shop.Every(1.Seconds, async () =>
        {
            if (await shop.Call<bool>("Ledger", "pending?"))
                await Checkout();
        });

        async Task Checkout()
        {
            var hasCopy = await shop.Call<bool>("Stock", "reserve");
            if (await shop.Call<OrderState>("Ledger", OrderState.Pending) != OrderState.Pending)
                return;
            var isPaid = hasCopy && await shop.Call<bool>("Provider", new Charge("order 7", "Ann", Cents: 4000));
            await shop.Call("Ledger", isPaid ? OrderState.Paid : OrderState.Canceled);
            if (!isPaid)
                await shop.Call("Stock", "release");
        }
    }

    private static void RunOrder(Shoppers shoppers, Action<Service> shop, bool isApproved)
    {
        var sim = shoppers.Simulation;
        var isInStock = shoppers.IsStory || shoppers.Random.Chance(0.7);
        var books = new Books(shoppers.Changes, isApproved, isInStock);
        var harm = new StockCheckoutHarm(shoppers, books);
        shoppers.SetLatency(50.Milliseconds);
        sim.AddService("Shop", shop);
        sim.AddDurableService("Ledger", books.Ledger);
        sim.AddDurableService("Stock", books.Stock);
        sim.AddDurableService("Provider", books.Provider);

        // She never retries, so finishing the order is up to the shop. A double click makes two checkouts race.
        var clicksTwice = !shoppers.IsStory && shoppers.Random.Chance(0.5);
        sim.AddUser("Ann", async ann =>
        {
            ann.Send("Shop", "buy");
            if (clicksTwice)
            {
                await ann.Delay(shoppers.Random.Next(500).Milliseconds);
                ann.Send("Shop", "buy");
            }

            await ann.Delay(1.Seconds);
            return "";
        });
        shoppers.Never("Ann is charged twice", () => books.Charges > 1, harm.FindDoubleCharge);
        shoppers.Never(
            "a canceled order is charged",
            () => books is { Order: OrderState.Canceled, Charges: > 0 },
            harm.FindMismatch);
        shoppers.Never(
            "a paid order lacks its charge or copy",
            () => books is { Order: OrderState.Paid, AreSettled: false },
            harm.FindMismatch);
        shoppers.Eventually("the ledger, the provider and the stock agree", () => books.AreSettled, harm.FindMismatch);
        if (!shoppers.HasFaults)
            shoppers.Eventually("a good order is paid", () => !books.HasMissedSale, harm.FindMissedSale);
        shoppers.Outcome = books.ToString;
        shoppers.Run(aftermath: 4.Seconds, isSettled: () => books.AreSettled);
    }

    /// <summary>The three systems around the shop. Each remembers its decision about the one order.</summary>
    internal sealed class Books(Changes changes, bool isApproved, bool isInStock)
    {
        private readonly HashSet<string> _keys = [];

        public string Copy { get; private set; } = isInStock ? "on the shelf" : "sold out";

        public OrderState? Order { get; private set; }

        public int Charges => isApproved ? _keys.Count : 0;

        public bool IsReserved => Copy is "reserved";

        public bool HasMissedSale => isApproved && isInStock && Order is not OrderState.Paid;

        public bool AreSettled =>
            (Order, Charges, IsReserved) is (OrderState.Paid, 1, true) or (null or OrderState.Canceled, 0, false);

        public override string ToString() => $"card: {(isApproved ? "good" : "declined")}, "
            + $"order: {Order?.ToString() ?? "none"}, charges: {Charges}, copy: {Copy}";

        public void Ledger(Service db)
        {
            db.Map((OrderState next) => Order = Order is null or OrderState.Pending ? next : Order);
            db.Map("pending?", () => Order is OrderState.Pending);
            changes.Show(db, () => Order?.ToString() ?? "no order");
        }

        public void Stock(Service db)
        {
            db.Map("reserve", () => (Copy = Copy is "on the shelf" ? "reserved" : Copy) is "reserved");
            db.Map("release", () => { Copy = "released"; });
            changes.Show(db, () => Copy);
        }

        public void Provider(Service app)
        {
            app.Map((Charge charge) =>
            {
                _keys.Add(charge.Key);
                return isApproved;
            });
            app.Map("charged?", () => Charges > 0);
            changes.Show(app, () => $"charges: {Charges}");
        }
    }
}
