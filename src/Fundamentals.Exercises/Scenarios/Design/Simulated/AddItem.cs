namespace Fundamentals.Exercises;

/// <summary>
/// The one write that every service needs: add an item to a key's set, unless the set is full. The replica that takes
/// the write checks and updates atomically, like a conditional UPDATE. A set is stored as words separated by spaces.
/// </summary>
internal sealed record AddItem(string Key, string Item, int Limit)
{
    /// <summary>The item that records the intent to charge an order.</summary>
    public const string Pending = "pending";

    /// <summary>The item that records an order's charge.</summary>
    public const string Paid = "paid";

    /// <summary>
    /// Gets or sets the set that the replica held when it took this write. It stands for a field of the response, which
    /// the replication protocols don't have, so read it only once the write is acknowledged.
    /// </summary>
    public string? Found { get; set; }

    public static string[] ItemsOf(string? set) => set?.Split(' ') ?? [];

    public static bool Contains(string? set, string item) => Array.IndexOf(ItemsOf(set), item) >= 0;

    /// <summary>Returns the set with the item in it, or null if there is no room.</summary>
    public string? ApplyTo(string? set) =>
        set is null ? Item
        : Contains(set, Item) ? set
        : ItemsOf(set).Length < Limit ? $"{set} {Item}"
        : null;

    public override string ToString() => $"add {Item}";
}

/// <summary>The recovery job's query. The response is an array of the orders that are pending and not paid.</summary>
internal sealed record ListPending;

/// <summary>The response to an <see cref="AddItem"/> whose set is full.</summary>
internal sealed record SoldOut
{
    public override string ToString() => "sold out";
}
