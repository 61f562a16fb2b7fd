using Chapters.Tests.Pages.Editions;
using Fundamentals.Cli.Running;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Pages;

/// <summary>When a page starts and ends its engine, and what it runs unasked. See SECURITY.md.</summary>
[Collection(WrittenBook.Collection)]
public sealed class EngineLifetimeTests(LiveBook book) : IAsyncDisposable
{
    private const string Chapter = "04-consistency-models";

    // It responds without a timer, so everything has happened once the page's clock has advanced.
    private const string RecordingEngine = """
        localStorage.predict = "off";
        Object.assign(window, { engines: 0, ran: [] });
        window.Worker = class extends EventTarget {
          constructor() { super(); engines++; }
          terminate() { engines--; }
          postMessage({ type, version, edition, id, run, code }) {
            if (type === "run") ran.push(code);
            const replies =
              { start: { type: "ready", version, edition }, run: { type: "done", run, ok: true, mutated: [] } };
            const data = replies[type] ?? { type: "refused", id };
            queueMicrotask(() => this.dispatchEvent(new MessageEvent("message", { data })));
          }
        };
        """;

    private IPage _page = null!;

    private ILocator ControlsCell => _page.Locator(".cell:has(control-panel)").First;

    [Theory]
    [InlineData(Chapter, true)]
    [InlineData("from-a-colleague", false)]
    [Trait("Runs", "InFull")]
    public async Task Notebook_WithSetupControlsAndMutations_RunsUnaskedOnlyAsTheCoursesChapter(string name, bool runs)
    {
        using var folder = new TemporaryFolder();
        Book.Load($"{Chapter}.ipynb").Save(folder[$"{name}.ipynb"]);
        folder.Write("setup.csx", "");
        folder.Write("engine/worker.js", "");
        var run = new BookRun(folder.Path, new PlainRunReport(TextWriter.Null), TextWriter.Null, TextWriter.Null)
        {
            Executes = false,
            Engine = "engine",
        };
        await run.RunAsync([$"{name}.ipynb"], "book", TestContext.Current.CancellationToken);
        await using var host = await StaticHost.StartAsync();
        host.Publish("/", folder["book"]);

        await VisitAsync($"{host.Origin}/{name}.html");

        Assert.Equal(runs, (await ReadAsync()).Length > 0);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task SharedLink_BeingTried_RunsOnlyWhenAsked()
    {
        await VisitAsync($"{Chapter}.html");
        await ControlsCell.Locator(".edit").ClickAsync();
        await ControlsCell.Locator(".cm-content").FillAsync("Theirs();");
        await ControlsCell.Locator(".share").ClickAsync();
        var link = await ControlsCell.Locator("input[readonly]").InputValueAsync();

        await VisitAsync(link);
        await _page.GetByRole(AriaRole.Button, new() { Name = "Try it" }).ClickAsync();

        await Expect(ControlsCell).ToContainTextAsync("Theirs();");
        Assert.DoesNotContain("Theirs();", await ReadAsync());
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Phone_ReadingAndEditing_HasNoEngineUntilARun()
    {
        await VisitAsync($"{Chapter}.html", isPhone: true);
        await ControlsCell.Locator(".edit").TapAsync();
        await Expect(ControlsCell.Locator(".cm-content")).ToBeFocusedAsync();

        await ReadAsync();
        Assert.Equal(0, await _page.EvaluateAsync<int>("engines"));
        await ControlsCell.Locator(".run").TapAsync();
        Assert.NotEmpty(await ReadAsync());
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Page_LeftAndRestored_EndsItsEngineAndPreparesANewOne()
    {
        await VisitAsync($"{Chapter}.html");
        var first = await ReadAsync();
        Assert.NotEmpty(first);

        // Playwright turns the back/forward cache off.
        Assert.Equal(0, await _page.EvaluateAsync<int>("dispatchEvent(new Event('pagehide')), engines"));
        Assert.Equal(first, await ReadAsync());
    }

    public ValueTask DisposeAsync() => _page?.Context.DisposeAsync() ?? ValueTask.CompletedTask;

    private async Task VisitAsync(string page, bool isPhone = false)
    {
        Chromium.Require();
        await DisposeAsync();
        var (context, address) = await book.NewVisitorAsync(
            new() { ServiceWorkers = ServiceWorkerPolicy.Block, HasTouch = isPhone, IsMobile = isPhone });
        await context.Clock.InstallAsync();
        await context.AddInitScriptAsync(RecordingEngine);
        _page = await context.NewPageAsync();
        await _page.GotoAsync(new Uri(address, page).AbsoluteUri);
        await Expect(_page.Locator("html[data-ready]")).ToBeAttachedAsync();
    }

    // Lets half a minute pass, and returns the code that has run since the last call.
    private async Task<string[]> ReadAsync()
    {
        await _page.Clock.RunForAsync(30_000);
        return await _page.EvaluateAsync<string[]>("ran.splice(0)");
    }
}
