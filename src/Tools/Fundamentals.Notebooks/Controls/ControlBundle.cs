using System.Text.Json;
using System.Text.Json.Nodes;
using Fundamentals.Controls;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Markup;

namespace Fundamentals.Notebooks.Controls;

/// <summary>
/// The output of <c>Interact</c>: the usual forms of its result, which any host can show, and one more with the controls.
/// That one is <c>ControlState</c> in FrontEnd/shared/controls/state.ts. Notebooks keep it, so it has a version.
/// </summary>
internal static class ControlBundle
{
    public const string MimeType = "application/vnd.fundamentals.controls+json";

    private const int Version = 1;
    private const string Svg = "image/svg+xml";

    public static MimeBundle Of(
        ControlPanel panel, bool hasFailed, IReadOnlyList<MimeBundle> outputs, (object Picture, string Advice)? drawnStill)
    {
        var state = new JsonObject
        {
            ["version"] = Version,
            ["inputs"] = new JsonArray([.. panel.Inputs.Select(ToJson)]),
            ["goal"] = GoalOf(panel, hasFailed),
            ["hasFailed"] = hasFailed,

            // A VS Code renderer sees only its own form of an output.
            ["outputs"] = new JsonArray([.. outputs.Select(RichestForm)]),
        };
        if (panel.Ending is var (label, kind, detail) && !hasFailed)
            state["outcome"] = new JsonObject { ["label"] = label, ["kind"] = NameOf(kind), ["detail"] = detail };
        if (panel.Attack is { } attack)
            state["attack"] = ToJson(attack);
        if (panel.Verdict is { } verdict)
            state["verdict"] = ToJson(verdict);

        var whole = outputs is [var only] ? only : MimeBundle.From([new(MimeBundle.Html, string.Concat(outputs.Select(HtmlOf)))]);
        var description = string.Join('\n', outputs.Select(output => output.Text).Append(panel.Describe(hasFailed)));
        if (drawnStill is var (picture, advice))
        {
            var still = ValueFormatter.Format(picture);
            var html = $"{HtmlOf(still)}<pre style=\"white-space: pre-wrap\">{Html.Escape(advice)}</pre>";
            state["still"] = RichestForm(still);
            whole = still with { Data = still.Data.SetItem(MimeBundle.Html, JsonValue.Create(html)) };
            description += $"\n{still.Text}\n{advice}";
        }

        return whole with { Data = whole.Data.SetItem(MimeType, state).SetItem(MimeBundle.PlainText, JsonValue.Create(description)) };
    }

    /// <summary>Finds a bundle's controls, or returns null if it has none in a version that we know.</summary>
    public static JsonObject? StateOf(MimeBundle bundle) =>
        bundle.Data.GetValueOrDefault(MimeType) is JsonObject state
        && JsonNode.DeepEquals(state["version"], Version) && state["outputs"] is JsonArray && state["inputs"] is JsonArray
            ? state
            : null;

    /// <summary>Says whether the controls are in the picture, where a host's own widgets can't stand in for them.</summary>
    public static bool NeedsClicks(JsonObject state) => state.ContainsKey("attack");

    /// <summary>Gets what the function showed.</summary>
    public static IEnumerable<MimeBundle> OutputsOf(JsonObject state) =>
        state["outputs"]!.AsArray().Select(output => NotebookOutputs.ReadBundle(output));

    /// <summary>Gets what a host without controls shows: an attack's failing run, or else the result.</summary>
    public static MimeBundle? StillOf(JsonObject state) =>
        state["still"] is { } still ? NotebookOutputs.ReadBundle(still) : OutputsOf(state).FirstOrDefault();

    /// <summary>Gets everything but what the function showed.</summary>
    public static JsonObject WithoutOutputs(JsonObject state) => new(state
        .Where(field => field.Key != "outputs").Select(field => KeyValuePair.Create(field.Key, field.Value?.DeepClone())));

    private static JsonObject? GoalOf(ControlPanel panel, bool hasFailed)
    {
        if (panel.Target is not var (text, isMet, success, isAttack))
            return null;
        var goal = new JsonObject { ["text"] = text, ["isMet"] = isMet && !hasFailed };
        if (success.Length > 0)
            goal["success"] = success;
        if (isAttack)
            goal["isAttack"] = true;
        if (isAttack && isMet && !hasFailed)
            goal["finding"] = SettingSearch.Describe(panel);
        return goal;
    }

    private static string NameOf(Enum kind) => JsonNamingPolicy.CamelCase.ConvertName(kind.ToString());

    private static JsonObject ToJson(ControlInput input) => new()
    {
        ["name"] = input.Name,
        ["kind"] = input.Kind,
        ["options"] = ToJson(input.Options),
        ["start"] = input.Start,
        ["value"] = input.Value,
    };

    private static JsonObject ToJson(Verdict verdict) => new()
    {
        ["kind"] = NameOf(verdict.Kind),
        ["text"] = verdict.Text,
        ["needsNoFault"] = verdict.NeedsNoFault,
        ["setting"] = verdict.Setting is { } setting
            ? new JsonObject(setting.Select(input => KeyValuePair.Create(input.Key, (JsonNode?)input.Value)))
            : null,
    };

    private static JsonObject ToJson(AttackInput attack) =>
        new() { ["picks"] = ToJson(attack.Picks), ["board"] = attack.Board?.DeepClone() };

    private static JsonArray ToJson(IEnumerable<string> texts) => [.. texts.Select(text => JsonValue.Create(text))];

    private static JsonObject RichestForm(MimeBundle bundle)
    {
        var richest = Array.Find([MimeBundle.Plotly, Svg], bundle.Data.ContainsKey);
        return new(bundle.Data.Where(form => richest is null || form.Key == richest || form.Key == MimeBundle.PlainText)
            .Select(form => KeyValuePair.Create(form.Key, (JsonNode?)form.Value.DeepClone())));
    }

    private static string HtmlOf(MimeBundle bundle) =>
        bundle.TextOf(MimeBundle.Html) ?? new OutputHtml(static html => html).Render(new DisplayOutput(bundle));
}
