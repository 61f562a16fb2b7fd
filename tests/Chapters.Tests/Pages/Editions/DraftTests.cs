using Fundamentals.Book.Search;
using Fundamentals.Cli.Running;
using Fundamentals.Cli.Serving;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Pages.Editions;

/// <summary>What a reader gets while <c>serve</c> is building the engine. Each test decides when that build ends.</summary>
[Collection(WrittenBook.Collection)]
[Trait("Runs", "InCi")]
public sealed class DraftTests(TwoEditions books) : IClassFixture<TwoEditions>, IAsyncLifetime
{
    private readonly TemporaryFolder _folder = new();
    private readonly TaskCompletionSource _engineBuild = new();
    private readonly int _port = Ports.Free();
    private BookServer? _server;
    private OpenPage _tab = null!;

    private ILocator Notice => _tab.Page.Locator(".draft aside");

    private ILocator Cell => _tab.Page.Locator("#cell-1");

    private string Chapter => $"http://localhost:{_port}/first.html";

    public async ValueTask InitializeAsync() => _tab = await OpenPage.OfAsync(books.Browser);

    public async ValueTask DisposeAsync()
    {
        _engineBuild.TrySetCanceled();
        if (_tab is not null)
            await _tab.Page.Context.DisposeAsync();
        await StopAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task Page_WhenTheBuildEnds_RunsTheWaitingCellWithoutAReload_AndReplacesTheOfflineCopy()
    {
        await ServeAsync(books.Old, draft: null);
        await _tab.GoAsync(Chapter);
        await Cell.Locator(".run").ClickAsync();
        await Expect(_tab.Page.Locator("html")).ToHaveAttributeAsync("data-offline", "ready");
        var (draft, building) = await OpenDraftAsync();
        await _tab.Page.EvaluateAsync("window.isSamePage = true");

        await Cell.Locator(".run").ClickAsync();
        await Expect(Cell.Locator(".state")).ToContainTextAsync("as soon as C# is built");
        _engineBuild.SetResult();
        await building;
        draft.Finish();

        await Expect(Cell.Locator(".value")).ToHaveTextAsync("\"draft\", new runtime, new libraries");
        Assert.True(await _tab.Page.EvaluateAsync<bool>("window.isSamePage === true"));
        await Expect(_tab.Page.Locator("html")).ToHaveAttributeAsync("data-offline", "ready");
        await Expect(_tab.Page.Locator(".edition-notice .reload")).ToHaveCountAsync(0);
        await StopAsync();
        await _tab.GoAsync(Chapter);
        await Expect(Cell.Locator(".code")).ToContainTextAsync("\"draft\"");
        await Expect(Notice).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task Page_WhenTheBuildFails_ShowsTheErrorAsText()
    {
        var (draft, _) = await OpenDraftAsync();
        await Cell.Locator(".run").ClickAsync();

        draft.Fail("error: <b>the disk is full</b>");

        await Expect(Notice.Locator("pre")).ToHaveTextAsync("error: <b>the disk is full</b>");
        await Expect(Cell.Locator(".state")).ToContainTextAsync("couldn't be built");
    }

    [Fact]
    public async Task Page_AfterARestart_AsksForAReload_AndItsPlaceholderOpensByItself()
    {
        await OpenDraftAsync();
        await StopAsync();
        await Expect(Notice).ToContainTextAsync("The server stopped");

        var next = new Draft(_folder["book"]);
        foreach (var file in Directory.GetFiles(_folder["book/assets"]))
            next.Add($"assets/{Path.GetFileName(file)}");
        await ServeAsync(_folder["book"], next);
        await Notice.Locator(".reload").ClickAsync();
        await Expect(_tab.Page.Locator("h1")).ToHaveTextAsync("This page isn't written yet");

        next.Add("first.html");
        await Expect(Cell).ToBeVisibleAsync();
    }

    private async Task<(Draft Draft, Task Building)> OpenDraftAsync()
    {
        var cell = NotebookText.Code("\"draft\"");
        cell["execution_count"] = 1;
        _folder.Write("first.ipynb", NotebookText.Of(NotebookText.Markdown("# First"), cell));
        var draft = new Draft(_folder["book"]);
        var pagesWritten = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var run = new BookRun(_folder.Path, new PlainRunReport(TextWriter.Null), TextWriter.Null, TextWriter.Null)
        {
            Executes = false,
            Engine = Path.Combine(books.New, "..", "engine"),
            EngineBuild = _engineBuild.Task,
            OnWritten = file =>
            {
                draft.Add(file);
                if (file == SearchIndex.ScriptFile)
                    pagesWritten.SetResult();
            },
        };
        var building = run.RunAsync(["first.ipynb"], "book", TestContext.Current.CancellationToken);
        await await Task.WhenAny(pagesWritten.Task, building);
        await ServeAsync(_folder["book"], draft);
        await _tab.GoAsync(Chapter);
        await Expect(Notice).ToContainTextAsync("C# is still being built");
        return (draft, building);
    }

    private async Task ServeAsync(string folder, Draft? draft)
    {
        await StopAsync();
        _server = await BookServer.ListenAsync(_port);
        _ = _server.ServeAsync(folder, TestContext.Current.CancellationToken, draft);
    }

    private async Task StopAsync()
    {
        if (_server is not null)
            await _server.DisposeAsync();
        _server = null;
    }
}
