using Shop.StandIns;

namespace Incidents.Week;

/// <summary>One order, as its customer and the outside services know it.</summary>
internal sealed class OrderRecord(World world, int number, Purchase purchase)
{
    public const string UnshippableAddress = "PO Box 7";

    public Purchase Purchase => purchase;

    public string Id => $"{purchase.OrderId}";

    public string Name => $"{purchase.Customer}'s order {number}";

    public bool CanShip => purchase.Address != UnshippableAddress;

    public bool HasShipped => world.HasShipped(purchase);

    public bool IsCardDeclined => purchase.Card == "declined";

    /// <summary>The card that the customer may try next. A bad card stays, so that its outcome is known.</summary>
    public string OtherCard => purchase.Card is "declined" or "invalid" ? purchase.Card : $"{purchase.Card}-other";

    /// <summary>The status codes of the checkout's responses.</summary>
    public HashSet<int> Responses { get; } = [];

    /// <summary>The charges that haven't been refunded. Each order has cards of its own.</summary>
    public List<Charge> Charges =>
    [
        .. world.Network.Outside.Charges
            .Where(charge => !charge.IsRefunded && (charge.Card == purchase.Card || charge.Card == OtherCard)),
    ];

    public int WarehouseCalls => WarehouseFaults.Count;

    public bool HasLastWarehouseCallFailed => WarehouseFaults is [.., not null];

    private List<Fault?> WarehouseFaults =>
        [.. world.Network.Calls.Where(call => call.Url.AbsolutePath == $"/parcels/{Id}").Select(call => call.Fault)];

    public override string ToString()
    {
        var title = purchase.ProductId switch { 1 => "Dune", 2 => "Emma", _ => "Kindred" };
        var card = OtherCard == purchase.Card ? $", {purchase.Card} card" : "";
        return $"order {number}: {purchase.Quantity} x {title}{card}{(CanShip ? "" : ", to a PO box")}";
    }
}
