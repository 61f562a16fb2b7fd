namespace Fundamentals.Playground.Sessions;

/// <summary>A message on the page. One that is lost as it is sent still travels part of the way.</summary>
internal sealed record Packet(Message Message, double SentMs, double ArrivesMs)
{
    public double? LostMs { get; set; }
}

/// <summary>Follows the trace to know which messages are in flight.</summary>
internal sealed class Traffic(Simulation sim, Links links, EventLog log)
{
    // A lost message stays in the list for this long, so that the page can show where it ended.
    private const int AfterglowMs = 12;

    private readonly List<Packet> _packets = [];
    private int _seen;

    public IReadOnlyList<Packet> Packets => _packets;

    /// <summary>Gets the number of events that the page shows, which is all but the timers.</summary>
    public int VisibleEvents { get; private set; }

    /// <summary>Reads the new trace events. Call it before a link's latency changes.</summary>
    /// <returns>Whether there were any.</returns>
    public bool Update()
    {
        var (events, before) = (sim.Trace.Events, _seen);
        for (var count = events.Count; _seen < count; _seen++)
            Follow(events[_seen]);
        if (_packets.Count > 0)
        {
            var expiredMs = sim.Now.TotalMilliseconds - AfterglowMs;
            _packets.RemoveAll(packet => packet.LostMs < expiredMs);
        }

        return _seen > before;
    }

    /// <exception cref="PlaygroundException">The message isn't in flight.</exception>
    public Packet InFlight(string id) => _packets.Find(packet => $"{packet.Message.Id}" == id && packet.LostMs is null)
        ?? throw new PlaygroundException("That message is no longer in flight. Pause first to catch one.");

    /// <summary>Finds a message that is in flight or has just been lost.</summary>
    /// <exception cref="PlaygroundException">The page no longer shows the message.</exception>
    public Packet Shown(string id) => _packets.Find(packet => $"{packet.Message.Id}" == id) ?? InFlight(id);

    private void Follow(TraceEvent happened)
    {
        var nowMs = happened.At.TotalMilliseconds;
        if (happened.Kind != TraceKind.Timer)
            VisibleEvents++;
        switch (happened)
        {
            case { Kind: TraceKind.Send, Message: { } sent }:
                var latencyMs = links.IsSlow(sent.From, sent.To) ? Links.SlowLatencyMs : Links.LatencyMs;
                _packets.Add(new Packet(sent, nowMs, nowMs + latencyMs));
                break;
            case { Kind: TraceKind.Deliver, Message: { } delivered }:
                _packets.RemoveAt(IndexOf(delivered));
                break;

            // The rule drops a message as it is sent, but the page shows it in flight until the player's click.
            case { Kind: TraceKind.Drop, Message: { } lost, Detail: Dropped { Reason: not DropReason.Rule } }:
                var packet = _packets[IndexOf(lost)];
                packet.LostMs = nowMs == packet.SentMs ? nowMs + (packet.ArrivesMs - nowMs) * 0.3 : nowMs;
                break;
            case { Kind: TraceKind.Note, Node: Cluster.Monitor }:
                log.Add("role", $"Failover: {happened.Detail}.");
                break;
            case { Kind: TraceKind.Note, Detail: string note } when note.StartsWith("leader (", StringComparison.Ordinal):
                log.Add("role", $"{happened.Node} is now {note}.");
                break;
        }
    }

    private int IndexOf(Message message) => _packets.FindIndex(packet => packet.Message.Id == message.Id);
}
