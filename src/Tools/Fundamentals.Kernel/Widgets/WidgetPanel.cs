using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;
using Fundamentals.Kernel.Execution;
using Fundamentals.Kernel.Requests;
using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Display;
using Input = Fundamentals.Kernel.Widgets.PanelState.Input;

namespace Fundamentals.Kernel.Widgets;

/// <summary>
/// One <c>Interact</c> as three outputs: widgets, a caption and the result. The last two are ordinary displays, so they
/// show without widgets and are saved with the notebook, and the caption always names the values behind the result.
/// </summary>
internal sealed class WidgetPanel(CommRequests comms, string id, JsonObject first)
{
    public const string ViewMimeType = "application/vnd.jupyter.widget-view+json";

    private const string Fallback =
        "To move these controls, install jupyterlab_widgets and run the cell. Or change `start` in the cell.";

    private const string Running = "Running… Interrupt the kernel to stop. ";

    // A reloaded page has forgotten the displays' IDs, so a move couldn't update them.
    private const string Reloaded = "The page was reloaded. Run this cell again to use its controls.";

    // A function that takes longer than this waits until the slider is released.
    private static readonly TimeSpan Slow = TimeSpan.FromMilliseconds(300);

    private readonly Dictionary<(string Name, string Kind), Widget> _widgets = [];
    private readonly OutcomeTable _outcomes = new();
    private PanelState _shown = PanelState.Of(first);
    private bool _hasMetGoal;
    private Widget? _tryAll;
    private Widget _box = null!;
    private Widget _reset = null!;
    private Widget _layout = null!;
    private Widget _style = null!;

    private string CaptionId => $"{id}-caption";

    /// <summary>Shows the widgets and the caption. The result comes next.</summary>
    public void Show(Request request, Action<CellOutput> emit)
    {
        _layout = comms.Add(new Widget(request, "Layout", new() { ["width"] = "100%", ["max_width"] = "720px" }));
        _style = comms.Add(new Widget(request, "DescriptionStyle", new() { ["description_width"] = "170px" }));
        _reset = comms.Add(new Widget(request, "Button", new() { ["description"] = "Reset" }) { Changed = ResetAsync });
        _outcomes.Record(_shown.Positions(), _shown);
        var notice = comms.Add(new Widget(request, "Label", new() { ["value"] = Reloaded }));
        _box = comms.Add(new Widget(request, "VBox", new() { ["children"] = Synchronize(request, isSlow: false) })
        {
            Restored = { ["children"] = new JsonArray(notice.Reference) },
        });
        var view = new JsonObject { ["model_id"] = _box.Id, ["version_major"] = 2, ["version_minor"] = 0 };
        emit(new DisplayOutput(MimeBundle.From([new(ViewMimeType, view.ToJsonString()), new(MimeBundle.PlainText, Fallback)])));
        emit(new DisplayOutput(Caption(""), CaptionId));
    }

    private static JsonObject PositionOf(Input input, int position) =>
        input.Kind == "toggle" ? new() { ["value"] = position == 1 } : new() { ["index"] = position };

    private static int PositionOf(Input input, Widget widget) => input.Kind == "toggle"
        ? JsonNode.DeepEquals(widget["value"], true) ? 1 : 0
        : (widget["index"] as JsonValue)?.TryGetValue(out int index) == true ? index : input.Start;

    private string LabelOf(Input input) =>
        input.Options[Math.Clamp(PositionOf(input, _widgets[(input.Name, input.Kind)]), 0, input.Options.Length - 1)];

    private Task ResetAsync(Request request) => MoveAsync(request, new(StringComparer.Ordinal));

    private Task MoveAsync(Request request) =>
        MoveAsync(request, _shown.Inputs.ToDictionary(input => input.Name, LabelOf, StringComparer.Ordinal));

    private async Task TryAllAsync(Request request)
    {
        using var outputs = new OutputPublisher(request, executionCount: 0);
        var stop = comms.WatchForInterrupt();
        foreach (var setting in _outcomes.Untried(_shown))
        {
            outputs.Emit(new DisplayOutput(Caption(Running), CaptionId, IsUpdate: true));
            if (stop.IsCancellationRequested || await comms.MoveAsync(id, setting, stop) is not { } result)
                break;
            _outcomes.Record(setting, PanelState.Of(ControlBundle.StateOf(result)!));
        }

        var status = stop.IsCancellationRequested ? "Stopped. " : "";
        outputs.Emit(new DisplayOutput(Caption(status), CaptionId, IsUpdate: true));
    }

    private async Task MoveAsync(Request request, Dictionary<string, string> positions)
    {
        using var outputs = new OutputPublisher(request, executionCount: 0);
        var started = Stopwatch.GetTimestamp();
        var moving = comms.MoveAsync(id, positions, comms.WatchForInterrupt());
        await ((Task)moving).WaitAsync(Slow).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!moving.IsCompleted)
            outputs.Emit(new DisplayOutput(Caption(Running), CaptionId, IsUpdate: true));
        if (await moving is not { } result)
        {
            outputs.Emit(new DisplayOutput(Caption("Stopped. "), CaptionId, IsUpdate: true));
            return;
        }

        _shown = PanelState.Of(ControlBundle.StateOf(result)!);
        _outcomes.Record(positions, _shown);
        _box.Update(request, new() { ["children"] = Synchronize(request, Stopwatch.GetElapsedTime(started) > Slow) });
        outputs.Emit(new DisplayOutput(result, id, IsUpdate: true));
        outputs.Emit(new DisplayOutput(Caption(""), CaptionId, IsUpdate: true));
    }

    // The inputs and their ranges may depend on the values.
    private JsonArray Synchronize(Request request, bool isSlow)
    {
        foreach (var input in _shown.Inputs)
        {
            var state = PositionOf(input, input.Value);
            if (input.Kind != "toggle")
                state["_options_labels"] = new JsonArray([.. input.Options.Select(option => JsonValue.Create(option))]);
            if (input.Kind == "slider")
                state["continuous_update"] = !isSlow;
            if (_widgets.TryGetValue((input.Name, input.Kind), out var widget))
                widget.Update(request, state);
            else
                _widgets[(input.Name, input.Kind)] = Create(request, input, state);
        }

        var children = _shown.Inputs.Select(input => _widgets[(input.Name, input.Kind)]).Append(_reset);
        if (_outcomes.CanShow(_shown))
            children = children.Append(OfferTryAll(request));
        return [.. children.Select(widget => JsonValue.Create(widget.Reference))];
    }

    private Widget OfferTryAll(Request request)
    {
        _hasMetGoal |= _shown.Goal?.IsMet == true;
        var text = _shown.Goal is null || _hasMetGoal ? "Try all" : "Give up and try all";
        _tryAll ??= comms.Add(
            new Widget(request, "Button", new() { ["description"] = text }) { Changed = TryAllAsync });
        _tryAll.Update(request, new() { ["description"] = text });
        return _tryAll;
    }

    private Widget Create(Request request, Input input, JsonObject state)
    {
        (state["description"], state["layout"], state["style"]) = (input.Name, _layout.Reference, _style.Reference);
        var model = input.Kind switch { "toggle" => "Checkbox", "slider" => "SelectionSlider", _ => "Dropdown" };
        return comms.Add(new Widget(request, model, state) { Changed = MoveAsync });
    }

    private MimeBundle Caption(string status)
    {
        var values = string.Join(", ", _shown.Inputs.Select(input => $"{input.Name} = {input.Options[input.Value]}"));
        var goal = _shown.Goal is var (text, isMet, success)
            ? $"Goal: {text} {(isMet ? $"★ Reached. {success}".TrimEnd() : "Not yet.")}"
            : "";
        var shown = $"{status}The result below is for {values}.";
        var html = $"""<p role="status"><b>{WebUtility.HtmlEncode(goal)}</b><br>{WebUtility.HtmlEncode(shown)}</p>""";
        html = _outcomes.ToHtml(_shown) + html;
        return MimeBundle.From([new(MimeBundle.Html, html), new(MimeBundle.PlainText, $"{goal}\n{shown}".Trim())]);
    }
}
