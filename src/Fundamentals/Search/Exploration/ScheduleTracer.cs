using System.Runtime.InteropServices;

namespace Fundamentals.Simulator;

/// <summary>Writes an execution as the kind of trace that a simulation writes, with step n at n ms.</summary>
internal sealed class ScheduleTracer
{
    // A client's request and reply belong to one step, but their arrows need some length.
    private static readonly TimeSpan ClientDelay = TimeSpan.FromMicroseconds(400);

    private readonly List<(Message Message, long Sent, DropReason? Reason)> _afterStep = [];
    private readonly Dictionary<string, FaultChange> _crashes = new(StringComparer.Ordinal);
    private readonly StateLog _states = new();
    private int _crashCount;
    private TimeSpan _now;

    private Trace Trace { get; } = new(isOn: true);

    public void Introduce(List<ExploredClient> clients, List<ExploredNode> nodes)
    {
        clients.ForEach(client => Trace.Introduce(client.Name, isClient: true));
        nodes.ForEach(node => Trace.Introduce(node.Name, isClient: false));
    }

    public void BeginStep() => _now += TimeSpan.FromMilliseconds(1);

    public void EndStep()
    {
        foreach (var (message, sent, reason) in _afterStep)
        {
            var (kind, detail) = reason is { } why ? (TraceKind.Drop, new Dropped(why)) : (TraceKind.Deliver, null);
            Trace.Add(_now + ClientDelay, kind, message.To, message, detail, sent);
        }

        _afterStep.Clear();
        Trace.Current = 0;
    }

    public long Request(Message message) => Trace.Add(_now - ClientDelay, TraceKind.Send, message.From, message);

    public long Send(Message message) => Trace.Add(_now, TraceKind.Send, message.From, message);

    /// <summary>Delivers a message, or drops it if there is a reason, without a step of its own.</summary>
    public void EndAfterStep(Message message, long sent, DropReason? reason) => _afterStep.Add((message, sent, reason));

    public void Deliver(PendingMessage pending) =>
        Trace.Current = AddNow(pending.To.Name, TraceKind.Deliver, pending.Message, null, pending.SentEvent);

    public void Drop(PendingMessage pending, DropReason reason) =>
        AddNow(pending.To.Name, TraceKind.Drop, pending.Message, new Dropped(reason), pending.SentEvent);

    public long Duplicate(PendingMessage pending) =>
        Trace.Add(_now, TraceKind.Duplicate, pending.Message.From, pending.Message, cause: pending.SentEvent);

    public void Fire(ExploredTimer timer) => Trace.Current = AddNow(timer.Node.Name, TraceKind.Timer, null, timer.Payload);

    public void Crash(string node, bool loseMemory)
    {
        _crashes[node] = new FaultChange(++_crashCount, Begins: true, Fault.Crash(node, loseMemory));
        AddNow(node, TraceKind.Fault, null, _crashes[node]);
    }

    public void Restart(string node) => AddNow(node, TraceKind.Fault, null, _crashes[node] with { Begins = false });

    public void RecordState(ExploredNode node)
    {
        if (node.Machine is IHasState machine)
            _states.Record(_now, Trace.Current, node.Name, machine);
    }

    public void Note(string node, string text) => Trace.Add(_now, TraceKind.Note, node, detail: text);

    /// <summary>
    /// Returns the trace with each duplicate moved back to when its original was sent, as in a simulation. Otherwise a
    /// diagram would show the sender sending again, possibly while it's down.
    /// </summary>
    public Trace Finish()
    {
        var finished = new Trace(isOn: true) { StateLog = _states };
        foreach (var name in Trace.Names)
            finished.Introduce(name, isClient: !Trace.Nodes.Contains(name));
        var newIds = new long[Trace.Events.Count + 1];
        foreach (var traceEvent in Trace.Events.OrderBy(traceEvent => Origin(traceEvent).Id))
        {
            var (id, _, kind, node, message, detail, cause) = traceEvent;
            newIds[id] = finished.Add(Origin(traceEvent).At, kind, node, message, detail, newIds[cause]);
        }

        foreach (ref var change in CollectionsMarshal.AsSpan(_states.States))
            change = change with { Cause = newIds[change.Cause] };
        foreach (ref var change in CollectionsMarshal.AsSpan(_states.Copies))
            change = change with { Cause = newIds[change.Cause] };
        return finished;
    }

    private TraceEvent Origin(TraceEvent traceEvent) =>
        traceEvent.Kind == TraceKind.Duplicate ? Origin(Trace.Events[(int)traceEvent.Cause - 1]) : traceEvent;

    private long AddNow(string node, TraceKind kind, Message? message, object? detail, long cause = 0) =>
        Trace.Add(_now, kind, node, message, detail, cause);
}
