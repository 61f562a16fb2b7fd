using System.Text.Json.Nodes;
using Chapters.Tests.Pages;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.SavedWork;

/// <summary>A reader's work from a release (see capture-browser.mjs), opened in the current book.</summary>
/// <remarks>A chapter may have changed or dropped any of the work's cells except the exercise.</remarks>
[Collection(WrittenBook.Collection)]
public sealed class ReleasedWorkTests(LiveBook book, FrozenLiveBook frozen)
{
    [Theory]
    [MemberData(nameof(Releases.SomeWithSamples), MemberType = typeof(Releases))]
    public async Task Storage_OfTheRelease_ShowsTheWorkAndTheSettings(string commit)
    {
        var open = await book.OpenAsync();
        await open.ReplaceStorageAsync(Release.ReadSample(commit, "storage"));

        await open.GoAsync(new Uri(new Uri(open.Page.Url), "index.html").AbsoluteUri);

        await Expect(open.Page.Locator("html[data-theme=dark][data-predict=off]")).ToBeAttachedAsync();
        var anchor = Release.ReadSample(commit, "export")["bookmark"]!["anchor"];
        var resume = open.Page.Locator(".continue:not(.review-due)");
        await Expect(resume).ToHaveJSPropertyAsync("hash", $"#{anchor}");
        await open.Page.EvaluateAsync("book.setAsking(true)");
        await open.GoAsync(await resume.EvaluateAsync<string>("link => link.href"));
        await ExpectWorkAsync(open, commit);
    }

    // See answerQuestions and review in capture-browser.mjs.
    [Theory]
    [MemberData(nameof(Releases.WithReviewAndShop), MemberType = typeof(Releases))]
    [Trait("Runs", "InFull")]
    public async Task Storage_WithAnswersReviewsAndMissions_IsShownAndExportedWhole(string commit)
    {
        var released = Release.ReadSample(commit, "export");
        var open = await book.OpenAsync();
        await open.ReplaceStorageAsync(Release.ReadSample(commit, "storage"));

        await open.ReopenAsync();

        await Expect(open.Page.Locator(".question .wrong > .option[aria-pressed=true]").First).ToBeVisibleAsync();
        var file = await open.DownloadAsync("Export all work");
        var exported = JsonNode.Parse(await File.ReadAllTextAsync(file, TestContext.Current.CancellationToken))!;
        Assert.All(["answers", "reviews", "missions"], part =>
            Assert.Equal(ItemsOf(released[part]), ItemsOf(exported[part])));
        await open.GoAsync(new Uri(new Uri(open.Page.Url), "review.html").AbsoluteUri);
        await Expect(open.Page.Locator(".review-chapters li:has(:checked)")).ToContainTextAsync(["00 ·"]);
        await Expect(open.Page.Locator(".review-chapters li", new() { HasText = "Paused" })).ToContainTextAsync("04 ·");
        Assert.Empty(open.Problems);

        // The order is that of local storage, which a browser doesn't guarantee.
        static IEnumerable<string> ItemsOf(JsonNode? list) =>
            list!.AsArray().Select(item => item!.ToJsonString()).Order(StringComparer.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Releases.WithRounds), MemberType = typeof(Releases))]
    public async Task Storage_WithARoundThatWasWonAndFixed_ShowsBothTicks(string commit)
    {
        var open = await book.OpenAsync();
        await open.ReplaceStorageAsync(Release.ReadSample(commit, "storage"));

        await open.ReopenAsync();

        var ticks = open.Cell("restart-attack").Locator(".earlier");
        await Expect(ticks).ToContainTextAsync("won and fixed");
        await Expect(ticks).ToBeVisibleAsync();
        Assert.Empty(open.Problems);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Storage_InTheChapterThatItCameFrom_IsAllInPlace()
    {
        var open = await frozen.OpenAsync();
        await open.ReplaceStorageAsync(Release.ReadSample(FrozenCourse.Commit, "storage"));
        await open.Page.EvaluateAsync("localStorage.predict = 'on'");

        await open.ReopenAsync();

        await ExpectWorkAsync(open, FrozenCourse.Commit);
        await Expect(open.Page.Locator(".leftovers")).ToBeHiddenAsync();
    }

    [Theory]
    [MemberData(nameof(Releases.WithSamples), MemberType = typeof(Releases))]
    [Trait("Runs", "InFull")]
    public async Task Export_OfTheRelease_IsImportedWhole(string commit)
    {
        var open = await book.OpenAsync(new() { Predicts = true });
        await open.Page.Locator(".opener").ClickAsync();

        await open.Page.Locator("#work input[type=file]").SetInputFilesAsync(Release.PathOf($"{commit}.export.json"));

        await Expect(open.Page.Locator(".import-status")).ToContainTextAsync("Imported work");
        await open.ReopenAsync();
        await ExpectWorkAsync(open, commit);
    }

    [Theory]
    [MemberData(nameof(Releases.WithSamples), MemberType = typeof(Releases))]
    [Trait("Runs", "InFull")]
    public async Task CellLink_OfTheRelease_ShowsAllItsCodeAndPutsTheAnswerInPlace(string commit)
    {
        var open = await book.OpenAsync();

        var code = await TryCellLinkAsync(open, commit);

        await Expect(open.Code("ex1-stub")).ToHaveTextAsync(code[^1]);
        Assert.Empty(open.Problems);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task CellLink_InTheChapterThatItCameFrom_PutsAllItsCodeInPlace()
    {
        var open = await frozen.OpenAsync();

        var code = await TryCellLinkAsync(open, FrozenCourse.Commit);

        await Expect(open.Page.Locator(".from-link .code > pre code")).ToHaveTextAsync(code);
        Assert.Empty(open.Problems);
    }

    private static async Task<string[]> TryCellLinkAsync(OpenPage open, string commit)
    {
        var shared = Release.ReadSample(commit, "links")["cell"]!;
        string[] code = [.. shared["code"]!.AsArray().GetValues<string>()];
        var link = new Uri(new Uri(open.Page.Url), (string)shared["link"]!);
        await open.Page.GotoAsync("about:blank");

        await open.GoAsync(link.AbsoluteUri);
        await Expect(open.Page.Locator(".shared .saved-code")).ToHaveTextAsync(code);
        await open.Button("Try it").ClickAsync();
        return code;
    }

    private static async Task ExpectWorkAsync(OpenPage open, string commit)
    {
        var cells = Release.ReadSample(commit, "export")["cells"]!.AsArray()
            .Where(cell => (string?)cell!["page"] == "00-start-here.html").ToList();
        Assert.NotEmpty(cells);
        foreach (var cell in cells)
        {
            var work = cell!["work"]!;
            var texts = (work["alternatives"]?.AsArray() ?? []).Select(version => version!["code"])
                .Append(work["edit"]?["code"]).Append(work["guess"]);
            foreach (var text in texts.Select(text => (string?)text).Where(text => !string.IsNullOrEmpty(text)))
                await Expect(open.SavedText(PlaceOf(cell, text!), WithoutQuestion(text!))).ToBeAttachedAsync();
        }

        await Expect(open.Outputs("ex1-stub")).ToContainTextAsync("✔ Solved");
        await open.Page.Locator(".opener").ClickAsync();
        await Expect(open.Page.Locator("#work .summary")).ToContainTextAsync("Solved across the book: 2 exercises.");
        Assert.Empty(open.Problems);

        // This question has moved to another cell, and its guess follows it.
        static string PlaceOf(JsonNode cell, string text) =>
            text.Contains("after the partition has healed?") ? "heal-run" : (string)cell["cell"]!;

        // A guess may be saved after its question, which the page shows separately.
        static string WithoutQuestion(string text) => text.Contains('\n') ? text : text.Split("? ")[^1];
    }
}
