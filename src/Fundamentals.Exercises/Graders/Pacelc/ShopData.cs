namespace Fundamentals.Exercises;

/// <summary>A kind of data in <see cref="Chapter03.ChooseWhoWaits"/>, with what the shop requires of it.</summary>
/// <param name="Key">The name under which the learner sets its quorums.</param>
/// <param name="Write">The operation that changes it.</param>
/// <param name="Read">The operation that reads it.</param>
/// <param name="StaleHarm">What a stale read does, as the end of a sentence, or null if it's harmless.</param>
internal sealed record ShopData(string Key, ShopOperation Write, ShopOperation Read, string? StaleHarm)
{
    private const int PageBudgetMs = 20;
    private const int ClickBudgetMs = 200;

    public static IReadOnlyList<ShopData> All { get; } =
    [
        new(
            "card",
            new("Freeze card") { MustWorkInMajority = true },
            new("Checkout") { BudgetMs = ClickBudgetMs, MustWorkInMajority = true },
            "still sees an active card, and approves a thief's order"),
        new(
            "price",
            new("Set price"),
            new("Product page") { BudgetMs = PageBudgetMs, MustWorkInMajority = true, MustWorkCutOff = true },
            "still offers the old price"),
        new(
            "consent",
            new("Unsubscribe") { BudgetMs = ClickBudgetMs },
            new("Newsletter job"),
            "still sees the customer's consent, and sends an email"),
        new(
            "reviews",
            new("Post review") { BudgetMs = ClickBudgetMs },
            new("Reviews page") { BudgetMs = PageBudgetMs },
            StaleHarm: null),
    ];
}

/// <summary>A write or a read, with its latency budget and where it must work while one city is cut off.</summary>
internal sealed record ShopOperation(string Name)
{
    /// <summary>Gets the longest wait allowed on a healthy network, or null if any will do.</summary>
    public int? BudgetMs { get; init; }

    public bool MustWorkInMajority { get; init; }

    public bool MustWorkCutOff { get; init; }
}
