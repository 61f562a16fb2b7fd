using Fundamentals.Faults;
using Fundamentals.Networking;
using Fundamentals.Simulator;
using Fundamentals.Tracing;
using static Fundamentals.Charts.Diagrams.FailureWords;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Says what each fault of a failed run struck, and which work a crash canceled.</summary>
internal sealed class FaultFindings(FailedRun run)
{
    private readonly Traffic _traffic = run.Traffic;

    public List<Finding> Find()
    {
        var lasting = run.Events.Where(happened => happened.Detail is FaultChange { Begins: true }).Select(Explain);

        // A crash before sending is told where the crash begins, because its message has no arrow.
        var aimed = run.Trace.Strikes
            .Where(strike => strike.Fault.Kind is not FaultKind.Crash && _traffic.FlightOf(strike.Sent) is not null)
            .Select(strike => ExplainStrike(strike.Sent, strike.Fault));

        // In a staged run, a rule or a lossy link can strike messages too.
        var staged =
            from incident in Incident.Of(run.Trace)
            where incident.Flight is not null && incident.Event.Id <= run.Events.Count
            let flight = incident.Flight!
            where !flight.IsUnsent && !run.Trace.Strikes.Exists(strike => strike.Sent.Message!.Id == flight.Message.Id)
            select new Finding(incident.Event, $"Fault: {incident.Text}", flight);
        return [.. lasting.Concat(aimed).Concat(staged).OrderBy(finding => finding.Event.Id)];
    }

    private Finding ExplainStrike(TraceEvent sent, Fault fault)
    {
        var flight = _traffic.All.Last(each => each.Message.Id == sent.Message!.Id);
        var fate = fault.Kind switch
        {
            FaultKind.Delay => $"is delayed by {Code.Words(fault.Delay)}",
            FaultKind.Duplicate => "is duplicated",
            FaultKind.Error => FateOfError(_traffic.FlightOf(sent)!),
            _ => "is lost",
        };
        return new(sent, $"Fault: {_traffic.Describe(flight)} {fate}.", flight);
    }

    // Another fault can drop or hold the message before the error strikes it.
    private string FateOfError(Flight flight) =>
        Incident.FateOf(flight, run.Trace) ?? (flight.End is null ? "will be refused when it arrives" : "is lost");

    private Finding Explain(TraceEvent begin)
    {
        var fault = ((FaultChange)begin.Detail!).Fault;
        if (fault.Kind is FaultKind.Crash)
            return ExplainCrash(begin);
        if (fault.Kind is FaultKind.Skew && begin.At == TimeSpan.Zero)
            return new(begin, $"Fault: {Words.Name(fault.Nodes[0])}'s clock is {ClockError(fault.Offset)}.");
        if (fault.Kind is FaultKind.Error)
            return ExplainRefusals(begin, fault);
        var sides = Barriers.WithClients(fault, run.Trace);
        var cut = _traffic.All.Where(flight => flight.Dropped?.Reason is DropReason.Cut)
            .FirstOrDefault(flight => flight.Arrival.Id > begin.Id && Barriers.Separates(sides, flight.Message));
        return new(begin, $"Fault: {Incident.Describe(begin, run.Trace)}", cut);
    }

    private Finding ExplainRefusals(TraceEvent begin, Fault fault)
    {
        var first = _traffic.All.Find(flight =>
            flight.IsRefusedByFault && flight.Sent.Id > begin.Id && _traffic.ErrorFor(flight)?.InjectedBy == fault);
        return new(begin, $"Fault: {Incident.Describe(begin, run.Trace)}", first);
    }

    private Finding ExplainCrash(TraceEvent crash)
    {
        var unsent = _traffic.All
            .Where(flight => flight.IsUnsent && flight.Message.From == crash.Node && flight.Sent.At == crash.At)
            .MinBy(_traffic.IsResponse);
        var refused = _traffic.All.Find(flight =>
            flight.Dropped?.Reason is DropReason.Down && flight.Message.To == crash.Node
                && flight.Arrival.Id > crash.Id);
        var moment = unsent is null ? "" : $", just before it sends {_traffic.Describe(unsent)} to {unsent.Receiver}";
        var call = _traffic.All.Where(flight => IsPendingCall(flight, crash)).MinBy(flight => flight.Arrived);
        var work = call is null ? CanceledTimer(crash, unsent) : $"abandons its call {Quote(call)}";
        var losses = string.Join(", and ", new[] { work, WipedMemory(crash) }.OfType<string>());
        var effect = losses is "" ? "" : $" That {losses}.";
        var length = Incident.LengthOf(crash, run.Trace);
        return new(crash, $"Fault: {Words.Name(crash.Node)} crashes{length}{moment}.{effect}", unsent, call, refused);
    }

    private bool IsPendingCall(Flight flight, TraceEvent crash)
    {
        var isCall = flight.Message.Request > 0 && !flight.IsUnsent && !flight.IsCopy && !_traffic.IsResponse(flight);
        if (!isCall || flight.Message.From != crash.Node || flight.Sent.Id > crash.Id)
            return false;
        var since = run.Events.Take((int)flight.Sent.Id..((int)crash.Id - 1));
        return run.Trace.IsService(crash.Node)
            && !since.Any(happened => happened.Node == crash.Node && Ends(happened));

        bool Ends(TraceEvent happened) => happened.Kind is TraceKind.Deliver or TraceKind.Timeout
            ? happened.Message!.Request == flight.Message.Request
            : happened.Detail is FaultChange { Fault.Kind: FaultKind.Crash };
    }

    // A timer that fires again after the restart, such as a periodic job's, was no loss.
    private string? CanceledTimer(TraceEvent crash, Flight? unsent)
    {
        var canceled = run.Trace.StateLog?.TimersCanceled(crash.Node, crash.At) ?? [];
        var wasWaiting = unsent is null && canceled.Exists(timer => timer is not Job);
        if (run.Trace.IsService(crash.Node))
            return wasWaiting ? "cancels work that was waiting" : null;
        var firedLater = run.Events.Skip((int)crash.Id)
            .Where(happened => happened.Kind is TraceKind.Timer && happened.Node == crash.Node)
            .Select(timer => $"{timer.Detail}").ToHashSet();
        var lost = canceled.Find(timer => !firedLater.Contains($"{timer}"));
        return lost is null ? null : $"cancels its timer for “{Words.Text(BodyText.Short(lost))}”";
    }

    private string? WipedMemory(TraceEvent crash)
    {
        if (Incident.KeepsMemory(crash, run.Trace) is not false)
            return null;
        var held = run.Trace.States.LastOrDefault(change => change.Node == crash.Node && change.At <= crash.At);
        var restarted = run.Trace.States.FirstOrDefault(change => change.Node == crash.Node && change.At > crash.At);
        var isLost = held is not null && restarted is { Cause: 0 };
        return isLost && Words.State(held!.State) is { } text ? $"wipes “{text}” from its memory" : null;
    }
}
