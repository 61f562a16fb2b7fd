using System.Text.Json.Nodes;
using Fundamentals.Simulator;
using Fundamentals.Tracing;
using Trace = Plotly.NET.Trace;

namespace Fundamentals.Charts;

/// <summary>
/// Collects a diagram's events for the book's stepper. The format is <c>SpaceTimeData</c> in the book's contract.ts.
/// Times and nodes are already in the plotted points, so it refers to those instead of repeating them.
/// </summary>
internal sealed class SpaceTimeEvents(SpaceTimeScene scene, SpaceTimeScale scale)
{
    /// <summary>The name of the data in the figure's <c>layout.meta</c>.</summary>
    public const string Name = "spaceTime";

    private const int Version = 1;

    private readonly List<(Trace Trace, string Kind, string[] Labels, JsonNode[] Undelivered)> _groups = [];

    /// <summary>Records the messages that a trace draws, in the order of its points.</summary>
    public void AddMessages(Trace trace, IReadOnlyList<Flight> flights) => _groups.Add((
        trace,
        "message",
        [.. flights.Select(flight => Message.LabelOf(flight.Message.Body))],
        [.. flights.Index().Where(entry => !entry.Item.Arrived).Select(entry => Undelivered(entry.Index, entry.Item))]));

    /// <summary>Records the notes, timers or timeouts that a trace draws, with one label per point.</summary>
    public void AddMarks(Trace trace, string kind, IEnumerable<string> labels) =>
        _groups.Add((trace, kind, [.. labels], []));

    /// <summary>Serializes the events.</summary>
    /// <param name="traces">All traces of the figure, in order.</param>
    public JsonObject ToJson(Trace[] traces) => new()
    {
        ["version"] = Version,
        ["unit"] = scale.Clock.Unit,
        ["nodes"] = ArrayOf(scene.Lines),
        ["groups"] = new JsonArray([.. _groups.Select(group =>
        {
            var json = new JsonObject
            {
                ["trace"] = Array.FindIndex(traces, trace => ReferenceEquals(trace, group.Trace)),
                ["kind"] = group.Kind,
                ["labels"] = ArrayOf(group.Labels),
            };
            if (group.Undelivered.Length > 0)
                json["undelivered"] = new JsonArray(group.Undelivered);
            return json;
        })]),
    };

    private static JsonArray ArrayOf(IEnumerable<string> texts) => new([.. texts.Select(text => JsonValue.Create(text))]);

    private JsonObject Undelivered(int index, Flight flight) => new()
    {
        ["index"] = index,
        ["to"] = scene.LineOf(flight.Message.To),
        ["reason"] = flight.Dropped?.ToString() ?? "still in flight",
    };
}
