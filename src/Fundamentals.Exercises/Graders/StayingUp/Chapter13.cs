using Fundamentals.Exercises.StayingUp;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The exercises of chapter 13, resilience.</summary>
public static class Chapter13
{
    /// <summary>
    /// Gets exercise 13.1. <c>ComputeTimeouts(budgetMs, levels)</c> returns the per-attempt timeout, in milliseconds,
    /// for each service in a call chain. A service reserves its own processing time and divides the rest among its
    /// attempts. The timeout is 0 if no time remains.
    /// </summary>
    public static Exercise<Func<double, IReadOnlyList<Level>, IEnumerable<double>>> TimeoutBudgets { get; } =
        Exercises.TimeoutBudgets.Make();

    /// <summary>
    /// Gets exercise 13.2. <c>ComputeDelayMs(retry, random)</c> returns the delay before a retry, numbered from 1.
    /// <c>random</c> (0 to 1) picks a delay between 0 and the backoff, which starts at 100 ms, doubles with each retry
    /// and is capped at 5,000 ms.
    /// </summary>
    public static Exercise<Func<int, double, double>> FullJitter { get; } =
        Exercises.FullJitter.Make();

    /// <summary>
    /// Gets exercise 13.4. The answer returns the startup of a checkout page, which must keep its deadline, do without
    /// its optional dependency, limit its retries and never repeat a POST.
    /// </summary>
    public static Exercise<Func<Action<Service>>> RepairCheckoutPage { get; } = CheckoutPage.Repair();

    /// <summary>Gets all exercises, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } =
        [TimeoutBudgets, FullJitter, RepairCheckoutPage];

    /// <summary>Gets which of them are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress =>
        ChapterProgress.Of("Chapter 13, resilience", All, ProgressFile.Here)
            .WithCorePath(RepairCheckoutPage);
}
