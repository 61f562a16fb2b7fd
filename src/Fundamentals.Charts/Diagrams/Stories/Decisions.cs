using Fundamentals.Simulator;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Finds the notes that say why a run ended as it did, by following causes back from its results.</summary>
/// <remarks>
/// Each event gets a distance from the nearest result. If a leader answers Ann as it handles a follower's ack, that step
/// and the ack's causes are at 1. The earlier steps that changed the leader count only through what it remembers, so
/// they're at 1 + <see cref="ThroughMemory"/>. Notes are told in the order of their steps' distances.
/// </remarks>
internal sealed class Decisions
{
    /// <summary>How many a diagram numbers.</summary>
    public const int MaxTold = 3;

    private const int Harm = 0;
    private const int Result = 1;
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
    public static bool Includes(TraceEvent happened, Trace trace)
    {
        if (happened is not { Kind: TraceKind.Note, Detail: not Client.Done })
            return false;
        var isReaction = happened.Cause > 0;
        if (trace.Nodes.Contains(happened.Node))
            return isReaction || happened.At > TimeSpan.Zero;
        var isLastWords = trace.Whole.After(happened).Detail is Client.Done;
        return isReaction && !isLastWords;
    }

    // A response to a client that the diagram leaves out isn't its result.
    private void MarkResults(HashSet<string> shown)
    {
        var reactions = _whole.Events.Where(IsClientsReaction).ToList();
        foreach (var reaction in reactions)
            _distances[reaction.Cause] = Result;
        foreach (var change in Words.NewLeaders(_whole))
            _distances[change.Cause] = Result;

        var violation = _whole.Invariants?.Violation;
        if (violation is { Step: > 0 and var step })
        {
            _distances[step] = Harm;
            return;
        }

        var isAnswered = reactions.Exists(reaction => shown.Contains(reaction.Node));
        var isAboutFinalStates = violation is not null || !isAnswered;
        foreach (var node in isAboutFinalStates ? _whole.Nodes : [])
            _memories[node] = Result;
    }

    private bool IsClientsReaction(TraceEvent happened) =>
        happened is { Kind: TraceKind.Note or TraceKind.Send, Cause: > 0 } && !_nodes.Contains(happened.Node);

    // A cause has a lower ID than its effects, so one pass from the end is enough.
    private void FollowCauses()
    {
        var changingSteps = _whole.States.Select(change => change.Cause).ToHashSet();
        var nodesWithState = _whole.States.Select(change => change.Node).ToHashSet();
        var sendingSteps = _whole.Events.Where(happened => happened.Kind is TraceKind.Send)
            .Select(sent => sent.Cause).ToHashSet();
        var callDistances = new Dictionary<long, int>();
        foreach (var happened in _whole.Events.Reverse())
        {
            var distance = _distances[happened.Id];
            if (MayBeRemembered(happened))
                distance = Math.Min(distance, MemoryOf(happened.Node));
            if (happened.Kind is TraceKind.Deliver)
                distance = Math.Min(distance, callDistances.GetValueOrDefault(happened.Message!.Request, Unrelated));
            if (distance < Unrelated)
                PassBack(happened, distance, callDistances);
        }

        // A message that a node only answers, and a timer that changes nothing, have no bearing on what it does later.
        bool MayBeRemembered(TraceEvent happened)
        {
            var isStartupNote = happened is { Kind: TraceKind.Note, Cause: 0 };
            var isNews = happened.Kind is TraceKind.Deliver or TraceKind.Timeout;
            var isOnlyAnswered = nodesWithState.Contains(happened.Node) && sendingSteps.Contains(happened.Id);
            return changingSteps.Contains(happened.Id) || isStartupNote || (isNews && !isOnlyAnswered);
        }
    }

    private int MemoryOf(string node) => _memories.GetValueOrDefault(node, Unrelated);

    // What led to an event is as near as the event: its cause, what its node remembered, and the rest of its call.
    private void PassBack(TraceEvent happened, int distance, Dictionary<long, int> callDistances)
    {
        var (id, _, kind, node, message, _, cause) = happened;
        _distances[id] = distance;
        _distances[cause] = Math.Min(_distances[cause], distance);
        var isStep = kind is TraceKind.Deliver or TraceKind.Timeout or TraceKind.Timer;
        if (isStep)
            _memories[node] = Math.Min(MemoryOf(node), distance + (_nodes.Contains(node) ? ThroughMemory : 0));
        var belongsToCall = kind is TraceKind.Send or TraceKind.Timeout && message!.Request > 0;
        if (belongsToCall)
            callDistances[message!.Request] = distance;
    }

    // Nothing causes a timeout but silence, whose reason is in what the request led to while its caller waited.
    private void FollowUnansweredCalls()
    {
        var timeouts = new long[_distances.Length]; // For each event, the ID of the timeout that ends its call.
        var timeoutsOfCallees = new Dictionary<string, long>(StringComparer.Ordinal);
        foreach (var timeout in _whole.Events.Where(happened => happened.Kind is TraceKind.Timeout))
            timeouts[timeout.Cause] = _distances[timeout.Id] < Unrelated ? timeout.Id : 0;
        foreach (var (id, _, kind, node, _, _, cause) in _whole.Events)
        {
            var isOwnTimer = kind is TraceKind.Timer && cause == 0;
            var timeout = isOwnTimer ? timeoutsOfCallees.GetValueOrDefault(node) : timeouts[cause];
            var isCallerWaiting = timeout > id;
            if (!isCallerWaiting)
                continue;
            _distances[id] = Math.Min(_distances[id], _distances[timeout]);
            timeouts[id] = isOwnTimer ? 0 : Math.Max(timeouts[id], timeout);
            if (kind is TraceKind.Deliver)
                timeoutsOfCallees[node] = timeout;
        }
    }
}
