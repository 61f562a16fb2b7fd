using System.Text.Json.Nodes;
using static Chapters.Tests.Pages.ChapterShape.SampleChapter;
using static Fundamentals.Tests.Shared.NotebookText;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Pages.ChapterShape;

/// <summary>What a round shows, and what it keeps out of the way.</summary>
[Collection(SampleBook.Collection)]
public sealed class RoundLayoutTests(SampleBook book)
{
    private const string Game = """
        { "version": 1, "goal": { "text": "Break it.", "isMet": false }, "hasFailed": false,
          "outputs": [{ "text/plain": "A run" }],
          "inputs": [{ "name": "Load", "kind": "slider", "options": ["1", "2"], "start": 0, "value": 0 }] }
        """;

    [Fact]
    public async Task Setup_BeforeAnOpeningGame_WaitsAboveTheTitleAndOpensByKeyboard()
    {
        var open = await OpenAsync("setup");
        var fold = open.Cell("setup").Locator("summary");
        var title = await open.Page.Locator("h1").BoundingBoxAsync();

        Assert.True((await fold.BoundingBoxAsync())!.Y < title!.Y);
        await fold.PressAsync("Enter");

        await Expect(open.Cell("setup").Locator(".run")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task EditButton_UntilItsCellHasTheFocus_Recedes()
    {
        var open = await OpenAsync("quiet");
        var edit = open.Cell("design").Locator(".edit");
        await open.Page.Mouse.MoveAsync(0, 0);
        await Expect(edit).ToHaveCSSAsync("opacity", "0");

        await open.Cell("design").Locator(".run").FocusAsync();

        await Expect(edit).ToHaveCSSAsync("opacity", "1");
    }

    [Fact]
    public async Task Prompt_BelowAGame_JoinsItsCodeOnceItsExplanationIsOpen()
    {
        var open = await OpenAsync("prompt");
        var design = open.Cell("design");
        await open.EditCellAsync("design", "void Checkout() { }");
        await Expect(design.Locator(".prompt")).ToHaveCountAsync(0);

        await open.Button(Fundamentals.Book.Pages.Explanation.Label).ClickAsync();
        await open.Button("Go to the code").ClickAsync();

        await Expect(design.Locator(".cm-content")).ToBeFocusedAsync();
        await Expect(design.GetByText("Make Checkout retry.")).ToBeInViewportAsync();
    }

    [Fact]
    public async Task Tick_SavedForOneRound_ShowsOnlyThereAndLeavesItsVerdictAlone()
    {
        var open = await OpenAsync("tick");

        await open.Page.EvaluateAsync(
            """book.work.store.rounds.add([{ page: book.work.page, cell: "second", panel: 0, feat: "fixed" }])""");
        await open.ReopenAsync();

        await Expect(open.Cell("second").Locator(".earlier")).ToContainTextAsync("fixed this earlier");
        await Expect(open.Cell("second").Locator(".verdict")).ToHaveTextAsync("Not yet");
        await Expect(open.Cell("first").Locator(".earlier")).ToBeHiddenAsync();
    }

    private async Task<OpenPage> OpenAsync(string name)
    {
        var prompt = Markdown("**Change one thing.** Make `Checkout` retry.");
        prompt["metadata"]!["tags"] = new JsonArray("explanation");
        var chapter = Of(
            Markdown("# Rounds\n\nA story."),
            Cell("setup", "int stock;", output: null, "hide-input"),
            Cell("first", "Interact(Play);", Panel(), "hide-input", "output-first"),
            Markdown("## Round 2"),
            Cell("design", "void Checkout() { }", output: null),
            Cell("second", "Interact(Checkout);", Panel(), "hide-input"),
            prompt);
        return await book.OpenAsync(await book.PublishAsync(name, chapter), new() { Predicts = true });
    }

    private static JsonObject Panel() => Output("application/vnd.fundamentals.controls+json", JsonNode.Parse(Game)!);
}
