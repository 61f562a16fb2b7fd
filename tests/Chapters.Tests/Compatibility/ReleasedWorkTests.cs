using Chapters.Tests.Pages;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Compatibility;

/// <summary>A reader's work from a release (see capture-browser.mjs), opened in the current book.</summary>
[Collection(WrittenBook.Collection)]
public sealed class ReleasedWorkTests(LiveBook book)
{
    [Theory]
    [MemberData(nameof(Releases.WithSamples), MemberType = typeof(Releases))]
    public async Task Storage_OfTheRelease_ShowsTheWorkAndTheSettings(string commit)
    {
        var open = await book.OpenAsync();
        await open.ReplaceStorageAsync(Release.ReadSample(commit, "storage"));

        await open.GoAsync(new Uri(new Uri(open.Page.Url), "index.html").AbsoluteUri);

        await Expect(open.Page.Locator("html[data-theme=dark][data-predict=off]")).ToBeAttachedAsync();
        await Expect(open.Page.Locator(".continue")).ToHaveJSPropertyAsync("hash", "#summary");
        await open.Page.EvaluateAsync("book.setAsking(true)");
        await open.GoAsync(await open.Page.Locator(".continue").EvaluateAsync<string>("link => link.href"));
        await ExpectWorkAsync(open, commit);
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
    public async Task CellLink_OfTheRelease_PutsItsCodeInPlace(string commit)
    {
        var shared = Release.ReadSample(commit, "links")["cell"]!;
        var open = await book.OpenAsync();
        var link = new Uri(new Uri(open.Page.Url), (string)shared["link"]!);
        await open.Page.GotoAsync("about:blank");

        await open.GoAsync(link.AbsoluteUri);
        await open.Button("Try it").ClickAsync();

        await Expect(open.Page.Locator(".from-link .code > pre code"))
            .ToHaveTextAsync(shared["code"]!.AsArray().GetValues<string>());
        Assert.Empty(open.Problems);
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
            foreach (var text in texts.Select(text => (string?)text).OfType<string>())
                await Expect(open.Cell((string)cell["cell"]!)).ToContainTextAsync(WithoutQuestion(text));
        }

        await Expect(open.Outputs("ex1-stub")).ToContainTextAsync("✔ Solved");
        await open.Page.Locator(".opener").ClickAsync();
        await Expect(open.Page.Locator("#work .summary")).ToContainTextAsync("Solved across the book: 2 exercises.");
        Assert.Empty(open.Problems);

        // A guess may be saved after its question, which the page shows separately.
        static string WithoutQuestion(string text) => text.Contains('\n') ? text : text.Split("? ")[^1];
    }
}
