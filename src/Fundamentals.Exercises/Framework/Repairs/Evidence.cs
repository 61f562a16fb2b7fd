using Fundamentals.Charts.Diagrams;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Repairs;

/// <summary>Queries that find a failed run's damage in its trace.</summary>
/// <remarks>
/// A reader's design may lack any event. The default event stands for a missing one: every query accepts it, and it
/// gets no mark.
/// </remarks>
internal static class Evidence
{
    /// <summary>Creates a harm with those marks whose events are known, in order of time.</summary>
    public static Harm HarmOf(string sentence, params IEnumerable<HarmMark?> marks) =>
        new(sentence, [.. marks.OfType<HarmMark>().DistinctBy(mark => mark.EventId).OrderBy(mark => mark.EventId)]);

    public static HarmMark? Mark(this TraceEvent happened, string text) =>
        happened.Exists() ? new(happened.Id, text) : null;

    public static bool Exists(this TraceEvent happened) => happened.Id > 0;

    /// <summary>Returns whether an event makes a node or client run code.</summary>
    public static bool IsStep(this TraceEvent happened) =>
        happened.Kind is TraceKind.Deliver or TraceKind.Timer or TraceKind.Timeout;

    public static TraceEvent EventWith(this Trace trace, long id) => id > 0 ? trace.Events[(int)id - 1] : default;

    public static IEnumerable<TraceEvent> SendsTo(this Trace trace, string node) =>
        trace.Events.Where(happened => happened.Kind is TraceKind.Send && happened.Message!.To == node);

    public static IEnumerable<TraceEvent> SendsFrom(this Trace trace, string node) =>
        trace.Events.Where(happened => happened.Kind is TraceKind.Send && happened.Node == node);

    public static IEnumerable<TraceEvent> DeliveriesTo(this Trace trace, string node) =>
        trace.Events.Where(happened => happened.Kind is TraceKind.Deliver && happened.Node == node);

    /// <summary>Keeps the events after one ID, up to and including another.</summary>
    public static IEnumerable<TraceEvent> Within(this IEnumerable<TraceEvent> events, long after, long upTo) =>
        events.Where(happened => happened.Id > after && happened.Id <= upTo);

    /// <summary>Lists the chain of events that led to an event, latest first.</summary>
    public static IEnumerable<TraceEvent> CausesOf(this Trace trace, TraceEvent happened)
    {
        while (happened.Cause > 0)
        {
            happened = trace.EventWith(happened.Cause);
            yield return happened;
        }
    }

    public static TraceEvent SendOf(this Trace trace, TraceEvent delivery) => delivery.Kind is TraceKind.Deliver
        ? trace.CausesOf(delivery).FirstOrDefault(cause => cause.Kind is TraceKind.Send)
        : default;

    /// <summary>Finds the first delivery of an event's message.</summary>
    public static TraceEvent ArrivalOf(this Trace trace, TraceEvent happened) => trace.Events.FirstOrDefault(other =>
        other.Kind is TraceKind.Deliver && other.Message!.Id == happened.Message?.Id);

    /// <summary>Returns whether a fault kept an event's request from its handler, with an error.</summary>
    public static bool IsRefused(this Trace trace, TraceEvent sent) => trace.Events.Any(other =>
        other.Detail is Dropped { Reason: DropReason.Refused } && other.Message!.Id == sent.Message?.Id);

    public static bool IsDuplicate(this Trace trace, TraceEvent delivery) =>
        delivery.Kind is TraceKind.Deliver && trace.ArrivalOf(delivery).Id != delivery.Id;

    /// <summary>Returns whether a message shows a value. One that doesn't may still carry it.</summary>
    public static bool Mentions(this TraceEvent happened, string value) =>
        happened.Label().Contains(value, StringComparison.Ordinal);

    /// <summary>Returns the text of an event's message, or an empty string if it has none.</summary>
    public static string Label(this TraceEvent happened)
    {
        try
        {
            return happened.Message is { } message ? $"{Message.LabelOf(message.Body)}" : "";
        }
        catch (Exception error) when (error is not (OperationCanceledException or ThreadInterruptedException))
        {
            // The reader's ToString mustn't replace the verdict with an exception.
            return "";
        }
    }
}
