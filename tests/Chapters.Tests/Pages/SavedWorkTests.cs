using Chapters.Tests.SavedWork;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Pages;

/// <summary>The reader's saved work on a live page. The rules themselves are tested in FrontEnd/tests.</summary>
[Collection(WrittenBook.Collection)]
public sealed class SavedWorkTests(FrozenLiveBook book, LiveBook current)
{
    private const string Exercise = "ex1-stub";

    [Fact]
    public async Task Work_SavedByRelease4e19bcd_IsOfferedNextToTheNewCell()
    {
        var open = await current.OpenAsync();
        var saved = Release.ReadSample("4e19bcd", "storage");
        saved["predict"] = "on";
        await open.ReplaceStorageAsync(saved);

        await open.ReopenAsync();

        await Expect(open.SavedText("heal", "Still <b>one</b> book, “I think”")).ToBeAttachedAsync();
        await Expect(open.Code(Exercise)).ToContainTextAsync("throw new NotSolvedException();");
        await Expect(open.Cell(Exercise).Locator(".saved-code")).ToContainTextAsync("WhatGotLost.Check(Lost)");
        await Expect(open.Outputs("progress")).ToContainTextAsync("✔ Find the dropped messages (solved)");

        await open.Button("Use this version").DispatchEventAsync("click");

        await Expect(open.Code(Exercise)).ToContainTextAsync("Chapter00.WhatGotLost.Check(Lost)");
        await Expect(open.Outputs(Exercise)).ToContainTextAsync("✔ Solved earlier: Find the dropped messages");
        await Expect(open.Page.Locator(".conflicts")).ToBeHiddenAsync();
        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task Verdict_AfterAReload_IsKeptAndCountsOnTheFrontPage()
    {
        var open = await book.OpenAsync();
        await open.EditCellAsync(Exercise, "solve 0.1");
        await open.RunCellAsync(Exercise);
        await Expect(open.Outputs("progress")).ToContainTextAsync("1 of 3 exercises solved");

        await open.ReopenAsync();

        await Expect(open.Outputs(Exercise)).ToHaveTextAsync("Cell 9: solve 0.1");
        await Expect(open.Outputs("progress")).ToContainTextAsync("1 of 3 exercises solved");
        Assert.Equal(0, await open.CountAsync("#cell-9.stale, html[data-live=running]"));

        await open.Page.Locator("#summary").EvaluateAsync("heading => heading.scrollIntoView({ behavior: 'instant' })");
        await open.UntilAsync("() => book.work.store.bookmark.anchor === 'summary'");
        await open.GoAsync(new Uri(new Uri(open.Page.Url), "index.html").AbsoluteUri);

        Assert.Equal(["1 of 3 solved"], await open.Page.Locator(".chapters .meter").AllTextContentsAsync());
        await Expect(open.Page.Locator(".continue")).ToHaveJSPropertyAsync("hash", "#summary");
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Verdict_WithOutputTooLongToSave_IsKeptOrElseSaysSolvedEarlier()
    {
        var open = await book.OpenAsync();
        await open.EditCellAsync(Exercise, "solve 0.1 long log");
        await open.RunCellAsync(Exercise);

        await open.ReopenAsync();
        await Expect(open.Outputs(Exercise).GetByRole(AriaRole.Status)).ToHaveTextAsync("The verdict");

        // Release 30c6a4aa saved only the note that the output was too long.
        await open.Page.EvaluateAsync("""
            key => {
              const { store, page } = book.work;
              const saved = store.result(page, key);
              store.saveResult(page, key, { ...saved, html: saved.html.slice(-1) });
            }
            """, Exercise);
        await Expect(open.Outputs(Exercise)).ToContainTextAsync("✔ Solved earlier");
    }

    [Fact]
    public async Task Code_TypedOver_ComesBackAfterAReload()
    {
        var open = await book.OpenAsync();
        await open.EditCellAsync(Exercise, "int answer;");
        await open.Page.Keyboard.PressAsync("Control+A");
        await open.Page.Keyboard.TypeAsync("z");
        await open.Button("Add cell after Cell 2").ClickAsync();
        await Expect(open.Page.Locator(".added .cm-content").First).ToBeFocusedAsync();
        await open.Page.Keyboard.TypeAsync("int ownCell;");
        await open.Page.Keyboard.PressAsync("Control+A");
        await open.Page.Keyboard.PressAsync("Delete");

        await open.ReopenAsync();

        await Expect(open.Page.Locator(".discarded li")).ToHaveCountAsync(2);
        await open.UndoAsync("Typed over cell 9");
        await open.UndoAsync("Typed over your cell 2");
        await Expect(open.Code(Exercise)).ToHaveTextAsync("int answer;");
        await Expect(open.Page.Locator("#cell-2 + .added code")).ToHaveTextAsync("int ownCell;");
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Import_InAnotherChapter_MovesContinueToTheFilesPlaceUntilThatIsUndone()
    {
        const string Place = "book.work.store.bookmark.page";
        var open = await book.OpenAsync(chapter: "04-consistency-models");
        var export = await open.DownloadAsync("Export all work");
        open = await book.OpenAsync();

        await open.Page.Locator(".opener").ClickAsync();
        await open.Page.Locator("#work input[type=file]").SetInputFilesAsync(export);
        await Expect(open.Page.Locator(".import-status")).ToContainTextAsync("Continue now leads");
        await open.Page.Locator("#summary").EvaluateAsync("heading => heading.scrollIntoView({ behavior: 'instant' })");
        await open.ReopenAsync();

        Assert.Equal("04-consistency-models.html", await open.Page.EvaluateAsync<string>(Place));
        await open.UndoAsync("Replaced your place with the imported one");
        Assert.Equal("00-start-here.html", await open.Page.EvaluateAsync<string>(Place));
    }

    [Fact]
    public async Task SharedLink_OpenedAndTried_NeitherRunsNorChangesSavedWork()
    {
        var open = await book.OpenAsync();
        await open.EditCellAsync("messages", "var helper = 1;");
        await open.EditCellAsync("store-run", "var unrelated = 1;");
        await open.EditCellAsync(Exercise, "solve 0.1 helper");
        await open.Button("Share Cell 9").ClickAsync();
        var link = await open.Page.Locator(".share-link input").InputValueAsync();
        await open.EditCellAsync(Exercise, "my own answer");
        var before = await open.StoredWorkAsync();
        await open.Page.GotoAsync("about:blank");

        await open.GoAsync(link);

        await Expect(open.Page.Locator(".shared .saved-code")).ToHaveTextAsync(["var helper = 1;", "solve 0.1 helper"]);
        await Expect(open.Code(Exercise)).ToHaveTextAsync("my own answer");
        await open.Button("Try it").ClickAsync();
        await Expect(open.Code(Exercise)).ToHaveTextAsync("solve 0.1 helper");
        await Expect(open.Outputs(Exercise)).ToContainTextAsync("Not solved yet");
        await open.RunCellAsync(Exercise);
        await open.EditCellAsync(Exercise, "my variation");
        Assert.Equal(before, await open.StoredWorkAsync());

        await open.Button("Back to my work").ClickAsync();

        await Expect(open.Code(Exercise)).ToHaveTextAsync("my own answer");
        await Expect(open.Outputs(Exercise)).ToContainTextAsync("Not solved yet");
        await Expect(open.Page.Locator(".versions .saved-code")).ToHaveTextAsync(["my variation"]);

        await open.Page.EvaluateAsync("location.hash = 'share=1.%'");
        await Expect(open.Page.Locator(".shared")).ToContainTextAsync("This link is damaged or incomplete.");
        Assert.Empty(open.Problems);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Edits_OfChangedAndRemovedCells_AreShownAndDownloaded()
    {
        var open = await book.OpenAsync(
            new() { Width = 390, ColorScheme = ColorScheme.Dark, ReducedMotion = ReducedMotion.Reduce });
        await open.Page.EvaluateAsync("""
            () => {
              const edit = (code) => ({ code, base: { hash: "old", code: "what the book had" } });
              book.work.store.update(book.work.page, "messages", () => ({ edit: edit("int changed;") }));
              book.work.store.update(book.work.page, "gone", () => ({ edit: edit("int removed;"), guess: "7 books" }));
            }
            """);
        await open.ReopenAsync();

        await open.RunCellAsync("messages");
        await Expect(open.Outputs("messages")).ToHaveTextAsync("Cell 2: record Done;");
        await open.EditCellAsync("messages", "int newer;");

        await Expect(open.Page.Locator(".versions .saved-code")).ToHaveTextAsync(["int changed;", "what the book had"]);
        await Expect(open.Page.Locator(".leftovers")).ToContainTextAsync("int removed;");
        await Expect(open.Page.Locator(".leftovers")).ToContainTextAsync("7 books");
        Assert.Empty(await Axe.ComplaintsAsync(open, "saved work"));
        Assert.Equal(390, await open.Page.EvaluateAsync<int>("document.documentElement.scrollWidth"));
        var notebook = string.Concat(await open.DownloadedSourcesAsync());
        Assert.All(["int newer;", "int changed;", "int removed;", "7 books"], text => Assert.Contains(text, notebook));

        await open.Button("Discard it").ClickAsync();
        await open.Button("Delete").ClickAsync();
        await Expect(open.Page.Locator(".saved-code")).ToHaveCountAsync(0);
        await Expect(open.Code("messages")).ToHaveTextAsync("int newer;");

        await open.UndoAsync("Discarded a version of cell 2");
        await open.UndoAsync("Deleted some other saved work");
        await Expect(open.Page.Locator(".saved-code")).ToContainTextAsync(["int changed;", "int removed;"]);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task AddedCells_AfterAReload_AreInPlaceOnThePageAndInTheDownload()
    {
        var open = await book.OpenAsync();
        foreach (var code in (string[])["second", "first"])
        {
            await open.Button("Add cell after Cell 2").ClickAsync();
            await Expect(open.Page.Locator("#cell-2 + .added .cm-content")).ToBeFocusedAsync();
            await open.Page.Keyboard.InsertTextAsync(code);
            await Expect(open.Page.Locator("#cell-2 + .added code")).ToHaveTextAsync(code);
        }

        await open.EditCellAsync("task-1-make", "built");
        await open.ReopenAsync();

        await Expect(open.Page.Locator(".added code")).ToHaveTextAsync(["first", "second", "built"]);
        var sources = await open.DownloadedSourcesAsync();
        var anchor = sources.FindIndex(source => source.Contains("record Done;"));
        Assert.Equal(["first", "second"], sources.GetRange(anchor + 1, 2));
        Assert.StartsWith("## Summary", sources[sources.IndexOf("built") + 1]);

        await open.Button("Delete Your cell 2").ClickAsync();
        await Expect(open.Page.Locator(".added code")).ToHaveTextAsync(["second", "built"]);
        await open.Button("Bring it back").ClickAsync();
        await Expect(open.Page.Locator(".added code")).ToHaveTextAsync(["first", "second", "built"]);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Work_InTwoTabs_IsAllKept()
    {
        var open = await book.OpenAsync();
        var other = await open.InAnotherTabAsync();
        await other.EditCellAsync("store-run", "solve 0.2");
        await other.RunCellAsync("store-run");
        await Expect(open.Code("store-run")).ToHaveTextAsync("solve 0.2");
        await Expect(open.Outputs("progress")).ToContainTextAsync("1 of 3");
        await other.Page.CloseAsync();

        await open.EditCellAsync("messages", "solve 0.1");
        await open.RunCellAsync("messages");

        await Expect(open.Page.Locator("#work .summary"))
            .ToHaveTextAsync("Saved in this browser: 2 edited cells. Solved across the book: 2 exercises.");
        Assert.Equal("> **Solved exercises.** 0.1, 0.2", (await open.DownloadedSourcesAsync())[^1]);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Reset_OfThePageAndOfProgress_RemovesOnlyThat()
    {
        var open = await book.OpenAsync();
        await open.EditCellAsync(Exercise, "solve 0.1");
        await open.RunCellAsync(Exercise);

        await open.ResetAsync("Reset this page");
        await Expect(open.Code(Exercise)).ToContainTextAsync("throw new NotSolvedException();");
        await Expect(open.Outputs(Exercise)).ToContainTextAsync("Solved earlier");

        await open.ResetAsync("Reset exercise progress");
        await Expect(open.Outputs(Exercise)).ToContainTextAsync("Not solved yet");

        await open.UndoAsync("Reset the page");
        await open.UndoAsync("Reset your progress");
        await Expect(open.Code(Exercise)).ToHaveTextAsync("solve 0.1");
        await Expect(open.Outputs(Exercise)).ToContainTextAsync("Solved earlier");
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task UndoChanges_TwiceAndAfterAReload_CanBeUndone()
    {
        var open = await book.OpenAsync();
        foreach (var code in (string[])["int first;", "int second;"])
        {
            await open.EditCellAsync("messages", code);
            await open.Button("Undo changes to Cell 2").DblClickAsync();
        }

        Assert.Empty(await Axe.ComplaintsAsync(open, "the offer to undo"));
        await open.ReopenAsync();
        await Expect(open.Code("messages")).ToContainTextAsync("record Done;");

        await open.UndoAsync("Removed your changes to cell 2");
        await open.UndoAsync("Removed your changes to cell 2");

        await Expect(open.Code("messages")).ToHaveTextAsync("int first;");
        await Expect(open.Page.Locator(".versions .saved-code")).ToHaveTextAsync(["int second;"]);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Prediction_MadeInAnotherTab_IsShownAndNotAskedAgain()
    {
        var open = await book.OpenAsync(new() { Predicts = true });
        var other = await open.InAnotherTabAsync();

        await other.Page.Locator("#cell-5 .picks").GetByText("2 books").ClickAsync();

        await Expect(open.Page.Locator("#cell-5 .guessed")).ToContainTextAsync("2 books");
        await Expect(open.Page.Locator("#cell-5 .guess")).ToHaveCountAsync(0);
        await other.Page.CloseAsync();
    }

    [Theory]
    [InlineData("#summary")]
    [InlineData("#share=1.damaged")]
    [Trait("Runs", "InFull")]
    public async Task Continue_OnADetour_StaysUntilTheReaderWorksThere(string fragment)
    {
        var open = await book.OpenAsync();
        var chapter = open.Page.Url;
        await open.GoAsync(new Uri(new Uri(chapter), "index.html").AbsoluteUri);
        await open.Page.EvaluateAsync("book.work.store.bookmark = { page: 'other.html', anchor: '', section: '' }");

        await open.GoAsync(chapter + fragment);
        await open.ReopenAsync();

        Assert.Equal("other.html", await open.Page.EvaluateAsync<string>("book.work.store.bookmark.page"));
        await open.EditCellAsync("messages", "int mine;");
        await open.UntilAsync("() => book.work.store.bookmark.page === book.work.page");
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Storage_Full_SaysSoAndTheExportRestoresTheWork()
    {
        var open = await book.OpenAsync();
        await open.FillStorageAsync();

        await open.EditCellAsync("messages", "int unsaved;");

        await Expect(open.Page.Locator(".storage-warning")).ToContainTextAsync("This browser's storage is full.");
        await Expect(open.Page.Locator("html")).Not.ToHaveCSSAsync("scroll-padding-bottom", "auto");
        var export = await open.DownloadAsync("Export all work");
        // Leave while storage is still full, or the page may save the edit as soon as it's cleared.
        await open.ReopenAsync();
        open = await book.OpenAsync();
        await Expect(open.Code("messages")).ToContainTextAsync("record Done;");
        await open.Page.Locator(".opener").ClickAsync();
        await open.Page.Locator("#work input[type=file]").SetInputFilesAsync(export);
        await Expect(open.Page.Locator(".import-status")).ToContainTextAsync("Imported work on 1 cell");
        await Expect(open.Code("messages")).ToHaveTextAsync("int unsaved;");
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Storage_Unavailable_SaysSoAndWorkCanStillBeExported()
    {
        var open = await (await book.OpenAsync()).InAnotherTabAsync();
        await open.Page.AddInitScriptAsync(
            "Object.defineProperty(window, 'localStorage', { get() { throw new Error('denied'); } })");
        await open.ReopenAsync();

        await Expect(open.Page.Locator(".storage-warning")).ToContainTextAsync("doesn't let the book save anything");
        await open.EditCellAsync("messages", "int unsaved;");

        var export = await open.DownloadAsync("Export all work");
        Assert.Contains("int unsaved;", await File.ReadAllTextAsync(export, TestContext.Current.CancellationToken));
        await open.Page.CloseAsync();
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task AddCell_AtAnOpenQuestion_WaitsForTheGuess()
    {
        var open = await book.OpenAsync(new() { Predicts = true });

        await open.Button("Add cell after Cell 5").ClickAsync();
        await Expect(open.Page.Locator("#cell-5 .state")).ToHaveTextAsync("Answer or skip the question first.");
        await open.Page.Locator("#cell-5 .picks").GetByText("2 books").ClickAsync();
        await open.Button("Add cell after Cell 5").ClickAsync();

        await Expect(open.Page.Locator(".added .cm-content")).ToBeFocusedAsync();
        await Expect(open.Page.GetByText("Ann still sees one book.")).ToBeVisibleAsync();
    }
}
