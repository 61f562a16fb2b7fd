using Fundamentals.Simulator;
using Trace = Plotly.NET.Trace;

namespace Fundamentals.Charts;

/// <summary>What is written at the events of a space-time diagram, such as the time on a clock: a dot each, and its text.</summary>
internal sealed class EventStamps
{
    private readonly SpaceTimeScene _scene;

    public EventStamps(SpaceTimeScene scene, Func<TraceEvent, string?>? stampOf)
    {
        _scene = scene;
        All = stampOf is null ? [] : [.. EventsOf(scene).Select(happened => (happened, Text: stampOf(happened))).Where(stamp => stamp.Text is not null).Select(stamp => (stamp.happened, stamp.Text!))];
    }

    /// <summary>Gets the events that have one, oldest first.</summary>
    public IReadOnlyList<(TraceEvent Event, string Text)> All { get; }

    /// <summary>Gets them in words, to follow the rest of the text alternative; empty if there are none.</summary>
    public string Describe(SpaceTimeScale scale) => All.Count == 0
        ? string.Empty
        : $" Event labels: {string.Join("; ", All.Select(stamp => $"{stamp.Event.Node} at {scale.Clock.Text(stamp.Event.At)}: {stamp.Text}"))}.";

    public IEnumerable<Trace> Draw(SpaceTimeScale scale)
    {
        if (All.Count == 0)
            yield break;
        yield return new Trace("scatter").With(
            ("mode", "markers"),
            ("x", All.Select(stamp => scale.Of(stamp.Event.At)).ToArray()),
            ("y", All.Select(stamp => _scene.LineOf(stamp.Event.Node)).ToArray()),
            ("marker", Attributes.Of(("color", Palette.Ink), ("size", 7))),
            ("hoverinfo", "text"),
            ("hovertext", All.Select(stamp => $"{PlotlyText.Literal(stamp.Event.Node)} at {scale.Clock.Text(stamp.Event.At)}:<br>{PlotlyText.Literal(stamp.Text)}").ToArray()),
            ("showlegend", false));
    }

    /// <summary>Both ends of each message that got through, the sending of the others, and what happens on the lines. Of copies the sending is the same.</summary>
    private static IEnumerable<TraceEvent> EventsOf(SpaceTimeScene scene) => scene.Flights
        .SelectMany(flight => flight.Arrived ? [flight.Sent, flight.End!.Value] : new[] { flight.Sent })
        .Concat(scene.Events)
        .DistinctBy(happened => happened.Id)
        .OrderBy(happened => happened.Id);
}
