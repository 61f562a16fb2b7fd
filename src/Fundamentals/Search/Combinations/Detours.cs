namespace Fundamentals.Faults;

/// <summary>
/// Crashes a node just as one of its requests arrives somewhere other than usual. The node may then forget its detour,
/// and send the retry to the usual place.
/// </summary>
internal sealed class Detours(AimedSearch search)
{
    private readonly ILookup<(string From, object Body), string> _usualReceivers = search.Messages
        .Where(sent => !sent.IsResponse && search.Baseline.Trace.Nodes.Contains(sent.Node))
        .ToLookup(sent => (sent.Node, sent.Event.Message!.Body), sent => sent.Receiver);

    private readonly HashSet<(string From, string To, object Body)> _known = [];
    private readonly List<ScheduledFault[]> _pairs = [];

    /// <summary>Gets a fault that causes each detour, with the crash that follows it.</summary>
    public IReadOnlyList<ScheduledFault[]> Pairs => _pairs;

    /// <summary>Looks for new detours in a run with one fault.</summary>
    public void Observe(Simulation sim, ScheduledFault fault)
    {
        foreach (var arrival in sim.Trace.Events)
        {
            if (arrival is not { Kind: TraceKind.Deliver, Message: { } message } || !IsDetour(message))
                continue;
            if (_known.Add((message.From, message.To, message.Body)))
                _pairs.Add([fault, new(Fault.Crash(message.From), arrival.At, search.Scale.Brief)]);
        }
    }

    private bool IsDetour(Message message)
    {
        var usual = _usualReceivers[(message.From, message.Body)];
        return usual.Any() && !usual.Contains(message.To);
    }
}
