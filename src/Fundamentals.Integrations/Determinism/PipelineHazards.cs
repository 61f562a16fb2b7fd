using System.Runtime.CompilerServices;
using Fundamentals.Simulator;
using Polly;

namespace Fundamentals.Integrations;

/// <summary>Searches a Polly pipeline for a strategy that uses the wall clock or unseeded randomness.</summary>
/// <remarks>A built pipeline does not expose its strategies, so this walks Polly's private fields.</remarks>
internal static class PipelineHazards
{
    private static readonly Hazard Clock =
        Hazard.WallClock("this Polly pipeline", "client.Resilience() instead of new ResiliencePipelineBuilder()");

    private static readonly Hazard Randomizer =
        Hazard.Unseeded("this Polly pipeline's Randomizer", "Randomizer = sim.Random(\"polly\").NextDouble");

    private static readonly ConditionalWeakTable<object, Hazard?> Cache = [];

    public static Hazard? Of(object pipeline) =>
        Cache.GetValue(pipeline, static root => Search(root, new(ReferenceEqualityComparer.Instance)));

    public static void MarkSafe(object pipeline) => Cache.TryAdd(pipeline, null);

    private static Hazard? Search(object part, HashSet<object> visited)
    {
        if (!IsPollyType(part.GetType()) || !visited.Add(part) || IsImmediateRetry(part))
            return null;
        var values = AwaitedTask.FieldsOf(part.GetType()).Select(field => field.GetValue(part)).ToList();
        if (UsesWallClock(part.GetType().Name, values))
            return Clock;
        if (Property(part, "UseJitter") is not false && values.OfType<Func<double>>().Any(IsUnseeded))
            return Randomizer;
        return values.SelectMany(value => value as IReadOnlyList<object?> ?? [value])
            .Select(value => value is Delegate closure ? closure.Target : value) // Where a timeout keeps its clock.
            .OfType<object>()
            .Select(value => Search(value, visited))
            .FirstOrDefault(hazard => hazard is not null);
    }

    // The components that connect strategies read the clock for telemetry only.
    private static bool UsesWallClock(string type, List<object?> fields) =>
        fields.OfType<TimeProvider>().Any(clock => ClockHazards.OfProvider(clock) is not null)
        && !type.EndsWith("Component", StringComparison.Ordinal);

    private static bool IsImmediateRetry(object part) =>
        Property(part, "BaseDelay") is TimeSpan { Ticks: 0 } && Property(part, "DelayGenerator") is null;

    private static bool IsUnseeded(Func<double> randomizer) =>
        IsPollyType(randomizer.Method.DeclaringType) || Seeds.HazardOf(randomizer.Target) is not null;

    private static bool IsPollyType(Type? type) => type?.Assembly == typeof(ResiliencePipeline).Assembly;

    private static object? Property(object part, string name) => part.GetType().GetProperty(name)?.GetValue(part);
}
