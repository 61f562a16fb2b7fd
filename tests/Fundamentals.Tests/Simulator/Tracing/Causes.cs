using Fundamentals.Simulator;

namespace Fundamentals.Tests;

internal static class Causes
{
    /// <summary>Follows an event's causes back, and returns the chain from the first cause to the event.</summary>
    public static IEnumerable<TraceEvent> CausesOf(this Trace trace, TraceEvent effect) =>
        effect.Cause == 0 ? [effect] : [.. trace.CausesOf(trace.Events[(int)effect.Cause - 1]), effect];
}
