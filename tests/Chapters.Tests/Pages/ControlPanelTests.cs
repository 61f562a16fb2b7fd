using System.Text.Json.Nodes;
using Chapters.Tests.Pages.ChapterShape;
using Microsoft.Playwright;
using static Chapters.Tests.Pages.ChapterShape.SampleChapter;
using static Fundamentals.Tests.Shared.NotebookText;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Pages;

/// <summary>The panel's layout. LiveControlTests has the real engine.</summary>
[Collection(SampleBook.Collection)]
public sealed class ControlPanelTests(SampleBook book)
{
    // Every move gives a new copy of the picture.
    internal const string ConnectHost = """
        () => customElements.get("control-panel").connect({
          canMove: () => true,
          featsOf: () => [],
          saveFeat() {},
          adopt: async () => {},
          async move(panel, read) {
            const [fresh, state] = [panel.cloneNode(true), JSON.parse(panel.dataset.state)];
            const [input] = state.inputs;
            input.value = read().Load ? input.options.indexOf(read().Load) : input.start;
            fresh.querySelector("img").alt = `Load ${input.options[input.value]}`;
            fresh.dataset.state = JSON.stringify(state);
            return fresh;
          },
        })
        """;

    private const string StallTheDownload = """
        () => {
          window.Worker = class extends EventTarget {
            postMessage() {
              this.dispatchEvent(new MessageEvent("message", { data: { type: "loading", loaded: 6e6, total: 12e6 } }));
            }
            terminate() {}
          };
        }
        """;

    [Fact]
    public async Task Move_WhileTheEngineDownloadsForSomethingElse_ShowsTheProgress()
    {
        var state = JsonNode.Parse("""
            { "version": 1, "goal": null, "hasFailed": false, "outputs": [{ "text/plain": "Calm" }],
              "inputs": [{ "name": "Load", "kind": "slider", "options": ["1", "2"], "start": 0, "value": 0 }] }
            """)!;
        var cell = Cell("load", "Interact(Draw);", Output("application/vnd.fundamentals.controls+json", state));
        var open = await book.OpenAsync(await book.PublishAsync("download", Of(Markdown("# Load"), cell)));
        var progress = open.Page.GetByText("6.0 of 12.0 MB");
        await open.Page.EvaluateAsync(StallTheDownload);
        await open.EditCellAsync("load", "Interact(Draw); // An open editor starts the engine.");
        await Expect(progress).ToBeHiddenAsync();

        await open.Page.GetByRole(AriaRole.Slider).PressAsync("End");

        await Expect(progress).ToBeInViewportAsync();
        await open.Button("Stop").ClickAsync();
        await Expect(progress).ToBeHiddenAsync();
    }

    [Fact]
    public async Task Move_ThatAddsAVerdictAndATallerResult_KeepsThePicturesScale()
    {
        var state = JsonNode.Parse("""
            { "version": 1, "hasFailed": false,
              "outputs": [{ "image/svg+xml": "<svg xmlns='http://www.w3.org/2000/svg' width='600' height='480'></svg>",
                            "text/plain": "Tall" }],
              "inputs": [{ "name": "Load", "kind": "slider", "options": ["1", "2"], "start": 0, "value": 0 }] }
            """)!;
        var cell = Cell("load", "Interact(Draw);", Output("application/vnd.fundamentals.controls+json", state));
        var open = await book.OpenAsync(await book.PublishAsync("held", Of(Markdown("# Load\n\nA sample."), cell)));
        var panel = open.Page.Locator("control-panel");
        await Expect(panel.GetByRole(AriaRole.Slider)).ToBeEnabledAsync();
        await open.Page.EvaluateAsync(ConnectHost);
        var width = (await panel.Locator("diagram-view .whole").BoundingBoxAsync())!.Width;

        await panel.GetByRole(AriaRole.Slider).PressAsync("End");
        await Expect(panel.GetByAltText("Load 2")).ToBeAttachedAsync();
        await panel.EvaluateAsync("""
            async panel => {
              panel.shadowRoot.querySelector(".inputs").style.paddingBottom = "150px";
              panel.querySelector("diagram-view").style.paddingBottom = "150px";
              for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
            }
            """);

        Assert.Equal(width, (await panel.Locator("diagram-view .whole").BoundingBoxAsync())!.Width);
    }

    [Fact]
    public async Task TallPicture_FitsWithItsControls_AndOnceEnlargedStaysSo()
    {
        var state = JsonNode.Parse("""
            { "version": 1, "goal": { "text": "Break it.", "isMet": false }, "hasFailed": false,
              "outcome": { "label": "<i>fine", "kind": "safe", "detail": "" },
              "outputs": [{ "image/svg+xml": "<svg xmlns='http://www.w3.org/2000/svg' width='840' height='560'></svg>",
                            "text/plain": "Tall" }],
              "inputs": [{ "name": "Load", "kind": "slider", "options": ["1", "2", "3"], "start": 0, "value": 0 }] }
            """)!;
        var cell = Cell("load", "Interact(Draw);", Output("application/vnd.fundamentals.controls+json", state));
        var open = await book.OpenAsync(await book.PublishAsync("tall", Of(Markdown("# Load\n\nA sample."), cell)));
        var panel = open.Page.Locator("control-panel");
        var enlarge = panel.GetByRole(AriaRole.Button, new() { Name = "Enlarge" });
        await Expect(panel.GetByRole(AriaRole.Slider)).ToBeEnabledAsync();
        await open.Page.EvaluateAsync(ConnectHost);

        await Expect(panel.Locator(".map")).ToHaveCountAsync(0);
        await panel.GetByRole(AriaRole.Button, new() { Name = "Outcome map" }).ClickAsync();
        await open.UntilAsync("() => Math.abs(document.querySelector('control-panel').offsetHeight - 590) <= 10");
        await Expect(panel.Locator(".try-all")).ToHaveTextAsync("Give up and try all");
        await Expect(panel.Locator(".caption.safe")).ToHaveTextAsync("✔ <i>fine");
        await Expect(panel.Locator(".legend")).ToHaveTextAsync("✔ <i>fine");
        await enlarge.ClickAsync();
        await TryAsync(2);
        Assert.True((await panel.BoundingBoxAsync())!.Height > 650);

        await open.ResizeAsync(390, 800);
        await enlarge.ClickAsync();
        var frame = panel.Locator(".enlarged .stacked .frame");
        await frame.EvaluateAsync("frame => { frame.scrollLeft = 150; }");
        await TryAsync(3);
        await Expect(frame).ToHaveJSPropertyAsync("scrollLeft", 150);
        Assert.Empty(open.Problems);

        async Task TryAsync(int load)
        {
            await panel.GetByRole(AriaRole.Button, new() { Name = $"Load = {load}: not tried" }).ClickAsync();
            await Expect(panel.Locator(".progress")).ToHaveTextAsync($"{load} of 3 tried");
        }
    }
}
