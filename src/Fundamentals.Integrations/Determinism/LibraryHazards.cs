using System.Collections;
using System.Diagnostics;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>Recognizes .NET objects that use the wall clock internally, where no probe can reach.</summary>
/// <remarks>Uses reflection, because the state is private and the browser does not ship all these libraries.</remarks>
internal static class LibraryHazards
{
    public const string RateLimiting = "System.Threading.RateLimiting";

    // Bounds the cost of each acquisition. The probes on a partitioner's own code cover the other partitions.
    private const int SampleSize = 32;

    public static Hazard RateLimiter(string algorithm) =>
        Hazard.WallClock($"{algorithm}RateLimiter", "a token bucket that refills from client.Now or node.Now");

    public static Hazard? OfHttpClient(object client)
    {
        var handler = PrivateFields.Get(client, "_handler");
        while (handler is DelegatingHandler outer)
            handler = outer.InnerHandler;
        return handler?.GetType().Assembly == typeof(HttpClient).Assembly
            ? Hazard.WallClock("a real HttpClient", "client.Http()")
            : null;
    }

    // A span that was given no start time has just taken it from the wall clock.
    public static Hazard? OfSpan(string member, object span) =>
        span is Activity { StartTimeUtc: var start }
        && start != Simulation.Current?.GetUtcNow().UtcDateTime
        && (DateTime.UtcNow - start).Duration() < TimeSpan.FromMinutes(1)
            ? Hazard.WallClock(member, "SpanRecorder.Start, or start and end times from sim.GetUtcNow()")
            : null;

    // Even without AutoReplenishment, these limiters measure real time when they replenish.
    public static Hazard? OfRateLimiter(object? limiter) => limiter?.GetType() switch
    {
        { Namespace: RateLimiting, BaseType.Name: "ReplenishingRateLimiter", Name: var name } =>
            RateLimiter(name[..^"RateLimiter".Length]),
        { Namespace: RateLimiting } => PartsOf(limiter).Select(OfRateLimiter).FirstOrDefault(found => found != null),
        _ => null,
    };

    private static IEnumerable<object?> PartsOf(object limiter) => PrivateFields.Get(limiter, "_limiters") switch
    {
        object[] chain => chain,
        IDictionary partitions => Sample(partitions)
            .Select(lazy => PrivateFields.Get(lazy, "_value"))
            .Select(partition => partition?.GetType().GetProperty("Limiter")?.GetValue(partition) ?? partition),
        _ => [PrivateFields.Get(limiter, "_innerRateLimiter")],
    };

    private static IEnumerable<object?> Sample(IDictionary dictionary)
    {
        var entries = dictionary.GetEnumerator();
        for (var count = 0; count < SampleSize && entries.MoveNext(); count++)
            yield return entries.Value;
    }
}
