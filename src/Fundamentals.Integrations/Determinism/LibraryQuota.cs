using System.Runtime.CompilerServices;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>Keeps a large library from burying a simulation's other warnings under its own.</summary>
internal static class LibraryQuota
{
    private const int MaxWarnings = 3;
    private const string Replacement = "the library's own option for a TimeProvider or seed, or a simulated node";

    private static readonly ConditionalWeakTable<WarningLog, Dictionary<string, int>> Counts = [];

    /// <summary>Gets a new hazard, a last one that stands for the rest, or null once that has been shown.</summary>
    /// <param name="hazard">A hazard that the log doesn't have yet.</param>
    /// <param name="method">Where it was found, as "Namespace:Type.Method".</param>
    /// <param name="log">The simulation's warnings.</param>
    public static Hazard? Limit(Hazard hazard, string method, WarningLog log)
    {
        var parts = method[..method.IndexOf(':')].Split('.');
        var library = string.Join('.', parts.Take(parts[0] is "Microsoft" or "System" ? 2 : 1));
        var counts = Counts.GetOrCreateValue(log);
        var count = counts[library] = Math.Min(counts.GetValueOrDefault(library), MaxWarnings + 1) + 1;
        return count <= MaxWarnings ? hazard
            : count == MaxWarnings + 1 ? hazard with { Api = $"more code in {library}", Replacement = Replacement }
            : null;
    }
}
