using System.Collections;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>Reports a lookup of a <c>MemoryCache</c> entry that expires by the wall clock.</summary>
/// <remarks>Uses reflection, because the state is private and the browser does not ship the library.</remarks>
internal static class CacheHazards
{
    [ThreadStatic]
    private static object? Cache;

    /// <summary>Notes the cache whose key is evaluated next, which is not a hazard yet.</summary>
    public static Hazard? BeginLookup(object cache)
    {
        Cache = cache;
        return null;
    }

    public static Hazard? OfKey(object? key)
    {
        var cache = Cache;
        Cache = null;
        var options = PrivateFields.Get(cache, "_options");
        var clock = options?.GetType().GetProperty("Clock")?.GetValue(options);
        if (key is null || clock?.GetType().FullName is not (null or "Microsoft.Extensions.Internal.SystemClock"))
            return null;
        var state = PrivateFields.Get(cache, "_coherentState");
        var entries = PrivateFields.Get(state, key is string ? "_stringEntries" : "_nonStringEntries") as IDictionary;
        return Expires(entries?[key])
            ? Hazard.WallClock("MemoryCache expiration", "a MemoryCacheOptions.Clock that returns sim.GetUtcNow()")
            : null;
    }

    private static bool Expires(object? entry) => entry?.GetType().GetInterface("ICacheEntry") is { } type
        && (type.GetProperty("AbsoluteExpiration")?.GetValue(entry)
            ?? type.GetProperty("SlidingExpiration")?.GetValue(entry)) is not null;
}
