namespace Fundamentals.Exercises;

/// <summary>The status of an order in the ledger.</summary>
public enum OrderState
{
    /// <summary>The shop intends to charge the card, and may or may not have done so.</summary>
    Pending,

    /// <summary>The card has been charged.</summary>
    Paid,

    /// <summary>The order won't be charged or shipped.</summary>
    Canceled,
}
