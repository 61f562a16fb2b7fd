using System.Text.Json.Nodes;
using Fundamentals.Kernel.Tests.Client;
using Fundamentals.Kernel.Tests.Processes;

namespace Fundamentals.Kernel.Tests.Widgets;

/// <summary>The widgets' protocol. Chapters.Tests has the real front end.</summary>
[Trait("Runs", "InCi")]
public sealed class WidgetTests(RunningKernel kernel) : IClassFixture<RunningKernel>
{
    private readonly JupyterClient _client = kernel.Client;

    [Fact]
    public void Slider_MovedStoppedAndReset_UpdatesTheResultAndItsCaption()
    {
        var (_, shown) = _client.Run("""
            Interact(ui => { var n = ui.Slider("N", 1, 3, start: 1); while (n == 3) { } return n * 100; });
            """);
        var (slider, reset) = (CommOf(shown, "SelectionSliderModel"), CommOf(shown, "ButtonModel"));
        Assert.StartsWith("100\n", Texts(shown, "display_data")[^1], StringComparison.Ordinal);
        Assert.Contains(slider, _client.Ask("comm_info_request", []).Json, StringComparison.Ordinal);

        var moved = Texts(_client.Published(Send(slider, """{"method":"update","state":{"index":1}}""")), "update_display_data");
        Assert.Equal(["200\nControls: N = 2.", "The result below is for N = 2."], moved[^2..]);

        var endless = Send(slider, """{"method":"update","state":{"index":2}}""");
        _client.PublishedUntil(endless, "update_display_data");
        _client.Send(_client.Control, "interrupt_request", []);
        Assert.Equal(["Stopped. The result below is for N = 2."], Texts(_client.Published(endless), "update_display_data"));

        var restored = _client.Published(Send(reset, """{"method":"custom","content":{"event":"click"}}"""));
        Assert.Equal("The result below is for N = 1.", Texts(restored, "update_display_data")[^1]);
        var state = _client.Published(Send(slider, """{"method":"request_state"}""")).Single(message => message.Type == "comm_msg");
        Assert.Equal(0, (int)state.Content["data"]!["state"]!["index"]!);
    }

    [Fact]
    public void TryAll_Clicked_FillsTheStillMap()
    {
        var (_, shown) = _client.Run("""
            Interact(ui =>
            {
                var n = ui.Slider("N", 1, 2, start: 2);
                ui.Outcome($"<{n}{ui.Slider("W", 1, n, start: 1)}", OutcomeKind.Safe);
                return n;
            });
            """);
        var tryAll = shown.Single(message =>
            message.Type == "comm_open" && $"{message.Content["data"]!["state"]!["description"]}" == "Try all");

        var filled = _client.Published(
            Send(tryAll.Text("comm_id")!, """{"method":"custom","content":{"event":"click"}}"""));

        var caption = filled.Last(message => message.Type == "update_display_data").Content["data"]!;
        Assert.Matches("✔ &lt;11.*out of range.*✔ &lt;21.*✔ &lt;22", $"{caption["text/html"]}");
    }

    private static string CommOf(List<WireMessage> messages, string model) => messages
        .Single(message => message.Type == "comm_open" && $"{message.Content["data"]!["state"]!["_model_name"]}" == model)
        .Text("comm_id")!;

    private static List<string> Texts(List<WireMessage> messages, string type) =>
        [.. messages.Where(message => message.Type == type).Select(message => $"{message.Content["data"]!["text/plain"]}")];

    private string Send(string comm, string data) =>
        _client.Send(_client.Shell, "comm_msg", new JsonObject { ["comm_id"] = comm, ["data"] = JsonNode.Parse(data) });
}
