using System.Text.Json.Nodes;
using Fundamentals.Book.Pages;
using Microsoft.Playwright;
using static Chapters.Tests.Pages.ChapterShape.SampleChapter;
using static Fundamentals.Tests.Shared.NotebookText;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Pages.ChapterShape;

/// <summary>What a game's explanation hides, and the ways to open it.</summary>
[Collection(SampleBook.Collection)]
public sealed class ExplanationTests(SampleBook book)
{
    // The goal is met at the slider's last position.
    private const string ConnectHost = """
        () => customElements.get("control-panel").connect({
          canMove: () => true,
          featsOf: () => [],
          saveFeat() {},
          adopt: async () => {},
          async move(panel, read) {
            const [fresh, state] = [panel.cloneNode(true), JSON.parse(panel.dataset.state)];
            const [input] = state.inputs;
            input.value = input.options.indexOf(read().Load);
            state.goal.isMet = read().Load === "3";
            fresh.dataset.state = JSON.stringify(state);
            return fresh;
          },
        })
        """;

    private const string Game = """
        { "version": 1, "goal": { "text": "Break it.", "isMet": false }, "hasFailed": false,
          "outcome": { "label": "fine", "kind": "safe", "detail": "" }, "outputs": [{ "text/plain": "A run" }],
          "inputs": [{ "name": "Load", "kind": "slider", "options": ["1", "2", "3"], "start": 0, "value": 0 }] }
        """;

    [Fact]
    public async Task Win_OpensOnlyItsOwnExplanation_WhichStaysOpen()
    {
        var open = await OpenAsync("won");
        var slider = open.Cell("first").GetByRole(AriaRole.Slider);
        await Expect(slider).ToBeEnabledAsync();
        await open.Page.EvaluateAsync(ConnectHost);

        await slider.PressAsync("ArrowRight");
        await Expect(open.Cell("first").Locator(".announcement")).ToContainTextAsync("fine");
        Assert.Empty(await VisibleReasonsAsync(open));
        await Expect(open.Cell("fix")).ToBeHiddenAsync();

        await slider.PressAsync("ArrowRight");
        await Expect(open.Cell("fix")).ToBeVisibleAsync();
        await Expect(open.Page.Locator(".map")).ToHaveCountAsync(0);
        await open.ReopenAsync();

        Assert.Equal(["Reason 1", "Reason 2"], await VisibleReasonsAsync(open));
        await Expect(open.Page.Locator(".leftovers")).ToBeEmptyAsync();
        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task ButtonAndLink_EachOpenOneExplanation()
    {
        var open = await OpenAsync("asked");

        await open.Page.GetByRole(AriaRole.Button, new() { Name = Explanation.Label }).Last.ClickAsync();
        Assert.Equal(["Reason 3"], await VisibleReasonsAsync(open));

        await open.Page.Locator(".sidebar a[href='#the-fix']").ClickAsync();
        await Expect(open.Cell("fix")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Printout_HasEveryExplanation_ButLeavesThemClosed()
    {
        var open = await OpenAsync("printed");

        await open.Page.EvaluateAsync("dispatchEvent(new Event('beforeprint'))");
        Assert.Equal(["Reason 1", "Reason 2", "Reason 3"], await VisibleReasonsAsync(open));

        await open.Page.EvaluateAsync("dispatchEvent(new Event('afterprint'))");
        Assert.Empty(await VisibleReasonsAsync(open));
    }

    private static Task<IReadOnlyList<string>> VisibleReasonsAsync(OpenPage open) =>
        open.Page.Locator(".prose > p:visible", new() { HasText = "Reason" }).AllTextContentsAsync();

    private async Task<OpenPage> OpenAsync(string name)
    {
        var chapter = Of(
            Markdown("# Load\n\nA sample."),
            GameCell("first"),
            Explaining("Reason 1\n\n## The fix"),
            Cell("fix", "var limit = 2;", output: null, Explanation.Tag),
            Explaining("Reason 2"),
            Markdown("## Round 2"),
            GameCell("second"),
            Explaining("Reason 3"));
        return await book.OpenAsync(await book.PublishAsync(name, chapter), new() { Predicts = true });
    }

    private static JsonObject GameCell(string id) =>
        Cell(id, "Interact(Play);", Output("application/vnd.fundamentals.controls+json", JsonNode.Parse(Game)!));

    private static JsonObject Explaining(string text)
    {
        var cell = Markdown(text);
        cell["metadata"]!["tags"] = new JsonArray(Explanation.Tag);
        return cell;
    }
}
