using Chapters.Tests.Pages;
using Microsoft.Playwright;

namespace Chapters.Tests.Live;

/// <summary>A browser for the live book's engine. The tests of a collection take turns in its one tab.</summary>
public sealed class LiveEngine(PublishedEngine published) : IAsyncLifetime
{
    public const string Collection = "The engine of the live book";

    /// <summary>The engine uses one core, so the long runs through whole chapters go beside the other tests.</summary>
    public const string ChapterCollection = "Chapters in the live book";

    private FolderServer? _server;
    private IPlaywright? _playwright;
    private IBrowser? _browser;
    private OpenPage? _tab;
    private LiveBook? _frozenBook;

    /// <summary>Gets how much a reader loads from a server that compresses nothing.</summary>
    public long Bytes => new DirectoryInfo(published.Folder).EnumerateFiles("*", SearchOption.AllDirectories)
        .Where(file => file.Directory!.Name != "playground").Sum(file => file.Length);

    public async ValueTask InitializeAsync()
    {
        if (Chromium.Program is null)
            return;
        await published.ReadyAsync();
        _server = new FolderServer(published.Root, EnginePage.Html);
        _playwright = await Playwright.CreateAsync();
        _browser = await OfflineBrowser.LaunchAsync(_playwright);
    }

    /// <summary>Opens a page with an engine of its own.</summary>
    internal async Task<EnginePage> OpenAsync()
    {
        Chromium.Require();
        var context = await _browser!.NewContextAsync();
        context.SetDefaultTimeout(OpenPage.Patience);
        return await EnginePage.OpenAsync(context, _server!.Address);
    }

    /// <summary>Opens a chapter as <c>serve</c> brings it to readers.</summary>
    internal async Task<OpenPage> OpenBookAsync(string chapter)
    {
        Chromium.Require();
        _tab ??= await OpenPage.OfAsync(_browser!);
        var address = await published.CurrentBook.AddressOfAsync(chapter);
        await _tab.OpenAsync(address, new() { ReducedMotion = ReducedMotion.Reduce });
        return _tab;
    }

    /// <summary>The same for a chapter of the <see cref="FrozenCourse"/>.</summary>
    internal Task<OpenPage> OpenFrozenAsync(string chapter) =>
        (_frozenBook ??= new LiveBook(published.Folder, isFrozen: true)).OpenAsync(new() { ReducedMotion = ReducedMotion.Reduce }, chapter);

    /// <summary>Creates a browser profile that has never seen the book, which the caller disposes.</summary>
    internal Task<(IBrowserContext Context, Uri Book)> NewVisitorAsync(BrowserNewContextOptions options)
    {
        Chromium.Require();
        return published.CurrentBook.NewVisitorAsync(options);
    }

    public async ValueTask DisposeAsync()
    {
        if (_frozenBook is not null)
            await _frozenBook.DisposeAsync();
        if (_browser is not null)
            await _browser.DisposeAsync();
        _playwright?.Dispose();
        _server?.Dispose();
    }
}

[CollectionDefinition(LiveEngine.Collection)]
public sealed class LiveEngineDefinition : ICollectionFixture<LiveEngine>;

[CollectionDefinition(LiveEngine.ChapterCollection)]
public sealed class LiveChapterDefinition : ICollectionFixture<LiveEngine>;
