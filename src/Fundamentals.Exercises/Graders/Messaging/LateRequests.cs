using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Messaging;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.OrderFlow;

namespace Fundamentals.Exercises;

/// <summary>
/// Plans runs of <see cref="OrderFlow"/> in which an old request reaches the database during a later batch, whose
/// publish fails. A request that names no rows then removes that batch. The search only samples such pairs of faults.
/// </summary>
internal static class LateRequests
{
    // Enough to read the first batch and to make three requests for each of its lines.
    private const int MaxRequests = 8;

    private static readonly TimeSpan Downtime = 1.Seconds;

    /// <param name="run">Plays the story with the learner's design, whose timing and messages are its own.</param>
    public static IEnumerable<FaultSchedule> Plan(Func<FaultSchedule, Shoppers> run)
    {
        var calm = run(FaultSchedule.Empty).Simulation.Trace;
        foreach (var request in RelaySendsTo(DatabaseName, calm).Take(MaxRequests))
        {
            foreach (var faults in DuringLastPublish(FaultKind.Duplicate, request, calm))
                yield return faults;

            // Until a delayed request arrives, the run is the same as if it were lost.
            var withoutRequest = run(new(Aim(FaultKind.Loss, request, calm))).Simulation.Trace;
            foreach (var faults in DuringLastPublish(FaultKind.Delay, request, withoutRequest))
                yield return faults;
        }
    }

    private static IEnumerable<FaultSchedule> DuringLastPublish(FaultKind lateness, TraceEvent request, Trace trace)
    {
        var publish = RelaySendsTo(QueueName, trace).LastOrDefault(sent => sent.Message!.Body is Publish);
        if (publish.At <= request.At)
            yield break;
        var late = Aim(lateness, request, trace, delay: publish.At - request.At);
        yield return new(late, Aim(FaultKind.Loss, publish, trace));

        // A relay that retries still has the batch in its memory, unless it crashes.
        yield return new(late, Aim(FaultKind.Crash, publish, trace, Downtime));
    }

    /// <summary>Aims a fault at a message by its name, which the verdict repeats.</summary>
    private static ScheduledFault Aim(FaultKind kind, TraceEvent sent, Trace trace, TimeSpan delay = default)
    {
        var message = sent.Message!;
        var name = Fault.NameOf(message.Body);
        var number = RelaySendsTo(message.To, trace)
            .Count(other => other.Id <= sent.Id && Fault.NameOf(other.Message!.Body) == name);
        return new(Fault.Aimed(kind, message.From, message.To, delay, name, number), TimeSpan.Zero);
    }

    private static IEnumerable<TraceEvent> RelaySendsTo(string node, Trace trace) =>
        trace.SendsTo(node).Where(sent => sent.Node == RelayName);
}
