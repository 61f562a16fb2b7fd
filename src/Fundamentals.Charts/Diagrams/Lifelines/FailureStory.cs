using Fundamentals.Faults;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Charts.Diagrams;

/// <summary>
/// Explains a run that no author has seen: it numbers the faults and the harm, labels the messages that led from one
/// to the other, and stops where the invariant broke.
/// </summary>
internal sealed class FailureStory
{
    private const int MaxTimeouts = 2;
    private const int MaxChanges = 4;

    // With more messages than this, all but the decisive ones are faint, so that the faults stay in the picture.
    private const int Crowd = 26;

    // A message that is sent more often than this, and had no part in the harm, is a poll or a heartbeat.
    private const int Repeats = 2;

    private readonly Trace _whole;
    private readonly Violation? _violation;
    private readonly IReadOnlyList<Flight> _flights;
    private readonly HashSet<long> _decisive = []; // Event IDs.
    private readonly Dictionary<long, string> _sentences = [];

    private FailureStory(Trace whole) =>
        (_whole, _violation, _flights) = (whole, whole.Invariants?.Violation, Flights.Of(whole));

    /// <summary>Gets the step that broke the invariant, or 0 if there was none.</summary>
    private long Harm => _violation?.Step ?? 0;

    private TimeSpan Limit => _violation?.At ?? TimeSpan.MaxValue;

    public static Diagram Draw(Trace whole, string title, string? failure)
    {
        var story = new FailureStory(whole);
        story.FollowCauses();
        story.FollowRetries();
        var routine = story.FindRoutine();
        var end = story.FindEnd(routine);
        story.ExplainFaults();
        story.ExplainTimeouts(end);
        var labeled = story._flights.Where(story.IsDecisive).Select(flight => flight.Message.Id).ToHashSet();
        return Lifelines.Of(story.Until(end), title, new()
        {
            Verdict = failure,
            IsFailure = failure is not null,
            EndsAt = end,
            Routine = message => routine.Contains(message.Id),
            Labeled = message => labeled.Contains(message.Id),
            Explain = happened => story._sentences.GetValueOrDefault(happened.Id),
            ExplainHarm = story.ExplainHarm,
        });
    }

    private TraceEvent EventOf(long id) => _whole.Events[(int)id - 1];

    private bool IsDecisive(Flight flight) => _decisive.Contains(flight.Sent.Id);

    // What decided the result is the work that did the harm, the work that a fault struck, and the last changes of state.
    private void FollowCauses()
    {
        var lost = _flights.Where(flight => flight.Dropped is not null && flight.End?.At <= Limit).DistinctBy(SortOf)
            .Take(MaxChanges).Select(flight => flight.Sent.Id);
        var changes = _whole.States.Where(change => change.Cause > 0 && change.At <= Limit).TakeLast(MaxChanges);
        var struck = _whole.Strikes.Select(strike => strike.Sent.Id).Concat(lost);
        foreach (var last in struck.Append(Harm).Concat(changes.Select(change => change.Cause)))
        {
            for (var id = last; id > 0 && _decisive.Add(id);)
                id = EventOf(id).Cause;
        }
    }

    // A retry that changes nothing is in no chain of causes, yet its response often shows why the system didn't recover.
    private void FollowRetries()
    {
        var ended = _flights.Where(flight => flight.End?.At <= Limit).ToList();
        var calls = _flights.Where(flight => flight.Message.Request > 0).ToLookup(flight => flight.Message.Request);
        var unanswered = calls.Where(call => IsDecisive(call.First()))
            .Where(call => !call.Any(flight => flight.Arrived && flight.Message.To == call.First().Message.From))
            .Select(call => call.First()).DistinctBy(SortOf).Take(MaxChanges).ToList();
        foreach (var request in unanswered)
        {
            var retry = ended.Find(flight =>
                !flight.IsCopy && flight.Sent.At > request.Sent.At && SortOf(flight) == SortOf(request));
            if (retry is not null)
                _decisive.UnionWith(calls[retry.Message.Request].Intersect(ended).Select(flight => flight.Sent.Id));
        }
    }

    private static (string, string, string) SortOf(Flight flight) =>
        (flight.Message.From, flight.Message.To, Message.LabelOf(flight.Message.Body));

    private HashSet<long> FindRoutine()
    {
        var repeated = _flights.GroupBy(SortOf).Where(same => same.Count() > Repeats).SelectMany(same => same.Skip(1));
        var isCrowded = _flights.Except(repeated).Count(flight => flight.Sent.At <= Limit) > Crowd;
        var routine = (isCrowded ? _flights : repeated).Where(flight => !IsDecisive(flight));
        return [.. routine.Select(flight => flight.Message.Id)];
    }

    // A rule about the ending has no moment of its own, so the picture stops after the last news.
    private TimeSpan FindEnd(HashSet<long> routine) => _violation is { Step: not null } ? _violation.At : _whole.Events
        .Where(happened => happened.Message is { } message ? !routine.Contains(message.Id) : happened.Kind != TraceKind.Timer)
        .Select(happened => happened.At).DefaultIfEmpty().Max();

    // What the last step sends has no part in the harm, and would only be a line without an end.
    private Trace Until(TimeSpan end)
    {
        var pending = _flights.Where(flight => !(flight.End?.At <= end) && !IsDecisive(flight));
        var hidden = pending.Select(flight => flight.Sent.Id).ToHashSet();
        var timeouts = _whole.Events.Where(happened => happened.Kind is TraceKind.Timeout);
        hidden.UnionWith(timeouts.Where(timeout => !_decisive.Contains(timeout.Cause)).Select(timeout => timeout.Id));
        return _whole.Where(happened => happened.At <= end && !hidden.Contains(happened.Id));
    }

    private void ExplainFaults()
    {
        foreach (var happened in _whole.Events)
        {
            if (happened.Detail is FaultChange { Begins: true })
                _sentences[happened.Id] = $"Fault: {Incident.Describe(happened, _whole)}";
        }

        foreach (var (sent, fault) in _whole.Strikes)
        {
            var copy = _flights.Last(flight => flight.Message.Id == sent.Message!.Id);
            if (fault.Kind is FaultKind.Duplicate)
                _decisive.Add(copy.Sent.Id);
            _sentences[copy.Sent.Id] = $"Fault: “{Words.Body(sent.Message!)}” {Incident.FateOf(copy, _whole)}.";
        }
    }

    private void ExplainTimeouts(TimeSpan end)
    {
        var timeouts = _whole.Events.Where(happened => happened.Kind is TraceKind.Timeout && happened.At <= end)
            .Where(happened => _decisive.Contains(happened.Id) || _decisive.Contains(happened.Cause));
        foreach (var timeout in timeouts.DistinctBy(timeout => timeout.Node).Take(MaxTimeouts))
            _sentences[timeout.Id] = $"{Words.Name(timeout.Node)} stops waiting for {Words.Name(timeout.Message!.To)}.";
    }

    private string? ExplainHarm(TraceEvent happened)
    {
        if (happened.Id != Harm)
            return null;
        var fault = happened.Kind is TraceKind.Deliver ? _sentences.GetValueOrDefault(happened.Cause) : null;
        return $"{fault} Now {_violation!.What}.".Trim();
    }
}
