using Fundamentals.Exercises.Tests.Repairs;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Design;

public sealed class StockCheckoutTests() : RepairTests<Action<Service>>(Chapter17.RepairCheckout, Disagree)
{
    private const string Disagree = "the stock agree";

    private protected override Dictionary<string, Action<Service>> Sound => new() { ["intent first, status last"] = Shop() };

    private protected override Dictionary<string, (string, Action<Service>)> Tempting => new()
    {
        ["reserving first"] = (Disagree, Shop(reservesFirst: true)),
        ["releasing last"] = (Disagree, Shop(releasesLast: true)),
        ["no job"] = (Disagree, Shop(hasJob: false)),
        ["a new key each time"] = ("charged twice", Shop(isKeyRandom: true)),
        ["charging without a copy"] = ("lacks its charge or copy", Shop(needsCopy: false)),
        ["asking after three timeouts"] = ("a canceled order is charged", Shop(attempts: 3)),
        ["selling nothing"] = ("a good order is paid", shop => shop.Map("buy", () => { })),
    };

    private protected override Dictionary<string, string[]> Harms => new()
    {
        [StartingBug] = ["not in the ledger.* a copy is reserved.*never got “release”"],
        ["releasing last"] = ["canceled.* a copy is reserved.*never got “release”"],
        ["a new key each time"] = ["key “[0-9]+”, and again with “[0-9]+”", "Send Shop: .*key", "Send Shop: .*key"],
        ["asking after three timeouts"] =
            ["canceled, her card was charged", "Send Shop: .*when it arrives", "Send Shop: .*canceled"],
    };

    private static Action<Service> Shop(
        bool reservesFirst = false, bool releasesLast = false, bool hasJob = true, bool isKeyRandom = false,
        bool needsCopy = true, int attempts = -1) => shop =>
    {
        shop.Map("buy", Checkout);
        shop.Every(1.Seconds, async () =>
        {
            if (hasJob && await shop.Call<bool>("Ledger", "pending?"))
                await Checkout();
        });

        async Task Checkout()
        {
            if (reservesFirst)
                await shop.Call("Stock", "reserve");
            if (await shop.Call<OrderState>("Ledger", OrderState.Pending) != OrderState.Pending)
                return;
            var charge = new Charge(isKeyRandom ? $"{shop.Random.NextUInt64()}" : "order 7", "Ann", 4000);
            var isPaid = (await shop.Call<bool>("Stock", "reserve") || !needsCopy) && await ChargeOrAsk(charge, attempts);
            if (!isPaid && !releasesLast)
                await shop.Call("Stock", "release");
            await shop.Call("Ledger", isPaid ? OrderState.Paid : OrderState.Canceled);
            if (!isPaid && releasesLast)
                await shop.Call("Stock", "release");
        }

        async Task<bool> ChargeOrAsk(Charge charge, int left)
        {
            try
            {
                return await shop.Call<bool>("Provider", left == 0 ? "charged?" : charge);
            }
            catch (TimeoutException) when (left > 0)
            {
                return await ChargeOrAsk(charge, left - 1);
            }
        }
    };
}
