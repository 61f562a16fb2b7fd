using System.Collections;
using System.Diagnostics;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>Recognizes .NET objects that use the wall clock internally, where no probe can reach.</summary>
/// <remarks>Uses reflection, because the state is private and the browser does not ship all these libraries.</remarks>
internal static class ObjectHazards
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
        if (handler?.GetType().Assembly == typeof(HttpClient).Assembly)
            return Hazard.WallClock("a real HttpClient", "client.Http()");
        return handler is not SimulatedHttpHandler && client is HttpClient { Timeout.Ticks: > 0 }
            ? Hazard.WallClock("HttpClient.Timeout", "client.Http(), or Timeout = Timeout.InfiniteTimeSpan")
            : null;
    }

    public static Hazard? OfSpan(string member, object value) => value switch
    {
        Activity span when member is not "Activity.AddException" => VirtualTimeProcessor.HasStarted(span)
            ? null
            : Hazard.WallClock(member, "SpanRecorder.Start, or sim.RecordSpans with the name of the ActivitySource"),
        Activity span => span.Events.Any() ? OfSpan(member, span.Events.Last()) : null,

        // An event that was given no timestamp has just taken one from the wall clock.
        ActivityEvent { Timestamp: var time } when time != Simulation.Current?.GetUtcNow()
            && (DateTimeOffset.UtcNow - time).Duration() < TimeSpan.FromMinutes(1) =>
            Hazard.WallClock(member, "a timestamp from sim.GetUtcNow()"),
        _ => null,
    };

    public static Hazard? OfLogger(object logger) =>
        PrivateFields.Get(logger, "_logger") is { } inner ? OfLogger(inner)
        : !LogRecorder.Owns(logger) && PrivateFields.Get(logger, "<Loggers>k__BackingField") is Array providers
            && providers.Cast<object>().Any(provider =>
                PrivateFields.Get(provider, "<Logger>k__BackingField")?.GetType().Name == "OpenTelemetryLogger")
            ? Hazard.WallClock("the timestamp of an OpenTelemetry log record", "sim.RecordLogs()")
            : null;

    public static Hazard? OfMultipart(string member, object content) =>
        ((HttpContent)content).Headers.ContentType?.Parameters.Any(part => Guid.TryParse(part.Value?.Trim('"'), out _))
            is true
            ? Hazard.Unseeded($"the boundary of {member}", "the constructor that takes a boundary")
            : null;

    // An ordinary file is an input, but these are the kernel's clocks and random numbers.
    public static Hazard? OfPath(object? path) => path is string { Length: > 0 } text
        && text.Split('/') is ["", "dev" or "proc" or "sys", not "null", ..]
            ? Hazard.Unchecked(text, "a value that was read before the run")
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
