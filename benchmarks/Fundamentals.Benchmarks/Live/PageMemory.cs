using System.Diagnostics;

namespace Fundamentals.Benchmarks.Live;

/// <summary>The peak memory of a real page while a reader runs every cell and then edits the last one.</summary>
internal static class PageMemory
{
    private const string Ready = """
        window.until = async condition => { while (!condition()) await new Promise(next => setTimeout(next, 50)); };
        until(() => document.documentElement?.dataset.ready).then(() => true)
        """;

    // Returns the seconds that the slowest cell took.
    private const string RunEveryCell = """
        (async () => {
          book.setAsking(false);
          let slowest = 0;
          for (const cell of document.querySelectorAll(".cell:not(.added)")) {
            cell.scrollIntoView();
            const [button, started] = [cell.querySelector(".run"), performance.now()];
            button.click();
            await until(() => button.textContent === "Run");
            const state = cell.querySelector(".state").textContent;
            if (!state.startsWith("Took")) throw new Error(`${cell.id}: ${state}`);
            // The first cell also starts the engine.
            if (cell.id !== "cell-1") slowest = Math.max(slowest, performance.now() - started);
          }
          return slowest / 1000;
        })()
        """;

    private const string EditLastCell = """
        (async () => {
          const cell = [...document.querySelectorAll(".cell:not(.added)")].at(-1);
          cell.querySelector(".edit").click();
          await until(() => cell.querySelector(".cm-content"));
          cell.querySelector(".cm-content").textContent = "missing.Call()";
          await until(() => cell.querySelector(".cm-lintRange-error"));
          return true;
        })()
        """;

    /// <summary>Measures and prints a table.</summary>
    /// <param name="chromium">The browser's executable.</param>
    /// <param name="book">The address at which <c>serve</c> is running.</param>
    /// <param name="notebooks">The chapters.</param>
    public static async Task PrintAsync(string chromium, Uri book, string[] notebooks)
    {
        Console.WriteLine("| chapter | page alone, MiB | every cell, MiB | and the editor, MiB | ratio | slowest cell, s |");
        Console.WriteLine("|---|--:|--:|--:|--:|--:|");
        foreach (var chapter in notebooks.Select(Path.GetFileNameWithoutExtension))
            await InNewTabAsync(chromium, (_, browser, page) => PrintChapterAsync(browser, page, book, chapter!));
    }

    /// <summary>Starts Chromium with a new profile, and passes on its process ID, its connection and a tab's.</summary>
    public static async Task InNewTabAsync(string chromium, Func<int, DevTools, DevTools, Task> use)
    {
        var profile = Directory.CreateTempSubdirectory("fundamentals-memory-");
        using var process = Launch(chromium, profile.FullName);
        try
        {
            var address = await AddressOfAsync(process);
            using var browser = await DevTools.ConnectAsync(address);
            var tab = (await browser.SendAsync("Target.createTarget", new { url = "about:blank" }))
                .GetProperty("targetId");
            using var page = await DevTools.ConnectAsync(new Uri(address, $"/devtools/page/{tab}"));
            await use(process.Id, browser, page);
        }
        finally
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync();
            profile.Delete(recursive: true);
        }
    }

    private static async Task PrintChapterAsync(DevTools browser, DevTools page, Uri book, string chapter)
    {
        await page.SendAsync("Page.navigate", new { url = new Uri(book, $"{chapter}.html") });
        var alone = await PeakMiBDuringAsync(browser, page.EvaluateAsync(Ready));
        var cells = page.EvaluateAsync(RunEveryCell);
        var afterCells = await PeakMiBDuringAsync(browser, cells);
        var peak = Math.Max(afterCells, await PeakMiBDuringAsync(browser, page.EvaluateAsync(EditLastCell)));
        var slowestSeconds = (await cells).GetDouble();
        Console.WriteLine(
            $"| {chapter[..2]} | {alone:F0} | {afterCells:F0} | {peak:F0} | {peak / alone:F1} | {slowestSeconds:F1} |");
    }

    private static Process Launch(string chromium, string profile)
    {
        string[] arguments =
        [
            "--headless", "--no-sandbox", "--disable-gpu", "--disable-background-networking", "--window-size=1280,800",
            "--remote-debugging-port=0", $"--user-data-dir={profile}", "about:blank",
        ];
        var start = new ProcessStartInfo(chromium, arguments) { RedirectStandardError = true, UseShellExecute = false };
        return Process.Start(start)!;
    }

    private static async Task<Uri> AddressOfAsync(Process browser)
    {
        const string Prefix = "DevTools listening on ";
        while (await browser.StandardError.ReadLineAsync() is { } line)
        {
            if (!line.StartsWith(Prefix, StringComparison.Ordinal))
                continue;
            // A full pipe would block the browser.
            _ = browser.StandardError.ReadToEndAsync();
            return new Uri(line[Prefix.Length..]);
        }

        throw new InvalidOperationException("Chromium exited before it opened its DevTools port.");
    }

    // Chromium resets a process's peak from time to time, so one reading at the end isn't enough.
    private static async Task<double> PeakMiBDuringAsync(DevTools browser, Task work)
    {
        var peak = 0.0;
        do
        {
            await Task.WhenAny(work, Task.Delay(250));
            peak = Math.Max(peak, await PeakMiBAsync(browser));
        }
        while (!work.IsCompleted);
        await work;
        return peak;
    }

    private static async Task<double> PeakMiBAsync(DevTools browser)
    {
        var processes = (await browser.SendAsync("SystemInfo.getProcessInfo", new { })).GetProperty("processInfo");
        return processes.EnumerateArray().Where(each => each.GetProperty("type").GetString() == "renderer").Max(each =>
        {
            using var process = Process.GetProcessById(each.GetProperty("id").GetInt32());
            return process.PeakWorkingSet64 / 1024.0 / 1024;
        });
    }
}
