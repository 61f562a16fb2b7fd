using System.Diagnostics;
using System.Text.Json;
using Microsoft.Playwright;

namespace Fundamentals.Benchmarks.Live;

/// <summary>Measurements of an open page of the book.</summary>
internal static class BookPage
{
    /// <summary>Opens a chapter with its predictions turned off, so that they hide no round.</summary>
    internal static async Task OpenAsync(IPage page, Uri chapter)
    {
        await page.GotoAsync(chapter.AbsoluteUri);
        var neverAsk = page.GetByRole(AriaRole.Button, new() { Name = "Never ask" }).First;
        if (await neverAsk.IsVisibleAsync())
            await neverAsk.ClickAsync();
    }

    // The bare engine, without the course's libraries or the page's own work.
    internal static async Task<double> OnePlusOneAsync(IPage page) => await page.EvaluateAsync<double>("""
        () => new Promise(done => {
          const started = performance.now();
          const worker = new Worker("live/worker.js", { type: "module" });
          worker.onmessage = ({ data }) => { if (data.type === "done") done(performance.now() - started); };
          worker.postMessage({ type: "run", run: 1, name: "Cell 1", code: "1 + 1" });
        })
        """) / 1000;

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
}
