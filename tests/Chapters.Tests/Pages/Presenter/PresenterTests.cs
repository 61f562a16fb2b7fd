using System.Text.Json.Nodes;
using Chapters.Tests.Pages.ChapterShape;
using Microsoft.Playwright;
using static Chapters.Tests.Pages.ChapterShape.SampleChapter;
using static Fundamentals.Tests.Shared.NotebookText;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Pages.Presenter;

[Collection(SampleBook.Collection)]
public sealed class PresenterTests(SampleBook book)
{
    private const string Storage = "JSON.stringify(Object.entries(localStorage).sort())";

    private const string Picture = "<svg xmlns='http://www.w3.org/2000/svg' width='840' height='400'></svg>";

    // What a panel does after a move. The new picture is the old one at another height.
    private const string ShowPicture = """
        (panel, height) => {
          const fresh = panel.firstElementChild.cloneNode(true);
          const svg = `<svg xmlns='http://www.w3.org/2000/svg' width='840' height='${height}'></svg>`;
          fresh.removeAttribute("style");
          fresh.querySelector("img").src = `data:image/svg+xml;base64,${btoa(svg)}`;
          panel.replaceChildren(fresh);
          panel.dispatchEvent(new Event("controlresult", { bubbles: true }));
          return fresh.querySelector(".diagram").offsetWidth;
        }
        """;

    private const string ChartWithSlider = """
        {
          "data": [{ "type": "scatter", "x": [1, 2], "y": [0, 0] }],
          "frames": [{ "name": "sent", "data": [{ "y": [0, 0] }] }, { "name": "copied", "data": [{ "y": [0, 1] }] }],
          "layout": { "sliders": [{ "active": 0, "currentvalue": { "prefix": "The write is " }, "steps": [
            { "label": "sent", "method": "animate", "args": [["sent"]] },
            { "label": "copied", "method": "animate", "args": [["copied"]] }
          ] }] }
        }
        """;

    [Fact]
    public async Task Presenting_AfterTheHostDidTheChapter_HidesTheirWorkAndLeavesItAlone()
    {
        var open = await book.OpenAsync(await book.PublishAsync("own-work", Chapter()));
        var page = open.Page;
        await open.Button("B. Read two.").ClickAsync();
        await open.EditCellAsync("exercise", "MySolution()");

        // The page saves its bookmark a moment after scrolling, or when it's left.
        await page.EvaluateAsync($"addEventListener('pagehide', () => {{ sessionStorage.before = {Storage}; }})");
        await page.GetByRole(AriaRole.Link, new() { Name = "Present" }).ClickAsync();
        await open.AtAsync("1.0");
        await open.UntilAsync("() => 'before' in sessionStorage");
        var before = await page.EvaluateAsync<string>("sessionStorage.before");
        Assert.Contains("MySolution", before);
        Assert.DoesNotContain("False", await open.PressAsync("ArrowRight", "2.0"));
        await open.EditCellAsync("enough", "replicas > 2");
        await open.PressAsync("PageDown", "2.0");
        await open.PressAsync("Escape", "2.0");
        // The edit has made the book's result stale, so the cell runs when its turn comes.
        await open.PressAsync("Shift+ArrowRight", "3.0");
        await Expect(page.GetByText("Cell 1: replicas > 2")).ToBeVisibleAsync();

        await open.PressAsync("s", "3.0");
        await open.Button("Practice").ClickAsync();
        await open.AtAsync("7.0");
        var exercise = await open.PressAsync("PageDown", "7.1");
        Assert.Contains("Pause timer", exercise);
        Assert.Contains("About 7 min", exercise);
        Assert.DoesNotMatch("MySolution|Hint 1", exercise);
        await open.EditCellAsync("exercise", "solve 0.1");
        await page.Keyboard.PressAsync("Control+Enter");
        await Expect(page.GetByText("Cell 4: solve 0.1")).ToBeVisibleAsync();
        await open.Button("Switch between light and dark mode").ClickAsync();
        Assert.Empty(await Axe.ComplaintsAsync(open, "an exercise, dark"));
        Assert.DoesNotContain("Reason", await open.PressAsync("PageDown", "8.0"));
        await open.PressAsync("Shift+ArrowRight", "8.3");
        await Expect(page.Locator(".right:visible")).ToContainTextAsync("Read two.");
        Assert.Matches("(?s)Question 1.*A is wrong. Reason A.", await open.PressAsync("PageDown", "8.4"));

        await page.ReloadAsync();
        await open.AtAsync("8.4");
        await Expect(page.Locator(".timer")).ToContainTextAsync("Pause timer");
        Assert.Equal(before, await page.EvaluateAsync<string>(Storage));
        await page.Keyboard.PressAsync("Escape");
        await Expect(page.Locator("html[data-view=reader][data-ready]")).ToContainTextAsync("MySolution()");
        await Expect(open.Button("B. Read two.")).ToBeInViewportAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Present" }).ClickAsync();
        await open.AtAsync("8.4");
        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task ChangeOneThing_WithAFoldedAnswer_RunsTheEditBeforeItGivesTheAnswer()
    {
        var cell = Cell("draw", "Draw(quorum: 2)", Output("image/svg+xml", Picture));
        cell["execution_count"] = 1;
        const string Prompt = """
            **Change one thing.** Raise `quorum`.

            <details><summary>Answer</summary>

            Writes fail.

            </details>
            """;
        var chapter = Of(Markdown("# Quorums\n\nA sample.\n\n## Writes\n\nWho waits?"), cell, Markdown(Prompt));
        var open = await book.OpenAsync($"{await book.PublishAsync("change", chapter)}?present");
        await open.AtAsync("1.0");

        Assert.Contains("Who waits?", await open.PressAsync("PageDown", "2.0"));
        await open.PressAsync("PageDown", "3.0");
        Assert.DoesNotContain("Writes fail.", await open.PressAsync("PageDown", "4.0"));
        await open.EditCellAsync("draw", "Draw(quorum: 3)");
        Assert.Contains("Cell 1: Draw(quorum: 3)", await open.PressAsync("Control+Enter", "5.0"));
        Assert.Matches("(?s)Raise quorum.*Writes fail.", await open.PressAsync("PageDown", "6.0"));
        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task Edits_UndoneOrNot_SurviveAReloadAndCanAllBeBroughtBack()
    {
        var open = await book.OpenAsync($"{await book.PublishAsync("edits", Chapter())}?present=2");
        await open.AtAsync("2.0");
        await open.EditCellAsync("enough", "the fix");
        await open.Button("Undo changes to Cell 1").ClickAsync();
        await open.EditCellAsync("enough", "what if");

        await open.Page.ReloadAsync();
        await open.AtAsync("2.0");

        await Expect(open.Code("enough")).ToHaveTextAsync("what if");
        foreach (var code in (string[])["the fix", "what if", "the fix"])
        {
            await open.Button("Bring other changes back").ClickAsync();
            await Expect(open.Code("enough")).ToHaveTextAsync(code);
        }

        await open.PressAsync("Shift+ArrowRight", "3.0");
        await open.Page.ReloadAsync();
        await Expect(open.Page.GetByText("Cell 1: the fix")).ToBeVisibleAsync();
        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task Sections_ByKeys_StartAtTheCurrentOne()
    {
        var open = await book.OpenAsync($"{await book.PublishAsync("sections", Chapter())}?present=4");
        await open.AtAsync("4.0");

        await open.PressAsync("s", "4.0");
        await Expect(open.Button("Writes")).ToBeFocusedAsync();
        foreach (var key in (string[])["PageDown", "ArrowDown", "PageUp"])
            await open.PressAsync(key, "4.0");

        Assert.Contains("Copies", await open.PressAsync("Enter", "6.0"));
    }

    [Fact]
    public async Task Polls_ByKeyboard_ShowBothVotesOnlyAfterTheSecondAndThenTheAnswer()
    {
        var open = await book.OpenAsync($"{await book.PublishAsync("polls", Chapter())}?present=2");
        var (page, votes) = (open.Page, open.Page.Locator(".votes b:visible"));
        await open.AtAsync("2.0");
        Assert.Empty(await Axe.ComplaintsAsync(open, "a vote"));
        await Expect(page.Locator("main")).Not.ToContainTextAsync("Ask <why>.");
        Assert.Matches("(?s)We have three replicas.*replicas > 5.*Ask <why>.", await open.PressAsync("n", "2.0"));

        await page.Keyboard.TypeAsync("v9x\n3");
        await open.PressAsync("PageDown", "2.1");
        await page.ReloadAsync();
        await open.AtAsync("2.1");
        await open.PressAsync("PageDown", "2.2");
        await Expect(votes).ToHaveCountAsync(0);
        await Expect(page.Locator(".hands:visible").First).ToHaveValueAsync("");
        await page.Keyboard.TypeAsync("v4\n8\n");
        Assert.DoesNotMatch("False|✔", await open.PressAsync("PageDown", "2.3"));
        await Expect(votes).ToHaveTextAsync(["9", "4", "3", "8"]);
        Assert.DoesNotMatch("Ask <why>|The answer", await open.PressAsync("PageDown", "3.0"));
        Assert.Matches("(?s)The answer: no.*False", await open.PressAsync("PageDown", "3.1"));
        Assert.Empty(await Axe.ComplaintsAsync(open, "an answer"));

        await open.PressAsync("PageDown", "4.0");
        await page.Keyboard.TypeAsync("v100\n5\nabout 240 ms\n2");
        await open.PressAsync("Escape", "4.0");
        await open.PressAsync("Shift+ArrowRight", "5.0");
        await page.ReloadAsync();
        await open.AtAsync("5.0");
        await open.PressAsync("PageDown", "5.1");
        await Expect(page.Locator(".right:visible input")).ToHaveValueAsync("about 240 ms");

        await open.PressAsync("PageDown", "6.0");
        Assert.Contains("copied", await open.PressAsync("PageDown", "6.1"));
        Assert.DoesNotContain("copied", await open.PressAsync("PageUp", "6.0"));

        await page.Keyboard.PressAsync("s");
        await page.EvaluateAsync("() => { window.confirm = () => true; }");
        await open.Button("Start over").ClickAsync();
        await open.AtAsync("1.0");
        await open.PressAsync("PageDown", "2.0");
        await Expect(page.Locator(".hands:visible").First).ToHaveValueAsync("");
        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task Keys_OfOtherSlideTools_WorkAndARunTurnsToItsResult()
    {
        var open = await book.OpenAsync($"{await book.PublishAsync("keys", Chapter())}?present=6");
        var page = open.Page;
        await open.AtAsync("6.0");
        var notes = await page.RunAndWaitForPopupAsync(() => page.Keyboard.PressAsync("w"));
        await Expect(notes.Locator("body")).ToContainTextAsync("One message.");
        await notes.Keyboard.PressAsync("End");
        await open.AtAsync("9.0");
        await Expect(notes.Locator("body")).Not.ToContainTextAsync("One message.");
        await notes.CloseAsync();

        await open.PressAsync("Home", "1.0");
        await open.PressAsync("Space", "2.0");
        await open.PressAsync("Enter", "2.1");
        await open.PressAsync("Shift+Space", "2.0");
        await open.Button("Back").ClickAsync();
        await open.AtAsync("1.0");
        await open.PressAsync("Space", "2.0");

        await page.Keyboard.PressAsync("b");
        await Expect(page.Locator("main")).ToHaveCSSAsync("opacity", "0");
        await page.Keyboard.PressAsync("PageDown");
        await Expect(page.Locator("main")).ToHaveCSSAsync("opacity", "1");
        await page.Keyboard.PressAsync("F5");
        await open.UntilAsync("() => document.fullscreenElement !== null");

        await page.EvaluateAsync("document.exitFullscreen()");
        await open.AtAsync("2.0");
        await open.EditCellAsync("enough", "replicas > 2");
        await open.PressAsync("Control+Enter", "3.0");
        await Expect(page.GetByText("Cell 1: replicas > 2")).ToBeVisibleAsync();
        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task Control_OnStage_WaitsForTheVoteHoldsStillAndGivesTheKeysBack()
    {
        var state = JsonNode.Parse($$"""
            { "version": 1, "goal": null, "hasFailed": false,
              "outputs": [{ "image/svg+xml": "{{Picture}}", "text/plain": "False" }],
              "inputs": [{ "name": "Load", "kind": "slider", "options": ["1", "2", "3"], "start": 1, "value": 1 }] }
            """)!;
        var cell = Predicted(Cell("load", "Interact(Draw);", Output("application/vnd.fundamentals.controls+json", state)));
        cell["outputs"]![0]!["data"]!["text/plain"] = "False";
        cell["execution_count"] = 1;
        var chapter = Of(Markdown("# Load\n\nA sample.\n\n## Limits\n\n**Predict.** Does it recover?"), cell);
        var open = await book.OpenAsync($"{await book.PublishAsync("control", chapter)}?present=2");
        var (panel, slider) = (open.Page.Locator("control-panel"), open.Page.GetByRole(AriaRole.Slider));
        await open.AtAsync("2.0");
        await Expect(panel).ToBeHiddenAsync();

        await open.PressAsync("Shift+ArrowRight", "3.0");
        var top = (await slider.BoundingBoxAsync())!.Y;
        List<int> widths = [];
        foreach (var height in (int[])[400, 300, 600, 400])
        {
            widths.Add(await panel.EvaluateAsync<int>(ShowPicture, height));
            Assert.Equal(top, (await slider.BoundingBoxAsync())!.Y);
            await Expect(panel.Locator(".diagram")).ToBeInViewportAsync(new() { Ratio = 0.99f });
        }

        Assert.Equal([widths[0], widths[0], widths[2], widths[0]], widths);
        Assert.True(widths[0] >= 1.5 * 840, "Labels of 12 px need to grow by half.");
        Assert.True(widths[2] < widths[0]);

        await slider.FocusAsync();
        await open.PressAsync("Escape", "3.0");
        await Expect(open.Page.Locator("article")).ToBeFocusedAsync();
        await open.Page.EvaluateAsync(ControlPanelTests.ConnectHost);
        await open.PressAsync("PageUp", "2.2");
        await open.PressAsync("PageDown", "3.0");
        await open.PressAsync("ArrowLeft", "3.0");
        await Expect(panel.GetByAltText("Load 1")).ToBeVisibleAsync();
        await open.PressAsync("Escape", "3.0");
        await open.PressAsync("ArrowLeft", "2.2");
        await open.PressAsync("ArrowRight", "3.0");
        await slider.PressAsync("End");
        await Expect(panel.GetByAltText("Load 3")).ToBeVisibleAsync();
        Assert.Contains("The answer: no", await open.PressAsync("PageDown", "3.1"));
        await Expect(panel.GetByAltText("Load 2")).ToBeVisibleAsync();
        await Expect(slider).ToBeHiddenAsync();
        await Expect(panel.Locator(".diagram")).ToBeVisibleAsync();
        await open.PressAsync("PageUp", "3.0");
        await Expect(slider).ToHaveValueAsync("1");
        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task Playback_OnStage_ShowsItsPlayerWhichLeavesPageDownToTheDeck()
    {
        const string Frames = "<metadata data-markers='1'><frame says='0 s'/><frame says='1 s'/></metadata>";
        var svg = Picture.Replace("</svg>", $"{Frames}<g class='motion'/></svg>", StringComparison.Ordinal);
        var chapter = Of(Markdown("# Load\n\nA sample."), Cell("queue", "Draw(run)", Output("image/svg+xml", svg)));
        var open = await book.OpenAsync($"{await book.PublishAsync("playback", chapter)}?present=2");
        await open.AtAsync("2.0");

        await Expect(open.Page.Locator("diagram-view .caption")).ToBeInViewportAsync(new() { Ratio = 0.99f });
        await open.Page.GetByRole(AriaRole.Slider).FocusAsync();
        await open.PressAsync("PageDown", "3.0");
    }

    private static string Chapter()
    {
        JsonObject[] code =
        [
            Predicted(Cell("enough", "replicas > 5", Output("text/plain", "False"))),
            Cell("wait", "waitMs", Output("text/plain", "237")),
            Cell("copy", "Draw(run)", Output("application/vnd.plotly.v1+json", JsonNode.Parse(ChartWithSlider)!)),
            Cell("exercise", "Chapter00.DroppedMessages.Check(Find)", Output("text/plain", "Unsolved"), "exercise"),
        ];
        foreach (var (index, cell) in code.Index())
            cell["execution_count"] = index + 1;
        code[0]["metadata"]!["host_note"] = "Ask <why>.";
        code[1]["metadata"]!["answer"] = JsonNode.Parse(
            """{ "question": "How long?", "number": 237, "tolerance": 5, "unit": "ms", "evidence": ["237"] }""");
        code[3]["metadata"]!["minutes"] = 7;
        return Of(
            Markdown("# Quorums\n\nA sample.\n\n## Reads\n\nWe have three replicas.\n\n**Predict.** Is one reply enough?"), code[0],
            Markdown("## Writes\n\n**Predict.** How long does a write take?"), code[1],
            Markdown("## Copies\n\nOne message."), code[2],
            Markdown("## Practice\n\n### Exercise: find the dropped messages\n\nList them."), code[3],
            QuestionText.Cell("q-read", QuestionText.Of('B', "Read one.", "Read two.", "Read three.")));
    }
}
