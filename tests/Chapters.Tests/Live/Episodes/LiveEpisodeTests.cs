using Chapters.Tests.Pages;
using Fundamentals.Book.Episodes;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Live.Episodes;

[Collection(LiveEngine.Collection)]
[Trait("Runs", "InFull")]
public sealed class LiveEpisodeTests(LiveEngine engine) : IAsyncLifetime
{
    private const string Chapter = "04-consistency-models.ipynb";
    private const int LaptopHeight = 800;

    private readonly List<string> _errors = [];
    private readonly List<string> _requests = [];
    private IPage _page = null!;
    private Uri _book = null!;

    public static TheoryData<string> Notebooks => EpisodeShapeTests.Notebooks;

    private bool HasStartedEngine => _requests.Exists(address => address.Contains("live/worker.js"));

    [Theory]
    [MemberData(nameof(Notebooks))]
    public async Task Episode_ByMouse_IsWonOnScreensThatDontScroll(string notebook)
    {
        await OpenAsync(notebook, "?play");
        List<string> tooTall = [];

        await WinAsync(notebook, new Pointer(_page, isFinger: false), async screen =>
        {
            if (await _page.EvaluateAsync<int>("document.documentElement.scrollHeight") > LaptopHeight)
                tooTall.Add(screen.Id);
        });

        Assert.Empty(tooTall);
    }

    [Theory]
    [MemberData(nameof(Notebooks))]
    public async Task Episode_ByKeyboard_IsWonWithoutAComplaintFromAxe(string notebook)
    {
        await OpenAsync(notebook, "?play");
        List<string> complaints = [];

        await WinAsync(notebook, new Keys(_page), async screen =>
            complaints.AddRange(await Axe.ComplaintsAsync(_page, screen.Id)));

        Assert.Empty(complaints);
    }

    [Fact]
    public async Task Episode_ByTouch_IsWonOnAPhone()
    {
        await OpenAsync(Chapter, "?play", isPhone: true);

        await WinAsync(Chapter, new Pointer(_page, isFinger: true), async _ =>
            Assert.Equal(390, await _page.EvaluateAsync<int>("document.documentElement.scrollWidth")));
    }

    [Fact]
    [Trait("Runs", "InCi")]
    public async Task Win_NeedsNoEngine_SurvivesAReloadAndBack_AndAddsUp()
    {
        await OpenAsync(Chapter, "?play");
        var player = new EpisodePlayer(_page, Chapter, new Pointer(_page, isFinger: false));
        await player.PlayAsync(player.Screens[0]);
        await player.GoOn.ClickAsync();
        await Button("Show me").ClickAsync();
        await _page.Locator(".screen control-panel.won").WaitForAsync();

        await _page.ReloadAsync();
        await Expect(_page.Locator(".screen h1")).ToHaveTextAsync(player.Screens[1].Words.Title);
        await Expect(player.GoOn).ToBeHiddenAsync();
        await _page.GoBackAsync();
        await Expect(_page.Locator(".screen .after .lesson")).ToContainTextAsync("read-your-writes");
        await _page.GetByRole(AriaRole.Link, new() { Name = "Read the chapter" }).ClickAsync();
        await Expect(_page.Locator(".chapter-list [aria-current] .rounds")).ToHaveTextAsync("Rounds: 1 won");
        await Expect(_page.Locator("[data-explains=reload-attack]").First).ToBeVisibleAsync();
        Assert.False(HasStartedEngine);
        await _page.GotoAsync($"{_book}index.html");
        await _page.Locator(".play-on").ClickAsync();
        await Expect(_page.Locator(".screen h1")).ToHaveTextAsync(player.Screens[1].Words.Title);
        Assert.Empty(_errors);
    }

    [Fact]
    public async Task SavedFix_MakesItsRoundUnbeatable_UntilTheOriginalIsRestored()
    {
        await OpenAsync(Chapter, "?play=fix-reload-attack");
        var player = new EpisodePlayer(_page, Chapter, new Pointer(_page, isFinger: false));
        await Button("Show the answer").ClickAsync();
        await Expect(player.GoOn).ToBeVisibleAsync();
        await Expect(_page.Locator(".episode-steps .done")).ToHaveCountAsync(0);

        await _page.GotoAsync($"{_book}{Path.ChangeExtension(Chapter, "html")}?play");
        await Expect(_page.Locator(".screen .edited")).ToBeVisibleAsync();
        await Button("Restore the original").ClickAsync();
        await player.PlayAsync(player.Screens[0]);

        await Expect(_page.Locator(".episode-steps .done")).ToHaveCountAsync(1);
        Assert.Empty(_errors);
    }

    [Fact]
    public async Task EditedPicture_SaysSo_UntilTheOriginalIsRestored()
    {
        await OpenAsync("10-partitioning.ipynb", "");
        var cell = _page.Locator(".cell[data-key=trade-off]");
        await cell.Locator(".edit").ClickAsync();
        await cell.Locator(".cm-content").FillAsync("1 + 1");

        await _page.GotoAsync($"{_book}10-partitioning.html?play=picture-trade-off");
        await Expect(_page.Locator(".screen .edited")).ToBeVisibleAsync();
        await Button("Restore the original").ClickAsync();

        await Expect(_page.Locator(".screen :is(.edited, .stale)")).ToHaveCountAsync(0);
        Assert.Empty(_errors);
    }

    [Fact]
    public async Task UnrecordedMove_IsAnsweredByTheEngine_AndIsNoEdit()
    {
        await OpenAsync(Chapter, "?play=round-sticky-attack");
        var hand = new Keys(_page);
        await Button("Show me").ClickAsync();
        await Expect(_page.Locator(".screen .chip")).ToHaveCountAsync(2);

        await hand.PressAsync(Button("Add a fault…"));
        while (await _page.Locator(".screen .menu").IsVisibleAsync())
            await _page.Keyboard.PressAsync("Enter");
        await Expect(_page.Locator(".screen control-panel:not([aria-busy])")).ToBeVisibleAsync();
        await Button("Reset the controls").ClickAsync();

        await Expect(_page.Locator(".screen .attack .feedback")).ToContainTextAsync("Click a circle");
        Assert.True(HasStartedEngine);
    }

    [Fact]
    public async Task Presenter_RevealsAndTurnsWithAClicker_AndSavesNothing()
    {
        await OpenAsync(Chapter, "?play&present");
        var player = new EpisodePlayer(_page, Chapter, new Pointer(_page, isFinger: false));
        await _page.SetViewportSizeAsync(1920, 1080);
        await player.PlayAsync(player.Screens[0]);

        await _page.Keyboard.PressAsync("PageDown");
        await _page.Keyboard.PressAsync("PageDown");

        await Expect(_page.Locator(".screen control-panel.won .chip")).ToHaveCountAsync(2);
        await Expect(player.GoOn).ToBeInViewportAsync(new() { Ratio = 1 });
        Assert.Equal(0, await _page.EvaluateAsync<int>("localStorage.length"));
    }

    [Fact]
    public async Task NextRound_InTheChapter_LeadsToTheNextGamesStory()
    {
        await OpenAsync(Chapter, "");
        var first = _page.Locator(".cell[data-key=reload-attack]");
        var next = first.GetByRole(AriaRole.Button, new() { Name = "Next round" });
        await Expect(next).ToBeHiddenAsync();

        await first.GetByRole(AriaRole.Button, new() { Name = "Show me", Exact = true }).ClickAsync();
        await next.ClickAsync();

        await Expect(_page.GetByRole(AriaRole.Heading, new() { Name = "Round 2" })).ToBeInViewportAsync();
    }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => _page?.Context.DisposeAsync() ?? ValueTask.CompletedTask;

    private ILocator Button(string name) =>
        _page.Locator(".screen").GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    private async Task WinAsync(string notebook, Hand hand, Func<Screen, Task> inspect)
    {
        var player = new EpisodePlayer(_page, notebook, hand);
        foreach (var screen in player.Screens)
        {
            var hadEngine = HasStartedEngine;
            await player.PlayAsync(screen);
            Assert.True(screen.Kind == ScreenKind.Fix || HasStartedEngine == hadEngine, screen.Id);
            await inspect(screen);
            await hand.PressAsync(player.GoOn);
        }

        var rounds = player.Screens.Count(screen => screen.Kind == ScreenKind.Round);
        await Expect(_page.Locator(".screen h1")).ToContainTextAsync($"{rounds} of {rounds} rounds, and fixed");
        Assert.Empty(_errors);
    }

    private async Task OpenAsync(string notebook, string query, bool isPhone = false)
    {
        (var context, _book) = await engine.NewVisitorAsync(new()
        {
            ViewportSize = new() { Width = isPhone ? 390 : 1280, Height = LaptopHeight },
            HasTouch = isPhone,
            IsMobile = isPhone,
            ReducedMotion = ReducedMotion.Reduce,
            ServiceWorkers = ServiceWorkerPolicy.Block,
        });

        // Otherwise a desktop would start the engine ahead of the reader, needed or not.
        await context.AddInitScriptAsync(
            "Object.defineProperty(navigator, 'connection', { value: { saveData: true } })");
        context.Request += (_, request) => _requests.Add(request.Url);
        _page = await context.NewPageAsync();
        _page.PageError += (_, error) => _errors.Add(error);
        await _page.GotoAsync($"{_book}{Path.ChangeExtension(notebook, "html")}{query}");
        await _page.Locator("html[data-ready]").WaitForAsync();
    }
}
