using System.IO.Compression;
using Microsoft.Playwright;

namespace Fundamentals.Benchmarks.Live;

/// <summary>Times recorded moves in CPU time of the whole browser, and weighs a chapter's first load.</summary>
internal static class RecordedMoveCosts
{
    private const int Moves = 9;

    private static readonly (string Chapter, string Cell)[] Rounds =
    [
        ("tour", "payment"),
        ("02-cap", "standby-attack"),
        ("04-consistency-models", "sticky-attack"),
        ("04-consistency-models", "go-ahead-attack"),
        ("08-failure-modes", "breaker-attack"),
        ("08-failure-modes", "bulkheads-attack"),
        ("10-partitioning", "grow-attack"),
    ];

    public static async Task PrintAsync(string chromium, Uri book, Uri otherBook)
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await playwright.Chromium.LaunchAsync(new() { ExecutablePath = chromium });
        var cpu = new BrowserCpu(await browser.NewBrowserCDPSessionAsync());
        Console.WriteLine("| Round | Picture | First move, CPU ms | Median, CPU ms |\n|---|---|--:|--:|");
        foreach (var (chapter, cell) in Rounds)
        {
            var page = await CreatePageAsync(browser);
            await page.GotoAsync(new Uri(book, $"{chapter}.html?play=round-{cell}").AbsoluteUri);
            Console.WriteLine($"| {chapter} {cell} | {await TimeMovesAsync(page.Locator(".screen"), cpu)} |");
            await page.CloseAsync();
        }

        Console.WriteLine("\n| Page | First load, compressed kB | In the other book |\n|---|--:|--:|");
        foreach (var chapter in Rounds.Select(round => $"{round.Chapter}.html").Distinct())
        {
            var ours = await WeighAsync(browser, new(book, chapter));
            var theirs = await WeighAsync(browser, new(otherBook, chapter));
            Console.WriteLine($"| {chapter} | {ours:F0} | {theirs:F0} |");
        }
    }

    // A page that saves data doesn't start the engine ahead of the reader.
    private static async Task<IPage> CreatePageAsync(IBrowser browser)
    {
        var page = await browser.NewPageAsync(new()
        {
            ReducedMotion = ReducedMotion.Reduce,
            ServiceWorkers = ServiceWorkerPolicy.Block,
            ViewportSize = new() { Width = 1280, Height = 800 },
        });
        await page.AddInitScriptAsync("Object.defineProperty(navigator, 'connection', { value: { saveData: true } })");
        return page;
    }

    // The moves take turns between the win and the start, so that each one draws a picture.
    private static async Task<string> TimeMovesAsync(ILocator screen, BrowserCpu cpu)
    {
        var win = await screen.Locator(".help button", new() { HasText = "Show me" }).ElementHandleAsync();
        var reset = await screen.GetByLabel("Reset the controls").ElementHandleAsync();
        List<double> times = [];
        for (var move = 0; move < Moves; move++)
        {
            var before = await cpu.SecondsWhenIdleAsync();
            await (move % 2 == 0 ? win : reset).EvaluateAsync("""
                (button) => new Promise((done) => {
                  const afterPaint = () => requestAnimationFrame(() => setTimeout(done));
                  document.addEventListener("controlresult", afterPaint, { once: true });
                  button.click();
                })
                """);
            times.Add(1000 * (await cpu.SecondsWhenIdleAsync() - before));
        }

        var picture = await screen.Locator(".chart").CountAsync() > 0 ? "chart" : "diagram";
        return $"{picture} | {times[0]:F0} | {times.Order().ElementAt(Moves / 2):F0}";
    }

    private static async Task<double> WeighAsync(IBrowser browser, Uri chapter)
    {
        var page = await CreatePageAsync(browser);
        List<IResponse> responses = [];
        page.Response += (_, response) => responses.Add(response);
        await page.GotoAsync(chapter.AbsoluteUri, new() { WaitUntil = WaitUntilState.NetworkIdle });
        using var compressed = new MemoryStream();
        foreach (var response in responses.FindAll(each => each.Url.StartsWith("http", StringComparison.Ordinal)))
        {
            await using var zip = new GZipStream(compressed, CompressionLevel.Optimal, leaveOpen: true);
            await zip.WriteAsync(await response.BodyAsync());
        }

        await page.CloseAsync();
        return compressed.Length / 1000.0;
    }
}
