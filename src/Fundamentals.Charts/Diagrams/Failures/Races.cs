using Fundamentals.Histories;
using Fundamentals.Simulator;
using Fundamentals.Tracing;
using static Fundamentals.Charts.Diagrams.FailureWords;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Finds where the work that led to one step met other work in an unlucky order.</summary>
/// <param name="run">The run.</param>
/// <param name="step">The step that did the harm, or that may have.</param>
internal sealed class Races(FailedRun run, TraceEvent step)
{
    private const string Acknowledgment = "OK";

    private readonly Traffic _traffic = run.Traffic;
    private readonly List<Flight> _path = run.PathTo(step);

    private Flight? Last => step.Kind is TraceKind.Deliver ? _traffic.FlightOf(step) : null;

    private IEnumerable<Flight> Reads => _path.Where(IsRead);

    // Those whose answer was passed on come first.
    private IEnumerable<Flight> Requests => _path
        .Where(flight => _traffic.HasArrived(flight) && !_traffic.IsResponse(flight))
        .OrderBy(flight => AnswerTo(flight) is not { } answer || !IsOnPath(answer));

    /// <summary>Finds a response that the step relied on, and the work that came between the two.</summary>
    public Finding[] OutdatedRead()
    {
        foreach (var read in Reads.OrderBy(IsGrant))
        {
            if (WriteAfter(read) is { } write)
                return [ExplainRead(read, write), new(write.Arrival, $"After that answer, {run.Handling(write)}.")];
        }

        return [];
    }

    /// <summary>
    /// Finds a message that was first sent after the step's own message, but changed the node before it.
    /// </summary>
    public Finding? Overtaking()
    {
        if (Last is not { } late || _traffic.IsResponse(late))
            return null;
        var content = late.Content;
        var firstAttempt = _path.FindLast(flight => flight.Content == content)!;
        var newer = _traffic.HandledBy(step.Node).LastOrDefault(flight =>
            flight.Sent.Id > firstAttempt.Sent.Id && flight.ArrivesBefore(step)
            && MayWrite(flight) && flight.Content != content && !IsOnPath(flight));
        return newer is null
            ? null
            : new(newer.Arrival, $"{Quote(newer)} overtakes the older {Quote(late)}.");
    }

    /// <summary>
    /// Finds a node that acted on the way to the step while a message to it was lost or still in flight.
    /// </summary>
    public Finding? MissedNews()
    {
        var findings =
            from handled in Requests
            let missing = _traffic.All.FindLast(flight => IsMissingAt(flight, handled.Arrival))
            where missing is not null
            let text = $"{Acting(handled)} without having seen {Owned(missing)}."
            select new Finding(handled.Arrival, text, missing, AnswerTo(handled));
        return findings.FirstOrDefault();
    }

    /// <summary>Finds a node that acted on the way to the step with a value that another node had replaced.</summary>
    public Finding? LaggingCopy()
    {
        var findings =
            from handled in Requests
            let own = run.ValuesBefore(handled.Arrival, handled.Message.To)
            where own is [.., not null]
            from node in run.Trace.Nodes
            let theirs = run.ValuesBefore(handled.Arrival, node)
            where theirs.Contains(own[^1]) && !own.Contains(theirs[^1])
            let contrast = $"{Words.Name(node)} already has {Value(theirs[^1])}"
            let text = $"{Acting(handled)} while it still holds {Value(own[^1])}. {contrast}."
            select new Finding(handled.Arrival, text, AnswerTo(handled));
        return findings.FirstOrDefault();
    }

    /// <summary>
    /// Finds the earlier request that did what the step does, which is half of any "twice" or "both".
    /// </summary>
    public Finding? FirstTime()
    {
        if (FindTwin() is not { } twin)
            return null;
        var answer =
            AnswerTo(twin) is { } read && !_traffic.ChangesReceiver(twin) ? $", and answers {Quote(read)}" : "";
        return new(twin.Arrival, $"{run.Handling(twin)}{answer}.");
    }

    /// <summary>Finds a check that both the step and its earlier twin passed.</summary>
    public Finding? SameAnswer()
    {
        var earlier = FindTwin() is { } twin ? run.PathTo(twin.Sent).FindAll(flight => !IsOnPath(flight)) : [];
        var findings =
            from read in Reads
            from other in earlier
            where other.Message.From == read.Message.From && other.Text == read.Text && other.Sent.Id < read.Sent.Id
            let request = _traffic.RequestOf(read)
            where request?.Name == _traffic.RequestOf(other)?.Name
            let question = request is null ? "" : $"{Quote(request)} with "
            select new Finding(read.Sent, $"{read.Sender} again answers {question}{Quote(read)}.", other);
        return findings.FirstOrDefault();
    }

    private Finding ExplainRead(Flight read, Flight write)
    {
        if (_traffic.RequestOf(read) is not { } request)
            return new(read.Sent, $"{read.Sender} answers {read.Receiver} with {Quote(read)}.");
        var same = run.PathTo(write.Sent).Find(other =>
            !IsOnPath(other) && other.Text == read.Text && _traffic.RequestOf(other)?.Content == request.Content);
        if (same is null)
            return new(read.Sent, $"{read.Sender} answers {Owned(request)} with {Quote(read)}.");
        var later = same.Sent.Id > read.Sent.Id ? same : read;
        var text = $"{read.Sender} gives two {Quote(request)} calls the same answer, {Quote(read)}.";
        return new(later.Sent, text, read, same);
    }

    private string Acting(Flight request) => AnswerTo(request) is { } answer
        ? $"{request.Receiver} answers {Quote(request)} with {Quote(answer)}"
        : $"{request.Receiver} handles {Quote(request)}";

    private Flight? AnswerTo(Flight request) =>
        _traffic.ResponseTo(request) is { } response && IsRead(response) && response.Sent.Cause == request.Arrival.Id
            ? response
            : null;

    private Flight? FindTwin()
    {
        if (Last is not { } last)
            return null;
        var request = _traffic.RequestOf(last) ?? last;
        var twins = _traffic.Delivered.Where(flight =>
            flight.Name == request.Name && flight.ArrivesBefore(request.Arrival) && !_traffic.IsResponse(flight));
        return twins.Where(MayWrite).Reverse()
            .MaxBy(flight => (flight.Text == request.Text, flight.Message.To == request.Message.To));
    }

    private Flight? WriteAfter(Flight read)
    {
        var between = _traffic.HandledBy(read.Message.From)
            .Where(flight => flight.Arrival.Id > read.Sent.Id && flight.ArrivesBefore(step))
            .Where(flight => MayWrite(flight) && !IsOnPath(flight) && !IsSameRead(flight))
            .ToList();
        if (IsGrant(read))
            return between.FirstOrDefault();
        return between.FindLast(flight => flight.Name == Last?.Name) ?? between.LastOrDefault();

        bool IsSameRead(Flight flight) =>
            !_traffic.ChangesReceiver(flight) && flight.Content == _traffic.RequestOf(read)?.Content;
    }

    private bool IsMissingAt(Flight flight, TraceEvent moment)
    {
        var isDue = flight.Message.To == moment.Node && flight.Sent.Id < moment.Id;
        if (!isDue || flight.ArrivesBefore(moment) || _traffic.IsResponse(flight))
            return false;
        var content = flight.Content;
        return !_traffic.HandledBy(moment.Node)
            .Any(other => other.Arrival.Id <= moment.Id && other.Content == content);
    }

    // A state machine's reply may have no request ID, so a message that goes straight back counts too.
    private bool IsRead(Flight flight)
    {
        var cause = flight.Sent.Cause > 0 ? run.EventOf(flight.Sent.Cause) : default;
        var goesBack = flight.Message.Request == 0
            && cause.Message is { Request: 0 } asked && asked.From == flight.Message.To;
        var hasData = flight.Message.Body is not (Acknowledgment or Refusal);
        return hasData && !flight.IsUnsent && (_traffic.IsResponse(flight) || goesBack);
    }

    // An answer that comes with a change, such as a lock's, holds until the next change.
    private bool IsGrant(Flight read) => read.Sent.Cause > 0 && run.ChangeBy(run.EventOf(read.Sent.Cause)) is not null;

    // If a node shows no state, anything but a poll may have changed it.
    private bool MayWrite(Flight flight) =>
        run.Holdings.Has(flight.Message.To) ? _traffic.ChangesReceiver(flight) : !_traffic.IsIdle(flight);

    private bool IsOnPath(Flight flight) => _path.Exists(other => other.Sent.Id == flight.Sent.Id);
}
