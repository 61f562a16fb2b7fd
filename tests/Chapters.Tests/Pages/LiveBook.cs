using System.Net;
using System.Net.Sockets;
using Fundamentals.Cli.Serving;
using Microsoft.Playwright;

namespace Chapters.Tests.Pages;

/// <summary>Two chapters with cells that run, or in a whole run all, served as <c>serve</c> does, and a browser to read it with.</summary>
public sealed class LiveBook : IAsyncLifetime
{
    private readonly TemporaryFolder _folder = new();
    private readonly CancellationTokenSource _end = new();
    private readonly Lazy<Task<OpenPage>> _page;
    private readonly string _engine;
    private IPlaywright? _playwright;
    private BookServer? _server;

    /// <summary>Makes one where a few lines stand in for the engine.</summary>
    public LiveBook()
        : this(Path.Combine(AppContext.BaseDirectory, "Pages", "engine"))
    {
    }

    /// <summary>Makes one with the engine in a folder.</summary>
    internal LiveBook(string engine) => (_engine, _page) = (engine, new(ServeAsync));

    /// <summary>Opens a chapter, and waits until everything on it is drawn; skips where there is no Chromium.</summary>
    public async Task<OpenPage> OpenAsync(View? view = null, string chapter = "00-start-here")
    {
        Chromium.Require();
        var open = await _page.Value;
        await open.OpenAsync($"{_server!.Address}{chapter}.html", view ?? new());
        return open;
    }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        if (_page.IsValueCreated)
            await (await _page.Value).Page.Context.Browser!.DisposeAsync();
        _playwright?.Dispose();
        await _end.CancelAsync();
        _server?.Dispose();
        _end.Dispose();
        _folder.Dispose();
    }

    private static int FreePort()
    {
        using var probe = new TcpListener(IPAddress.Loopback, 0);
        probe.Start();
        return ((IPEndPoint)probe.LocalEndpoint).Port;
    }

    private async Task<OpenPage> ServeAsync()
    {
        string[] notebooks = Sweep.IsWhole ? [] : ["notebooks/00-start-here.ipynb", "notebooks/04-consistency-models.ipynb"];
        using var run = new ProgramRun("dotnet", [Path.Combine(AppContext.BaseDirectory, "Fundamentals.Cli.dll"), "run", "--no-execute", .. notebooks, "--live", _engine, "--output", _folder["book"]], Book.Root);
        var (exitCode, output, error) = await run.EndAsync();
        Assert.True(exitCode == 0, output + error);
        _server = BookServer.Listen(FreePort());
        _ = _server.ServeAsync(_folder["book"], _end.Token);
        _playwright = await Playwright.CreateAsync();
        Assertions.SetDefaultExpectTimeout(OpenPage.Patience);
        return await OpenPage.OfAsync(await OfflineBrowser.LaunchAsync(_playwright));
    }
}
