using System.Text.RegularExpressions;
using Chapters.Tests.Controls;
using Chapters.Tests.Pages;
using Chapters.Tests.Pages.Presenter;
using Fundamentals.Notebooks.Documents;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Live;

/// <summary>Presents the chapters of the workshop's plans at 1280 x 720, with the engine that hosts have.</summary>
[Collection(LiveEngine.ChapterCollection)]
[Trait("Runs", "InFull")]
public sealed partial class LiveWorkshopTests(LiveEngine engine)
{
    private const int LegiblePx = 18;

    /// <summary>Chapter 16's tall transaction timelines have a row for each statement. See workshop.md.</summary>
    private const int TransactionsPx = 14;

    /// <summary>Only a crowded attack's lesson may wait below the edge.</summary>
    private const string IsCutOff = """
        (panel) => {
          const article = panel.closest("article");
          const edge = article.getBoundingClientRect().bottom + 1;
          return panel.matches(".crowded")
            ? [...panel.children].some((output) => output.getBoundingClientRect().bottom > edge)
            : article.scrollHeight > article.clientHeight + 1;
        }
        """;

    /// <summary>A slide is fitted just before it is painted.</summary>
    private const string NextPaint = "new Promise((go) => requestAnimationFrame(() => requestAnimationFrame(go)))";

    /// <summary>In pixels of the screen, for the pictures of a panel.</summary>
    private const string SmallestLabel = """
        (panel) => {
          const inDiagram = (image) => {
            const svg = new DOMParser().parseFromString(atob(image.src.split("base64,")[1]), "text/html");
            const scale = image.getBoundingClientRect().width / svg.querySelector("svg").getAttribute("width");
            return [...svg.querySelectorAll("text")].map((text) => scale * text.getAttribute("font-size"));
          };
          const inChart = (plot) => {
            const scale = plot.getBoundingClientRect().width / plot.offsetWidth;
            return [...plot.querySelectorAll("text")].filter((text) => text.textContent)
              .map((text) => scale * parseFloat(getComputedStyle(text).fontSize));
          };
          const sizes = [
            ...[...panel.querySelectorAll("diagram-view > img")].flatMap(inDiagram),
            ...[...panel.querySelectorAll(".frame > .plot")].flatMap(inChart),
          ];
          return sizes.length > 0 ? Math.min(...sizes) : 0;
        }
        """;

    /// <summary>Gets the tour, and today's share of the chapters that the plans link to.</summary>
    public static TheoryData<string> PlannedChapters =>
    [
        .. ChapterLink().Matches(File.ReadAllText(Path.Combine(Book.Root, "docs", "workshop.md")))
            .Select(link => link.Value).Distinct().Where(Rotation.Includes).Order(),
        Book.Tour,
    ];

    [Theory]
    [MemberData(nameof(PlannedChapters))]
    public async Task LivePictures_BeforeAndAfterAWin_AreLegibleAndFitTheirSlides(string chapter)
    {
        var open = await PresentAsync(chapter);
        var cells = NotebookDocument.Load(Book.PathOf(chapter)).Cells;
        var panel = open.Page.Locator("control-panel:visible");
        var played = new HashSet<string>();
        var problems = new List<string>();

        while (await open.NextAsync())
        {
            if (await panel.CountAsync() == 0)
                continue;
            var key = await panel.EvaluateAsync<string>("(panel) => panel.closest('.cell').dataset.key");
            var leastPx = key is "stock-attack" or "write-skew-run" ? TransactionsPx : LegiblePx;
            await CheckAsync(key, leastPx);
            if (played.Add(key) && await PlayedRound.TryToWinAsync(panel, cells.Single(cell => cell.Id == key)))
                await CheckAsync($"{key}, won,", leastPx);
        }

        Assert.True(problems.Count == 0, string.Join('\n', problems));
        Assert.Empty(open.Problems);

        async Task CheckAsync(string name, int leastPx)
        {
            await Expect(panel).Not.ToHaveAttributeAsync("aria-busy", "true");
            await open.Page.EvaluateAsync(NextPaint);
            var sizePx = await panel.EvaluateAsync<double>(SmallestLabel);
            if (sizePx < leastPx)
                problems.Add($"{name} has labels of {sizePx:0.0} px on step {await open.PlaceAsync()}");
            if (await panel.EvaluateAsync<bool>(IsCutOff))
                problems.Add($"{name} is cut off on step {await open.PlaceAsync()}");
        }
    }

    [Fact]
    public async Task PullRequest_VotedOnBrokenAndFixed_KeepsTheRoomsAttackThroughout()
    {
        var open = await PresentAsync(Book.Tour);
        var page = open.Page;
        var code = page.Locator("[data-key=search] > .code");
        var panel = page.Locator("[data-key=search-attack] control-panel");
        await page.Keyboard.PressAsync("s");
        await page.Locator("dialog").GetByRole(AriaRole.Button, new() { Name = "pull request" }).ClickAsync();

        await open.NextUntilAsync(page.Locator("[data-key=search-attack] .poll"));
        await Expect(code).ToBeInViewportAsync(new() { Ratio = 0.99f });
        await open.NextUntilAsync(panel);
        // The remote has to work with a menu open, too.
        await panel.GetByRole(AriaRole.Button, new() { Name = "Add a fault" }).ClickAsync();
        await open.NextAsync();
        // The answer is "reject", which a healthy run would contradict.
        await Expect(page.Locator(".right:visible")).ToBeVisibleAsync();
        await Expect(panel).ToBeHiddenAsync();
        await page.Keyboard.PressAsync("PageUp");
        await PlayedRound.ShowMe(panel).ClickAsync();
        await panel.Locator("[data-tone=win]").WaitForAsync();
        await open.NextAsync();
        await Expect(panel.GetByAltText("A canceled order holds the book").First).ToBeVisibleAsync();

        await open.NextUntilAsync(page.Locator(".timer"));
        await open.NextUntilAsync(code);
        var design = NotebookDocument.Load(Book.PathOf(Book.Tour)).Cells.Single(cell => cell.Id == "search").Source;
        await open.EditCellAsync("search", $"{design}\nvar isReviewed = true;");
        await page.Keyboard.PressAsync("Control+Enter");
        await Expect(panel.Locator("[data-tone=harm]")).ToBeVisibleAsync();
        await Expect(panel.Locator(".chip")).ToHaveCountAsync(1);
        await page.Keyboard.PressAsync("PageUp");
        await Expect(code).ToBeVisibleAsync();
        Assert.Empty(open.Problems);
    }

    [Fact]
    public async Task Vote_WhenItsCodeIsFixed_TurnsToTheNewResultButAnswersWithTheBooks()
    {
        var open = await PresentAsync(Book.Tour);
        var page = open.Page;
        await open.NextUntilAsync(page.Locator("[data-key=forum-run] .poll"));

        await open.EditCellAsync("can-show", "bool CanShow(long seen, long shown) => shown >= seen;");
        await page.Keyboard.PressAsync("Control+Enter");

        await Expect(page.GetByAltText("The reply waits for its question")).ToBeVisibleAsync();
        await open.NextUntilAsync(page.Locator(".right:visible"));
        await Expect(page.GetByAltText("Cleo sees the reply, but not the question")).ToBeVisibleAsync();
        await Expect(page.GetByAltText("The reply waits for its question")).ToBeHiddenAsync();
        Assert.Empty(open.Problems);
    }

    private async Task<OpenPage> PresentAsync(string chapter)
    {
        var open = await engine.OpenBookAsync(Path.ChangeExtension(chapter, null));
        await open.GoAsync($"{open.Page.Url}?present=1");
        await open.AtAsync("1.0");
        return open;
    }

    [GeneratedRegex(@"\d\d-[\w-]+\.ipynb", RegexOptions.NonBacktracking)]
    private static partial Regex ChapterLink();
}
