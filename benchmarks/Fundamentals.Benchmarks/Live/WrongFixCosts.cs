using Microsoft.Playwright;

namespace Fundamentals.Benchmarks.Live;

/// <summary>Compares the CPU time from Run to a yellow or red verdict with that of another book.</summary>
internal sealed class WrongFixCosts(IPage page, ILocator design, ILocator panel, string code)
{
    private const int Edits = 5;
    private const float PatienceMs = 120_000;

    // The previous edit's verdict has the same tone, so a new one counts only after the panel has been busy.
    private const string RunUntilVerdict = """
        (feedback, { run, tone }) => new Promise((done) => {
          let hasBegun = false;
          new MutationObserver(() => {
            hasBegun ||= feedback.dataset.tone === "plain";
            if (hasBegun && feedback.dataset.tone === tone) done();
          }).observe(feedback, { attributes: true });
          run.click();
        })
        """;

    private static readonly (string Chapter, string Attack, string Design)[] Rounds =
    [
        ("tour", "payment", "payment"),
        ("02-cap", "crash-attack", "quorum-store"),
        ("03-pacelc", "card-attack", "card-design"),
        ("04-consistency-models", "sticky-attack", "sticky-design"),
    ];

    private int _edits;

    public static async Task PrintAsync(string chromium, Uri book, Uri otherBook)
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await playwright.Chromium.LaunchAsync(new() { ExecutablePath = chromium });
        var cpu = new BrowserCpu(await browser.NewBrowserCDPSessionAsync());
        Console.WriteLine("| Round | Verdict | CPU s | In the other book | Ratio |\n|---|---|--:|--:|--:|");
        foreach (var (chapter, attack, design) in Rounds)
        {
            var ours = await OpenAsync(browser, new(book, $"{chapter}.html"), attack, design);
            var theirs = await OpenAsync(browser, new(otherBook, $"{chapter}.html"), attack, design);
            await CompareAsync("yellow", tone: "partial");
            await ours.PickAttackAsync();
            await theirs.PickAttackAsync();
            await CompareAsync("red", tone: "harm");
            await ours.CloseAsync();
            await theirs.CloseAsync();

            async Task CompareAsync(string color, string tone)
            {
                List<(double Ours, double Theirs)> pairs = [];
                for (var edit = 0; edit < Edits; edit++)
                    pairs.Add((await ours.TimeEditAsync(cpu, tone), await theirs.TimeEditAsync(cpu, tone)));
                var (our, their) = pairs.OrderBy(pair => pair.Ours / pair.Theirs).ElementAt(Edits / 2);
                Console.WriteLine($"| {chapter} {attack} | {color} | {our:F2} | {their:F2} | {our / their:F2} |");
            }
        }
    }

    private static async Task<WrongFixCosts> OpenAsync(IBrowser browser, Uri chapter, string attackId, string designId)
    {
        var page = await browser.NewPageAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        page.SetDefaultTimeout(PatienceMs);
        await BookPage.OpenAsync(page, chapter);
        var design = page.Locator($".cell[data-key='{designId}']");
        var panel = page.Locator($".cell[data-key='{attackId}'] > .outputs control-panel");
        var code = await design.Locator(".code code").First.TextContentAsync();
        await design.Locator(".edit").ClickAsync();
        return new(page, design, panel, code!);
    }

    // The edit changes nothing, so the design is as breakable as before.
    private async Task<double> TimeEditAsync(BrowserCpu cpu, string tone)
    {
        await design.Locator(".cm-content").PressAsync("Control+a");
        await page.Keyboard.InsertTextAsync($"{code}\nconst int Edit{++_edits} = 0;");
        var run = await design.Locator(".run").ElementHandleAsync();
        var before = await cpu.SecondsWhenIdleAsync();
        await panel.Locator(".attack .feedback").EvaluateAsync(RunUntilVerdict, new { run, tone })
            .WaitAsync(TimeSpan.FromMilliseconds(PatienceMs));
        return await cpu.SecondsAsync() - before;
    }

    private async Task PickAttackAsync()
    {
        await panel.GetByRole(AriaRole.Button, new() { Name = "Show me", Exact = true }).ClickAsync();
        await panel.Locator(".feedback[data-tone=win]").WaitForAsync();
    }

    private Task CloseAsync() => page.CloseAsync();
}
