using System.Runtime.CompilerServices;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>Reports a <c>MemoryCache</c> or <c>HybridCache</c> that is not on virtual time.</summary>
/// <remarks>Compares type names, because a notebook may load its own version of either library.</remarks>
internal static class CacheHazards
{
    public const string Namespace = "Microsoft.Extensions.Caching.";

    private const string SystemClock = "Microsoft.Extensions.Internal.SystemClock";

    private static readonly Hazard Memory = Hazard.WallClock("MemoryCache expiration", "sim.CreateMemoryCache()");

    private static readonly Hazard Hybrid = new(
        "HybridCache",
        "resumes its callers on the thread pool, so the run cannot be replayed",
        "sim.CreateHybridCache()");

    // Lookups are frequent and reflection is slow, but a cache's clock doesn't change.
    private static readonly ConditionalWeakTable<object, Hazard?> Verdicts = [];

    public static Hazard? Of(object cache) => Verdicts.GetValue(cache, Inspect);

    public static Hazard? OfClock(object clock) => clock.GetType().FullName == SystemClock
        ? Hazard.WallClock("SystemClock", "an ISystemClock that returns sim.GetUtcNow()")
        : null;

    private static Hazard? Inspect(object cache)
    {
        if (cache.GetType().FullName == Namespace + "Hybrid.Internal.DefaultHybridCache")
            return Hybrid;
        var options = PrivateFields.Get(cache, "_options");
        if (options?.GetType().FullName != Namespace + "Memory.MemoryCacheOptions")
            return null;
        var clock = options.GetType().GetProperty("Clock")?.GetValue(options);
        return clock?.GetType().FullName is null or SystemClock ? Memory : null;
    }
}
