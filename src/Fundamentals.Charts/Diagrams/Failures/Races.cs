using Fundamentals.Simulator;
using Fundamentals.Tracing;
using static Fundamentals.Charts.Diagrams.FailureWords;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Finds where the work that led to one step met other work in an unlucky order.</summary>
/// <param name="run">The run.</param>
/// <param name="step">The step.</param>
/// <param name="struck">The messages that faults struck.</param>
internal sealed class Races(FailedRun run, TraceEvent step, List<Flight> struck)
{
    private readonly Traffic _traffic = run.Traffic;
    private readonly List<Flight> _path = run.PathTo(step);
    private readonly Flight? _handled = step.Kind is TraceKind.Deliver ? run.Traffic.FlightOf(step) : null;

    /// <summary>Finds a write that the step's own write didn't know of. That write's sentence comes last.</summary>
    public Finding[]? Find() => _handled is { } write ? OutdatedRead(write) ?? Overtaking(write) : null;

    /// <summary>Finds a node that acted on the way to the step while a fault kept a message from it.</summary>
    public Finding[]? MissedNews()
    {
        var findings =
            from request in _path
            where _traffic.HasArrived(request) && !_traffic.IsResponse(request)
            let missing = _traffic.All.FindLast(flight => IsMissingAt(flight, request.Arrival) && IsHeldUp(flight))
            where missing is not null
            orderby _traffic.AnswerTo(request) is { } answer && IsOnPath(answer) && IsRead(answer) descending
            select ExplainMissed(request, missing);
        return findings.FirstOrDefault();
    }

    /// <summary>
    /// Finds the earlier request that did what the step does, which is half of any "twice" or "both".
    /// </summary>
    public Finding? FirstTime()
    {
        if (_handled is null)
            return null;
        var request = _traffic.RequestOf(_handled) ?? _handled;
        var first = _traffic.Delivered.Where(IsTwin).Reverse()
            .MaxBy(flight => (flight.Text == request.Text, flight.Message.To == request.Message.To));
        return first is null ? null : new(first.Arrival, $"{run.Handling(first)}.");

        bool IsTwin(Flight flight)
        {
            if (flight.Name != request.Name || !flight.ArrivesBefore(request.Arrival) || _traffic.IsResponse(flight))
                return false;
            return flight.Message.To == step.Node ? run.MayWrite(flight) : _traffic.ChangesReceiver(flight);
        }
    }

    // A change on another node may have nothing to do with the write, so only the node that it goes back to counts.
    private Finding[]? OutdatedRead(Flight write)
    {
        var latestReads = _path.Where(flight => flight.Message.From == step.Node && IsRead(flight))
            .DistinctBy(read => _traffic.RequestOf(read)?.Content);
        foreach (var read in latestReads)
        {
            var between = OtherWrites().FindAll(flight => flight.Arrival.Id > read.Sent.Id);
            var rival = between.FindLast(flight => flight.Name == write.Name)
                ?? between.FindLast(_traffic.ChangesReceiver);
            if (rival is not null)
                return [ExplainRead(read, rival), new(rival.Arrival, $"After that answer, {run.Handling(rival)}.")];
        }

        return null;
    }

    private Finding[]? Overtaking(Flight late)
    {
        if (!run.MayWrite(late) || !IsHeldUp(late))
            return null;
        var firstAttempt = _path.FindLast(flight => flight.Content == late.Content)!;
        var newer = OtherWrites().FindLast(flight =>
            flight.Sent.Id > firstAttempt.Sent.Id && flight.Content != late.Content);
        if (newer is null || firstAttempt.ArrivesBefore(newer.Arrival))
            return null;
        return [new(newer.Arrival, $"{Quote(newer)} overtakes the older {Quote(late)}.")];
    }

    // A repeated write changes nothing either, so a request is a read only if none of its kind is known to write.
    private bool IsRead(Flight answer)
    {
        var kind = _traffic.RequestOf(answer)?.Name;
        var alike = _traffic.HandledBy(answer.Message.From).Where(request => request.Name == kind);
        return _traffic.IsAnswer(answer)
            && !alike.Any(request => request == _handled || _traffic.ChangesReceiver(request));
    }

    private List<Flight> OtherWrites() =>
    [
        .. _traffic.HandledBy(step.Node)
            .Where(flight => flight.ArrivesBefore(step) && run.MayWrite(flight) && !IsOnPath(flight)),
    ];

    private Finding[] ExplainMissed(Flight request, Flight missing)
    {
        var text = $"{Acting(request)} without having seen {Owned(missing)}.";
        var unaware = new Finding(request.Arrival, text, missing, _traffic.AnswerTo(request));
        return missing.ArrivesBefore(step) && _traffic.ChangesReceiver(missing)
            ? [unaware, new(missing.Arrival, $"Then {run.Handling(missing)}.")]
            : [unaware];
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

    private string Acting(Flight request) => _traffic.AnswerTo(request) is { } answer
        ? $"{request.Receiver} answers {Quote(request)} with {Quote(answer)}"
        : $"{request.Receiver} handles {Quote(request)}";

    private bool IsMissingAt(Flight flight, TraceEvent moment)
    {
        var isDue = flight.Message.To == moment.Node && flight.Sent.Id < moment.Id;
        if (!isDue || flight.ArrivesBefore(moment) || _traffic.IsResponse(flight))
            return false;
        var content = flight.Content;
        return !_traffic.HandledBy(moment.Node)
            .Any(other => other.Arrival.Id <= moment.Id && other.Content == content);
    }

    // A fault struck the message, or one that led to it.
    private bool IsHeldUp(Flight flight) =>
        flight.Dropped is not null || run.PathTo(flight.Sent).Exists(struck.Contains);

    private bool IsOnPath(Flight flight) => _path.Exists(other => other.Sent.Id == flight.Sent.Id);
}
