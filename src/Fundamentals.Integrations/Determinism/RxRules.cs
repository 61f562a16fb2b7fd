using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>
/// What the library scan must know about Rx, whose use of time depends on the scheduler that it is given.
/// </summary>
internal static class RxRules
{
    private const string Replacement = "an Rx HistoricalScheduler that a sim.CreateTimer callback advances";

    /// <summary>
    /// Tells whether a type would make every subscription look like a real timer: the service locator, which can create
    /// any scheduler, and the two schedulers that run work inline and sleep only if they are given a due time.
    /// </summary>
    public static bool IsPlumbing(Type type) => IsRx(type) && (type.DeclaringType ?? type).Name
        is "CurrentPlatformEnlightenmentProvider" or "CurrentThreadScheduler" or "ImmediateScheduler";

    public static Hazard Advise(Hazard hazard, Type foundIn) =>
        IsRx(foundIn) && hazard.IsWallClock ? hazard with { Replacement = Replacement } : hazard;

    private static bool IsRx(Type type) =>
        type.Namespace?.StartsWith("System.Reactive.", StringComparison.Ordinal) == true;
}
