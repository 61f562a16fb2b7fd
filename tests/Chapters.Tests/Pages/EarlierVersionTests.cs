using System.Text.Json.Nodes;
using Chapters.Tests.Compatibility;
using Fundamentals.Notebooks.Documents;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Pages;

/// <summary>Saved code in a chapter that has been rewritten. FrontEnd/tests has the rules for the best fit.</summary>
[Collection(SmallBook.Collection)]
public sealed class EarlierVersionTests(SmallBook book)
{
    private const string Exercise = "ex1-stub";
    private const string AddedCell = "added-142xp963wx875";

    [Theory]
    [InlineData("4e19bcd", "25 December 2026", "WhatGotLost.Check(Lost)")]
    // The cells that this sample uses are the same up to ebbf8e6a, and the newest wins a tie.
    [InlineData("a566b0b", "29 December 2026", "DroppedMessages.Check(Find)")]
    public async Task Work_OfARelease_OpensAndDownloadsInThatRelease(string commit, string date, string answer)
    {
        var open = await book.OpenAsync(SmallBook.Rewritten, Release.ReadSample(commit, "storage"));
        await Expect(open.Page.Locator(".release a")).ToHaveTextAsync([$"Open the chapter of {date} with your code"]);

        var download = await open.Page.RunAndWaitForDownloadAsync(
            () => open.Button("Download it as a notebook").ClickAsync());
        await FollowAsync(open, ".release a");

        var notebook = NotebookDocument.Load(await download.PathAsync());
        Assert.Equal($"00-start-here-2026-12-{date[..2]}.ipynb", download.SuggestedFilename);
        Assert.Contains(answer, notebook.Cells.Single(cell => cell.Id == Exercise).Source);
        Assert.Contains(notebook.Cells, cell => cell.Id == "messages");
        await Expect(open.Page.Locator(".release")).ToContainTextAsync($"as it was on {date}");
        await Expect(open.Code(Exercise)).ToContainTextAsync(answer);
        await open.RunCellAsync(Exercise);
        Assert.Empty(open.Problems);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Changes_InTheEarlierVersion_AreKeptAndLeaveTheOriginalsAlone()
    {
        var open = await book.OpenAsync(SmallBook.Rewritten, Release.ReadSample("a566b0b", "storage"));
        var before = await CurrentWorkAsync(open);
        await FollowAsync(open, ".release a");
        await Expect(open.Code(AddedCell)).ToContainTextAsync("bool IsDrop");
        await Expect(open.Code("task-1-make")).ToContainTextAsync("by me");

        await open.EditCellAsync(AddedCell, "// Changed.");
        await open.Cell(Exercise).Locator(".undo").ClickAsync();
        await open.ReopenAsync();

        await Expect(open.Code(Exercise)).ToContainTextAsync("NotSolvedException");
        Assert.Equal(before, await CurrentWorkAsync(open));
        Assert.Equal(SmallBook.Rewritten, await open.Page.EvaluateAsync<string>("book.work.store.bookmark.page"));
        Assert.Empty(await Axe.ComplaintsAsync(open, "earlier version"));

        // Arriving again copies nothing over the changes, and they stay within reach without the originals.
        await FollowAsync(open, ".release a");
        await FollowAsync(open, ".release a");
        await FollowAsync(open, ".release a");
        await open.ResetAsync("Reset this page");
        await FollowAsync(open, ".release a");
        await Expect(open.Code(AddedCell)).ToHaveTextAsync("// Changed.");
    }

    [Fact]
    public async Task SavedCode_ThatCompilesOnlyInARelease_IsOfferedThere()
    {
        var open = await book.OpenAsync(SmallBook.Rewritten);
        await open.EditCellAsync(Exercise, "use(Done)");
        await open.EditCellAsync("store-run", "use(Typo)");
        await open.ReopenAsync();

        await open.Cell("store-run").Locator(".run").ClickAsync();
        await open.Cell(Exercise).Locator(".run").ClickAsync();

        // That is the last release that declares Done above this exercise.
        await Expect(open.Cell(Exercise).Locator(".way-out")).ToContainTextAsync(Releases.DateOf("88bc5118"));
        Assert.Equal(1, await open.CountAsync(".way-out, .release:not([hidden])"));
        await FollowAsync(open, ".way-out a");
        await Expect(open.Code(Exercise)).ToHaveTextAsync("use(Done)");
    }

    [Fact]
    public async Task BookCell_BrokenByAnOutdatedHelper_RunsAgainOnceThatIsSetAside()
    {
        var storage = new JsonObject { [$"edits /{SmallBook.Rewritten}"] = """{ "helper": "var former = 1;" }""" };
        var open = await book.OpenAsync(SmallBook.Rewritten, storage);
        await open.RunCellAsync("store-run");
        await open.Button("Use this version").ClickAsync();

        await open.Cell("store-run").Locator(".run").ClickAsync();
        await Expect(open.Cell("store-run").Locator(".way-out")).ToContainTextAsync("your code in Cell 1.");
        Assert.Empty(await Axe.ComplaintsAsync(open, "way out"));
        await open.Button("Set my code aside").ClickAsync();

        await open.RunCellAsync("store-run");
        await Expect(open.Cell("helper").Locator(".saved-code")).ToHaveTextAsync("var former = 1;");
    }

    [Fact]
    public async Task Releases_ForAReaderWithoutCode_AreNeitherLoadedNorListed()
    {
        await book.OpenAsync(SmallBook.Rewritten);

        Assert.DoesNotContain(book.Host.Requests, path => path.Contains("releases", StringComparison.Ordinal));
        Assert.All(
            ["index.html", "assets/search-index.js", SmallBook.LongPage],
            file => Assert.DoesNotContain("releases/", File.ReadAllText(Path.Combine(book.Folder, file))));
    }

    private static async Task FollowAsync(OpenPage open, string link)
    {
        var from = open.Page.Url;
        await open.Page.Locator(link).ClickAsync();
        await Expect(open.Page).Not.ToHaveURLAsync(from);
        await open.ReadyAsync();
    }

    private static Task<string> CurrentWorkAsync(OpenPage open) => open.Page.EvaluateAsync<string>(
        "page => JSON.stringify([...book.work.store.cells(page)])", SmallBook.Rewritten);
}
