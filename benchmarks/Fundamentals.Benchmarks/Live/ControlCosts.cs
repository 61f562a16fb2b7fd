using Microsoft.Playwright;

namespace Fundamentals.Benchmarks.Live;

/// <summary>How long a control takes from a move to its picture.</summary>
internal static class ControlCosts
{
    private const int ReadingSeconds = 20;

    // Moves a panel's first slider through its values, and resolves to the ms until each new picture is painted.
    private const string TimeMoves = """
        async (panel, count) => {
            const [slider, times] = [panel.shadowRoot.querySelector("input[type=range]"), []];
            while (times.length < count) {
                const started = performance.now();
                const shown = new Promise(done => panel.addEventListener("controlresult", function check() {
                    setTimeout(() => panel.ariaBusy ? panel.addEventListener("controlresult", check, { once: true }) : done());
                }, { once: true }));
                slider.valueAsNumber = (slider.valueAsNumber + 1) % (Number(slider.max) + 1);
                slider.dispatchEvent(new Event("change"));
                await shown;
                await new Promise(requestAnimationFrame);
                times.push(performance.now() - started);
            }
            return times;
        }
        """;

    // Resolves to the ms from a click on "Try all" until 25 outcomes are painted.
    private const string TimeTryAll = """
        async panel => {
            const [button, started] = [panel.shadowRoot.querySelector(".try-all"), performance.now()];
            button.click();
            await new Promise(done => new MutationObserver(() => button.textContent === "Stop" || done())
                .observe(button, { childList: true }));
            await new Promise(requestAnimationFrame);
            const count = panel.shadowRoot.querySelectorAll(".setting:is(.safe, .lucky, .harm)").length;
            if (count !== 25) throw new Error(`The map has ${count} outcomes instead of 25.`);
            return performance.now() - started;
        }
        """;

    // Each control's cell, and the cell of the release that showed the same experiment.
    private static readonly (string Chapter, string Cell, string Released)[] Experiments =
    [
        ("03-pacelc", "quorum-controls", "fast"),
        ("04-consistency-models", "inversion", "inversion"),
        ("08-failure-modes", "storm-chart", "storm-chart"),
        ("10-partitioning", "vnodes-control", "vnodes-control"),
        ("12-messages", "slow", "slow"),
    ];

    private static readonly (string Chapter, string Cell)[] Charts =
        [("10-partitioning", "salting-control"), ("11-reconciliation", "views-chart"), ("15-caches", "limited-chart")];

    /// <summary>Measures the book and prints a table.</summary>
    /// <param name="chromium">The browser's executable.</param>
    /// <param name="book">The address at which <c>serve</c> is running.</param>
    /// <param name="release">The same for release ebbf8e6a.</param>
    public static async Task PrintAsync(string chromium, Uri book, Uri release)
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await LaunchAsync(playwright, chromium);
        Console.WriteLine("| chapter | release's first run, s | first touch, s | ratio | warm move, ms |\n|---|--:|--:|--:|--:|");
        foreach (var (chapter, cell, released) in Experiments)
        {
            var baseline = await InTheBookAsync(browser, release, chapter, released, BookPage.RunAsync);
            var times = await InTheBookAsync(browser, book, chapter, cell, async place =>
            {
                await Task.Delay(TimeSpan.FromSeconds(ReadingSeconds));
                return await MoveAsync(place.Locator("control-panel"), 16);
            });
            var first = times[0] / 1000;
            Console.WriteLine($"| {chapter[..2]} | {baseline:F1} | {first:F2} | {first / baseline:F2} | {WarmMedian(times):F0} |");
        }
    }

    /// <summary>Prints chapter 03's warm move beside a release's, and times "Try all" with five replicas.</summary>
    /// <param name="chromium">The browser's executable.</param>
    /// <param name="book">The address at which <c>serve</c> is running.</param>
    /// <param name="release">The same for release ebbf8e6a.</param>
    public static async Task PrintMapAsync(string chromium, Uri book, Uri release)
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await LaunchAsync(playwright, chromium);
        var (chapter, cell, _) = Experiments[0];
        var (before, after) = await InTheBookAsync(browser, release, chapter, cell, old =>
            InTheBookAsync(browser, book, chapter, cell, current => MoveInTurnAsync(old, current)));
        Console.WriteLine($"Median warm move: {after:F0} ms. Release: {before:F0} ms. Ratio: {after / before:F2}");
        var tryAllMs = await InTheBookAsync(browser, book, chapter, cell, TryFiveReplicasAsync);
        Console.WriteLine($"Try all, 5 by 5: {tryAllMs / 1000:F2} s, or {tryAllMs / before:F0} of the release's moves");
    }

    /// <summary>Prints a Plotly control's first chart in a new page and its warm move, in two books.</summary>
    /// <param name="chromium">The browser's executable.</param>
    /// <param name="book">The address at which <c>serve</c> is running.</param>
    /// <param name="baseline">The same for the checkout to compare with.</param>
    public static async Task PrintChartsAsync(string chromium, Uri book, Uri baseline)
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await LaunchAsync(playwright, chromium);
        Console.WriteLine("| chapter | first chart, s | ratio | warm move, ms | ratio |\n|---|--:|--:|--:|--:|");
        foreach (var (chapter, cell) in Charts)
        {
            List<double> firsts = [];
            foreach (var address in new[] { baseline, book, book, baseline })
                firsts.Add(await InTheBookAsync(browser, address, chapter, cell, BookPage.RunAsync));
            var (before, after) = await InTheBookAsync(browser, baseline, chapter, cell, old =>
                InTheBookAsync(browser, book, chapter, cell, current => MoveInTurnAsync(old, current, rounds: 4)));
            var (firstBefore, first) = (Math.Min(firsts[0], firsts[3]), Math.Min(firsts[1], firsts[2]));
            Console.WriteLine($"| {chapter[..2]} | {first:F1} | {first / firstBefore:F2} | {after:F0} | {after / before:F2} |");
        }
    }

    private static Task<IBrowser> LaunchAsync(IPlaywright playwright, string chromium) =>
        playwright.Chromium.LaunchAsync(new() { ExecutablePath = chromium, Args = ["--disable-gpu"] });

    // Taking turns exposes both pages to the same load on the machine. The first round starts their engines.
    private static async Task<(double, double)> MoveInTurnAsync(ILocator first, ILocator second, int rounds = 12)
    {
        List<double> firstTimes = [], secondTimes = [];
        for (var round = 0; round < rounds; round++)
        {
            firstTimes.AddRange(await MoveAsync(first.Locator("control-panel"), 6));
            secondTimes.AddRange(await MoveAsync(second.Locator("control-panel"), 6));
        }

        return (WarmMedian([.. firstTimes]), WarmMedian([.. secondTimes]));
    }

    // Adds two cities as a reader would. Running the cell compiles the edit, and fills in the first of the 25 settings.
    private static async Task<double> TryFiveReplicasAsync(ILocator place)
    {
        var cities = place.Page.Locator(".cell[data-key=cities]");
        var code = await cities.Locator(".code > pre code").TextContentAsync();
        await cities.Locator(".edit").ClickAsync();
        await cities.Locator(".cm-content").FillAsync(code!.Replace("\"Tokyo\"]", "\"Tokyo\", \"London\", \"Sydney\"]"));
        await place.Locator(".run").ClickAsync();
        await place.GetByText("1 of 25 tried").WaitForAsync(new() { Timeout = 300_000 });
        await Task.Delay(TimeSpan.FromSeconds(2));
        return await place.Locator("control-panel").EvaluateAsync<double>(TimeTryAll);
    }

    private static Task<double[]> MoveAsync(ILocator panel, int count) => panel.EvaluateAsync<double[]>(TimeMoves, count);

    private static double WarmMedian(double[] times) => times.Skip(5).Order().ElementAt((times.Length - 5) / 2);

    private static async Task<T> InTheBookAsync<T>(IBrowser browser, Uri book, string chapter, string cell, Func<ILocator, Task<T>> measure)
    {
        await using var context = await browser.NewContextAsync();
        await context.AddInitScriptAsync("localStorage.predict = 'off'");
        var page = await context.NewPageAsync();
        await page.GotoAsync(new Uri(book, $"{chapter}.html").AbsoluteUri);
        await page.Locator("html[data-ready=true]").WaitForAsync(new() { State = WaitForSelectorState.Attached });
        var place = page.Locator($".cell[data-key={cell}]");
        await place.ScrollIntoViewIfNeededAsync();
        return await measure(place);
    }
}
