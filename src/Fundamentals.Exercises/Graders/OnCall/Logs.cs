using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Writes an incident's logs. As in production, they have requests and timeouts, but no other message.</summary>
internal static class Logs
{
    /// <summary>Runs a scenario under the faults that caused its ticket.</summary>
    /// <param name="start">The time of day at which the run begins.</param>
    /// <param name="scenario">Runs the broken design.</param>
    /// <param name="faults">What went wrong.</param>
    /// <exception cref="InvalidOperationException">The faults do no harm.</exception>
    public static string Of(TimeOnly start, Action<Shoppers> scenario, params ScheduledFault[] faults)
    {
        var sim = new Simulation(seed: 1);
        var shoppers = new Shoppers(sim) { ThinkTime = 41.3.Seconds };
        sim.At(TimeSpan.Zero, () => new FaultSchedule(faults).Install(sim));
        scenario(shoppers);
        if (sim.Violation is null)
            throw new InvalidOperationException("The incident's faults must break its design.");

        var requests = shoppers.Waits.Where(wait => wait.Result is not null).Select(wait =>
            (At: wait.End!.Value, Level: "info", Node: "api", Text: $"{wait.What}: {wait.Result} ({wait.Duration})"));
        var timeouts = sim.Trace.Events.Where(happened => happened.Kind is TraceKind.Timeout).Select(timeout =>
            (timeout.At, Level: "warn", Node: HostOf(timeout.Node), Text: $"call to {timeout.Message!.To} timed out"));
        var notes = sim.Trace.Events.Where(happened => happened.Kind is TraceKind.Note && IsNode(happened.Node))
            .Select(note => (note.At, Level: "info", note.Node, Text: $"{note.Detail}"));
        return string.Join('\n', requests.Concat(timeouts).Concat(notes).OrderBy(line => line.At)
            .Select(line => $"{start.Add(line.At):HH':'mm':'ss'.'fff} {line.Level} {line.Node,-8} {line.Text}"));

        bool IsNode(string name) => sim.Trace.Nodes.Contains(name);

        string HostOf(string name) => IsNode(name) ? name : "api";
    }
}
