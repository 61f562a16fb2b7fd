using Chapters.Tests.Advice;

namespace Chapters.Tests.Controls;

/// <summary>A change to one cell of a chapter.</summary>
internal sealed record Change(string Cell, string Find, string Replacement);

/// <summary>One of the course's attacks, with the designs that a reader might try against it.</summary>
internal sealed record CourseAttack(string Notebook, string Cell)
{
    public required Change HugeWait { get; init; }

    public required Change[] HalfFixes { get; init; }

    public required Change[] AnswersNobody { get; init; }

    /// <summary>Gets the edits that break a rule without any fault.</summary>
    public Change[] Faulty { get; init; } = [];

    /// <summary>Gets the fixes that the prose calls sound. Some attacks teach that there is none.</summary>
    public Change[] Fixes { get; init; } = [];

    /// <summary>Gets the cells that it needs although they have an output, or come after it.</summary>
    public string[] Needs { get; init; } = [];

    public string Name => $"{Notebook} {Cell}";
}

internal static class CourseAttacks
{
    private const string Charge = "chargesInDatabase.Add(paymentId);";
    private const string Forever = "Delay(Timeout.InfiniteTimeSpan)";
    private const string Quorums = "w: 3);\n\nTask<Copy> CheckCard(Client checkout) => ReadCard(checkout, r: 1";
    private const string Handlers = """
        db.Map((Reserve request) => { reserved.Add(request.Order); });
            db.Map((Cancel request) => { reserved.Remove(request.Order); });
        """;

    public static CourseAttack[] All { get; } =
        [.. InTour(), .. InFirstChapters(), .. InCapChapter(), .. InLaterChapters(), .. InChaptersOnServices()];

    private static Change SetQuorums(int w, int r) =>
        new("card-design", Quorums, Quorums.Edit("w: 3", $"w: {w}").Edit("r: 1", $"r: {r}"));

    private static IEnumerable<CourseAttack> InTour()
    {
        const string Tour = "tour.ipynb";
        const string Handler = "payments.Map((string paymentId) => // Handles a request, as in ASP.NET Core.\n    {";
        const string InMemory = "var seen = new HashSet<string>(); payments.Map((string paymentId) => {";
        yield return new(Tour, "payment")
        {
            HugeWait = new("payment", "100.Milliseconds", "5.Minutes"),
            HalfFixes =
            [
                new("payment", Handler, $"{InMemory} if (seen.Add(paymentId))"),
                new("payment", "100.Milliseconds", "Timeout.InfiniteTimeSpan"),
            ],
            AnswersNobody = [new("payment", "while (true)", $"await shop.{Forever}; while (true)")],
            Fixes = [new("payment", Charge, ReaderSession.ListingsOf(Tour, "retries-why")[0])],
        };
        const string AskFrankfurt = """
            try { stock = await tokyo.Call<string>("Frankfurt", "stock?", timeout: 100.Milliseconds);
            """;
        yield return new(Tour, "tokyo-attack")
        {
            HugeWait = new("tokyo", "100.Milliseconds", "5.Minutes"),
            HalfFixes =
            [
                new("tokyo", AskFrankfurt, $"while (true) {AskFrankfurt} break;"),
                new("tokyo", "{ } // Answer", "{ stock = \"sold out\"; } // Answer"),
            ],
            AnswersNobody = [new("tokyo", "return stock;", $"await tokyo.{Forever}; return stock;")],
        };
        var tombstones = ReaderSession.ListingOf(Tour, "search-why");
        var expiringTombstones = tombstones
            .Edit("new HashSet<int>()", "new Dictionary<int, DateTimeOffset>()")
            .Edit("Contains(request.Order)", "TryGetValue(request.Order, out var at) || db.Now - at > 1.Hours")
            .Edit("canceled.Add(request.Order)", "canceled[request.Order] = db.Now");
        yield return new(Tour, "search-attack")
        {
            HugeWait = new("search", "timeout: 1.Seconds", "timeout: 1.Hours"),
            HalfFixes =
            [
                new("search", Handlers, tombstones.Edit("canceled.Contains(", "canceled.Remove(")),
                new("search", Handlers, expiringTombstones),
            ],
            AnswersNobody = [new("search", "if (await TryCall(shop, new Reserve(7)))", "if (shop is not null)")],
            Fixes = [new("search", Handlers, tombstones)],
        };
    }

    private static IEnumerable<CourseAttack> InFirstChapters()
    {
        const string Copy = "db.Send(\"right\", cart);";
        yield return new("00-start-here.ipynb", "cart-attack")
        {
            HugeWait = new("cart-attack", "after: 20.Milliseconds", "after: 9.Seconds"),
            HalfFixes = [new("cart-attack", Copy, Copy + Copy)],
            AnswersNobody = [new("cart-attack", "onRight ?? \"nothing\"", $"db.{Forever}")],
        };
        const string Add = "books.Add(request.Title);";
        const string Reload = "books.Add(await app.Call<string>(\"left\", new Read())); books.Remove(\"nothing\");";
        const string LoadLate = $"app.OnStart(async () => {{ await app.Delay(1.Seconds); {Reload} }});";
        var webServer = ReaderSession.SourceOf("00-start-here.ipynb", "web-server");
        var stateless = ReaderSession.ListingOf("00-start-here.ipynb", "restart-why");
        yield return new("00-start-here.ipynb", "restart-attack")
        {
            HugeWait = new("web-server", "books)));", "books)), timeout: 5.Minutes);"),
            HalfFixes =
            [
                new("web-server", "app.Show", $"{LoadLate} app.Show"),
                new("web-server", "app.Show", $"app.OnStart(async () => {{ {Reload} }}); app.Show"),
            ],
            AnswersNobody = [new("web-server", Add, $"await app.{Forever};")],
            Fixes = [new("web-server", webServer[webServer.IndexOf("var books", StringComparison.Ordinal)..], $"{stateless}}}")],
        };
        const string LookUp = "var status = await";
        yield return new("01-fallacies.ipynb", "timeout-attack")
        {
            HugeWait = new("timeout-attack", "200.Milliseconds", "100.Seconds"),
            HalfFixes =
            [
                new("timeout-attack", "PaymentResult.Declined", "await PayAndCheck(shop, paymentId)"),
                new("timeout-attack", LookUp, $"await shop.Delay(5.Minutes); {LookUp}"),
                new("timeout-attack", "200.Milliseconds", "Timeout.InfiniteTimeSpan"),
            ],
            AnswersNobody = [new("timeout-attack", "return PaymentResult.Paid", "return PaymentResult.Unknown")],
            Fixes = [new("timeout-attack", "PaymentResult.Declined", "PaymentResult.Unknown")],
        };
        const string Check = "=> ReadCard(checkout, r: 1)";
        yield return new("03-pacelc.ipynb", "card-attack")
        {
            HugeWait = new("card-design", $"Task<Copy> CheckCard(Client checkout) {Check};", """
                async Task<Copy> CheckCard(Client checkout)
                {
                    await checkout.Delay(5.Minutes);
                    return await ReadCard(checkout, r: 1);
                }
                """),
            HalfFixes = [SetQuorums(w: 2, r: 1), SetQuorums(w: 1, r: 2), SetQuorums(w: 1, r: 3)],
            AnswersNobody =
            [
                new("card-design", Check, "=> throw new TimeoutException()"),
                new("card-design", Check, "=> Task.FromResult(new Copy(\"unknown\", 0))"),
            ],
            Fixes = [SetQuorums(w: 2, r: 2)],
        };
    }

    private static IEnumerable<CourseAttack> InCapChapter()
    {
        const string Cap = "02-cap.ipynb";
        yield return new(Cap, "crash-attack")
        {
            HugeWait = new("ask-quorum", "(replica, request)", "(replica, request, timeout: 5.Minutes)"),
            HalfFixes = [new("quorum-store", "\"sold out\", quorum)", "\"sold out\", quorum: 2)")],
            AnswersNobody = [new("quorum-store", "return newest.Value;", $"await app.{Forever}; return \"\";")],
            Faulty = [new("quorum-store", "quorum: 3", "quorum: 1")],
            Fixes = [new("quorum-store", "quorum: 3", "quorum: 2")],
        };
        const string AskOslo = "return await app.Call<string>(\"Oslo\", new Claim(app.Name));";
        yield return new(Cap, "standby-attack")
        {
            HugeWait = new("standby-design", "200.Milliseconds", "5.Minutes"),
            HalfFixes =
            [
                new("standby-design", AskOslo, "throw;"),
                new("standby-design", "claim);", "claim); else db.Send(\"Paris\", claim);"),
            ],
            AnswersNobody = [new("standby-design", "? \"yours\"", "? \"taken\"")],
            Fixes = [new("standby-design", AskOslo, ReaderSession.ListingOf(Cap, "standby-why"))],
        };
    }

    private static IEnumerable<CourseAttack> InLaterChapters()
    {
        yield return new("04-consistency-models.ipynb", "reload-attack")
        {
            HugeWait = new("reload-attack", "1.Seconds", "5.Minutes"),
            HalfFixes =
            [
                new("reload-attack", "return", """
                    while (copy.Version < 42 && app.Now < 10.Minutes)
                    {
                        await app.Delay(1.Seconds);
                        copy = await app.Call<Copy>("Replica", new Read());
                    }
                    return
                    """),
            ],
            AnswersNobody =
            [
                new("reload-attack", "Delay(1.Seconds)", Forever),
                new("reload-attack", "shows {copy.Value}", "shows nothing"),
            ],
            Fixes =
            [
                new("reload-attack", "return", """
                    if (!copy.Value.StartsWith("Oak St"))
                        copy = await app.Call<Copy>("Primary", new Read());
                    return
                    """),
            ],
        };
        const string FallBack = "return await app.Call<Copy>(\"Replica B\", new Read());";
        yield return new("04-consistency-models.ipynb", "sticky-attack")
        {
            HugeWait = new("sticky-design", "200.Milliseconds", "5.Minutes"),
            HalfFixes =
            [
                new("sticky-design", FallBack, $"await app.Delay(5.Minutes); {FallBack}"),
                new("sticky-design", FallBack, "throw;"),
                new("sticky-design", "primary.Send", "await primary.Call"),
            ],
            AnswersNobody = [new("sticky-design", "Call(\"Replica A\", copy)", Forever)],
            Fixes = [new("sticky-design", "\"Replica B\", new", "\"Primary\", new")],
        };
        const string CatchUp = "if (await TryAsk(db, \"East 2\", \"your log?\") == Lamp)";
        yield return new("06-replication.ipynb", "cut-attack")
        {
            HugeWait = new("cut-attack", "timeout: 100.Milliseconds", "timeout: 5.Minutes"),
            HalfFixes = [new("cut-attack", CatchUp, $"await db.Delay(1.Seconds); {CatchUp}")],
            AnswersNobody = [new("cut-attack", "onEast1 = Lamp;", $"await db.{Forever};")],
            Fixes = [new("cut-attack", "await await Task.WhenAny", "await Task.WhenAll")],
        };
    }

    private static IEnumerable<CourseAttack> InChaptersOnServices()
    {
        const string Remove = "await cache.RemoveAsync(\"dune\");";
        const string Publish = "await app.Call(\"Queue\", new Publish(orderId));";
        var hybridShop = ReaderSession.SourceOf("15-caches.ipynb", "old-price-attack");
        var versionedShop = hybridShop
            .Edit("    app.Map(async (GetPrice", "    var version = 1;\n    app.Map(async (GetPrice")
            .Edit("await app.Call(\"Database\", change);", "try { await app.Call(\"Database\", change); }")
            .Edit(Remove, "finally { version++; }")
            .Edit("\"dune\"", "$\"dune:v{version}\"");
        yield return new("15-caches.ipynb", "old-price-attack")
        {
            HugeWait = new("old-price-attack", "query, token)", "query, 5.Minutes)"),
            HalfFixes =
            [
                new("old-price-attack", "Expiration = 5.Minutes", "Expiration = 5.Seconds"),
                new("old-price-attack", Remove, "await cache.SetAsync(\"dune\", new Price(change.Euros));"),
                new("old-price-attack", Remove, $"{Remove} await app.Delay(200.Milliseconds); {Remove}"),
            ],
            Faulty = [new("old-price-attack", "GetOrCreateAsync(\"dune\"", "GetOrCreateAsync($\"{app.Now.Ticks}\"")],
            AnswersNobody = [new("old-price-attack", "await app.Call(\"Database\", change);", $"await app.{Forever};")],
            Fixes = [new("old-price-attack", hybridShop, versionedShop)],
        };
        var dualWrite = ReaderSession.SourceOf("12-messages.ipynb", "deployment-attack").Split("NetworkAttack")[0];
        yield return new("12-messages.ipynb", "deployment-attack")
        {
            HugeWait = new("deployment-attack", "Publish(orderId))", "Publish(orderId), timeout: 5.Minutes)"),
            HalfFixes =
            [
                new("deployment-attack", "await new Db", $"{Publish} await new Db"),
                new("deployment-attack", Publish, $"try {{ }} finally {{ {Publish} }}"),
            ],
            AnswersNobody = [new("deployment-attack", "await new Db", $"await app.{Forever}; await new Db")],
            Fixes = [new("deployment-attack", dualWrite, ReaderSession.ListingOf("12-messages.ipynb", "deployment-why"))],
        };
        yield return new("12-messages.ipynb", "debit-attack")
        {
            HugeWait = new("debit-design", "100.Milliseconds", "1.Hours"),
            HalfFixes = [new("debit-design", "if (await db.Count", "using var only = await app.Lock(key); if (await db.Count")],
            AnswersNobody = [new("debit-design", "== 0", "< 0")],
            Fixes = [new("debit-design", "(key TEXT)", "(key TEXT PRIMARY KEY)")],
        };
        const string Pay = "    await ChargeCard(app, orderId: message.Body);\n";
        const string Ack = "    Ack(app, message);\n";
        yield return new("12-messages.ipynb", "tuesday")
        {
            HugeWait = new("shop", "visibilityMs = 40", "visibilityMs = 300_000"),
            HalfFixes = [new("payment", Pay + Ack, Ack + Pay)],
            AnswersNobody = [new("payment", Pay + Ack, Ack)],
        };
    }
}
