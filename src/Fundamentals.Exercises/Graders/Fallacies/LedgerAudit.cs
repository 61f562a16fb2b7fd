namespace Fundamentals.Exercises;

/// <summary>Compares a ledger's charges with the orders, however a design spells its keys.</summary>
/// <remarks>A charge that mentions no order, such as a hash, can pay for any one of them.</remarks>
internal sealed class LedgerAudit(List<string> charges)
{
    public List<string> Charges => charges;

    public List<string> Placed { get; } = [];

    /// <summary>Gets the confirmed orders, in the order in which their payments ended.</summary>
    public List<string> Confirmed { get; } = [];

    /// <summary>Returns the order that a charge mentions, or else the charge itself.</summary>
    public string OrderOf(string charge)
    {
        foreach (var order in Placed)
        {
            if (charge is not null && charge.Contains(order, StringComparison.Ordinal))
                return order;
        }

        return charge!;
    }

    public bool HasDoubleCharge() =>
        charges.Count > 1 && (charges.Count > Placed.Count || charges.DistinctBy(OrderOf).Count() < charges.Count);

    /// <summary>Returns a confirmed order for which no charge is left, or null.</summary>
    public string? FindUnpaid()
    {
        // This runs after every event, and most designs use the order as the key.
        if (Confirmed.TrueForAll(charges.Contains))
            return null;
        var charged = charges.ConvertAll(OrderOf);
        var unnamedCharges = charged.Count(order => !Placed.Contains(order));
        return Confirmed.Where(order => !charged.Contains(order)).ElementAtOrDefault(unnamedCharges);
    }
}
