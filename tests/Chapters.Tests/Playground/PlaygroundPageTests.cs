using Chapters.Tests.Live;
using Chapters.Tests.Pages;
using Fundamentals.Playground.Missions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Playground;

/// <summary>The playground in a browser, with the simulator that readers get.</summary>
[Collection(LiveEngine.Collection)]
[Trait("Runs", "InCi")]
public sealed class PlaygroundPageTests(LiveEngine engine) : IAsyncLifetime
{
    private readonly List<string> _problems = [];
    private readonly List<string> _downloads = [];
    private IBrowserContext? _context;
    private IPage _page = null!;
    private Uri _book = null!;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        if (_context is not null)
            await _context.DisposeAsync();
        Assert.Empty(_problems);
    }

    [Fact]
    public Task FrontPage_OnAPhone_ShowsAStaleReadWithoutScrolling() => AssertDemoAsync(Phone());

    [Fact]
    [Trait("Runs", "InFull")]
    public Task FrontPage_OnALaptop_ShowsAStaleReadWithoutScrolling() =>
        AssertDemoAsync(new() { ViewportSize = new() { Width = 1366, Height = 768 } });

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Mission_SolvedByTheReader_IsTickedButASharedSolutionIsNot()
    {
        var sender = Play.Open("mission=stale-read");
        sender.Run("partition.tokyo write.paris 100 read.tokyo 100");
        await OpenReadyAsync($"#{sender.Link()}");
        await _page.GetByText("Solve it yourself").ClickAsync();
        await Expect(_page.Locator(".pg-lesson")).ToHaveCountAsync(0);
        await Expect(_page.Locator(".pg-missions .solved")).ToHaveCountAsync(0);

        await Button("Bob reads from tokyo").ClickAsync();
        await Expect(_page.Locator(".pg-pause")).ToHaveTextAsync("Paused because the mission is solved.");
        await _page.ReloadAsync();

        await Expect(_page.Locator(".pg-missions .solved")).ToHaveTextAsync(["1"]);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Labels_InEveryStepOfABusyRun_CoverNothing()
    {
        const string Collisions = """
            () => {
              const all = selector => [...document.querySelectorAll(selector)]
                .map(shape => [shape, shape.getBoundingClientRect()]).filter(([, box]) => box.width > 0);
              const others = all(".pg-stage :is(.pill, .name, .value, .lost > path)");
              return all(".pg-stage .label").flatMap(([label, a]) => others
                .filter(([other, b]) => other !== label
                  && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
                .map(([other]) => `${label.textContent} covers ${other.textContent}`));
            }
            """;
        var host = Play.Open("mission=two-leaders");
        host.Run("partition.tokyo slow.paris.cairo");
        host.Do("advance", "5000");
        await OpenReadyAsync($"#{host.Link()}");
        await Expect(_page.Locator(".pg-stage .label:visible")).Not.ToHaveCountAsync(0);

        for (var step = 0; step < 15; step++)
        {
            Assert.Empty(await _page.EvaluateAsync<string[]>(Collisions));
            await Button("Step").ClickAsync();
            await Expect(_page.Locator(".pg-clock")).ToHaveTextAsync($"{host.Do("step").Clock.NowMs:N0} ms");
        }
    }

    [Theory]
    [MemberData(nameof(MissionTests.Missions), MemberType = typeof(MissionTests))]
    [Trait("Runs", "InFull")]
    public async Task Mission_FollowingTheWalkthrough_IsSolved(string id)
    {
        // With reduced motion the run waits for the first action, so the test's speed doesn't matter.
        await OpenReadyAsync($"#mission={id}", new() { ReducedMotion = ReducedMotion.Reduce });
        await _page.GetByLabel("Speed").SelectOptionAsync("4");
        if (id != Mission.All[0].Id)
            await _page.GetByText("Walk me through it").ClickAsync();

        await _page.Locator(".pg-steps button").Last.ClickAsync();

        await Expect(_page.Locator(".pg-lesson")).ToContainTextAsync(Mission.Named(id).Lesson);
        await Expect(_page.Locator(".pg-goals .done")).ToHaveCountAsync(Mission.Named(id).Goals.Count);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Keyboard_DropsAMessageAndRewinds()
    {
        await OpenReadyAsync("#preset=cassandra-one");
        await PressAsync(Button("Step"));
        await PressAsync(Node("paris"));
        await PressAsync(Button("Write here"));
        await PressAsync(Button("Step"));
        await PressAsync(Button("Step"));
        await PressAsync(Button("Message from paris to tokyo"));
        await Expect(_page.Locator(".pg-menu dt")).ToHaveTextAsync(["Key", "Version"]);

        await PressAsync(Button("Drop"));
        await PressAsync(Button("Step"));

        await Expect(_page.Locator(".pg-node .value")).ToHaveTextAsync(["2 books", "1 book", "2 books"]);
        await Expect(_page.GetByRole(AriaRole.Log)).ToContainTextAsync("from paris to tokyo is dropped.");
        await PressAsync(_page.GetByLabel("Rewind"), "Home");
        await Expect(_page.Locator(".pg-node .value")).ToHaveTextAsync(["1 book", "1 book", "1 book"]);
        await Expect(_page.Locator(".pg-log li")).ToHaveCountAsync(2);
        await PressAsync(Node("lima"));
        await PressAsync(Button("Crash"));
        await Expect(Button("lima").And(Button(" crashed"))).ToBeFocusedAsync();
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Page_Translated_KeepsItsTranslationAndItsSettingsWork()
    {
        await OpenReadyAsync("#preset=plain-quorum", new() { ReducedMotion = ReducedMotion.Reduce });
        await _page.TranslateAsync();

        await _page.Locator("select[name=n]").SelectOptionAsync(new SelectOptionValue { Index = 4 });

        await Expect(_page.Locator(".pg-node")).ToHaveCountAsync(5);
        await Expect(_page.Locator(".pg-play")).ToContainTextAsync(Translator.Mark);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Touch_OnAPhone_CrashesANodeAndChangesTheQuorum()
    {
        await OpenReadyAsync("#preset=plain-quorum", Phone());
        await _page.Locator("select[name=n]").SelectOptionAsync("5");
        await _page.Locator("select[name=w]").SelectOptionAsync("5");
        await Expect(_page.Locator(".pg-settings")).ToContainTextAsync("R + W > N");
        await _page.GetByLabel("Speed").SelectOptionAsync("4");

        await Node("cairo").TapAsync();
        await Button("Crash").TapAsync();
        await Node("paris").TapAsync();
        await Button("Write here").TapAsync();

        await Expect(_page.Locator(".pg-figures")).ToContainTextAsync("0% 0 of 1 requests");
        await Expect(_page.Locator(".pg-failures")).ToContainTextAsync("to paris was rejected: ");
        Assert.Equal(390, await _page.EvaluateAsync<int>("document.documentElement.scrollWidth"));
    }

    [Theory]
    [InlineData(ColorScheme.Light, false)]
    [InlineData(ColorScheme.Dark, true)]
    [Trait("Runs", "InFull")]
    public async Task Axe_InEachState_HasNoComplaints(ColorScheme scheme, bool isPhone)
    {
        var options = isPhone ? Phone() : new();
        (options.ColorScheme, options.ReducedMotion) = (scheme, ReducedMotion.Reduce);
        await OpenAsync("index.html", options);
        var complaints = new List<string>(await Axe.ComplaintsAsync(_page, "front page"));

        foreach (var (fragment, script, text) in new[]
        {
            ("mission=stale-read", "partition.tokyo write.paris 40 read.tokyo 40", "Solved in this shared run."),
            ("preset=etcd", "crash.paris slow.lima.oslo write.lima 30", "paris crashes."),
            ("preset=memcached", "join.oslo", "oslo joins."),
        })
        {
            var host = Play.Open(fragment);
            host.Run(script);
            await _page.GotoAsync($"{_book}playground.html#{host.Link()}");
            await Expect(_page.Locator(".pg")).ToContainTextAsync(text);
            complaints.AddRange(await Axe.ComplaintsAsync(_page, fragment));
        }

        await Node("oslo").ClickAsync();
        complaints.AddRange(await Axe.ComplaintsAsync(_page, "menu"));
        await _page.Keyboard.PressAsync("Escape");
        await Button("Open as code").ClickAsync();
        await Expect(_page.Locator(".pg-dialog")).ToBeVisibleAsync();
        complaints.AddRange(await Axe.ComplaintsAsync(_page, "dialog"));
        Assert.Empty(complaints);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task ReducedMotion_DoesNotAutoplayOrMoveMessages()
    {
        await OpenReadyAsync("#preset=etcd", new() { ReducedMotion = ReducedMotion.Reduce });
        await Expect(_page.Locator(".pg-play")).ToHaveTextAsync("Play");
        var host = Play.Open("preset=read-replicas");
        host.Run("read.lima 10");
        await _page.GotoAsync($"{_book}playground.html#{host.Link()}");
        await Expect(_page.Locator(".pg-clock")).ToHaveTextAsync("210 ms");
        var place = await _page.Locator(".pg-packet").GetAttributeAsync("transform");

        await _page.GetByLabel("Rewind").PressAsync("ArrowLeft");

        await Expect(_page.Locator(".pg-clock")).ToHaveTextAsync("208 ms");
        Assert.Equal(place, await _page.Locator(".pg-packet").GetAttributeAsync("transform"));
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Share_ThenOpenAsCode_GivesTheSameRunAsOnTheDesktopAndRunsInTheBook()
    {
        var host = Play.Randomly("etcd", seed: 3);
        await OpenReadyAsync($"#{host.Link()}");
        await Expect(_page.Locator(".pg-log li"))
            .ToContainTextAsync(host.Session.World.Log.Lines.Select(line => line.Text));

        await Button("Share").ClickAsync();
        await Expect(_page.GetByLabel("Link to this run")).ToHaveValueAsync($"{_book}playground.html#{host.Link()}");
        await _page.Keyboard.PressAsync("Escape");
        await Button("Open as code").ClickAsync();
        Assert.Equal(host.Handle("export", string.Empty).Code, await _page.GetByLabel("C# code").TextContentAsync());

        var link = _page.GetByText("Run it in the book");
        var address = $"{_book}{await link.GetAttributeAsync("href")}";
        var chapter = await _context!.RunAndWaitForPageAsync(() => link.ClickAsync());
        await Expect(chapter.Locator(".from-link .outputs .chart")).ToBeInViewportAsync();
        await Expect(chapter.Locator(".work-panel.shared")).ToBeHiddenAsync();

        // The handoff is used up, so the same address is now a link like anyone else's.
        await _page.GotoAsync(address);
        await Expect(_page.Locator(".work-panel.shared")).ToContainTextAsync("Someone shared this code with you.");
        await Expect(_page.Locator(".from-link")).ToHaveCountAsync(0);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task DamagedOrOversizedLink_SaysSoAndLeavesAWorkingPage()
    {
        await OpenReadyAsync($"#{Play.Open("preset=etcd").Link()[..^3]}");
        await Expect(_page.Locator(".pg-notice")).ToContainTextAsync("This link is damaged or incomplete.");

        await _page.GotoAsync($"{_book}playground.html#run={new string('1', 100_000)}");
        await Expect(_page.Locator(".pg-notice")).ToContainTextAsync("This link is too large to open.");

        await Node("paris").ClickAsync();
        await Button("Crash").ClickAsync();
        await Expect(_page.GetByRole(AriaRole.Log)).ToContainTextAsync("paris crashes.");
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task FirstVisit_DownloadsAtMost4MB_AndThenWorksOffline()
    {
        await OpenReadyAsync(string.Empty);
        await Expect(_page.Locator(".pg")).ToHaveAttributeAsync("data-offline", "ready");
        var cachedBytes = await _page.EvaluateAsync<long>("""
            async () => {
              const cache = await caches.open((await caches.keys()).find(name => name.endsWith("files")));
              const files = await Promise.all((await cache.matchAll()).map(response => response.blob()));
              return files.reduce((sum, file) => sum + file.size, 0);
            }
            """);
        Assert.InRange(cachedBytes, 1_000_000, 4_000_000);

        await _context!.SetOfflineAsync(true);
        await _page.ReloadAsync();
        await _page.Locator(".pg-steps button").Last.ClickAsync();

        await Expect(_page.Locator(".pg-lesson")).ToBeVisibleAsync();
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Chapter_LinksToItsPreset()
    {
        var open = await engine.OpenBookAsync("10-partitioning");

        await open.Page.GetByRole(AriaRole.Link, new() { Name = "memcached preset" }).ClickAsync();

        await Expect(open.Page.Locator(".pg-briefing h2")).ToHaveTextAsync("memcached");
        Assert.Empty(open.Problems);
    }

    private static BrowserNewContextOptions Phone() =>
        new() { ViewportSize = new() { Width = 390, Height = 844 }, HasTouch = true, IsMobile = true };

    private ILocator Button(string name) => _page.GetByRole(AriaRole.Button, new() { Name = name });

    private ILocator Node(string name) => _page.Locator($"[data-node={name}]");

    private async Task AssertDemoAsync(BrowserNewContextOptions options)
    {
        await OpenAsync("index.html", options);
        await Expect(_page.Locator(".pg-node .value")).ToHaveTextAsync(["1 book", "1 book", "1 book"]);
        Assert.DoesNotContain(_downloads, url => url.Contains("/live/", StringComparison.Ordinal));
        await AssertFirstScreenAsync();

        foreach (var step in new[] { "Cut tokyo off", "Ann writes to paris", "Bob reads from tokyo" })
            await Button(step).ClickAsync();

        await Expect(_page.Locator(".pg-plain-verdict")).ToContainTextAsync("Bob's read returned “1 book”");
        await Expect(_page.Locator(".pg-node .value")).ToHaveTextAsync(["2 books", "1 book", "2 books"]);
        await Expect(_page.Locator(".pg-client .value")).ToHaveTextAsync(["2 books", "1 book"]);
        await Expect(_page.Locator(".pg-play")).ToHaveTextAsync("Play");
        await Expect(_page.GetByText("Next mission"))
            .ToHaveAttributeAsync("href", "playground.html#mission=unavailable");
        await AssertFirstScreenAsync();
    }

    private async Task AssertFirstScreenAsync()
    {
        foreach (var part in new[] { "h1", ".start", ".routes", ".pg-steps", ".pg-stage", ".pg-plain-verdict" })
            await Expect(_page.Locator(part)).ToBeInViewportAsync(new() { Ratio = 0.99f });
    }

    /// <summary>Reaches a control with the Tab key alone, and presses a key there.</summary>
    private async Task PressAsync(ILocator control, string key = "Enter")
    {
        for (var tabs = 0; !await control.EvaluateAsync<bool>("control => control === document.activeElement"); tabs++)
        {
            Assert.True(tabs < 100, $"The Tab key doesn't reach {control}.");
            await _page.Keyboard.PressAsync("Tab");
        }

        await _page.Keyboard.PressAsync(key);
    }

    private async Task OpenReadyAsync(string fragment, BrowserNewContextOptions? options = null)
    {
        await OpenAsync($"playground.html{fragment}", options);
        await Expect(_page.Locator(".pg")).ToHaveAttributeAsync("data-state", "ready");
    }

    private async Task OpenAsync(string path, BrowserNewContextOptions? options = null)
    {
        (_context, _book) = await engine.NewVisitorAsync(options ?? new());
        _page = await _context.NewPageAsync();
        _page.PageError += (_, error) => _problems.Add(error);
        _context.Request += (_, request) => _downloads.Add(request.Url);
        await _page.GotoAsync($"{_book}{path}");
    }
}
