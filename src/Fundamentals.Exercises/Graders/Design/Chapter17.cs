using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The exercises of chapter 17, system design.</summary>
public static class Chapter17
{
    /// <summary>Gets exercise 17.1. The function returns a stock service that stays safe through a partition.</summary>
    public static Exercise<Func<ServiceDesign>> Stock { get; } = DesignExercises.Stock();

    /// <summary>Gets exercise 17.2. The function returns a feed that stays fast when its caches are emptied.</summary>
    public static Exercise<Func<ServiceDesign>> Feed { get; } = DesignExercises.Feed();

    /// <summary>Gets exercise 17.3. The function returns a payment service that records each charge once.</summary>
    public static Exercise<Func<ServiceDesign>> Payments { get; } = DesignExercises.Payments();

    /// <summary>Gets exercise 17.4. The function returns a shop that meets all its targets.</summary>
    public static Exercise<Func<ShopDesign>> WholeShop { get; } = DesignExercises.WholeShop();

    /// <summary>
    /// Gets exercise 17.5. The function returns the startup of a shop that reserves, charges and records an order, and
    /// leaves all three in agreement under any fault.
    /// </summary>
    public static Exercise<Func<Action<Service>>> RepairCheckout { get; } = StockCheckout.Repair();

    /// <summary>Gets all exercises, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } = [Stock, Feed, Payments, WholeShop, RepairCheckout];

    /// <summary>Gets which of them are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress =>
        ChapterProgress.Of("Chapter 17, system design", All, ProgressFile.Here)
            .WithCorePath(RepairCheckout);
}
