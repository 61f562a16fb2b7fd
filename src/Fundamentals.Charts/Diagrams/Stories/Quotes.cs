using Fundamentals.Faults;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Diagrams;

/// <summary>An event in the words by which a story refers to it.</summary>
internal sealed record Quote(string Text, TimeSpan At, long EventId, Message? Message = null)
{
    /// <summary>Accepts a message in full, or by the shorter label that its arrow has.</summary>
    public bool Matches(string pattern) => Quotes.Matches(pattern, Text)
        || (Message is { } message && $"{message.From} → {message.To}: " is var ends
            && pattern.StartsWith(ends, StringComparison.Ordinal)
            && Quotes.Matches(pattern, Text.Replace($"{message}", ends + Words.Body(message))));
}

/// <summary>Puts a run into the words that stories quote.</summary>
internal static class Quotes
{
    public static IEnumerable<Quote> Of(Trace trace)
    {
        var (states, next) = (trace.States, 0);
        yield return new("Start", TimeSpan.Zero, EventId: 0);
        foreach (var happened in trace.Events)
        {
            // A state follows the event that caused it. That of a start has no cause, and goes by its time.
            for (; next < states.Count && states[next].Cause < happened.Id && states[next].At <= happened.At; next++)
            {
                if (states[next].Cause == 0 && states[next].At == happened.At && happened.Kind == TraceKind.Fault)
                    break;
                yield return Of(states[next]);
            }

            if (TextOf(happened) is { } text)
                yield return new(text, happened.At, happened.Id, happened.Message);
        }

        foreach (var change in states.Skip(next))
            yield return Of(change);
        yield return new("End", trace.Events is [.., var last] ? last.At : TimeSpan.Zero, EventId: 0);
    }

    public static TraceEvent After(this Trace whole, TraceEvent happened) =>
        happened.Id < whole.Events.Count ? whole.Events[(int)happened.Id] : default;

    /// <summary>Says whether a text equals a pattern in which <c>*</c> stands for any text.</summary>
    public static bool Matches(string pattern, string text)
    {
        if (pattern.Split('*') is not [var first, .. var middle, var last])
            return pattern == text;
        if (!text.StartsWith(first, StringComparison.Ordinal))
            return false;
        var from = first.Length;
        foreach (var part in middle)
        {
            if (text.IndexOf(part, from, StringComparison.Ordinal) is not (>= 0 and var found))
                return false;
            from = found + part.Length;
        }

        return text.AsSpan(from).EndsWith(last);
    }

    private static Quote Of(StateChange change) =>
        new($"{change.Node} holds {Words.WholeState(change.State) ?? "nothing"}", change.At, change.Cause);

    private static string? TextOf(TraceEvent happened) => happened switch
    {
        { Kind: TraceKind.Deliver } => $"{happened.Message}",
        { Kind: TraceKind.Drop } => $"{happened.Message} ({happened.Detail})",
        { Kind: TraceKind.Note, Detail: not Client.Done } => $"{happened.Node} {happened.Detail}",
        { Kind: TraceKind.Timeout } => $"{happened.Node} gives up on {happened.Message!.To}",
        { Kind: TraceKind.Timer } => $"{happened.Node} timer: {happened.Detail}",
        { Detail: FaultChange change } => (change.Begins ? "" : "End of: ") + Words.Sentence(change.Fault).TrimEnd('.'),
        _ => null,
    };
}
