using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>The exercises of chapter 15, caching.</summary>
public static class Chapter15
{
    /// <summary>
    /// Gets exercise 15.1. <c>Coalesce(load)</c> returns a function that calls <c>load</c>, except that callers share a
    /// load of the same key while it is in flight. Nothing is kept once a load has ended, however it ends.
    /// </summary>
    public static Exercise<Func<Func<string, Task<int>>, Func<string, Task<int>>>> RequestCoalescing { get; } =
        Exercises.RequestCoalescing.Make();

    /// <summary>
    /// Gets exercise 15.2. The answer creates an empty <see cref="ILeaseCache"/>, which ignores a value if its key was
    /// deleted after the lease was issued.
    /// </summary>
    public static Exercise<Func<ILeaseCache>> CacheLeases { get; } = Exercises.CacheLeases.Make();

    /// <summary>
    /// Gets exercise 15.3. <c>ComputeDatabaseLoad(requestsPerSecond, hitRate, servers, failed)</c> returns the queries
    /// per second that reach the database just after <c>failed</c> of the cache servers have lost their entries.
    /// </summary>
    public static Exercise<Func<double, double, int, int, double>> ColdCacheLoad { get; } =
        Exercises.ColdCacheLoad.Make();

    /// <summary>
    /// Gets exercise 15.4. <c>AddFaults(sim)</c> schedules faults that leave a stale price in a cache whose
    /// writer removes the entry twice.
    /// </summary>
    public static Exercise<Action<Simulation>> BreakDoubleDelete { get; } = Exercises.BreakDoubleDelete.Make();

    /// <summary>
    /// Gets exercise 15.5. The answer returns the startup of two web servers, which must cache a price and never show
    /// the old one after a change has been acknowledged.
    /// </summary>
    public static Exercise<Func<Action<Service>>> RepairPriceCache { get; } = PriceCache.Repair();

    /// <summary>Gets all exercises, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } =
        [RequestCoalescing, CacheLeases, ColdCacheLoad, BreakDoubleDelete, RepairPriceCache];

    /// <summary>Gets which of them are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress =>
        ChapterProgress.Of("Chapter 15, caching", All, ProgressFile.Here)
            .WithCorePath(RepairPriceCache);
}
