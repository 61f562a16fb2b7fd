using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Fundamentals.Kernel.Execution;
using Fundamentals.Kernel.Requests;
using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Display;

namespace Fundamentals.Kernel.Widgets;

/// <summary>Comms, the channels of Jupyter's widgets, which this kernel uses for the controls of <c>Interact</c>.</summary>
internal sealed class CommRequests(Task<ICellEngine> engine)
{
    private readonly ConcurrentDictionary<string, Widget> _widgets = new(StringComparer.Ordinal);

    private volatile Action? _interrupt;

    /// <summary>Closes what <c>comm_open</c> opened, as the protocol asks where nobody knows the target.</summary>
    public static Task OpenAsync(Request request)
    {
        request.Publish("comm_close", new JsonObject { ["comm_id"] = request.Content.Text("comm_id"), ["data"] = new JsonObject() });
        return Task.CompletedTask;
    }

    /// <summary>Answers <c>comm_info_request</c>, with which a reloaded page finds its widgets.</summary>
    public Task InfoAsync(Request request)
    {
        var ids = request.Content.Text("target_name", Widget.Target) == Widget.Target ? _widgets.Keys : [];
        var comms = ids.Select(id => KeyValuePair.Create<string, JsonNode?>(id, new JsonObject { ["target_name"] = Widget.Target }));
        request.ReplyOk(new JsonObject { ["comms"] = new JsonObject(comms) });
        return Task.CompletedTask;
    }

    /// <summary>Handles <c>comm_msg</c>. A widget sends no more until this ends, and then only its newest value.</summary>
    public Task ReceiveAsync(Request request) =>
        _widgets.TryGetValue(request.Content.Text("comm_id", ""), out var widget) && request.Content["data"] is JsonObject data
            ? widget.ReceiveAsync(request, data)
            : Task.CompletedTask;

    /// <summary>Handles <c>comm_close</c>.</summary>
    public Task CloseAsync(Request request)
    {
        _widgets.TryRemove(request.Content.Text("comm_id", ""), out _);
        return Task.CompletedTask;
    }

    /// <summary>Passes on a cell's output, with widgets before it if it has controls.</summary>
    public void Emit(Request request, CellOutput output, Action<CellOutput> emit)
    {
        if (output is DisplayOutput { DisplayId: { } id, IsUpdate: false } display
            && ControlBundle.StateOf(display.Data) is { } state && !ControlBundle.NeedsClicks(state))
            new WidgetPanel(this, id, state).Show(request, emit);
        emit(output);
    }

    /// <summary>Stops the function that a control has started, if there is one.</summary>
    public void Interrupt() => _interrupt?.Invoke();

    public Widget Add(Widget widget) => _widgets[widget.Id] = widget;

    /// <summary>Returns a token that the kernel's next interrupt cancels.</summary>
    public CancellationToken WatchForInterrupt()
    {
        // Not disposed, because an interrupt may come at any time, and it holds nothing.
        var moving = new CancellationTokenSource();
        _interrupt = moving.Cancel;
        return moving.Token;
    }

    public async Task<MimeBundle?> MoveAsync(string id, Dictionary<string, string> positions, CancellationToken stop) =>
        await (await engine).MoveAsync(id, positions, stop);
}
