using Fundamentals.Faults;
using static Fundamentals.Exercises.RaftServer;

namespace Fundamentals.Exercises.Challenges;

/// <summary>Describes the servers in a failure report.</summary>
internal static class ClusterReport
{
    private const int MaxListedTerms = 12;
    private const int MaxRepeats = 4;

    /// <summary>Lists every server's state, one per line.</summary>
    public static string Describe(TestRun run, IEnumerable<ObservedServer> servers) =>
        string.Join('\n', servers.Select(one => Describe(run, one)).Prepend($"Servers at {TestRun.Format(run.Now)}:"));

    /// <summary>Joins names as in <c>paris, tokyo and oslo</c>.</summary>
    public static string Join(IReadOnlyList<string> names) =>
        names.Count == 1 ? names[0] : $"{string.Join(", ", names.SkipLast(1))} and {names[^1]}";

    private static string Describe(TestRun run, ObservedServer server)
    {
        var name = server.Name;
        if (server.IsUnreadable)
            return $"{name}: state unknown";
        if (server.Instance is null)
            return $"{name}: {(run.IsDown(name) ? "down" : "hasn't finished starting")}";
        var role = server.IsLeader ? "leader of " : "";
        var state = $"{role}term {server.Term}, log terms [{ListTerms(server.Log)}], lastApplied {server.LastApplied}";
        if (run.IsDown(name))
            return $"{name}: down (before it crashed: {state})";
        if (run.Limits.IsInHandler && run.Limits.Node == name)
            return $"{name}: {state} (before {(run.Limits.Cause is null ? "it restarted" : "this handler")})";
        var faults = run.Simulation.Faults.Active.Where(fault => fault.Nodes[0] == name).Select(fault => fault.Kind);
        return $"{name}: {state}"
            + (faults.Contains(FaultKind.Isolate) ? " (isolated)" : "")
            + (faults.Contains(FaultKind.Pause) ? " (paused)" : "");
    }

    // Abbreviating long runs, as in 1×300, keeps the point at which two long logs diverge in view.
    private static string ListTerms(List<Entry> log)
    {
        List<string> runs = [];
        for (int start = 0, end; start < log.Count; start = end)
        {
            var term = log[start].Term;
            end = log.FindIndex(start, entry => entry.Term != term) is >= 0 and var next ? next : log.Count;
            var count = end - start;
            runs.Add(count > MaxRepeats ? $"{term}×{count}" : string.Join(' ', Enumerable.Repeat(term, count)));
        }

        var terms = string.Join(' ', runs.TakeLast(MaxListedTerms));
        return runs.Count > MaxListedTerms ? $"… {terms}, up to index {log.Count}" : terms;
    }
}
