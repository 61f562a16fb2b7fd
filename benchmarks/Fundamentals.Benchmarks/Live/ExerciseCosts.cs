using System.Diagnostics;
using System.Text.Json;
using Microsoft.Playwright;

namespace Fundamentals.Benchmarks.Live;

/// <summary>How long each exercise stub takes to give its verdict on a freshly opened page, against a first 1 + 1.</summary>
internal sealed class ExerciseCosts(IBrowser browser, Uri book)
{
    // Clicks Run and waits until the button is back. Timing this in the page leaves out the driver's round trips.
    private const string TimeRun = """
        button => new Promise(done => {
          const started = performance.now();
          button.click();
          new MutationObserver(() => { if (button.textContent === "Run") done(performance.now() - started); })
            .observe(button, { childList: true });
        })
        """;

    /// <summary>Measures and prints a table.</summary>
    /// <param name="chromium">The browser's executable.</param>
    /// <param name="book">The address at which <c>serve</c> is running.</param>
    /// <param name="notebooks">The chapters.</param>
    public static async Task PrintAsync(string chromium, Uri book, string[] notebooks)
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await playwright.Chromium.LaunchAsync(new() { ExecutablePath = chromium, Args = ["--disable-gpu"] });
        var costs = new ExerciseCosts(browser, book);
        Console.WriteLine("| chapter | first `1 + 1`, s | each stub, s | worst ratio | first stub after focus, s | MiB |");
        Console.WriteLine("|---|--:|--:|--:|--:|--:|");
        foreach (var notebook in notebooks)
            await costs.PrintChapterAsync(Path.GetFileNameWithoutExtension(notebook));
    }

    private async Task PrintChapterAsync(string chapter)
    {
        var exercises = await OnFreshPageAsync(chapter, page => Stubs(page).CountAsync());
        var baseline = await OnFreshPageAsync(chapter, OnePlusOneAsync);
        var stubs = new List<double>();
        for (var i = 0; i < exercises; i++)
            stubs.Add(await OnFreshPageAsync(chapter, page => RunAsync(Stubs(page).Nth(i))));
        var (warm, memory) = await OnFreshPageAsync(chapter, AfterFocusAsync);
        var times = string.Join(", ", stubs.Select(seconds => $"{seconds:F1}"));
        Console.WriteLine($"| {chapter[..2]} | {baseline:F1} | {times} | {stubs.Max() / baseline:F2} | {warm:F2} | {memory:F0} |");
    }

    // The last cell of an exercise has the check.
    private static ILocator Stubs(IPage page) => page.Locator(".exercise > .cell:not(.added):not(:has(~ .cell:not(.added)))");

    // The bare engine, without the course's libraries or the page's own work.
    internal static async Task<double> OnePlusOneAsync(IPage page) => await page.EvaluateAsync<double>("""
        () => new Promise(done => {
          const started = performance.now();
          const worker = new Worker("live/worker.js", { type: "module" });
          worker.onmessage = ({ data }) => { if (data.type === "done") done(performance.now() - started); };
          worker.postMessage({ type: "run", run: 1, name: "Cell 1", code: "1 + 1" });
        })
        """) / 1000;

    internal static async Task<double> RunAsync(ILocator cell)
    {
        var milliseconds = await cell.Locator(".run").EvaluateAsync<double>(TimeRun);
        var status = await cell.Locator(".state").TextContentAsync();
        return status?.StartsWith("Took", StringComparison.Ordinal) == true
            ? milliseconds / 1000
            : throw new InvalidOperationException($"The stub gave no verdict: {status}");
    }

    // The reader opens the editor and takes a few seconds to think.
    private async Task<(double Seconds, double MiB)> AfterFocusAsync(IPage page)
    {
        var cell = Stubs(page).First;
        await cell.Locator(".edit").ClickAsync();
        await Task.Delay(TimeSpan.FromSeconds(10));
        await page.Keyboard.TypeAsync(" ");
        return (await RunAsync(cell), await RendererMemoryAsync(browser) / 1024.0 / 1024);
    }

    internal static async Task<long> RendererMemoryAsync(IBrowser browser)
    {
        await using var session = await browser.NewBrowserCDPSessionAsync();
        var processes = (await session.SendAsync("SystemInfo.getProcessInfo"))!.Value.GetProperty("processInfo");
        return processes.EnumerateArray().Where(process => process.GetProperty("type").GetString() == "renderer").Max(WorkingSet);

        static long WorkingSet(JsonElement description)
        {
            using var process = Process.GetProcessById(description.GetProperty("id").GetInt32());
            return process.WorkingSet64;
        }
    }

    private async Task<T> OnFreshPageAsync<T>(string chapter, Func<IPage, Task<T>> measure)
    {
        await using var context = await browser.NewContextAsync();
        var page = await context.NewPageAsync();
        await page.GotoAsync(new Uri(book, $"{chapter}.html").AbsoluteUri);
        await page.Locator("html[data-ready=true]").WaitForAsync(new() { State = WaitForSelectorState.Attached });
        return await measure(page);
    }
}
