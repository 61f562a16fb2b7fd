using System.IO.Compression;
using Microsoft.Playwright;

namespace Fundamentals.Benchmarks.Live;

/// <summary>Compares the rounds that open on a map with the same rounds in another book.</summary>
internal sealed class MapCosts(IPage page, ILocator panel)
{
    private const int Batches = 5;
    private const int MovesPerBatch = 6;
    private const float PatienceMs = 300_000;

    // Gives the time between frames until the button says "Play" again.
    private const string TimeFrames = """
        (play) => new Promise((done) => {
          const times = [];
          const count = (now) => {
            times.push(now);
            if (play.textContent === "Pause") requestAnimationFrame(count);
            else done(times.slice(1).map((time, index) => time - times[index]));
          };
          play.click();
          requestAnimationFrame(count);
        })
        """;

    private static readonly (string Chapter, string Cell)[] Rounds =
    [
        ("00-start-here", "cart-attack"),
        ("02-cap", "standby-attack"),
        ("03-pacelc", "race-attack"),
        ("03-pacelc", "card-attack"),
        ("04-consistency-models", "routing-attack"),
    ];

    public static async Task PrintAsync(string chromium, Uri book, Uri otherBook)
    {
        await PrintPageSizesAsync(book, otherBook);
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await playwright.Chromium.LaunchAsync(new() { ExecutablePath = chromium });
        var cpu = new BrowserCpu(await browser.NewBrowserCDPSessionAsync());
        Console.WriteLine("\n| Round | A move, CPU ms | In the other book | Ratio | Frames/s |\n|---|--:|--:|--:|--:|");
        foreach (var (chapter, cell) in Rounds)
        {
            var ours = await OpenAsync(browser, new(book, $"{chapter}.html"), cell);
            var theirs = await OpenAsync(browser, new(otherBook, $"{chapter}.html"), cell);
            List<(double Ours, double Theirs)> batches = [];
            for (var batch = 0; batch < Batches; batch++)
                batches.Add((await ours.TimeMovesAsync(cpu), await theirs.TimeMovesAsync(cpu)));
            var (ourMs, theirMs) = batches.OrderBy(batch => batch.Ours / batch.Theirs).ElementAt(Batches / 2);
            var frameRate = await ours.MeasureFrameRateAsync();
            Console.WriteLine($"| {chapter} {cell} | {ourMs:F0} | {theirMs:F0} | {ourMs / theirMs:F2} | {frameRate:F1} |");
            await ours.CloseAsync();
            await theirs.CloseAsync();
        }
    }

    private static async Task PrintPageSizesAsync(Uri book, Uri otherBook)
    {
        using var http = new HttpClient();
        Console.WriteLine("| Page | Compressed, kB | In the other book | Ratio |\n|---|--:|--:|--:|");
        foreach (var chapter in Rounds.Select(round => round.Chapter).Distinct().Prepend("tour"))
        {
            var ours = await MeasureAsync(new(book, $"{chapter}.html"));
            var theirs = await MeasureAsync(new(otherBook, $"{chapter}.html"));
            Console.WriteLine($"| {chapter} | {ours:F0} | {theirs:F0} | {ours / theirs:F2} |");
        }

        async Task<double> MeasureAsync(Uri address)
        {
            using var compressed = new MemoryStream();
            await using (var gzip = new GZipStream(compressed, CompressionLevel.Optimal, leaveOpen: true))
                await gzip.WriteAsync(await http.GetByteArrayAsync(address));
            return compressed.Length / 1000.0;
        }
    }

    // Less motion keeps a win from playing, and the circles from pulsing, while moves are timed.
    private static async Task<MapCosts> OpenAsync(IBrowser browser, Uri chapter, string cell)
    {
        var page = await browser.NewPageAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        page.SetDefaultTimeout(PatienceMs);
        await BookPage.OpenAsync(page, chapter);
        var costs = new MapCosts(page, page.Locator($".cell[data-key='{cell}'] > .outputs control-panel"));
        await costs.MoveThereAndBackAsync();
        return costs;
    }

    private async Task<double> TimeMovesAsync(BrowserCpu cpu)
    {
        var before = await cpu.SecondsWhenIdleAsync();
        for (var moves = 0; moves < MovesPerBatch; moves += 2)
            await MoveThereAndBackAsync();
        return (await cpu.SecondsAsync() - before) * 1000 / MovesPerBatch;
    }

    // Events are dispatched directly, because a real click's own checks would be counted too.
    private async Task MoveThereAndBackAsync()
    {
        if (await panel.Locator(".attack").CountAsync() > 0)
        {
            await PressAsync("button:text('Add a fault'):enabled");
            while (await panel.Locator(".menu").IsVisibleAsync())
                await PressAsync(".menu button");
        }
        else
        {
            await panel.Locator(":is(input:checked, [type=range]):enabled").Last.PressAsync("ArrowLeft");
        }

        await panel.Locator("button:text('Reset'):not([aria-disabled=true])").WaitForAsync();
        await SettleAsync();
        await PressAsync("button:text('Reset')");
        await SettleAsync();
    }

    private Task PressAsync(string selector) => panel.Locator(selector).First.DispatchEventAsync("click");

    private async Task SettleAsync() => await panel.EvaluateAsync("""
        (panel) => new Promise((done) => {
          const check = () => panel.ariaBusy || done();
          new MutationObserver(check).observe(panel, { attributes: true });
          check();
        })
        """);

    private async Task<double> MeasureFrameRateAsync()
    {
        await page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.NoPreference });
        await panel.Locator("diagram-view").ScrollIntoViewIfNeededAsync();
        var frameMs = await panel.Locator("diagram-view button:text('Play')").EvaluateAsync<double[]>(TimeFrames);
        return 1000 / frameMs.Average();
    }

    private Task CloseAsync() => page.CloseAsync();
}
