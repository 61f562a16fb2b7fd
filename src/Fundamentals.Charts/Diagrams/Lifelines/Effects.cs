using Fundamentals.Simulator;

namespace Fundamentals.Charts.Diagrams;

/// <summary>What each event of a run led to, which tells news from noise in any protocol.</summary>
internal sealed class Effects
{
    private readonly IReadOnlyList<TraceEvent> _events;
    private readonly bool[] _hasEffect;
    private readonly bool[] _leadsToNews;
    private readonly HashSet<string> _nodes;
    private HashSet<long>? _awaited;

    public Effects(Trace trace)
    {
        _events = trace.Whole.Events;
        (_hasEffect, _leadsToNews) = (new bool[_events.Count + 1], new bool[_events.Count + 1]);
        _nodes = trace.Nodes.ToHashSet(StringComparer.Ordinal);
        foreach (var change in trace.States)
            _hasEffect[change.Cause] = _leadsToNews[change.Cause] = true;
        for (var id = _events.Count; id > 0; id--)
        {
            var happened = _events[id - 1];
            var goesToClient = happened.Kind == TraceKind.Send && !_nodes.Contains(happened.Message!.To);
            _hasEffect[happened.Cause] = true;
            _leadsToNews[happened.Cause] |= goesToClient
                || (_leadsToNews[id] && happened.Kind is TraceKind.Send or TraceKind.Deliver);
        }
    }

    /// <summary>Says whether an event changed a node, or caused another event.</summary>
    public bool HasEffect(TraceEvent? happened) => happened is { } known && _hasEffect[known.Id];

    /// <summary>
    /// Says whether an event led, through any number of messages, to a change or a client's response.
    /// </summary>
    public bool LeadsToNews(TraceEvent? happened) => happened is { } known && _leadsToNews[known.Id];

    /// <summary>Says whether a timer sent a message, like gossip or a heartbeat.</summary>
    public bool IsFromTimer(TraceEvent sent) => sent.Cause > 0 && _events[(int)sent.Cause - 1].Kind == TraceKind.Timer;

    /// <summary>Says whether the caller waited in vain for a message's call, instead of going on without it.</summary>
    public bool IsAwaited(Message message) => (_awaited ??= FindAwaited()).Contains(message.Request);

    // A client that acts on one response didn't need its other calls. A node's calls share an ID if sent together.
    private HashSet<long> FindAwaited()
    {
        HashSet<long> awaited = [];
        var (open, newest) = (new Dictionary<string, List<Message>>(StringComparer.Ordinal), 0L);
        foreach (var happened in _events)
        {
            if (happened.Message is not { Request: > 0 } message)
                continue;
            var caller = _nodes.Contains(happened.Node) ? $"{happened.Node}\n{message.Request}" : happened.Node;
            if (happened.Kind == TraceKind.Send && message.Request > newest)
            {
                awaited.Add(newest = message.Request);
                open.TryAdd(caller, []);
                open[caller].Add(message);
            }
            else if (happened.Kind == TraceKind.Timeout)
            {
                open.GetValueOrDefault(caller)?.Remove(message);
                if (HasEffect(happened))
                    awaited.Add(message.Request);
            }
            else if (happened.Kind == TraceKind.Deliver && HasEffect(happened) && open.Remove(caller, out var calls))
            {
                calls.ForEach(call => awaited.Remove(call.Request));
            }
        }

        return awaited;
    }
}
