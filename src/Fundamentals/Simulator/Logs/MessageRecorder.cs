namespace Fundamentals.Simulator;

/// <summary>Writes the rows for messages, and what the network did to them.</summary>
internal sealed class MessageRecorder(Trace trace, LogRows rows, CodeRecorder code)
{
    private readonly Dictionary<long, (int Row, Flow Flow)> _senders = [];
    private readonly Dictionary<long, Message> _requests = [];
    private readonly Dictionary<string, int> _handled = [];
    private readonly Dictionary<long, LogRow> _injections = []; // By request ID.
    private readonly HashSet<Fault> _shownErrors = [];
    private int _strikes;
    private (LogRow Row, CallWait Call)? _unanswered;

    public LogRow Send(Message message)
    {
        // The node's code didn't send this, so it belongs to the row that has just told of the fault.
        if (message.Body is Refusal { InjectedBy: not null } && rows.Open is { } struck)
        {
            _senders[message.Id] = (struck.Number, struck.Flow);
            return struck;
        }

        if (message.Request != 0)
            _requests.TryAdd(message.Request, message);
        var body = ValueText.Of(message.Body);
        var isFromHandler = IsResponse(message) && trace.IsService(message.From);
        var row = isFromHandler ? RowForResponse(code.FlowOf(message.From)) : code.Here(message.From);
        var action = IsResponse(message) ? $"responds to {message.To} with {body}" : $"sends {body} to {message.To}";
        row.Add(FactKind.Event, action);
        _senders[message.Id] = (row.Number, row.Flow);
        return row;
    }

    /// <summary>Begins a flow for a message. Returns null for a response, which resumes the flow that awaits it.</summary>
    public LogRow? Deliver(TraceEvent arrival)
    {
        var message = arrival.Message!;
        var isStateMachine = trace.Nodes.Contains(message.To) && !trace.IsService(message.To);
        if (IsResponse(message) && !isStateMachine)
            return null;
        var number = _handled.GetValueOrDefault(message.To) + 1;
        _handled[message.To] = number;
        var label = isStateMachine ? "" : $"request {number}";
        var row = rows.Add(new Flow(message.To, label, cause: SenderOf(message)));
        row.Add(FactKind.Event, $"gets {ValueText.Of(message.Body)} from {message.From}");
        DescribeJourney(row, arrival);
        return code.Current = row;
    }

    /// <summary>Says how a call has ended.</summary>
    public void EndCall(LogRow row, CallWait call, TraceEvent? step)
    {
        var callee = call.Request.To;
        if (step is not { Kind: TraceKind.Deliver } end)
        {
            var isTimeout = step is { Kind: TraceKind.Timeout, Detail: null };
            var ending = $"the call to {callee} {(isTimeout ? "times out" : "is canceled")}";
            row.Add(FactKind.Event, ending);
            _unanswered = isTimeout ? (row, call) : null;
            return;
        }

        if (end.Message!.Body is Refusal { InjectedBy: { } fault })
        {
            row.Add(FactKind.Fault, $"the call to {callee} {DescribeError(fault, call)}");
            DescribeJourney(row, end);

            // The caller's row now says what the fault did, so the callee's would only repeat that.
            if (_injections.Remove(call.Request.Request, out var injection))
                injection.Facts.RemoveAll(fact => fact.Kind is FactKind.Fault);

            // Only a period's first error stands out, so that its retries can collapse.
            row.IsFault |= _shownErrors.Add(fault);
            return;
        }

        var isNamedInCode = row.Line?.Code.Contains($"\"{callee}\"", StringComparison.Ordinal) == true;
        row.Add(FactKind.Event, $"gets {ValueText.Of(end.Message.Body)}{(isNamedInCode ? "" : $" from {callee}")}");
        DescribeJourney(row, end);
    }

    /// <summary>Highlights this step's timeout if code has reacted to it, unlike that of a quorum's spare call.</summary>
    public void EndStep()
    {
        if (_unanswered is not var (row, call))
            return;
        _unanswered = null;
        var hasReaction = rows.Open?.Number > row.Number || row.Facts.Count(fact => fact.Kind is not FactKind.Meanwhile) > 1;
        if (!hasReaction)
            return;
        var timeout = row.Facts.FindIndex(fact => fact.Kind is FactKind.Event);
        row.Facts[timeout] = row.Facts[timeout] with { Kind = FactKind.Fault };
        row.IsFault |= trace.Strikes.Exists(strike => strike.Sent.Message!.Request == call.Request.Request);
    }

    public LogRow Drop(TraceEvent drop)
    {
        var message = drop.Message!;
        var dropped = (Dropped)drop.Detail!;
        var fate = dropped switch
        {
            { Rule: SimulatedFaults.SenderCrashed } => $"never leaves, because {message.From} crashes first",
            { Reason: DropReason.Cut } => "is lost in the partition",
            { Reason: DropReason.Down } => $"is lost, because {message.To} is down",
            { Reason: DropReason.Late } => "arrives after its call has ended",
            { Reason: DropReason.Refused } => "is refused by a fault, so no handler runs",
            { Reason: DropReason.ReplacedByError } => "is replaced by an injected error",
            { Reason: DropReason.Lost } or { Rule: "lost" } => "is lost",
            _ => $"is dropped ({dropped})",
        };
        if (rows.Open is { Events: [.., var last] } sending && last == drop.Cause)
        {
            sending.Add(FactKind.Fault, $"{NounFor(message)} {fate}");
            return sending;
        }

        var row = rows.Add(new Flow(message.To, label: "", cause: SenderOf(message)));
        row.Add(FactKind.Fault, $"{ValueText.Of(message.Body)} from {message.From} {fate}");
        row.Related.Add(_senders.GetValueOrDefault(message.Id).Row);
        if (dropped.Reason is DropReason.Refused or DropReason.ReplacedByError)
            _injections[message.Request] = row;
        return row;
    }

    /// <summary>Marks the messages that an aimed fault has struck, which happens just after their send event.</summary>
    public void NoteStrikes()
    {
        for (; _strikes < trace.Strikes.Count; _strikes++)
        {
            var (sent, fault) = trace.Strikes[_strikes];
            if (fault.Kind is FaultKind.Duplicate)
                continue;
            var row = rows.Backward().FirstOrDefault(row => row.Events.Contains(sent.Id));
            row?.IsFault = true;
            if (fault.Kind is FaultKind.Delay)
                row?.Add(FactKind.Fault, $"{NounFor(sent.Message!)} is delayed by {Code.Words(fault.Delay)}");
        }
    }

    private static string DescribeError(Fault fault, CallWait call)
    {
        var isHttp = call.Request.Body is INamedBody;
        var exception = isHttp ? "HttpRequestException" : nameof(UnavailableException);
        var outcome = isHttp && fault.HttpStatus is { } status
            ? $"returns an injected {status}"
            : $"fails with an injected {exception}";
        return fault.IsAfterEffect ? $"{outcome}, although the handler ran" : $"{outcome}, and has no effect";
    }

    private string NounFor(Message message) => IsResponse(message) ? "the response" : $"the message to {message.To}";

    private Flow? SenderOf(Message message) => _senders.GetValueOrDefault(message.Id).Flow;

    private bool IsResponse(Message message) => _requests.TryGetValue(message.Request, out var request)
        && request.Id != message.Id && request.From == message.To;

    // The last line that ran may be a helper's, so only a handler of one row shares it with its response.
    private LogRow RowForResponse(Flow flow)
    {
        var isOneRow = rows.Open is { IsContinued: false } open && open.Flow == flow && open.Events.Contains(trace.Current);
        return isOneRow ? rows.Open! : rows.Plain(flow);
    }

    private void DescribeJourney(LogRow row, TraceEvent arrival)
    {
        var message = arrival.Message!;
        row.SentBy = _senders.GetValueOrDefault(message.Id).Row;
        row.Related.Add(row.SentBy);

        // One message can be both late and repeated.
        var faults = trace.Strikes.Where(strike => strike.Sent.Message?.Id == message.Id)
            .Select(strike => strike.Fault).ToList();
        var fate = new MessageFate(faults);
        var departure = trace.Events[(int)arrival.Cause - 1].Kind;
        var trouble = departure switch
        {
            TraceKind.Duplicate => "a duplicate from the network",
            TraceKind.Corrupt => "changed by the network",
            _ => fate.Has(FaultKind.Delay) ? $"{Code.Words(fate.Delay)} late" : null,
        };
        if (trouble is null)
            return;
        row.Add(FactKind.Fault, trouble);
        row.IsFault = faults.Count > 0;
    }
}
