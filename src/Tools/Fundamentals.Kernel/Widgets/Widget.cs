using System.Text.Json.Nodes;
using Fundamentals.Kernel.Requests;

namespace Fundamentals.Kernel.Widgets;

/// <summary>The kernel's half of one of Jupyter's standard widgets: a comm and the state that both sides share.</summary>
/// <remarks>See the messaging protocol 2.1 and the model states of ipywidgets 8.</remarks>
internal sealed class Widget
{
    public const string Target = "jupyter.widget";

    private const string ModuleVersion = "2.0.0";

    private readonly JsonObject _state;

    /// <summary>Creates a widget in the front end.</summary>
    /// <param name="request">The request that it's created for.</param>
    /// <param name="name">Its model's name without the suffix, such as <c>Button</c>.</param>
    /// <param name="state">The properties that differ from the model's defaults.</param>
    public Widget(Request request, string name, JsonObject state)
    {
        var isStyle = name.EndsWith("Style", StringComparison.Ordinal);
        _state = state;
        state["_model_name"] = $"{name}Model";
        state["_model_module"] = name == "Layout" ? "@jupyter-widgets/base" : "@jupyter-widgets/controls";
        state["_view_name"] = isStyle ? "StyleView" : $"{name}View";
        state["_view_module"] = name == "Layout" || isStyle ? "@jupyter-widgets/base" : "@jupyter-widgets/controls";
        (state["_model_module_version"], state["_view_module_version"]) = (ModuleVersion, ModuleVersion);
        var open = new JsonObject { ["comm_id"] = Id, ["target_name"] = Target, ["data"] = DataOf(state.DeepClone()) };
        request.Publish("comm_open", open, new JsonObject { ["version"] = "2.1.0" });
    }

    public string Id { get; } = Guid.NewGuid().ToString("N");

    /// <summary>Gets how another widget's state refers to it.</summary>
    public string Reference => $"IPY_MODEL_{Id}";

    /// <summary>Gets what handles a click, or a change that the reader has made.</summary>
    public Func<Request, Task> Changed { get; init; } = static _ => Task.CompletedTask;

    /// <summary>Gets the properties that change when a page asks for its state, as after a reload.</summary>
    public JsonObject Restored { get; init; } = [];

    public JsonNode? this[string property] => _state[property];

    /// <summary>Sends the properties that have changed.</summary>
    public void Update(Request request, JsonObject properties)
    {
        var changes = new JsonObject();
        foreach (var (name, value) in properties.Where(property => !JsonNode.DeepEquals(_state[property.Key], property.Value)))
            (_state[name], changes[name]) = (value?.DeepClone(), value?.DeepClone());
        if (changes.Count > 0)
            Send(request, changes);
    }

    /// <summary>Handles a <c>comm_msg</c> from its other half.</summary>
    public Task ReceiveAsync(Request request, JsonObject data)
    {
        if (data.Text("method") == "request_state")
        {
            foreach (var (name, value) in Restored)
                _state[name] = value?.DeepClone();
            Send(request, _state.DeepClone());
            return Task.CompletedTask;
        }

        foreach (var (name, value) in data["state"] as JsonObject ?? [])
            _state[name] = value?.DeepClone();
        return Changed(request);
    }

    private static JsonObject DataOf(JsonNode state) => new() { ["state"] = state, ["buffer_paths"] = new JsonArray() };

    private void Send(Request request, JsonNode state)
    {
        var data = DataOf(state);
        data["method"] = "update";
        request.Publish("comm_msg", new JsonObject { ["comm_id"] = Id, ["data"] = data });
    }
}
