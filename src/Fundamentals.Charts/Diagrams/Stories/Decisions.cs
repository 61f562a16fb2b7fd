using Fundamentals.Simulator;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Finds the notes that say why a run ended as it did, by following causes back from its results.</summary>
internal sealed class Decisions
{
    /// <summary>How many a diagram numbers.</summary>
    public const int MaxTold = 3;

    private const int Unrelated = int.MaxValue / 2;

    // A result depends less directly on what a node remembers than on the message that it's handling.
    private const int ThroughMemory = 2;

    private readonly Trace _whole;
    private readonly HashSet<string> _nodes;
    private readonly int[] _distances; // From the nearest result, by event ID.
    private readonly Dictionary<string, int> _memories = new(StringComparer.Ordinal); // The same for what nodes hold.

    private Decisions(Trace whole, HashSet<string> shown)
    {
        (_whole, _nodes, _distances) = (whole, [.. whole.Nodes], new int[whole.Events.Count + 1]);
        Array.Fill(_distances, Unrelated);
        MarkResults(shown);
        FollowCauses();
        FollowUnansweredCalls();
    }

    /// <summary>Lists a trace's notes that led to a result, without repeats and with the most telling first.</summary>
    public static List<TraceEvent> Of(Trace trace)
    {
        var notes = trace.Events.Where(happened => Includes(happened, trace)).Reverse().ToList();
        if (notes.Count == 0)
            return notes;

        // Notes that differ only in their numbers, or in their node, come after one of each kind.
        var distances = new Decisions(trace.Whole, [.. trace.Events.Select(happened => happened.Node)])._distances;
        return
        [
            .. notes.Where(note => DistanceOf(note) < Unrelated).OrderBy(DistanceOf)
                .DistinctBy(note => $"{note.Node}\n{note.Detail}")
                .GroupBy(note => string.Concat($"{note.Detail}".Where(letter => !char.IsDigit(letter))))
                .SelectMany(kind => kind.Index()).OrderBy(entry => entry.Index).Select(entry => entry.Item),
        ];

        int DistanceOf(TraceEvent note) => distances[note.Cause > 0 ? note.Cause : note.Id];
    }

    public static string Sentence(TraceEvent note) =>
        $"{Words.Name(note.Node)}: {Font.Clean($"{note.Detail}", 120).TrimEnd('.')}.";

    /// <summary>Says whether an event is a node's note, or a client's reaction but not its last words.</summary>
    public static bool Includes(TraceEvent happened, Trace trace) =>
        happened is { Kind: TraceKind.Note, Detail: not Client.Done }
        && (trace.Nodes.Contains(happened.Node) ? happened.Cause > 0 || happened.At > TimeSpan.Zero
            : happened.Cause > 0 && trace.Whole.After(happened).Detail is not Client.Done);

    // A response to a client that the diagram leaves out isn't its result.
    private void MarkResults(HashSet<string> shown)
    {
        var isAnswered = false;
        foreach (var happened in _whole.Events)
        {
            if (happened is { Kind: TraceKind.Note or TraceKind.Send, Cause: > 0 } && !_nodes.Contains(happened.Node))
                (_distances[happened.Cause], isAnswered) = (1, isAnswered || shown.Contains(happened.Node));
        }

        foreach (var change in Words.NewLeaders(_whole))
            _distances[change.Cause] = 1;
        var violation = _whole.Invariants?.Violation;
        if (violation is { Step: > 0 and var step })
            _distances[step] = 0;
        else if (violation is not null || !isAnswered)
            _whole.Nodes.ToList().ForEach(node => _memories[node] = 1); // The result is what the nodes end up with.
    }

    // A cause has a lower ID than its effects, so one pass from the end is enough.
    private void FollowCauses()
    {
        var changes = _whole.States.Select(change => change.Cause).ToHashSet();
        var described = _whole.States.Select(change => change.Node).ToHashSet();
        var (calls, senders) = (new Dictionary<long, int>(), new HashSet<long>());
        for (var id = _whole.Events.Count; id > 0; id--)
        {
            var (_, _, kind, node, message, _, cause) = _whole.Events[id - 1];
            var (distance, memory) = (_distances[id], _memories.GetValueOrDefault(node, Unrelated));
            if (kind is TraceKind.Send)
                senders.Add(cause);

            // A message that a node only answers, and a timer that changes nothing, have no bearing on what it does later.
            if (changes.Contains(id) || (kind is TraceKind.Note && cause == 0)
                || (kind is TraceKind.Deliver or TraceKind.Timeout && !(described.Contains(node) && senders.Contains(id))))
                distance = Math.Min(distance, memory);
            if (kind is TraceKind.Deliver)
                distance = Math.Min(distance, calls.GetValueOrDefault(message!.Request, Unrelated));
            if ((_distances[id] = distance) == Unrelated)
                continue;
            _distances[cause] = Math.Min(_distances[cause], distance);
            if (kind is TraceKind.Deliver or TraceKind.Timeout or TraceKind.Timer)
                _memories[node] = Math.Min(memory, distance + (_nodes.Contains(node) ? ThroughMemory : 0));
            if (kind is TraceKind.Send or TraceKind.Timeout && message!.Request > 0)
                calls[message.Request] = distance;
        }
    }

    // Nothing causes a timeout but silence, whose reason is in what the request led to while its caller waited.
    private void FollowUnansweredCalls()
    {
        var timeouts = new long[_distances.Length];
        var waits = new Dictionary<string, long>(StringComparer.Ordinal);
        foreach (var timeout in _whole.Events.Where(happened => happened.Kind is TraceKind.Timeout))
            timeouts[timeout.Cause] = _distances[timeout.Id] < Unrelated ? timeout.Id : 0;
        foreach (var (id, _, kind, node, _, _, cause) in _whole.Events)
        {
            var isOwnTimer = kind is TraceKind.Timer && cause == 0;
            var timeout = isOwnTimer ? waits.GetValueOrDefault(node) : timeouts[cause];
            if (timeout <= id)
                continue;
            _distances[id] = Math.Min(_distances[id], _distances[timeout]);
            timeouts[id] = isOwnTimer ? 0 : Math.Max(timeouts[id], timeout);
            if (kind is TraceKind.Deliver)
                waits[node] = timeout;
        }
    }
}
