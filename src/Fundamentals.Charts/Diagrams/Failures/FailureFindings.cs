using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Charts.Diagrams;

/// <summary>
/// Chooses the sentences that explain a failure: the faults, the harm, and the steps that connect them.
/// </summary>
internal sealed class FailureFindings(FailedRun run, string harm, string? lateUser)
{
    private const int MaxFaults = 4;
    private const int MaxLinks = 3;
    private const int MaxSuspects = 12;
    private const int MaxLetters = 300;
    private const int LastChanges = 2;

    private readonly Traffic _traffic = run.Traffic;
    private readonly CalmComparison _differences = new(run);

    /// <summary>Lists them in order of time, with one for each event.</summary>
    public List<Finding> Find()
    {
        var faults = new FaultFindings(run).Find().Take(MaxFaults).ToList();
        var overwrite = FindOverwrite();
        var step = overwrite ?? run.HarmStep ?? (run.FailsAtEnd ? null : FindLastStep());
        var links = FindLinks(step, faults).OfType<Finding>().DistinctBy(link => link.Event.Id).Take(MaxLinks);
        if (lateUser is not null && !links.Any())
            links = new LateWrite(run, lateUser).Find();
        var all = faults.Concat(links).Concat(ExplainOverwrite(overwrite)).Concat(ExplainHarm(overwrite));
        return [.. all.GroupBy(finding => finding.Event.Id).OrderBy(same => same.Key).Select(Merge)];
    }

    private static Finding Merge(IEnumerable<Finding> same) => same.Last() with
    {
        Text = Font.Clean(string.Join(' ', same.Select(finding => finding.Text)), MaxLetters),
        Evidence = [.. same.SelectMany(finding => finding.Evidence)],
    };

    // The most telling come first.
    private List<Finding?> FindLinks(TraceEvent? step, List<Finding> faults)
    {
        var struck = faults.SelectMany(fault => fault.Evidence.Append(_traffic.FlightOf(fault.Event)))
            .OfType<Flight>().ToList();
        var causes = step is null ? [] : run.CausesOf(step.Value);
        var reactions = new Reactions(run, causes);
        var clock = reactions.WrongClock();
        var timeouts = reactions.Timeouts(struck).Take(Math.Max(1, faults.Count));
        if (step is null)
            return [clock, reactions.ChangedResponse(struck), _differences.IgnoredWrite(), .. timeouts];
        var races = new Races(run, step.Value);
        if (races.OutdatedRead() is [var read, var write])
            return [clock, read, write, .. timeouts];
        if (races.Overtaking() is { } overtaking)
            return [clock, overtaking, .. timeouts];
        var staleRead = races.MissedNews() ?? races.LaggingCopy() ?? races.SameAnswer();
        if (staleRead is null && faults.Count > 0 && _differences.Silence(causes) is { } silence)
            return [clock, silence, races.FirstTime()];
        return [clock, staleRead, _differences.IgnoredWrite(), races.FirstTime(), .. timeouts];
    }

    // The likeliest is one of a node's last writes, if that was in a race. Of several, the first led to the others.
    private TraceEvent? FindOverwrite()
    {
        if (run.HarmStep is { } step && run.Trace.Nodes.Contains(step.Node))
        {
            var isRequest = _traffic.HandledBy(step.Node).Any(flight => flight.Arrival.Id == step.Id);
            return isRequest && WasInRace(step) ? step : null;
        }

        // A user who reads a bad value, like a rule about the ending, only reveals what an earlier write did.
        var suspects = run.Trace.Nodes.SelectMany(LastWritesOf).Select(flight => flight.Arrival)
            .OrderBy(arrival => arrival.Id).TakeLast(MaxSuspects).Where(WasInRace).ToList();
        return suspects is [.., var last] ? suspects.Find(suspect => suspect.Node == last.Node) : null;
    }

    private bool WasInRace(TraceEvent write)
    {
        var races = new Races(run, write);
        var mayHaveOverwritten = run.FailsAtEnd || run.ChangeBy(write) is not null;
        return races.OutdatedRead() is not [] || (mayHaveOverwritten && races.Overtaking() is not null);
    }

    // A lost update may write the value that is there already, and so change nothing.
    private IEnumerable<Flight> LastWritesOf(string node)
    {
        var handled = _traffic.HandledBy(node).Where(flight => !_traffic.IsIdle(flight)).ToList();
        if (!run.Holdings.Has(node))
            return handled;
        var changes = handled.Where(_traffic.ChangesReceiver).TakeLast(LastChanges).ToList();
        var endsAsUsual = run.Calm is not null && run.FailsAtEnd && !_differences.EndsDifferently(node);
        if (endsAsUsual || changes is not [.., var last])
            return [];
        return changes.Concat(handled.Where(flight => flight.Name == last.Name && last.ArrivesBefore(flight.Arrival)));
    }

    private TraceEvent? FindLastStep()
    {
        var last = run.Events.FindLast(happened => happened.Kind is TraceKind.Deliver or TraceKind.Timeout);
        return last.Id > 0 ? last : null;
    }

    private IEnumerable<Finding> ExplainHarm(TraceEvent? overwrite)
    {
        if (run.HarmStep is { } broken)
            return [new(broken, $"Now {run.Violation!.What}.") { IsHarm = true }];
        if (overwrite is { } write && IsFinal(write))
            return [];
        if (run.FailsAtEnd && _differences.Ending(overwrite?.Node) is var (node, text))
            return AtEnd(node, text);
        var lastActor = run.Events.FindLast(happened => happened.Node is not "").Node;
        return AtEnd(overwrite?.Node ?? lastActor, $"{harm}.");
    }

    private IEnumerable<Finding> ExplainOverwrite(TraceEvent? overwrite) => overwrite is { } step
        ? [new(step, $"Then {run.Handling(_traffic.FlightOf(step)!)}.") { IsHarm = IsFinal(step) }]
        : [];

    // A write is called the harm only if the run fails with the value that it left.
    private bool IsFinal(TraceEvent write) =>
        run.FailsAtEnd && run.Trace.States.LastOrDefault(change => change.Node == write.Node)?.Cause == write.Id;

    // The end of a run isn't an event of its trace, so this makes one up to hold the sentence.
    private IEnumerable<Finding> AtEnd(string? node, string text)
    {
        if (node is null)
            return [];
        var end = new TraceEvent(long.MaxValue, run.End, TraceKind.Note, node, Message: null, Detail: null, Cause: 0);
        return [new(end, text) { IsHarm = true }];
    }
}
