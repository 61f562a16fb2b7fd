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

    // A search that finds nothing takes longest, so each edit is the chapter's fix, where it has one.
    private static readonly Edit[] Edits =
    [
        new("tour", "payment", "payment", "chargesInDatabase.Add", "if (chargesInDatabase is []) chargesInDatabase.Add"),
        new("tour", "tokyo-attack", "tokyo", "{ } // Answer", "{ throw; } // Answer"),
        new("tour", "search-attack", "search", "db.Map((Reserve request) => { reserved.Add(request.Order); });", """
            var canceled = false;
            db.Map((Reserve request) => { if (!canceled) reserved.Add(request.Order); });
            db.Map((Cancel request) => { canceled = true; reserved.Remove(request.Order); });
            if (db is null)
            """),
        new("00-start-here", "restart-attack", "web-server", "books.Add(", """
            books = [await app.Call<string>("left", new Read())];
            books.Remove("nothing");
            books.Add(
            """),
        new("01-fallacies", "timeout-attack", "timeout-attack", "PaymentResult.Declined", "PaymentResult.Unknown"),
        new("01-fallacies", "outage-attack", "settle", "        result = await Pay(shop, paymentId);", """
            result = shop.Now < 12.Hours ? await Pay(shop, paymentId) : await LookUp(shop, paymentId);
            """),
        new("02-cap", "crash-attack", "quorum-store", "quorum: 3", "quorum: 2"),
        new("02-cap", "standby-attack", "standby-design", "<string>(\"Oslo\"", "<string>(\"Paris\""),
        new("03-pacelc", "card-attack", "card-design", "w: 3", "w: 2") { AlsoChange = ("r: 1", "r: 2") },
        new("03-pacelc", "strict-attack", "strict-design", "return card;", """
            await WriteCard(checkout, card, w: 2);
            return card;
            """),
        new("03-pacelc", "slow-clock", "reactivate", "= clockMs", "= (await ReadCard(app, r: 2)).Version + 1"),
        new("04-consistency-models", "reload-attack", "reload-attack", "\"Replica\"", "\"Primary\""),
        new("04-consistency-models", "sticky-attack", "sticky-design", "\"Replica B\", new", "\"Primary\", new"),
        new("04-consistency-models", "routing-attack", "routing-design", "(cleo).LoadAddress(replica)", """
            (cleo).LoadAddress("Primary")
            """),
        new("04-consistency-models", "go-ahead-attack", "label-design", "Replica B", "Addresses"),
        new("12-messages", "tuesday", "payment", "4.Milliseconds", "3.Milliseconds"),
    ];

    /// <summary>Times the attacks with the given cell IDs, or else all of them.</summary>
    public static async Task PrintAsync(string chromium, string book, string[] attacks)
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await playwright.Chromium.LaunchAsync(new() { ExecutablePath = chromium });
        var cpu = new BrowserCpu(await browser.NewBrowserCDPSessionAsync());
        Console.WriteLine("| Attack | Verdict | First, CPU s | Median, CPU s |\n|---|---|--:|--:|");
        foreach (var edit in Edits.Where(edit => attacks is [] || attacks.Contains(edit.Attack)))
        {
            // A page of its own, because an earlier edit would make other rounds ask for verdicts too.
            var page = await browser.NewPageAsync(new() { ReducedMotion = ReducedMotion.Reduce });
            page.SetDefaultTimeout(PatienceMs);
            await page.AddInitScriptAsync(HoldVerdicts);
            await BookPage.OpenAsync(page, new Uri(new Uri(book), $"{edit.Chapter}.html"));
            await new AttackCosts(page, cpu).MeasureAsync(edit);
            await page.CloseAsync();
        }
    }

    private async Task MeasureAsync(Edit edit)
    {
        var design = page.Locator($".cell[data-key='{edit.Design}']");
        var verdict = page.Locator($".cell[data-key='{edit.Attack}'] > .outputs .feedback[data-tone]:visible");
        var original = await design.Locator(".code code").First.TextContentAsync();
        var code = original!.Replace(edit.Find, edit.Replacement, StringComparison.Ordinal);
        if (edit.AlsoChange is var (find, replacement))
            code = code.Replace(find, replacement, StringComparison.Ordinal);

        // A link to a cell unfolds Going deeper.
        await design.EvaluateAsync("(cell) => location.hash = cell.id");
        await design.Locator(".edit").ClickAsync();
        List<double> seconds = [];
        for (var round = 0; round < Rounds; round++)
        {
            await design.Locator(".cm-content").PressAsync("Control+a");
            await page.Keyboard.InsertTextAsync($"{code}\nconst int Round{round} = 0;");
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
        Console.WriteLine($"| {edit.Chapter} {edit.Attack} | {tone} | {seconds[0]:F2} | {median:F2} |");
    }

    private sealed record Edit(string Chapter, string Attack, string Design, string Find, string Replacement)
    {
        public (string Find, string Replacement)? AlsoChange { get; init; }
    }
}
