using System.Diagnostics;
using System.Reflection;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>Adapts warnings to Rx, whose use of time depends on the scheduler that it is given.</summary>
internal static class RxRules
{
    private const string Namespace = "System.Reactive";
    private const string Replacement = "an Rx HistoricalScheduler that a sim.CreateTimer callback advances";

    /// <param name="hazard">What a probe found.</param>
    /// <param name="method">Where it found it, starting with the namespace.</param>
    public static Hazard? Review(Hazard hazard, string method) =>
        !hazard.IsWallClock || !method.StartsWith(Namespace, StringComparison.Ordinal) ? hazard
        : IsPlumbing(hazard) ? null
        : hazard with { Replacement = Replacement };

    // Every subscription runs on an inline scheduler, which stamps its queue and starts a monitor for clock changes.
    // If work has a due time, the scheduler's sleep warns.
    private static bool IsPlumbing(Hazard hazard)
    {
        var caller = new StackTrace().GetFrames()
            .Select(frame => frame.GetMethod())
            .FirstOrDefault(method => OwnerOf(method) is not (null or "StopwatchImpl"
                or "ConcurrencyAbstractionLayerImpl" or "DefaultSystemClock" or "SystemClock"));
        return OwnerOf(caller) switch
        {
            "PeriodicTimerSystemClockMonitor" => true,
            "LocalScheduler" => caller is ConstructorInfo,
            "CurrentThreadScheduler" or "ImmediateScheduler" => hazard.Api == nameof(Stopwatch),
            _ => false,
        };
    }

    private static string? OwnerOf(MethodBase? method) =>
        method?.DeclaringType is { Namespace: { } space } type && space.StartsWith(Namespace, StringComparison.Ordinal)
            ? (type.DeclaringType ?? type).Name
            : null;
}
