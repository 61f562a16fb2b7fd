namespace Fundamentals.Faults;

/// <summary>Makes calls fail with an error instead of with silence. See <see cref="FaultKind.Error"/>.</summary>
/// <remarks>
/// A request's fate is decided when it's sent. Otherwise one copy of a duplicated request could take effect while the
/// other told the caller that it had none.
/// </remarks>
internal sealed class CallErrors(Simulation simulation)
{
    private static readonly Dropped Refused = new(DropReason.Refused);
    private static readonly Dropped Replaced = new(DropReason.ReplacedByError);

    private readonly Dictionary<long, Fault> _faultByMessage = [];

    /// <summary>Gets the periods of errors that are going on.</summary>
    public List<ActiveFault> Periods { get; } = [];

    /// <summary>Says whether a message is the half of a user's or service's call that a fault applies to.</summary>
    public static bool CanStrike(Fault fault, Link link, Message message)
    {
        var caller = fault.IsAfterEffect ? link.Target : link.Source;
        if (caller.Node is not { } node)
            return message.Request > 0;
        return node.Service is { } service
            && (fault.IsAfterEffect ? service.IsResponse(message) : service.IsOwnRequest(message));
    }

    public void Strike(Message message, Fault fault) => _faultByMessage[message.Id] = fault;

    public void StrikeIfInPeriod(Link link, Message message)
    {
        // Backwards, because a period that ends leaves the list.
        for (var i = Periods.Count - 1; i >= 0; i--)
        {
            var period = Periods[i];
            if (!period.Matches(FaultKind.Error, link.To) || !CanStrike(period.Fault, link, message))
                continue;
            Strike(message, period.Fault);
            period.Refusals++;
            if (period.Refusals == period.Fault.MaxRequests)
                period.Dispose();
        }
    }

    /// <summary>Returns the fault that struck a message, or null.</summary>
    public Fault? FaultOf(Message message) => _faultByMessage.GetValueOrDefault(message.Id);

    /// <summary>Keeps a request that has arrived from its handler, and sends the caller an error.</summary>
    public void Refuse(Fault fault, Link link, Message request, long sent)
    {
        var trace = simulation.Trace;
        trace.Current = trace.Add(simulation.Now, TraceKind.Drop, request.To, request, Refused, sent);
        simulation.Network.Send(link.Target, request.From, ErrorOf(fault), request.Request);
    }

    /// <summary>Drops a response that is leaving, and sends the caller an error that shares its fate.</summary>
    public void Replace(Fault fault, Link link, Message response, long sent, MessageFate? fate)
    {
        simulation.Network.Drop(response, Replaced, sent);
        simulation.Network.Send(link.Source, response.To, ErrorOf(fault), response.Request, fate);
    }

    private static Refusal ErrorOf(Fault fault)
    {
        var reason = fault switch
        {
            { HttpStatus: { } status } => $"HTTP {status}",
            { ClosesConnection: true } => "The connection was closed.",
            { IsAfterEffect: true } => "The connection was reset.",
            _ => "The connection was refused.",
        };
        return new Refusal(reason, HadNoEffect: !fault.IsAfterEffect) { IsFromService = true, InjectedBy = fault };
    }
}
