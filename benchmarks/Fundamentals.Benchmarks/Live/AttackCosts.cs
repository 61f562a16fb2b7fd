using System.Text.Json.Nodes;
using Microsoft.Playwright;

namespace Fundamentals.Benchmarks.Live;

/// <summary>Times the search that follows an edit of an attacked design, in CPU time of the whole browser.</summary>
internal sealed class AttackCosts(IPage page, BrowserCpu cpu)
{
    private const int Rounds = 3;
    private const float PatienceMs = 120_000;

    // Holds back a request for a verdict and all that follow it, so that no other cell's run is counted.
    private const string HoldVerdicts = """
        const post = Worker.prototype.postMessage;
        window.held = [];
        Worker.prototype.postMessage = function (message, ...rest) {
          const send = () => post.call(this, message, ...rest);
          if (window.held.length > 0 || message?.positions?.[" "] !== undefined) window.held.push(send);
          else send();
        };
        """;

    /// <summary>Times the rounds with the given cell IDs, or else all that have a fix.</summary>
    public static async Task PrintAsync(string chromium, string book, string[] attacks)
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await playwright.Chromium.LaunchAsync(new() { ExecutablePath = chromium });
        var cpu = new BrowserCpu(await browser.NewBrowserCDPSessionAsync());
        Console.WriteLine("| Attack | Verdict | First, CPU s | Median, CPU s |\n|---|---|--:|--:|");
        foreach (var fix in ReadFixes().Where(fix => attacks is [] || attacks.Contains(fix.Game)))
        {
            // A page of its own, because an earlier edit would make other rounds ask for verdicts too.
            var page = await browser.NewPageAsync(new() { ReducedMotion = ReducedMotion.Reduce });
            page.SetDefaultTimeout(PatienceMs);
            await page.AddInitScriptAsync(HoldVerdicts);
            await BookPage.OpenAsync(page, new Uri(new Uri(book), $"{fix.Chapter}.html"));
            await new AttackCosts(page, cpu).MeasureAsync(fix);
            await page.CloseAsync();
        }
    }

    // A search that finds nothing takes longest, so each edit is the round's own fix.
    private static IEnumerable<Fix> ReadFixes() =>
        from path in Directory.GetFiles("notebooks", "*.ipynb").Order(StringComparer.Ordinal)
        from cell in JsonNode.Parse(File.ReadAllText(path))!["cells"]!.AsArray()
        let edits = cell["metadata"]!["fix"] as JsonArray
        where edits is not null
        select new Fix(Path.GetFileNameWithoutExtension(path), $"{cell["id"]}", edits);

    private ILocator CellOf(string id) => page.Locator($".cell[data-key='{id}']");

    private async Task<string> EditAsync(string id, IEnumerable<JsonNode?> edits)
    {
        var cell = CellOf(id);
        var code = (await cell.Locator(".code code").First.TextContentAsync())!;
        foreach (var edit in edits)
            code = code.Replace($"{edit!["find"]}", $"{edit["replace"]}", StringComparison.Ordinal);

        // A link to a cell unfolds Going deeper.
        await cell.EvaluateAsync("(cell) => location.hash = cell.id");
        await cell.Locator("details:has(.code)").EvaluateAllAsync("(folds) => folds.forEach((fold) => fold.open = true)");
        await cell.Locator(".edit").ClickAsync();
        await TypeAsync(cell, code);
        return code;
    }

    private async Task TypeAsync(ILocator cell, string code)
    {
        await cell.Locator(".cm-content").PressAsync("Control+a");
        await page.Keyboard.InsertTextAsync(code);
    }

    private async Task MeasureAsync(Fix fix)
    {
        var game = CellOf(fix.Game);
        var verdict = game.Locator("> .outputs .feedback[data-tone]:visible");
        List<(ILocator Cell, string Code)> designs = [];
        foreach (var edits in fix.Edits.GroupBy(edit => $"{edit!["cell"]}"))
            designs.Add((CellOf(edits.Key), await EditAsync(edits.Key, edits)));
        await game.EvaluateAsync("(cell) => location.hash = cell.id");
        var (design, code) = designs[^1];
        List<double> seconds = [];
        for (var round = 0; round < Rounds; round++)
        {
            await TypeAsync(design, $"{code}\nconst int Round{round} = 0;");
            await design.Locator(".run").ClickAsync();
            await page.WaitForFunctionAsync("() => window.held.length > 0");
            var before = await cpu.SecondsWhenIdleAsync();
            await page.EvaluateAsync("() => window.held[0]()");
            await verdict.Filter(new() { HasNotText = "Trying" }).WaitForAsync();
            seconds.Add(await cpu.SecondsAsync() - before);
            await page.EvaluateAsync("() => window.held.splice(0).slice(1).forEach((send) => send())");
        }

        var tone = await verdict.GetAttributeAsync("data-tone");
        var median = seconds.Order().ElementAt(Rounds / 2);
        Console.WriteLine($"| {fix.Chapter} {fix.Game} | {tone} | {seconds[0]:F2} | {median:F2} |");
    }

    private sealed record Fix(string Chapter, string Game, JsonArray Edits);
}
