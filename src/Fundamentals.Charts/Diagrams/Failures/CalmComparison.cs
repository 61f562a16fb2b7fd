using Fundamentals.Simulator;
using Fundamentals.Tracing;
using static Fundamentals.Charts.Diagrams.FailureWords;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Finds what didn't happen in a failed run, by comparing it with the run without faults.</summary>
internal sealed class CalmComparison(FailedRun run)
{
    // A single message may only have shifted in time.
    private const int MinMissed = 2;

    private readonly Traffic _traffic = run.Traffic;

    /// <summary>Finds a message that changes its receiver without faults, but has no effect in this run.</summary>
    public Finding? IgnoredWrite()
    {
        if (run.Calm is not { } calm)
            return null;
        var findings =
            from node in run.Trace.Nodes
            from kind in _traffic.HandledBy(node).GroupBy(flight => flight.Name)
            let usual = calm.HandledBy(node).Where(flight => flight.Name == kind.Key).ToList()
            where usual.Count == kind.Count() && usual.TrueForAll(calm.ChangesReceiver)
            from flight in kind.Where(flight => !_traffic.ChangesReceiver(flight) && !flight.IsCopy)
            let held = run.Holdings.At(node, flight.Arrival.At)
            where held?.From < flight.Arrival.At
            select new Finding(
                flight.Arrival, $"{flight.Receiver} gets {Quote(flight)}, but keeps {Value(held.Text)}.");
        return findings.FirstOrDefault();
    }

    /// <summary>
    /// Finds the first of some steps by which its node had stopped getting a heartbeat or a renewal.
    /// </summary>
    public Finding? Silence(List<TraceEvent> steps)
    {
        var findings =
            from step in steps.Where(step => step.Kind is TraceKind.Deliver or TraceKind.Timer)
                .DistinctBy(step => step.Node)
            from usual in (run.Calm?.HandledBy(step.Node) ?? []).GroupBy(flight => (flight.Sender, flight.Name))
            let last = _traffic.HandledBy(step.Node)
                .LastOrDefault(flight => (flight.Sender, flight.Name) == usual.Key && flight.Arrival.Id <= step.Id)
            let since = last?.Arrival.At ?? TimeSpan.Zero
            let missed = usual.Count(flight => flight.Arrival.At > since && flight.Arrival.At < step.At)
            where missed >= MinMissed
            let fact = $"{Words.Name(step.Node)} has had no “{Words.Text(usual.Key.Name)}” from {usual.Key.Sender}"
            select new Finding(
                step, $"{fact} for {Words.Time(step.At - since)}. A passing run has {missed} in that time.", last);
        return findings.FirstOrDefault();
    }

    /// <summary>Says what is missing or different when the run ends, and on which node.</summary>
    public (string Node, string Text)? Ending(string? suspect)
    {
        var differing = run.Trace.Nodes.Where(EndsDifferently).ToList();
        var missing = suspect is null ? FindMissing() : null;
        var node = suspect ?? missing?.Message.To ?? differing.LastOrDefault();
        if (node is null)
            return null;
        List<string> facts = [];
        if (missing is not null)
            facts.Add($"never gets {Quote(missing)} from {missing.Sender}");
        if (run.Holdings.Has(node))
            facts.Add($"ends with {Value(FinalState(run.Trace, node))}");
        var usual = "";
        if (differing.Contains(node))
            usual = $" A passing run ends with {Value(FinalState(run.Calm!.Trace, node))}.";
        else if (missing is not null)
            usual = " In a passing run, that message arrives.";
        return facts is [] ? null : (node, $"{Words.Name(node)} {string.Join(", and ", facts)}.{usual}");
    }

    public bool EndsDifferently(string node) =>
        run.Calm is { } calm && FinalState(calm.Trace, node) != FinalState(run.Trace, node);

    private static string? FinalState(Trace trace, string node) =>
        trace.States.LastOrDefault(change => change.Node == node) is { } last ? Words.WholeState(last.State) : null;

    // A message that carries a time or a counter differs from run to run, so its kind must have become rarer too.
    private Flight? FindMissing()
    {
        if (run.Calm is not { } calm)
            return null;
        var arrived = _traffic.Delivered.Select(flight => flight.Content).ToHashSet();
        var missing = calm.Delivered.Where(flight => !calm.IsResponse(flight) && !arrived.Contains(flight.Content))
            .DistinctBy(flight => (flight.Message.To, flight.Name, calm.ChangesReceiver(flight)))
            .Where(flight => CountLike(flight, _traffic) < CountLike(flight, calm));
        return missing.MaxBy(flight => calm.ChangesReceiver(flight) && EndsDifferently(flight.Message.To));
    }

    private static int CountLike(Flight flight, Traffic traffic) =>
        traffic.HandledBy(flight.Message.To).Count(other => other.Name == flight.Name);
}
