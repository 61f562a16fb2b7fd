using System.Text.Json;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Session;

namespace Chapters.Tests.Controls;

/// <summary>One result of a cell's <c>Interact</c>, and a way to move its controls as a front end would.</summary>
internal sealed class ShownControls(CSharpSession session, string id, MimeBundle bundle)
{
    private const string VerdictKey = " ";

    private readonly State _state = ControlBundle.StateOf(bundle)!.Deserialize<State>(JsonSerializerOptions.Web)!;

    public IReadOnlyList<Input> Inputs => _state.Inputs;

    /// <summary>Gets null if this isn't an attack.</summary>
    public Clicks? Attack => _state.Attack;

    public bool HasFailed => _state.HasFailed;

    /// <summary>Gets null if there is no goal.</summary>
    public bool? IsGoalMet => _state.Goal?.IsMet;

    public string? OutcomeKind => _state.Outcome?.Kind;

    public string Text => bundle.Text!;

    /// <summary>Gets a value indicating whether the result has a diagram that opens on its map.</summary>
    public bool OpensOnMap => Svg?.Elements().Any(part => (string?)part.Attribute("class") == "film") ?? false;

    /// <summary>Gets the timeline of the result's first diagram, whichever tab opens.</summary>
    public XElement Timeline => OpensOnMap
        ? XElement.Parse(Svg!.Elements().Single(part => part.Attribute("data-other-view") is not null).Value)
        : Svg!;

    private XElement? Svg => ControlBundle.StateOf(bundle)!["outputs"]!.AsArray()
        .Select(output => (string?)output!["image/svg+xml"]).OfType<string>().Select(XElement.Parse).FirstOrDefault();

    public static IEnumerable<ShownControls> In(CSharpSession session, IEnumerable<CellOutput> outputs) =>
        outputs.OfType<DisplayOutput>().Where(output => ControlBundle.StateOf(output.Data) is not null)
            .Select(output => new ShownControls(session, output.DisplayId!, output.Data));

    public async Task<ShownControls> MoveAsync(IEnumerable<KeyValuePair<string, string>> positions)
    {
        using var interrupt = new CancellationTokenSource(Patience.Limit);
        var moved = await session.MoveAsync(id, positions.ToDictionary(), interrupt.Token);
        Assert.NotNull(moved);
        return new ShownControls(session, id, moved);
    }

    /// <summary>Asks how the design fares against every attack, as a front end does after an edit.</summary>
    public async Task<Verdict> JudgeAsync() => await TryJudgeAsync(effort: 1) ?? throw new InvalidOperationException(
        (await MoveAsync([new(VerdictKey, "")])).Text);

    /// <summary>
    /// Asks for a verdict with a multiple of the usual budget. Returns null if the design throws or never ends.
    /// </summary>
    public async Task<Verdict?> TryJudgeAsync(int effort)
    {
        using var interrupt = new CancellationTokenSource(Patience.Limit);
        var positions = new Dictionary<string, string> { [Interactions.OutcomeOnly] = "", [VerdictKey] = $"{effort}" };
        var judged = await session.MoveAsync(id, positions, interrupt.Token);
        return judged is null ? null : new ShownControls(session, id, judged)._state.Verdict;
    }

    /// <summary>Draws the harm that a verdict names, as "Show me" does.</summary>
    public Task<ShownControls> ShowHarmAsync(Verdict verdict) =>
        MoveAsync(verdict.Setting ?? new Dictionary<string, string> { [VerdictKey] = "" });

    /// <summary>Sets controls by their labels, and fails the test if one has no such label.</summary>
    public async Task<ShownControls> SetAsync(IEnumerable<(string Name, string Label)> values)
    {
        var positions = values.ToDictionary(StringComparer.Ordinal);
        var shown = await MoveAsync(positions);
        foreach (var (name, label) in positions)
        {
            var isSet = shown.Inputs.Any(input => input.Name == name && input.Options[input.Value] == label);
            Assert.True(isSet, $"No control '{name}' has the value '{label}'. {shown.Text.Split('\n')[^1]}");
        }

        return shown;
    }

    internal sealed record Input(string Name, string[] Options, int Start, int Value);

    internal sealed record Clicks(string[] Picks, JsonObject? Board);

    internal sealed record Target(bool IsMet);

    internal sealed record Verdict(string Kind, string Text, Dictionary<string, string>? Setting);

    internal sealed record Ending(string Kind);

    internal sealed record State(
        Input[] Inputs, Target? Goal, Ending? Outcome, bool HasFailed, Clicks? Attack, Verdict? Verdict);
}
