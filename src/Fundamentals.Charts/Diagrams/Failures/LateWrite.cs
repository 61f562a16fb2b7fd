using Fundamentals.Tracing;
using static Fundamentals.Charts.Diagrams.FailureWords;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Finds the calls that a late user's write came between, such as the two reads of a job.</summary>
internal sealed class LateWrite(FailedRun run, string user)
{
    private readonly Traffic _traffic = run.Traffic;

    public IEnumerable<Finding> Find()
    {
        if (_traffic.Delivered.Find(flight => _traffic.ChangesReceiver(flight) && IsUsersWork(flight)) is not { } write)
            yield break;
        var calls = _traffic.HandledBy(write.Message.To).Where(IsAnswered).ToList();
        var before = calls.FindLast(call => call.ArrivesBefore(write.Arrival) && !IsUsersWork(call));
        if (before is null)
        {
            yield return new(write.Arrival, $"{run.Handling(write)}.");
            yield break;
        }

        yield return ExplainAnswer("", before);
        yield return new(write.Arrival, $"After that answer, {run.Handling(write)}.");
        if (calls.Find(call => call.Sender == before.Sender && write.ArrivesBefore(call.Arrival)) is { } after)
            yield return ExplainAnswer("Then ", after);
    }

    private bool IsUsersWork(Flight flight) => run.PathTo(flight.Sent).Exists(cause => cause.Message.From == user);

    private bool IsAnswered(Flight call) =>
        _traffic.ResponseTo(call) is { IsUnsent: false } response && response.Sent.Cause == call.Arrival.Id;

    private Finding ExplainAnswer(string opening, Flight call)
    {
        var response = _traffic.ResponseTo(call)!;
        return new(response.Sent, $"{opening}{call.Receiver} answers {Owned(call)} with {Quote(response)}.");
    }
}
