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

    private const string SpaceTime = """
        {
          "data": [{ "type": "scatter", "x": [1, 2, 3, null], "y": [0, 0.5, 1, null] }],
          "layout": { "meta": { "spaceTime": {
            "version": 1, "unit": "ms", "nodes": ["left", "right"],
            "groups": [{ "trace": 0, "kind": "message", "labels": ["Copy"] }]
          } } }
        }
        """;

    [Fact]
    public async Task Presenting_AfterTheHostDidTheChapter_HidesTheirWorkAndLeavesItAlone()
    {
        var open = await book.OpenAsync(await book.PublishAsync("own-work", Chapter()));
        var page = open.Page;
        await open.Button("B. Read two.").ClickAsync();
        await open.EditCellAsync("exercise", "MySolution()");
        var before = await page.EvaluateAsync<string>(Storage);
        Assert.Contains("MySolution", before);

        await page.GetByRole(AriaRole.Link, new() { Name = "Present" }).ClickAsync();
        await open.AtAsync("1.0");
        Assert.DoesNotContain("False", await open.PressAsync("ArrowRight", "2.0"));
        await open.EditCellAsync("enough", "replicas > 2");
        await open.PressAsync("PageDown", "2.0");
        await open.PressAsync("Escape", "2.0");
        await open.PressAsync("PageDown", "3.0");
        // The edit has made the book's result stale, so the cell runs when its turn comes.
        await open.PressAsync("Shift+ArrowRight", "4.0");
        await Expect(page.GetByText("Cell 1: replicas > 2")).ToBeVisibleAsync();

        await open.PressAsync("s", "4.0");
        await open.Button("Practice").ClickAsync();
        await open.AtAsync("12.0");
        var exercise = await open.PressAsync("PageDown", "12.1");
        Assert.Contains("Pause timer", exercise);
        Assert.Contains("About 7 min", exercise);
        Assert.DoesNotMatch("MySolution|Hint 1", exercise);
        await open.EditCellAsync("exercise", "solve 0.1");
        await page.Keyboard.PressAsync("Control+Enter");
        await Expect(page.GetByText("Cell 4: solve 0.1")).ToBeVisibleAsync();
        await open.Button("Switch between light and dark mode").ClickAsync();
        Assert.Empty(await Axe.ComplaintsAsync(open, "an exercise, dark"));
        Assert.DoesNotContain("Reason", await open.PressAsync("PageDown", "13.0"));
        await open.PressAsync("Shift+ArrowRight", "14.0");
        await Expect(page.Locator(".right:visible")).ToContainTextAsync("Read two.");
        Assert.Contains("A is wrong. Reason A.", await open.PressAsync("PageDown", "14.1"));

        await page.ReloadAsync();
        await open.AtAsync("14.1");
        await page.Keyboard.PressAsync("Escape");
        await Expect(page.Locator("html[data-view=reader][data-ready]")).ToContainTextAsync("MySolution()");
        Assert.Equal(before, await page.EvaluateAsync<string>(Storage));
        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task Polls_ByKeyboard_ShowBothVotesOnlyAfterTheSecondAndThenTheAnswer()
    {
        var open = await book.OpenAsync($"{await book.PublishAsync("polls", Chapter())}?present=3");
        var (page, votes) = (open.Page, open.Page.Locator(".votes b:visible"));
        await open.AtAsync("3.0");
        Assert.Empty(await Axe.ComplaintsAsync(open, "a vote"));
        await Expect(page.Locator("main")).Not.ToContainTextAsync("Ask <why>.");
        Assert.Contains("Ask <why>.", await open.PressAsync("n", "3.0"));

        await page.Keyboard.TypeAsync("v9x\n3\n");
        await open.PressAsync("PageDown", "3.1");
        await open.PressAsync("PageDown", "3.2");
        await Expect(votes).ToHaveCountAsync(0);
        await Expect(page.Locator(".hands:visible").First).ToHaveValueAsync("");
        await page.Keyboard.TypeAsync("v4\n8\n");
        Assert.DoesNotMatch("False|✔", await open.PressAsync("PageDown", "3.3"));
        await Expect(votes).ToHaveTextAsync(["9", "4", "3", "8"]);
        Assert.DoesNotMatch("Ask <why>|The answer", await open.PressAsync("PageDown", "4.0"));
        Assert.Contains("The answer: no", await open.PressAsync("PageDown", "5.0"));
        Assert.Empty(await Axe.ComplaintsAsync(open, "an answer"));

        await open.PressAsync("PageDown", "6.0");
        await open.PressAsync("PageDown", "7.0");
        await page.Keyboard.TypeAsync("v100\n5\nabout 240 ms\n2");
        await open.PressAsync("Escape", "7.0");
        await open.PressAsync("Shift+ArrowRight", "8.0");
        await open.PressAsync("PageDown", "9.0");
        await Expect(page.Locator(".right:visible input")).ToHaveValueAsync("about 240 ms");

        await open.PressAsync("PageDown", "10.0");
        await open.PressAsync("PageDown", "11.0");
        Assert.Contains("left → right: Copy", await open.PressAsync("PageDown", "11.1"));
        Assert.DoesNotContain("left → right: Copy", await open.PressAsync("PageUp", "11.0"));
        Assert.Empty(open.Problems);
    }

    private static string Chapter()
    {
        JsonObject[] code =
        [
            Predicted(Cell("enough", "replicas > 5", Output("text/plain", "False"))),
            Cell("wait", "waitMs", Output("text/plain", "237")),
            Cell("copy", "Draw(run)", Output("application/vnd.plotly.v1+json", JsonNode.Parse(SpaceTime)!)),
            Cell("exercise", "Chapter00.DroppedMessages.Check(Find)", Output("text/plain", "Unsolved"), "exercise"),
        ];
        foreach (var (index, cell) in code.Index())
            cell["execution_count"] = index + 1;
        code[0]["metadata"]!["host_note"] = "Ask <why>.";
        code[1]["metadata"]!["answer"] = JsonNode.Parse(
            """{ "question": "How long?", "number": 237, "tolerance": 5, "unit": "ms", "evidence": ["237"] }""");
        code[3]["metadata"]!["minutes"] = 7;
        return Of(
            Markdown("# Quorums\n\nA sample.\n\n## Reads\n\n**Predict.** Is one reply enough?"), code[0],
            Markdown("## Writes\n\n**Predict.** How long does a write take?"), code[1],
            Markdown("## Copies\n\nOne message."), code[2],
            Markdown("## Practice\n\n### Exercise 0.1: find the dropped messages\n\nList them."), code[3],
            QuestionText.Cell("q-read", QuestionText.Of('B', "Read one.", "Read two.", "Read three.")));
    }
}
