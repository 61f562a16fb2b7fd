using Fundamentals.Cli.Serving;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Pages.Editions;

/// <summary>What a reader gets when the book is updated, online and offline.</summary>
[Collection(WrittenBook.Collection)]
public sealed class EditionTests(TwoEditions books) : IClassFixture<TwoEditions>, IAsyncLifetime
{
    private const string Root = "/some/book/";
    private const string First = "first.html";
    private const string Second = "zweite übung.html";
    private const string Pack = $"{Root}live/libraries.pack";
    private const string Reload = "The book has been updated since this page was opened. Reload the page to run cells.";

    private readonly List<IBrowserContext> _browsers = [];
    private StaticHost _host = null!;

    public async ValueTask InitializeAsync()
    {
        _host = await StaticHost.StartAsync();
        _host.Publish(Root, books.Old);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var browser in _browsers)
            await browser.DisposeAsync();
        await _host.DisposeAsync();
    }

    [Fact]
    public async Task Book_AfterAControlsFirstResultFromTheEngine_IsSavedAndSaysSo()
    {
        var tab = await OpenAsync();
        var note = tab.Page.Locator("#work .offline-note");
        // A cell that never ends starts the engine, and has no result of its own.
        await Part(tab, 2, ".run").ClickAsync();
        await Expect(Part(tab, 2, ".state")).ToHaveTextAsync("Running");
        await Expect(note).ToContainTextAsync("isn't saved");

        await tab.Page.Locator("article").DispatchEventAsync("controlresult");

        await Expect(note).ToContainTextAsync("is saved");
    }

    [Fact]
    public async Task Page_OnceItHasRun_WorksWithoutANetwork()
    {
        var tab = await NewTabAsync(ServiceWorkerPolicy.Allow);
        string address;
        await using (var server = await BookServer.ListenAsync(Ports.Free()))
        {
            _ = server.ServeAsync(books.Old, TestContext.Current.CancellationToken);
            address = server.Address;
            await tab.GoAsync(address + First);
            await RunAsync(tab, "old");
            await SavedAsync(tab);
        }

        // Neither page was ever opened, and the address that serve prints names no file.
        await tab.GoAsync(address);
        await Expect(tab.Page.Locator($"h3 a[href='{First}']")).ToBeVisibleAsync();
        await tab.GoAsync(address + Second);
        await RunAsync(tab, "old");
        Assert.Empty(tab.Problems);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task FirstVisit_DownloadsTheEngineOnceAndTheRestAfterTheFirstResult()
    {
        var (started, resume) = (new TaskCompletionSource(), new TaskCompletionSource<bool>());
        _host.Halfway = path => path == Pack && started.TrySetResult() ? resume.Task : Task.FromResult(true);
        var tab = await OpenAsync();
        await tab.UntilAsync("() => navigator.serviceWorker.controller");
        Assert.DoesNotContain(_host.Requests, path => path.Contains("/live/", StringComparison.Ordinal));

        // Run, Stop in the middle of the download, and Run again.
        await Part(tab, 1, ".run").ClickAsync();
        await started.Task.WaitAsync(Patience.Limit, TestContext.Current.CancellationToken);
        await Part(tab, 1, ".run.stop").ClickAsync();
        await Part(tab, 1, ".run").ClickAsync();
        Assert.DoesNotContain(Root + Second, _host.Requests);
        resume.SetResult(true);
        await ExpectResultAsync(tab, "old");
        await SavedAsync(tab);

        Assert.Single(_host.Requests, Pack);
        _host.IsOffline = true;
        await GoAsync(tab, $"{Second}?from=link#cell-1");
        await RunAsync(tab, "old");
    }

    [Fact]
    public async Task Update_LeavesOpenTabsOnTheirEditionUntilTheyReload()
    {
        var running = await OpenSavedAsync();
        var idle = await running.InAnotherTabAsync();
        _host.Publish(Root, books.New);

        var fresh = await running.InAnotherTabAsync();
        await RunAsync(fresh, "new");
        await Expect(Notice(running)).ToContainTextAsync("A newer edition of this book is ready.");
        await StopServiceWorkerAsync(fresh);

        await RunAsync(idle, "old");
        await Part(running, 2, ".run").ClickAsync();
        await Expect(Part(running, 2, ".state")).ToHaveTextAsync("Running");
        await Part(running, 2, ".run.stop").ClickAsync();
        _host.IsOffline = true;
        await RunAsync(running, "old");

        await Notice(running).GetByRole(AriaRole.Button, new() { Name = "Reload" }).PressAsync("Enter");
        await Expect(Part(running, 1, "code")).ToHaveTextAsync("\"new\"");
        await running.ReadyAsync();
        await RunAsync(running, "new");
        await Expect(Notice(running)).ToHaveCountAsync(0);
        await Expect(Notice(fresh)).ToHaveCountAsync(0);
    }

    [Theory]
    [InlineData("live/libraries.pack")]
    [InlineData(Second)]
    [Trait("Runs", "InFull")]
    public async Task Update_Interrupted_LeavesTheOldEditionWholeAndResumesLater(string file)
    {
        var tab = await OpenSavedAsync();
        _host.Halfway = path => Task.FromResult(path != Root + file);
        _host.Publish(Root, books.New);
        await GoAsync(tab, First);
        await Expect(Part(tab, 1, "code")).ToHaveTextAsync("\"new\"");
        await DownloadAttemptEndedAsync(tab);

        _host.IsOffline = true;
        await GoAsync(tab, Second);
        await RunAsync(tab, "old");
        await GoAsync(tab, First);
        await RunAsync(tab, "old");
        await Expect(Notice(tab)).ToHaveCountAsync(0);

        (_host.IsOffline, _host.Halfway) = (false, _ => Task.FromResult(true));
        await tab.Page.EvaluateAsync("dispatchEvent(new Event('online'))");
        await Expect(Notice(tab)).ToBeVisibleAsync();
        _host.IsOffline = true;
        await GoAsync(tab, Second);
        await RunAsync(tab, "new");
    }

    [Theory]
    [InlineData(ServiceWorkerPolicy.Allow)]
    [InlineData(ServiceWorkerPolicy.Block)]
    [Trait("Runs", "InFull")]
    public async Task Update_BeforeTheEngineWasEverDownloaded_AsksForAReload(ServiceWorkerPolicy workers)
    {
        var tab = await OpenAsync(workers);
        if (workers == ServiceWorkerPolicy.Allow)
            await tab.UntilAsync("() => navigator.serviceWorker.controller");
        _host.Publish(Root, books.New);

        await Part(tab, 1, ".run").ClickAsync();

        await Expect(Part(tab, 1, ".state")).ToContainTextAsync(Reload);
        await GoAsync(tab, First);
        await RunAsync(tab, "new");
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Page_WithAnotherEditionsScripts_IsReadOnlyAndAsksForAReload()
    {
        _host.Publish($"{Root}assets/", Path.Combine(books.New, "assets"));

        var tab = await OpenAsync(ServiceWorkerPolicy.Block);

        await Expect(Notice(tab)).ToContainTextAsync("The book was updated while this page was loading.");
        await Expect(Part(tab, 1, ".run")).ToBeHiddenAsync();
        Assert.Empty(await Axe.ComplaintsAsync(tab, "the notice"));
        await Notice(tab).GetByRole(AriaRole.Button, new() { Name = "Dismiss" }).ClickAsync();
        await Expect(Notice(tab)).ToHaveCountAsync(0);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Update_FromRelease4e19bcd_ReplacesItsWorkerAndItsCaches()
    {
        _host.Publish(Root, books.Released);
        var tab = await NewTabAsync(ServiceWorkerPolicy.Allow);
        await tab.Page.GotoAsync(_host.Origin + Root + First);
        await tab.Page.EvaluateAsync("async () => { await navigator.serviceWorker.register('offline.js'); }");
        await tab.UntilAsync("() => navigator.serviceWorker.controller");
        await tab.Page.EvaluateAsync("Promise.all([fetch('live/worker.js'), fetch('live/libraries.pack')])");
        Assert.Equal(["released libraries"], await CachedPacksAsync(tab));
        _host.Publish(Root, books.New);

        await GoAsync(tab, First);
        await RunAsync(tab, "new");
        await SavedAsync(tab);

        Assert.Equal(["new libraries"], await CachedPacksAsync(tab));
        _host.IsOffline = true;
        await GoAsync(tab, Second);
        await RunAsync(tab, "new");
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Update_OnceNoTabUsesTheOldEdition_DeletesItAndKeepsSharedFiles()
    {
        var tab = await OpenSavedAsync();
        _host.Publish(Root, books.New);
        _host.Requests.Clear();

        await GoAsync(tab, First);
        await SavedAsync(tab);
        // Each navigation cleans up, but the browser may list the old page's worker for a while after it has gone.
        for (var attempt = 0; attempt < 20 && (await CachedPacksAsync(tab)).Length > 1; attempt++)
        {
            await GoAsync(tab, Second);
            await DownloadAttemptEndedAsync(tab);
        }

        Assert.Equal(["new libraries"], await CachedPacksAsync(tab));
        Assert.DoesNotContain($"{Root}assets/book.css", _host.Requests);
    }

    [Theory]
    [InlineData("/other/")]
    [InlineData($"{Root}nested/")]
    [Trait("Runs", "InFull")]
    public async Task TwoBooks_OnOneOrigin_BothWorkOffline(string other)
    {
        _host.Publish(other, books.New);
        var tab = await OpenSavedAsync();
        await tab.GoAsync(_host.Origin + other + First);
        await RunAsync(tab, "new");
        await SavedAsync(tab);
        await Expect(Notice(tab)).ToHaveCountAsync(0);

        _host.IsOffline = true;

        await tab.GoAsync(_host.Origin + other + Second);
        await RunAsync(tab, "new");
        await GoAsync(tab, Second);
        await RunAsync(tab, "old");
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task AnotherSite_AtTheBooksAddress_IsNotHiddenByTheCache()
    {
        var tab = await OpenSavedAsync();
        _host.Publish(Root, books.Released);

        await tab.Page.ReloadAsync();

        Assert.Equal("Release 4e19bcd", await tab.Page.TitleAsync());
    }

    private static ILocator Part(OpenPage tab, int cell, string part) => tab.Page.Locator($"#cell-{cell} {part}");

    private static ILocator Notice(OpenPage tab) =>
        tab.Page.GetByRole(AriaRole.Complementary, new() { Name = "Book update" });

    private static Task SavedAsync(OpenPage tab) =>
        Expect(tab.Page.Locator("html")).ToHaveAttributeAsync("data-offline", "ready");

    private static async Task RunAsync(OpenPage tab, string edition)
    {
        await Part(tab, 1, ".run").ClickAsync();
        await ExpectResultAsync(tab, edition);
    }

    private static async Task ExpectResultAsync(OpenPage tab, string edition)
    {
        await Expect(Part(tab, 1, ".run")).ToHaveTextAsync("Run");
        Assert.StartsWith("Took", await Part(tab, 1, ".state").TextContentAsync(), StringComparison.Ordinal);
        var output = await Part(tab, 1, ".outputs .value").TextContentAsync();
        Assert.Equal($"\"{edition}\", {edition} runtime, {edition} libraries", output);
    }

    // The service worker holds this lock while it downloads and cleans up, and asks for it during each navigation.
    private static async Task DownloadAttemptEndedAsync(OpenPage tab) =>
        await tab.Page.EvaluateAsync("navigator.locks.request(`${new URL('.', location)} v2 state`, () => {})");

    private static Task<string[]> CachedPacksAsync(OpenPage tab) => tab.Page.EvaluateAsync<string[]>("""
        async () => {
          const packs = [];
          for (const name of await caches.keys()) {
            packs.push(...await (await caches.open(name)).matchAll("live/libraries.pack", { ignoreSearch: true }));
          }
          return Promise.all(packs.map((pack) => pack.text()));
        }
        """);

    // As the browser does after 30 idle seconds.
    private static async Task StopServiceWorkerAsync(OpenPage tab)
    {
        var devTools = await tab.Page.Context.NewCDPSessionAsync(tab.Page);
        await devTools.SendAsync("ServiceWorker.enable");
        await devTools.SendAsync("ServiceWorker.stopAllWorkers");
    }

    private async Task<OpenPage> NewTabAsync(ServiceWorkerPolicy workers)
    {
        var tab = await OpenPage.OfAsync(books.Browser);
        _browsers.Add(tab.Page.Context);
        if (workers == ServiceWorkerPolicy.Block)
            await tab.Page.AddInitScriptAsync("delete Navigator.prototype.serviceWorker");
        return tab;
    }

    private async Task<OpenPage> OpenAsync(ServiceWorkerPolicy workers = ServiceWorkerPolicy.Allow)
    {
        var tab = await NewTabAsync(workers);
        await GoAsync(tab, First);
        return tab;
    }

    private async Task<OpenPage> OpenSavedAsync()
    {
        var tab = await OpenAsync();
        await RunAsync(tab, "old");
        await SavedAsync(tab);
        return tab;
    }

    private Task GoAsync(OpenPage tab, string page) => tab.GoAsync(_host.Origin + Root + page);
}
