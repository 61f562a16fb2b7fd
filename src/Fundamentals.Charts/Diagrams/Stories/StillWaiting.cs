using Fundamentals.Histories;
using Fundamentals.Simulator;
using Fundamentals.Tracing;
using static Fundamentals.Charts.Diagrams.FailureWords;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Says who is still waiting when a run ends, and for what. It doesn't say why.</summary>
internal static class StillWaiting
{
    private const int MaxTold = 2;

    // One or two delays may be an expiry or a backoff. More are a loop that waits for something.
    private const int MinDelaysOfALoop = 3;

    /// <summary>Tells of the users who are unfinished, and whose last call has failed or has no response yet.</summary>
    public static List<Finding> OfUnservedUsers(Trace whole)
    {
        var users = Silence.Unfinished(whole).ToList();
        if (users is [])
            return [];
        var traffic = new Traffic(whole);
        var unserved = users.Select(user => AttemptsOf(user, traffic))
            .Where(attempts => attempts is not [])
            .Where(attempts => ResponseTo(attempts[^1], traffic) is null or { Message.Body: Refusal });
        return [.. unserved.Take(MaxTold).Select(attempts => TellOfUser(attempts, traffic))];
    }

    /// <summary>Tells of every unfinished user, and of the handlers that are still in a loop of delays.</summary>
    public static IEnumerable<Finding> OfFailure(FailedRun run)
    {
        var users = Silence.Unfinished(run.Trace).Select(user => AttemptsOf(user, run.Traffic))
            .Where(attempts => attempts is not [])
            .Select(attempts => TellOfUser(attempts, run.Traffic));
        var handlers = (run.Trace.StateLog?.StepsStillWaiting() ?? [])
            .Select(step => TellOfHandler(run.EventOf(step), run))
            .OfType<Finding>()
            .OrderBy(finding => finding.Event.Id);
        return users.Concat(handlers).DistinctBy(finding => finding.Event.Node).Take(MaxTold);
    }

    // Gives the user's last call, after the identical ones that came right before it.
    private static List<Flight> AttemptsOf(string user, Traffic traffic)
    {
        var calls = traffic.All.FindAll(flight =>
            flight.Message.From == user && flight.Message.Request > 0 && !flight.IsCopy);
        var lastOther = calls.FindLastIndex(call => call.Content != calls[^1].Content);
        return calls[(lastOther + 1)..];
    }

    private static Flight? ResponseTo(Flight call, Traffic traffic) => traffic.Delivered.Find(flight =>
        flight.Message.Request == call.Message.Request && flight.Message.To == call.Message.From);

    private static Finding TellOfUser(List<Flight> attempts, Traffic traffic)
    {
        var call = attempts[0];
        var response = attempts.Select(attempt => ResponseTo(attempt, traffic)).LastOrDefault(one => one is not null);
        var retrying = $"is still trying {Quote(call)}, after {attempts.Count} calls to {call.Receiver}";
        var text = (attempts.Count, response) switch
        {
            (1, null) => $"still has no response to {Quote(call)} from {call.Receiver}.",
            (1, _) => $"still hasn't finished. The last call was {Quote(call)}.",
            (_, null) => $"{retrying} without a response.",
            _ => $"{retrying}. The last response was {Quote(response)}.",
        };
        return new(call.Sent, $"When the run ends, {call.Sender} {text}", ResponseTo(call, traffic));
    }

    private static Finding? TellOfHandler(TraceEvent lastStep, FailedRun run)
    {
        var step = lastStep;
        var delays = 0;
        while (step is { Kind: TraceKind.Timer, Cause: > 0 })
        {
            step = run.EventOf(step.Cause);
            delays++;
        }

        if (delays < MinDelaysOfALoop || step.Kind is not TraceKind.Deliver || !run.Trace.IsService(step.Node))
            return null;
        if (run.Traffic.FlightOf(step) is not { } request || run.Traffic.IsResponse(request))
            return null;
        var work = $"{request.Receiver} is still working on {Owned(request)}";
        return new(step, $"When the run ends, {work}, after {delays} delays.");
    }
}
