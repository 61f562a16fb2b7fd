using System.Diagnostics;
using Chapters.Tests.Live;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Session;
using Microsoft.Playwright;

namespace Fundamentals.Benchmarks.Live;

/// <summary>What the live book costs its reader, beside the same cells in a session on this machine, as one table.</summary>
internal sealed class LiveCosts : IAsyncDisposable
{
    private const int SmallCells = 20;

    private readonly FolderServer _server;
    private readonly IPlaywright _playwright;
    private readonly IBrowser _browser;
    private readonly ICDPSession _processes;

    private LiveCosts(IPlaywright playwright, IBrowser browser, ICDPSession processes, FolderServer server) =>
        (_playwright, _browser, _processes, _server) = (playwright, browser, processes, server);

    /// <summary>Measures and prints. To be called in the folder of the repository, after the engine was published.</summary>
    /// <param name="chromium">The browser's program.</param>
    /// <param name="notebooks">The notebooks to run.</param>
    public static async Task PrintAsync(string chromium, string[] notebooks)
    {
        await using var costs = await LaunchAsync(chromium);
        Console.WriteLine("| what | browser: clock (processor) | here: clock (processor) | held to |");
        Console.WriteLine("|---|--:|--:|--:|");
        var bytes = Directory.EnumerateFiles("artifacts/live", "*", SearchOption.AllDirectories)
            .Where(file => Directory.GetParent(file)!.Name != "playground").Sum(file => new FileInfo(file).Length);
        Console.WriteLine($"| loaded once, MB | {bytes / 1e6:F1} | | 13 |");
        // The current folder is that of the session's notebook from here on.
        notebooks = [.. notebooks.Select(Path.GetFullPath)];
        await costs.StartAsync();
        foreach (var notebook in notebooks)
            await costs.RunAsync(notebook);
    }

    /// <summary>Starts the browser, and a server for the published engine.</summary>
    public static async Task<LiveCosts> LaunchAsync(string chromium, string checkout = ".")
    {
        var artifacts = Path.GetFullPath(Path.Combine(checkout, "artifacts"));
        if (!Directory.Exists(Path.Combine(artifacts, "live")))
            throw new InvalidOperationException("Run `dotnet publish src/Tools/Fundamentals.Browser -c Release` first.");
        var playwright = await Playwright.CreateAsync();
        var browser = await playwright.Chromium.LaunchAsync(new() { ExecutablePath = chromium, Args = ["--no-sandbox", "--disable-gpu"] });
        return new LiveCosts(playwright, browser, await browser.NewBrowserCDPSessionAsync(), new(artifacts, EnginePage.Html));
    }

    /// <summary>Starts an engine that lasts as long as the browser, and has to be its only one.</summary>
    public async Task<CellTimer> OpenEngineAsync()
    {
        var context = await _browser.NewContextAsync();
        var page = await OpenAndRunAsync(context, ["1 + 1"]);
        return async code =>
        {
            var time = await InBrowserAsync(() => RunOrThrowAsync(page, code));
            return (time.Processor, await page.LastOutputsAsync());
        };
    }

    /// <summary>Times each of some cells, in seconds, in a new engine that has started.</summary>
    public async Task<List<(double Clock, double Processor)>> TimeEachAsync(IEnumerable<string> cells)
    {
        await using var context = await _browser.NewContextAsync();
        var page = await OpenAndRunAsync(context, ["1 + 1"]);
        List<(double, double)> times = [];
        foreach (var code in cells)
            times.Add(await InBrowserAsync(() => RunOrThrowAsync(page, code)));
        return times;
    }

    /// <summary>Times a check in a new engine that has run only its prerequisites, in seconds.</summary>
    public async Task<(double Clock, double Processor)> TimeOnFreshPageAsync(StageCheck check)
    {
        await using var context = await _browser.NewContextAsync();
        var page = await OpenAndRunAsync(context, check.Prerequisites);
        var time = await InBrowserAsync(() => page.RunAsync(check.Code));
        check.RequireSolved(await page.LastOutputsAsync());
        return time;
    }

    public async ValueTask DisposeAsync()
    {
        await _browser.DisposeAsync();
        _playwright.Dispose();
        _server.Dispose();
    }

    private async Task<EnginePage> OpenAndRunAsync(IBrowserContext context, IEnumerable<string> cells)
    {
        var page = await EnginePage.OpenAsync(context, _server.Address);
        foreach (var code in cells)
            await RunOrThrowAsync(page, code);
        return page;
    }

    private static async Task RunOrThrowAsync(EnginePage page, string code)
    {
        if (!(await page.RunAsync(code)).Ok)
            throw new InvalidOperationException($"{await page.LastOutputsAsync()}\nin this cell:\n{code}");
    }

    private async Task StartAsync()
    {
        await using var context = await _browser.NewContextAsync();
        var (before, started) = (Environment.CpuUsage.TotalTime, Stopwatch.StartNew());
        using var session = new CSharpSession(new SessionOptions());
        await HereAsync(session, "1 + 1");
        var firstHere = $"{started.Elapsed.TotalSeconds:F1} ({(Environment.CpuUsage.TotalTime - before).TotalSeconds:F1})";
        foreach (var (name, native, limit) in new[] { ("first `1 + 1`, s", firstHere, 6), ("the same after Stop, s", "", 5) })
        {
            var page = await EnginePage.OpenAsync(context, _server.Address);
            var (clock, processor) = await InBrowserAsync(() => page.RunAsync("1 + 1"));
            Console.WriteLine($"| {name} | {clock:F1} ({processor:F1}) | {native} | {limit} |");
            if (limit == 5)
            {
                var here = new List<double>();
                var there = new List<double>();
                for (var i = 0; i < SmallCells; i++)
                {
                    var code = $"var list{i} = new List<int> {{ {i}, 2 }}; list{i}.Where(n => n > 1).Sum()";
                    there.Add((await page.RunAsync(code)).Milliseconds);
                    here.Add((await HereAsync(session, code)).Clock * 1000);
                }

                Console.WriteLine($"| small cells, median of {SmallCells}, ms | {Median(there):F0} | {Median(here):F0} | 300 |");
            }

            await page.CloseAsync();
        }
    }

    private async Task RunAsync(string notebook)
    {
        var document = NotebookDocument.Load(notebook);
        var cells = document.Cells.Where(NotebookRunner.IsRunnable).Select(cell => cell.Source).ToList();
        await using var context = await _browser.NewContextAsync();
        var page = await EnginePage.OpenAsync(context, _server.Address);
        await page.RunAsync("1 + 1");
        using var session = new CSharpSession(new SessionOptions { WorkingDirectory = Path.GetDirectoryName(notebook)! });
        await HereAsync(session, "1 + 1");
        var (there, here) = (new List<(double Clock, double Processor)>(), new List<(double Clock, double Processor)>());
        foreach (var cell in cells)
        {
            there.Add(await InBrowserAsync(() => page.RunAsync(cell)));
            here.Add(await HereAsync(session, cell));
        }

        var name = Path.GetFileNameWithoutExtension(notebook);
        Console.WriteLine($"| {name}: all {cells.Count} cells, s | {Sum(there)} | {Sum(here)} | |");
        var slow = there.Select((time, i) => (Cell: i + 1, time.Processor)).Where(cell => cell.Processor > 5).Select(cell => $"{cell.Cell} ({cell.Processor:F0})").ToList();
        var (longest, seconds) = there.Select((time, i) => (i + 1, time.Processor)).MaxBy(cell => cell.Processor);
        Console.WriteLine($"| longest cell, processor s | cell {longest}: {seconds:F1}{(slow.Count > 1 ? "; over 5: " + string.Join(", ", slow) : "")} | {here.Max(time => time.Processor):F1} | 5 |");
        Console.WriteLine($"| memory of the page's process after it, MiB | {(await ProcessAsync()).Memory / 1024 / 1024:F0} | | 550 |");
    }

    private static string Sum(IReadOnlyCollection<(double Clock, double Processor)> times) => $"{times.Sum(time => time.Clock):F1} ({times.Sum(time => time.Processor):F1})";

    private static double Median(IEnumerable<double> values) => values.Order().ElementAt(SmallCells / 2);

    private async Task<(double Clock, double Processor)> InBrowserAsync(Func<Task> work)
    {
        var before = (await ProcessAsync()).Processor;
        var clock = Stopwatch.StartNew();
        await work();
        return (clock.Elapsed.TotalSeconds, (await ProcessAsync()).Processor - before);
    }

    private static async Task<(double Clock, double Processor)> HereAsync(CSharpSession session, string code)
    {
        using var process = Process.GetCurrentProcess();
        var (before, clock) = (process.TotalProcessorTime, Stopwatch.StartNew());
        await session.RunAsync(code, 1, static _ => { });
        process.Refresh();
        return (clock.Elapsed.TotalSeconds, (process.TotalProcessorTime - before).TotalSeconds);
    }

    // The page that has the engine is the largest.
    private async Task<(double Processor, double Memory)> ProcessAsync()
    {
        var answer = (await _processes.SendAsync("SystemInfo.getProcessInfo"))!.Value;
        return answer.GetProperty("processInfo").EnumerateArray()
            .Where(process => process.GetProperty("type").GetString() == "renderer")
            .Select(process => (process.GetProperty("cpuTime").GetDouble(), MemoryOf(process.GetProperty("id").GetInt32())))
            .MaxBy(process => process.Item2);
    }

    private static double MemoryOf(int id)
    {
        using var process = Process.GetProcessById(id);
        return process.WorkingSet64;
    }
}
