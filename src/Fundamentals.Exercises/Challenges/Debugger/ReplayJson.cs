using System.Text.Json.Nodes;
using Fundamentals.Charts;
using Fundamentals.Charts.Diagrams;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Challenges;

/// <summary>Writes the data of the book's debugger. Its types are <c>ReplayData</c> in the front end.</summary>
/// <param name="steps">The run's steps.</param>
/// <param name="violation">How it failed.</param>
/// <param name="values">The storyboard's values, in the order that gives them their colors.</param>
internal sealed class ReplayJson(StepSelection steps, Violation violation, List<string> values)
{
    private const int Version = 1;
    private const int ShownEntries = 5;

    // Most steps change one node at most, so they refer to states by number.
    private readonly Dictionary<string, int> _stateNumbers = new(StringComparer.Ordinal);
    private readonly JsonArray _states = [];
    private readonly Dictionary<string, (NodeState State, long First, int Number)> _latest = [];
    private readonly Dictionary<OwnField[], int> _fieldNumbers = [];
    private readonly JsonArray _ownFields = [];
    private readonly List<Hue> _hues = [];

    public string Write(List<Moment> moments) => new JsonObject
    {
        ["version"] = Version,
        ["verdict"] = Font.Clean(violation.Title, 300),
        ["violation"] = moments.FindIndex(moment => moment.Step == steps.Failure),
        ["totalSteps"] = steps.All.Count,
        ["nodes"] = ArrayOf(moments[0].Nodes, node => node.Name),
        ["steps"] = ArrayOf(moments, WriteStep),
        ["states"] = _states,
        ["ownFields"] = _ownFields,
        ["hues"] = ArrayOf(_hues, hue => new JsonObject { ["line"] = Css(hue.Line), ["fill"] = Css(hue.Fill) }),
    }.ToJsonString();

    private static JsonArray ArrayOf<T>(IEnumerable<T> items, Func<T, JsonNode?> write) => [.. items.Select(write)];

    private static string Css(Ink ink) => $"light-dark({ink.Light}, {ink.Dark})";

    private JsonNode WriteStep(Moment moment)
    {
        var step = moment.Step;
        var first = Panel.FirstEntry(moment.Nodes, ShownEntries, violation.LogIndex);
        return new JsonObject
        {
            ["time"] = TestRun.Format(step.Event.At),
            ["text"] = moment.Text,
            ["node"] = step.Node,
            ["isKey"] = steps.Key.Contains(step),
            ["skipped"] = moment.Skipped,
            ["fields"] = ArrayOf(
                step.Message is { } message ? MessageText.Fields(message.Body) : [],
                field => new JsonArray(field.Name, field.Value)),
            ["faults"] = ArrayOf(moment.Faults, fault => fault.ToString()),
            ["outages"] = ArrayOf(moment.Nodes, node =>
                Panel.OutageOf(node.Name, moment.Faults) is { } outage ? Words.Label(outage) : ""),
            ["firstEntry"] = first,
            ["states"] = ArrayOf(moment.Nodes, node => NumberOf(node.Name, node.State, first)),
            ["ownFields"] = ArrayOf(moment.Fields, fields => NumberOf(fields)),
            ["changedFields"] = ArrayOf(step.FieldChanges, change => new JsonArray(change.Name, change.Before)),
            ["before"] = step.Before is { } before ? NumberOf(step.Node, before, first) : null,
        };
    }

    private int NumberOf(string node, NodeState state, long first)
    {
        if (_latest.TryGetValue(node, out var latest) && ReferenceEquals(latest.State, state) && latest.First == first)
            return latest.Number;
        var json = WriteState(state, first);
        var text = json.ToJsonString();
        if (_stateNumbers.TryAdd(text, _states.Count))
            _states.Add((JsonNode)json);
        _latest[node] = (state, first, _stateNumbers[text]);
        return _stateNumbers[text];
    }

    private int NumberOf(OwnField[] fields)
    {
        if (_fieldNumbers.TryAdd(fields, _ownFields.Count))
            _ownFields.Add((JsonNode)ArrayOf(fields, field => new JsonArray(field.Name, field.Value)));
        return _fieldNumbers[fields];
    }

    private JsonObject WriteState(NodeState state, long first) => new()
    {
        ["role"] = state.Role,
        ["term"] = state.Term,
        ["termHue"] = NumberOf(Hue.OfVersion((state.Term ?? 0) - 1)),
        ["value"] = state.Value,
        ["valueHue"] = NumberOf(HueOf(state.Value)),
        ["lastEntry"] = state.Log is [.., var last] ? last.Index : 0,
        ["lastApplied"] = state.Log.LastOrDefault(entry => entry.IsCommitted)?.Index ?? 0,
        ["log"] = ArrayOf(state.Log.Where(entry => entry.Index >= first).Take(ShownEntries), entry => new JsonObject
        {
            ["index"] = entry.Index,
            ["term"] = entry.Term,
            ["command"] = Words.Text(entry.Command),
            ["hue"] = NumberOf(Hue.OfVersion(entry.Term - 1)),
        }),
    };

    private Hue HueOf(string? value)
    {
        if (value is not null && !values.Contains(value))
            values.Add(value);
        return value is null ? Hue.Empty : Hue.OfVersion(values.IndexOf(value));
    }

    private int NumberOf(Hue hue)
    {
        if (!_hues.Contains(hue))
            _hues.Add(hue);
        return _hues.IndexOf(hue);
    }
}
