using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>One version of a shop that sells its only signed copy of a book, and has a warehouse ship it.</summary>
/// <param name="Description">What sets it apart, to follow "a version that".</param>
internal sealed record SignedCopyShop(string Description)
{
    private const string Confirmed = "confirmed";
    private const string SoldOut = "sold out";

    private static readonly TimeSpan PaymentTime = 10.Milliseconds;
    private static readonly TimeSpan ShippingDelay = 30.Seconds;
    private static readonly TimeSpan RetryDelay = 5.Seconds;

    // Without a bound, faults grow with the scenario's length, and so do its users' retries and the check's cost.
    private static readonly TimeSpan LongestFault = 10.Seconds;

    public static SignedCopyShop ShipsLater { get; } =
        new($"confirms at once and ships {ShippingDelay.TotalSeconds} s later");

    public static IReadOnlyList<SignedCopyShop> Sound { get; } =
    [
        ShipsLater,
        new("ships before it confirms") { ShipsFirst = true },
    ];

    /// <summary>Gets versions that differ from <see cref="ShipsLater"/> only by their bug.</summary>
    public static IReadOnlyList<SignedCopyShop> Broken { get; } =
    [
        new("takes the payment between checking the copy and reserving it") { ReservesLate = true },
        new("never repeats a failed call to the warehouse") { GivesUpShipping = true },
        new("ships a parcel for every request that reaches the warehouse") { ShipsDuplicates = true },
        new("treats a customer's second request as another customer's") { RefusesRetries = true },
    ];

    private bool ShipsFirst { get; init; }

    private bool ReservesLate { get; init; }

    private bool GivesUpShipping { get; init; }

    private bool ShipsDuplicates { get; init; }

    private bool RefusesRetries { get; init; }

    /// <summary>Adds the services, and returns a live list of the name on each parcel that has been shipped.</summary>
    public IReadOnlyList<string> AddTo(Simulation sim)
    {
        var parcels = new List<string>();
        sim.AddDurableService("shop", ShipsFirst ? ShipThenConfirm : ConfirmThenShip);
        sim.AddDurableService("warehouse", warehouse => StartWarehouse(warehouse, parcels));
        sim.AssumeFaultsLastUpTo(LongestFault);
        return parcels.AsReadOnly();
    }

    private static void ShipThenConfirm(Service shop)
    {
        string? buyer = null;
        shop.Map(async (string customer) =>
        {
            buyer ??= customer;
            if (buyer != customer)
                return SoldOut;
            await shop.Call("warehouse", new Ship(customer));
            return Confirmed;
        });
    }

    private void ConfirmThenShip(Service shop)
    {
        string? buyer = null;
        var isShipped = false;
        shop.OnStart(ShipPendingOrder);
        shop.Map(async (string customer) =>
        {
            if (buyer is not null)
                return buyer == customer && !RefusesRetries ? Confirmed : SoldOut;
            if (ReservesLate)
                await shop.Delay(PaymentTime);
            buyer = customer;
            _ = ShipPendingOrder();
            return Confirmed;
        });

        async Task ShipPendingOrder()
        {
            if (buyer is null || isShipped)
                return;
            await shop.Delay(ShippingDelay);
            await CallWarehouse(shop, new Ship(buyer));
            isShipped = true;
        }
    }

    private async Task CallWarehouse(Service shop, Ship request)
    {
        while (true)
        {
            try
            {
                await shop.Call("warehouse", request);
                return;
            }
            catch (Exception error) when (error.IsFailedCall())
            {
                if (GivesUpShipping)
                    return;
                await shop.Delay(RetryDelay);
            }
        }
    }

    private void StartWarehouse(Service warehouse, List<string> parcels)
    {
        warehouse.Map((Ship ship) =>
        {
            if (ShipsDuplicates || !parcels.Contains(ship.Customer))
                parcels.Add(ship.Customer);
        });
        warehouse.Show(() => parcels);
    }

    private sealed record Ship(string Customer);
}
