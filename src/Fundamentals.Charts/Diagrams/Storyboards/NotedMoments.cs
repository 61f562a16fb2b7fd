using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Charts.Diagrams;

/// <summary>Turns a run's notes into a storyboard's moments.</summary>
internal static class NotedMoments
{
    public static List<CaptionedMoment> Of(Trace trace, Func<string, bool>? isHarm)
    {
        var rows = trace.States.Select(change => change.Node).ToHashSet();
        var instants = trace.Events
            .Where(note => note.Kind is TraceKind.Note
                && (trace.Nodes.Contains(note.Node) || note.Detail is Client.TimesOut))
            .DistinctBy(note => (note.At, note.Detail, note.Detail is Client.TimesOut ? note.Node : ""))
            .DistinctBy(note => (note.Node, note.Detail))
            .GroupBy(note => note.At).ToList();
        var unheard = FindUnheard(trace.Whole);
        var (moments, earlier) = (new List<(string Kind, CaptionedMoment Moment)>(), "");
        foreach (var notes in instants)
        {
            var text = string.Join(' ', notes.Select(note => $"{Words.Name(note.Node)} {note.Detail}."
                + (unheard.TryGetValue(note.Id, out var client) ? $" {client} never gets that response." : "")));
            if (!notes.Any(note => rows.Contains(note.Node)) && notes != instants[^1])
            {
                earlier += $"{text} ";
                continue;
            }

            var main = notes.FirstOrDefault(note => !IsOvertaken(note, trace), notes.Last());
            var heading = unheard.TryGetValue(main.Id, out var absent) ? $"{absent} misses the response"
                : $"{Words.Name(main.Node)} {main.Detail}".Split(". ")[0].TrimEnd('.');
            var caption = earlier + text;
            if (earlier is "" && text.StartsWith($"{heading}.", StringComparison.Ordinal))
                caption = text[(heading.Length + 1)..].Trim();
            var moment = new CaptionedMoment(notes.Key, heading, caption, isHarm?.Invoke(text) == true);
            moments.Add((KindOf(earlier + text, notes.Key, trace), moment));
            earlier = "";
        }

        var different = moments.GroupBy(entry => entry.Kind, entry => entry.Moment).Select(same => same.Skip(1).Any()
            ? same.First() with { Caption = $"{same.First().Caption} More decisions like this follow.".Trim() }
            : same.First());
        return moments is [] ? DefaultMoments.Of(trace)
            : [.. different.OrderBy(moment => moment.IsFault).TakeLast(Storyboard.MaxMoments).OrderBy(moment => moment.At)];
    }

    // Gives the client for each note that is followed at once by a response that the client never gets.
    private static Dictionary<long, string> FindUnheard(Trace whole) => Flights.Of(whole)
        .Where(flight => flight.Message.Request > 0 && !whole.Nodes.Contains(flight.Message.To))
        .GroupBy(flight => flight.Message.Request).Where(responses => !responses.Any(flight => flight.Arrived))
        .SelectMany(responses => responses).DistinctBy(flight => flight.Sent.Id)
        .ToDictionary(flight => flight.Sent.Id - 1, flight => Words.Name(flight.Message.To));

    // A panel shows the end of its instant, so it can't be headed by a note whose node has changed again by then.
    private static bool IsOvertaken(TraceEvent note, Trace trace) =>
        trace.States.Any(change => change.Node == note.Node && change.At == note.At && change.Cause > note.Id);

    // Decisions are alike if they differ only in nodes and numbers, and the nodes' data is the same.
    private static string KindOf(string text, TimeSpan at, Trace trace)
    {
        var words = trace.Nodes.Aggregate(text, (rest, node) => rest.Replace(Words.Name(node), "", StringComparison.Ordinal));
        var data = trace.States.Where(change => change.At <= at).GroupBy(change => change.Node, change => change.State)
            .Select(states => (states.Last().Value, states.Last().Log.Count, states.Last().Role is "leader" or "primary"));
        return string.Concat(words.Where(letter => !char.IsDigit(letter))) + string.Concat(data);
    }
}
