namespace Fundamentals.Exercises.Fallacies;

/// <summary>One customer's request for the cart page, and what came of it.</summary>
internal sealed record CartVisit(string Customer, int[] Cart, TimeSpan Start, TimeSpan End)
{
    /// <summary>Gets whether the customer got an error or gave up.</summary>
    public bool HasFailed { get; init; }

    public object? Page { get; init; }

    public TimeSpan Wait => End - Start;

    public bool IsWrong => !HasFailed && !ShowsCart();

    public string RightPage => string.Join(", ", Cart.Select(id => CartCatalog.ListEntries(id, Start, End).First()));

    private bool ShowsCart()
    {
        if (Page is not string text)
            return false;
        var entries = text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return entries.Length == Cart.Length
            && Cart.All(id => CartCatalog.ListEntries(id, Start, End).Any(entries.Contains));
    }
}
