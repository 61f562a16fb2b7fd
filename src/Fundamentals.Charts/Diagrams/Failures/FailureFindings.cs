using Fundamentals.Simulator;
using Fundamentals.Tracing;
using static Fundamentals.Charts.Diagrams.FailureWords;

namespace Fundamentals.Charts.Diagrams;

/// <summary>
/// Chooses the sentences that explain a failure: the faults, the steps that are known to be harmful, and what
/// connects them. If no step is known to be harmful, none is blamed.
/// </summary>
internal sealed class FailureFindings
{
    private const int MaxFaults = 4;
    private const int MaxLinks = 3;

    private readonly FailedRun _run;
    private readonly Traffic _traffic;
    private readonly List<Finding> _faults;
    private readonly List<Flight> _struck;

    public FailureFindings(FailedRun run)
    {
        _run = run;
        _traffic = run.Traffic;
        _faults = [.. new FaultFindings(run).Find().Take(MaxFaults)];
        _struck = [.. _faults.SelectMany(fault => fault.Evidence).OfType<Flight>()];
    }

    /// <summary>Lists them in order of time, with one for each event.</summary>
    public List<Finding> Find() =>
        [.. _faults.Concat(FindSteps()).GroupBy(finding => finding.Event.Id).OrderBy(same => same.Key).Select(Merge)];

    /// <summary>Lists those that aren't faults.</summary>
    public List<Finding> FindSteps()
    {
        var harms = FindHarms();
        if (harms is [] && _run.FailsAtEnd && StillWaiting.OfFailure(_run).ToList() is [_, ..] waiting)
            return waiting;
        var links = harms is [.., var last] ? LinksTo(EffectOf(last.Event)) : LinksFromFaults();
        var marked = harms.SelectMany(harm => new[] { harm.Event.Id, EffectOf(harm.Event).Id });
        return [.. links.OfType<Finding>().ExceptBy(marked, link => link.Event.Id).Take(MaxLinks), .. harms];
    }

    private static Finding Merge(IEnumerable<Finding> same) => same.Last() with
    {
        Text = Font.Clean(string.Join(' ', same.Select(finding => finding.Text)), Finding.MaxLetters),
        Evidence = [.. same.SelectMany(finding => finding.Evidence)],
    };

    private List<Finding> FindHarms()
    {
        if (_run.Harm is { Marks: [_, ..] marks })
            return [.. marks.Select(mark => FindingOf(mark, isHarm: mark == marks[^1]))];
        return _run.BreakingStep is { } step ? [new(step, $"{_run.Doing(step)}.") { IsHarm = true }] : [];
    }

    // A message that is marked where it's sent does its harm where it arrives.
    private TraceEvent EffectOf(TraceEvent marked) =>
        marked.Kind is TraceKind.Send && _traffic.FlightOf(marked) is { } flight && _traffic.HasArrived(flight)
            ? flight.Arrival
            : marked;

    private Finding FindingOf(HarmMark mark, bool isHarm) =>
        new(_run.EventOf(mark.EventId), mark.Text) { IsHarm = isHarm };

    // The most telling come first.
    private List<Finding?> LinksTo(TraceEvent harm)
    {
        var reactions = new Reactions(_run, _run.CausesOf(harm));
        var races = new Races(_run, harm, _struck);
        var race = _run.Trace.Nodes.Contains(harm.Node) ? races.Find() : FindOverwrite();
        var firstTime = _run.Harm is { Marks.Count: > 1 } ? null : races.FirstTime();
        Finding?[] order = race ?? races.MissedNews() ?? (firstTime is null ? [] : [firstTime]);
        return [reactions.WrongClock(), .. order, .. FailedCallsOf(reactions)];
    }

    private List<Finding?> LinksFromFaults()
    {
        var reactions = new Reactions(_run, causes: []);
        Finding?[]? results = FindOverwrite();
        results ??= [reactions.ChangedResponse(_struck), FindUndelivered()];
        return [reactions.WrongClock(), .. results, .. FailedCallsOf(reactions)];
    }

    private IEnumerable<Finding> FailedCallsOf(Reactions reactions) =>
        reactions.FailedCalls(_struck).Take(Math.Max(1, _faults.Count));

    // This says how a node came by its last value. Nothing shows that the value is wrong, so it isn't red.
    private Finding[]? FindOverwrite()
    {
        if (_run.Harm is not null)
            return null;
        foreach (var write in _run.Trace.Nodes.SelectMany(LastWritesTo))
        {
            var race = new Races(_run, write.Arrival, _struck).Find();
            if (race is [.., var rival] && _traffic.FlightOf(rival.Event)!.Name == write.Name)
                return [.. race, new(write.Arrival, $"Then {_run.Handling(write)}.")];
        }

        return null;
    }

    // A lost update may write the value that is there already, and so change nothing.
    private IEnumerable<Flight> LastWritesTo(string node) => _traffic.HandledBy(node)
        .GroupBy(flight => flight.Name)
        .Where(kind => kind.Any(_run.MayWrite))
        .Select(kind => kind.Last());

    private bool IsRetriedElsewhere(Flight lost) => _traffic.Delivered.Any(flight =>
        flight.Sent.At > lost.Sent.At && flight.Sender == lost.Sender && Quote(flight) == Quote(lost));

    private Finding? FindUndelivered()
    {
        var arrived = _traffic.Delivered.Select(flight => flight.Content).ToHashSet();
        var lost = _struck.FindLast(flight => !_traffic.IsResponse(flight) && !arrived.Contains(flight.Content));
        if (lost is null || !_run.FailsAtEnd || IsRetriedElsewhere(lost))
            return null;
        var node = lost.Message.To;
        var ending = _run.Holdings.At(node, _run.End) is { } held ? $", and ends with {Value(held.Text)}" : "";

        // The end of a run isn't an event of its trace, so this makes one up to hold the sentence.
        var end = new TraceEvent(long.MaxValue, _run.End, TraceKind.Note, node, Message: null, Detail: null, Cause: 0);
        return new(end, $"{lost.Receiver} never gets {Quote(lost)} from {lost.Sender}{ending}.");
    }
}
