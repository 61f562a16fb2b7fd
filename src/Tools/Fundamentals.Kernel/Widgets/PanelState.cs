using System.Text.Json;
using System.Text.Json.Nodes;

namespace Fundamentals.Kernel.Widgets;

/// <summary>What the widgets need to know about one call of an <c>Interact</c> function.</summary>
internal sealed record PanelState(
    PanelState.Input[] Inputs, PanelState.Verdict? Goal, PanelState.Ending? Outcome, bool HasFailed)
{
    public static PanelState Of(JsonObject state) => state.Deserialize<PanelState>(JsonSerializerOptions.Web)!;

    /// <summary>Gets each control's label, by its name.</summary>
    public Dictionary<string, string> Positions() =>
        Inputs.ToDictionary(input => input.Name, input => input.Options[input.Value], StringComparer.Ordinal);

    internal sealed record Input(string Name, string Kind, string[] Options, int Start, int Value);

    internal sealed record Verdict(string Text, bool IsMet, string? Success);

    internal sealed record Ending(string Label, string Kind, string Detail);
}
