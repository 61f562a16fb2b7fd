namespace Incidents.Week;

/// <summary>Compares what the shop's API says with what the provider and the warehouse hold.</summary>
internal sealed class Books(World world, Storefront front, OrderDesk desk)
{
    /// <summary>Checks the charges and the stock, and returns the paid orders with their totals in cents.</summary>
    public Dictionary<OrderRecord, int> CheckMoneyAndStock()
    {
        Dictionary<OrderRecord, int> paid = [];
        foreach (var order in desk.Orders)
        {
            var saved = front.Inspect($"/orders/{order.Id}");
            var status = saved?["status"]?.ToString() ?? "missing";
            CheckStatus(order, status);
            if (status != "Paid")
                continue;

            paid[order] = (int)saved!["totalCents"]!;
            var chargedCents = order.Charges[0].AmountCents;
            Finding.Unless(
                chargedCents == paid[order],
                Topic.ChargedTwice,
                $"{order.Name} costs {paid[order] / 100} EUR, but was charged {chargedCents / 100} EUR.");
        }

        CheckStock(paid.Keys);
        return paid;
    }

    public List<OrderRecord> FindDeadLetters()
    {
        var letters = front.Inspect("/admin/dead-letters")!.ToJsonString();
        return [.. desk.Orders.Where(order => letters.Contains(order.Id, StringComparison.Ordinal))];
    }

    /// <param name="wasTroubleLong">Whether a repeat of a good order's message may be left as a dead letter.</param>
    public void CheckParcels(ICollection<OrderRecord> paid, bool wasTroubleLong)
    {
        var deadLetters = FindDeadLetters();
        foreach (var order in desk.Orders)
        {
            var isPaid = paid.Contains(order);
            var isSetAside = deadLetters.Contains(order);
            Finding.Unless(
                isPaid || !order.HasShipped, Topic.NeverAnnounced, $"{order.Name} has shipped, but isn't paid.");
            Finding.Unless(
                wasTroubleLong || !order.CanShip || !isSetAside,
                Topic.Shipping,
                $"Nothing is wrong with {order.Name}, but a short outage made it a dead letter.");
            Finding.Unless(
                !isPaid || order.WarehouseCalls > 0,
                Topic.NeverAnnounced,
                $"{order.Name} is paid, but the warehouse never heard of it.");
            Finding.Unless(
                !isPaid || order.HasShipped || (isSetAside && !order.CanShip),
                Topic.Shipping,
                $"{order.Name} is paid, but it never shipped{(isSetAside ? "" : " and isn't a dead letter")}.");
        }
    }

    // An order that can't ship may or may not earn its points.
    public void CheckPoints(Dictionary<OrderRecord, int> paid)
    {
        foreach (var name in desk.Orders.Select(order => order.Purchase.Customer).Distinct())
        {
            var own = paid.Where(order => order.Key.Purchase.Customer == name).ToList();
            var least = own.Where(order => order.Key.CanShip).Sum(order => order.Value / 100);
            var most = own.Sum(order => order.Value / 100);
            var points = (int)front.Inspect($"/customers/{name}/points")!;

            // A consumer that drops a message after a failed call loses its points, even if the parcel was sent.
            var wasDropped = points < least && own.Exists(order => order.Key.HasLastWarehouseCallFailed);
            Finding.Unless(
                points >= least && points <= most,
                wasDropped ? Topic.Shipping : Topic.Points,
                $"{name} has earned {(points < least ? least : most)} points, but has {points}.");
        }
    }

    private void CheckStatus(OrderRecord order, string status)
    {
        var charges = order.Charges.Count;
        Finding.Unless(
            charges <= 1,
            world.Network.WasKeyForgotten(order.Purchase) ? Topic.UnfinishedOrder : Topic.ChargedTwice,
            $"{order.Name} was charged {charges} times.{world.Network.KeyNote(order.Purchase)}");
        Finding.Unless(
            status != "Pending",
            Topic.UnfinishedOrder,
            $"{order.Name} is still pending half an hour after the trouble.");
        Finding.Unless(
            status != "Declined" || order.IsCardDeclined,
            Topic.WrongOutcome,
            $"{order.Name} counts as declined, but the provider didn't decline the card.");
        if (status == "Paid")
        {
            Finding.Unless(charges == 1, Topic.WrongOutcome, $"{order.Name} is paid, but the card wasn't charged.");
            return;
        }

        Finding.Unless(charges == 0, Topic.UnfinishedOrder, $"{order.Name} is {status}, but the card was charged.");
        Finding.Unless(
            !order.Responses.Contains(201), Topic.UnfinishedOrder, $"{order.Name} got a 201, but is now {status}.");
    }

    private void CheckStock(ICollection<OrderRecord> paid)
    {
        foreach (var product in front.Inspect("/admin/products")!.AsArray())
        {
            var id = (int)product!["id"]!;
            var stock = (int)product["stock"]!;
            var initial = world.InitialStockOf(id);
            var sold = paid.Where(order => order.Purchase.ProductId == id).Sum(order => order.Purchase.Quantity);
            Finding.Unless(
                stock >= 0 && stock == initial - sold,
                Topic.Stock,
                $"The shop had {initial} copies of {product["title"]} and sold {sold}, but its stock is {stock}.");
        }
    }
}
