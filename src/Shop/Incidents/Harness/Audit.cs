namespace Incidents.Harness;

/// <summary>The records that must agree with the paid orders.</summary>
[Flags]
internal enum Ledgers
{
    None = 0,
    Money = 1,
    Stock = 2,
    Parcels = 4,
    Points = 8,
    All = Money | Stock | Parcels | Points,
}

/// <summary>The last step of an incident: the shop must still take orders, and its books must balance.</summary>
internal static class Audit
{
    /// <summary>
    /// Places a further order on the server that had the trouble, and checks all ledgers for it. The incident's own
    /// orders are checked only in the given ledgers, because other tickets' bugs can spoil the rest.
    /// </summary>
    public static void RequireBooksBalance(this World world, Ledgers ledgers)
    {
        List<Purchase> earlier = [.. world.Purchases];
        world.Network.HealAll();
        world.KeepOneServer();
        world.SettleUntilNo(() => Discrepancy(world, earlier, ledgers));
        if (ledgers.HasFlag(Ledgers.Stock))
            world.RequireNone(StockDiscrepancy(world, earlier, productId: 1, world.InitialStock));

        // Zoe buys a book that nobody else does, so her order's effect on the stock is known.
        var zoe = world.Customer("Zoe");
        var further = zoe.NewPurchase() with { ProductId = 3 };
        var response = zoe.Buy(further);
        world.Require(response.Status == 201, $"The trouble is over, but Zoe's order got {response}.");
        world.SettleUntilNo(() => Discrepancy(world, [further], Ledgers.All) ?? Discrepancy(world, earlier, ledgers));
        world.RequireNone(StockDiscrepancy(world, [further], further.ProductId, Facts.InitialStock));
    }

    private static void SettleUntilNo(this World world, Func<string?> findDiscrepancy)
    {
        if (!world.Settle(until: () => findDiscrepancy() is null))
            world.RequireNone(findDiscrepancy());
    }

    private static void RequireNone(this World world, string? discrepancy) => world.Require(discrepancy is null, discrepancy!);

    private static string? Discrepancy(World world, List<Purchase> purchases, Ledgers ledgers) => purchases
        .GroupBy(purchase => purchase.Customer)
        .Select(orders => Discrepancy(world, orders.Key, orders.ToDictionary(order => order, world.StatusOf), ledgers))
        .FirstOrDefault(discrepancy => discrepancy is not null);

    private static string? Discrepancy(World world, string name, Dictionary<Purchase, string?> statuses, Ledgers ledgers)
    {
        foreach (var (order, status) in statuses)
        {
            if (ledgers.HasFlag(Ledgers.Money) && MoneyDiscrepancy(world, order, status) is { } money)
                return money;
            if (ledgers.HasFlag(Ledgers.Parcels) && world.HasShipped(order) != (status == "Paid"))
            {
                return status == "Paid"
                    ? $"{name}'s order is paid, but the warehouse never heard of it.{world.ClockNote}"
                    : "The warehouse sent a parcel, but the shop has no paid order for it.";
            }
        }

        var spent = statuses.Where(order => order.Value == "Paid").Sum(order => order.Key.Euros);
        return ledgers.HasFlag(Ledgers.Points) && world.PointsOf(name) is var points && points != spent
            ? $"{name} spent {spent} EUR, which earns {spent} points, but has {points}."
            : null;
    }

    // How often a card was charged is for the tickets to check, because ticket 1's bug can multiply any charge.
    private static string? MoneyDiscrepancy(World world, Purchase order, string? status) =>
        (IsCharged: world.ChargesFor(order) > 0, status) switch
        {
            (true, null) => $"{order.Customer} was charged, but the shop has no record of her order.",
            (_, "Pending") => $"{order.Customer}'s order is still pending after half an hour.{world.ClockNote}",
            (true, not "Paid") => $"{order.Customer} was charged, but the order's status is {status}.",
            (false, "Paid") => $"{order.Customer}'s order counts as paid, but the card wasn't charged.",
            _ => null,
        };

    private static string? StockDiscrepancy(World world, List<Purchase> purchases, int productId, int initial)
    {
        var sold = purchases.Where(order => order.ProductId == productId && world.IsPaid(order)).Sum(order => order.Quantity);
        var stock = world.Stock(productId);
        return stock == initial - sold ? null : $"The shop had {initial} copies and sold {sold}, but its stock is {stock}.";
    }
}
