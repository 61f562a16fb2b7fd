using Fundamentals.Simulator;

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
            .DistinctBy(note => (note.At, note.Detail)).DistinctBy(note => (note.Node, note.Detail))
            .GroupBy(note => note.At).ToList();
        var (moments, earlier) = (new List<CaptionedMoment>(), "");
        foreach (var notes in instants)
        {
            var text = string.Join(' ', notes.Select(note => $"{Words.Name(note.Node)} {note.Detail}."));
            if (!notes.Any(note => rows.Contains(note.Node)) && notes != instants[^1])
            {
                earlier += $"{text} ";
                continue;
            }

            var parts = text.Split(". ", 2);
            var caption = earlier.Length > 0 ? earlier + text : parts.ElementAtOrDefault(1) ?? "";
            moments.Add(new(notes.Key, parts[0].TrimEnd('.'), caption, isHarm?.Invoke(text) == true));
            earlier = "";
        }

        return moments.Count > 0 ? [.. moments.TakeLast(Storyboard.MaxMoments)] : DefaultMoments.Of(trace);
    }
}
