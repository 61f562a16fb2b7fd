namespace Fundamentals.Faults;

/// <summary>
/// Lets an error that a search has injected end only the script that didn't catch it, as it does for a user. The script
/// of any other client has to expect only timeouts, and ending the whole run would leave its rules unjudged.
/// </summary>
internal sealed class UncaughtErrors(Simulation sim)
{
    /// <summary>Gets the clients whose scripts have ended in that way.</summary>
    public List<string> Clients { get; } = [];

    /// <summary>Says whether an injected error caused a script's exception, and if so notes its client.</summary>
    public bool TryAbsorb(Client client, Exception error)
    {
        if (sim.Effects.Errors is null || sim.IsUser(client.Name) || !sim.Guard.Loop.IsCurrent)
            return false;
        var arrivals = sim.Trace.Events.Where(happened => happened.Kind is TraceKind.Deliver);

        // An error status throws nothing, but a script may stumble over its body straight away.
        var suspects = error.IsFailedCall()
            ? arrivals.Where(arrival => arrival.Message!.Body is Refusal || IsErrorStatus(arrival))
            : arrivals.TakeLast(1).Where(arrival => arrival.At == sim.Now && IsErrorStatus(arrival));
        if (!suspects.Any(arrival => arrival.Node == client.Name))
            return false;
        client.GiveUp();
        Clients.Add(client.Name);
        return true;
    }

    private bool IsErrorStatus(TraceEvent arrival) => arrival.Message!.Body switch
    {
        INamedBody reply => reply.IsError,
        Refusal => RequestOf(arrival.Message).Body is INamedBody,
        _ => false,
    };

    private Message RequestOf(Message response) =>
        sim.Trace.Events.First(happened => happened.Message?.Request == response.Request).Message!;
}
