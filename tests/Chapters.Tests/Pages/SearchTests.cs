using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace Chapters.Tests.Pages;

/// <summary>The search dialog, on pages opened from disk.</summary>
[Collection(WrittenBook.Collection)]
public sealed class SearchTests(WrittenBook book, FrozenBook frozen)
{
    private const string Lab = "labs/6-delivered-twice.html";

    [Fact]
    public async Task Search_ByKeyboard_FindsEveryKindOfPageAndOpensTheSelectedResult()
    {
        var open = await book.OpenAsync(Lab);
        var (keyboard, input) = (open.Page.Keyboard, open.Page.GetByRole(AriaRole.Combobox));
        var selected = open.Page.Locator("#search-results [aria-selected=true]");
        Assert.False(await open.Page.EvaluateAsync<bool>(
            "'bookSearchIndex' in window || 'createBookSearch' in window"));

        await keyboard.PressAsync("/");
        foreach (var (query, url) in new[]
        {
            ("Simulation.RunFor", "api/Fundamentals.Simulator.html#Simulation.RunFor"),
            ("Failover and data loss in Redis",
                "labs/3-acknowledged-and-lost.html#lab-3-failover-and-data-loss-in-redis"),
            ("Everyday C# inside a simulation", "source/docs/determinism.md.html#everyday-c-inside-a-simulation"),
            ("fencing token", "source/docs/glossary.md.html#term-fencing-token"),
        })
        {
            await input.FillAsync(query);
            await Assertions.Expect(selected)
                .ToHaveAttributeAsync("href", new Uri(new Uri(book.Address("index.html")), url).AbsoluteUri);
        }

        await Assertions.Expect(selected.Locator(".result-title mark")).ToHaveTextAsync(["fencing", "token"]);
        Assert.Empty(await Axe.ComplaintsAsync(open, "search"));
        await keyboard.PressAsync("ArrowDown");
        await Assertions.Expect(input).ToHaveAttributeAsync("aria-activedescendant", "search-result-1");
        await keyboard.PressAsync("ArrowUp");
        await keyboard.PressAsync("Enter");
        await Assertions.Expect(open.Page.Locator(":target strong")).ToHaveTextAsync("fencing token");
        await open.ReadyAsync();
        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task Search_ForAProblemInASentence_HasItsSectionAmongTheFirstThree()
    {
        var open = await book.OpenAsync("index.html");
        await open.Page.Keyboard.PressAsync("/");

        foreach (var (sentence, topic) in new[]
        {
            ("two users overwrite each other's changes", "lost updates"),
            ("cron job runs on two servers at the same time", "distributed locks"),
            ("the nightly job ran on two servers at once", "locks"),
            ("two people bought the last item and stock went negative", "lost updates"),
            ("a bad message blocks the queue", "poison"),
            ("one shard is much busier than the others", "hot keys"),
            ("customer got the same email twice", "idempotency"),
            ("two transactions wait for each other forever", "deadlocks"),
        })
        {
            await open.Page.GetByRole(AriaRole.Combobox).FillAsync(sentence);
            var titles = open.Page.Locator("#search-results > :nth-child(-n + 3) .result-title");
            var pattern = new Regex(topic, RegexOptions.IgnoreCase, TimeSpan.FromSeconds(1));
            await Assertions.Expect(titles.Filter(new() { HasTextRegex = pattern }).First).ToBeVisibleAsync();
        }
    }

    [Fact]
    public async Task Search_ForAHeading_SelectsItsSectionOfTheChapter()
    {
        var open = await frozen.OpenAsync("index.html");

        await open.Page.Keyboard.PressAsync("/");
        await open.Page.GetByRole(AriaRole.Combobox).FillAsync("Log replication and split brain");

        await Assertions.Expect(open.Page.Locator("#search-results [aria-selected=true]"))
            .ToHaveAttributeAsync("href", $"{frozen.Address("07-consensus.html")}#2-log-replication-and-split-brain");
    }

    [Fact]
    public async Task Search_ForFoldedText_UnfoldsItAndEscapeReturnsToTheButton()
    {
        var open = await book.OpenAsync(Lab, new() { Predicts = true });
        var id = await open.Page.Locator(".folded .prose > p").First.GetAttributeAsync("id");
        var paragraph = open.Page.Locator($"[id='{id}']");
        var words = (await paragraph.TextContentAsync())!.Split(' ').Take(12);
        await Assertions.Expect(paragraph).ToBeHiddenAsync();

        await open.Page.Locator(".bar .search").PressAsync("Enter");
        await open.Page.Keyboard.PressAsync("Escape");
        await Assertions.Expect(open.Page.Locator(".bar .search")).ToBeFocusedAsync();
        await open.Page.Keyboard.PressAsync("Control+k");
        await open.Page.GetByRole(AriaRole.Combobox).FillAsync(string.Join(' ', words));
        await open.Page.Locator($"#search-results a[href$='{Lab}#{id}']").ClickAsync();

        await Assertions.Expect(paragraph).ToBeInViewportAsync();
        await Assertions.Expect(open.Page.Locator(".search-dialog")).ToBeHiddenAsync();
        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task Link_ToAParagraphAboveAPrediction_ShowsItsAnswer()
    {
        var open = await book.OpenAsync(Lab, new() { Predicts = true });
        var cell = open.Page.Locator(".cell:has(> .outputs.folded)").Last;
        var cellId = await cell.GetAttributeAsync("id");
        var paragraphId = await cell.Locator("xpath=preceding::p[@id][1]").GetAttributeAsync("id");

        await open.Page.GotoAsync("about:blank");
        await open.GoAsync($"{book.Address(Lab)}#{paragraphId}");

        await Assertions.Expect(open.Page.Locator($"#{cellId} > .outputs")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Link_ToAFoldedOutput_UnfoldsIt()
    {
        var open = await book.OpenAsync(Lab, new() { Predicts = true });
        var cell = await open.Page.Locator(".cell:has(> .outputs.folded)").Last.GetAttributeAsync("id");

        await open.Page.GotoAsync("about:blank");
        await open.GoAsync($"{book.Address(Lab)}#{cell}.output");

        await Assertions.Expect(open.Page.Locator($"#{cell} > .outputs")).ToBeInViewportAsync();
    }
}
