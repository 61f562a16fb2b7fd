using Chapters.Tests.Controls;

namespace Chapters.Tests.Advice;

/// <summary>The attacks and edits that the tour suggests have the results that it promises.</summary>
[Trait("Runs", "InCi")]
public sealed class TourTests(TourTests.Tour tour) : IClassFixture<TourTests.Tour>
{
    private const string Notebook = Book.Tour;
    private const string Charge = "chargesInDatabase.Add(paymentId);";
    private const string Catch = "catch (TimeoutException) { } // Answer from our own copy.";
    private const string Handlers = """
            db.Map((Reserve request) => { reserved.Add(request.Order); });
            db.Map((Cancel request) => { reserved.Remove(request.Order); });
        """;

    private static readonly string[][] Sections =
    [
        ["payment"], ["pool-shop", "pool"], ["tokyo", "tokyo-attack"], ["quorums"],
        ["can-show", "forum-run"], ["modulo", "ring"], ["search", "search-attack"],
    ];

    private static string Tombstones => ReaderSession.ListingOf(Notebook, "search-why");

    [Fact]
    public async Task Sections_RunInReverseOrder()
    {
        await using var fresh = new Tour();
        await fresh.InitializeAsync();

        foreach (var id in Sections.Reverse().SelectMany(section => section))
        {
            var saved = Book.Load(Notebook).Cells.Single(cell => cell.Id == id).Bundles().LastOrDefault();
            Assert.Equal(saved?.Text, await fresh.RunAsync(fresh.Source(id)));
        }
    }

    [Fact]
    public async Task Payment_IsBrokenByALostResponse_AndItsFirstFixByACrash()
    {
        var start = await AttackAsync(1);
        Assert.Equal("holds", (await start.ClickAsync("“payment 7” from Shop", "Lose")).Status);
        var win = await start.ClickAsync("“OK”", "Lose");
        Assert.Contains("The retry charges her again", win.Text);
        Assert.StartsWith("Ann pays twice", await tour.RunAsync(win.Code));

        var inMemory = await AttackAsync(1,
            ("payments.Map(", "var seen = new HashSet<string>();\npayments.Map("),
            (Charge, $"if (seen.Add(paymentId)) {Charge}"));
        var survived = await inMemory.ReplayAsync(win);
        Assert.Contains("The retry changes nothing", survived.Text);
        var crashed = await survived.ClickAsync("Payments, after", "Crash and restart");
        Assert.Matches("(?s)^Ann pays twice.*empty memory.*wipes[^.]*“seen”", crashed.Text);

        var durable = await AttackAsync(1, (Charge, ReaderSession.ListingsOf(Notebook, "retries-why")[0]));
        Assert.Equal("holds", (await durable.ReplayAsync(crashed)).Status);
        Assert.Equal("unbroken", (await durable.ShowMeAsync()).Status);
    }

    [Theory]
    [InlineData(Charge, "", "faulty")]
    [InlineData("{ } // Try again.", "{ return; }", "broken")]
    [InlineData("timeout: 100.Milliseconds", "timeout: 10.Seconds", "broken")]
    public async Task Payment_WithAWrongFix_Fails(string find, string replacement, string status)
    {
        var win = await (await AttackAsync(1)).ClickAsync("“OK”", "Lose");

        var replay = await (await AttackAsync(1, (find, replacement))).ReplayAsync(win);

        Assert.Equal(status, replay.Status);
        Assert.DoesNotContain("changes nothing", replay.Text);
    }

    [Theory]
    [InlineData("", "Bob is offered a book that's gone.")]
    [InlineData("throw;", "Bob gets no answer.")]
    [InlineData("return \"unknown\";", "Bob gets no answer.")]
    [InlineData("stock = \"sold out\";", "Nobody has bought the book, but Bob sees “sold out”.")]
    public async Task Tokyo_WithAnyCatchBlock_FailsInAPartition(string block, string finding)
    {
        var win = await (await AttackAsync(3)).ClickAsync("from Tokyo to Frankfurt", "Cut");

        var edited = await AttackAsync(3, (Catch, $"catch (TimeoutException) {{ {block} }}"));

        Assert.Equal(finding, (await edited.ReplayAsync(win)).Finding);
        Assert.Contains(finding, await tour.RunAsync(tour.Source("two-days")));
    }

    [Fact]
    public async Task Tokyo_ThatRetries_SurvivesALossButNotAPartition()
    {
        var win = await (await AttackAsync(3)).ClickAsync("from Tokyo to Frankfurt", "Lose");

        var retrying = await AttackAsync(3, ("try {", "again: try {"), (Catch, "catch (TimeoutException) { goto again; }"));

        Assert.Equal("holds", (await retrying.ReplayAsync(win)).Status);
        Assert.Equal("Bob gets no answer.", (await retrying.ClickAsync("from Tokyo to Frankfurt", "Cut")).Finding);
    }

    [Fact]
    public async Task Reservation_IsStrandedByADelay_UnlessTheWarehouseKeepsItsTombstones()
    {
        var win = await (await AttackAsync(7)).ClickAsync("“Reserve(7)”", "Delay");
        Assert.Contains("The cancellation gets there first", win.Text);
        Assert.Equal("broken", (await (await AttackAsync(7, ("timeout: 1.", "timeout: 10."))).ReplayAsync(win)).Status);

        var onlyKnownOrders = Tombstones.Edit("canceled.Add(", "if (reserved.Contains(request.Order)) canceled.Add(");
        Assert.Equal("broken", (await (await AttackAsync(7, (Handlers, onlyKnownOrders))).ReplayAsync(win)).Status);

        var usedOnce = await AttackAsync(7, (Handlers, Tombstones.Edit("canceled.Contains(", "canceled.Remove(")));
        var survived = await usedOnce.ReplayAsync(win);
        Assert.Equal("holds", survived.Status);
        var repeated = await survived.ClickAsync("“Reserve(7)”", "Repeat");
        Assert.Contains("The copy reserves the book again", repeated.Text);
        Assert.StartsWith("A canceled order holds the book", await tour.RunAsync(tour.Source("search-all")));

        var kept = await AttackAsync(7, (Handlers, Tombstones));
        Assert.Equal("holds", (await kept.ReplayAsync(repeated)).Status);
        Assert.Equal("unbroken", (await kept.ShowMeAsync()).Status);
        Assert.StartsWith("No failure", await tour.RunAsync(tour.Source("search-all")));
    }

    [Theory]
    [InlineData("if (await TryCall(shop, new Reserve(7)))", "if (shop is null)")]
    [InlineData("reserved.Add(request.Order);", "")]
    public async Task Reservation_ThatServesNobody_FailsWithoutAFault(string find, string replacement) =>
        Assert.Equal("faulty", (await AttackAsync(7, (find, replacement))).Status);

    [Theory]
    [InlineData(2, "Timeout", "50 ms", "^0 of 20 checkouts fail, and 0 pages", false)]
    [InlineData(2, "Timeout", "500 ms", "^0 of 20 checkouts fail", true)]
    [InlineData(2, "Timeout", "3,000 ms", "^[1-9][0-9]* of 20 checkouts fail", false)]
    [InlineData(6, "Points per server", "100", @"([A-D] (1[6-9]|2[0-4])% \(was \d+%\), ){4}E (1[6-9]|2[0-4])%", true)]
    public async Task Slider_ShowsItsResult(int section, string slider, string value, string pattern, bool isGoalMet)
    {
        await RunAsync(section);

        var moved = await tour.MoveAsync((slider, value));

        Assert.Matches(pattern, moved.Text);
        Assert.Equal(isGoalMet, moved.IsGoalMet);
    }

    [Fact]
    public async Task Quorums_AreFreshExactlyWhenTheyOverlap_AndOnlyOneSettingMeetsTheGoal()
    {
        await RunAsync(4);

        foreach (var (w, r) in Enumerable.Range(1, 3).SelectMany(_ => Enumerable.Range(1, 3), (w, r) => (w, r)))
        {
            var moved = await tour.MoveAsync(("W", $"{w}"), ("R", $"{r}"));
            Assert.Contains(r + w > 3 ? "sees sold out" : "sees 1 left", moved.Text.Split('\n')[0]);
            Assert.Equal((w, r) == (3, 1), moved.IsGoalMet);
        }
    }

    [Fact]
    public async Task ProductPage_ThatTakesItsConnectionLast_SavesTheCheckout()
    {
        const string Connect = "        using var connection = await openConnection(\"product page\");\n";
        const string Load = "        var reviews = await LoadReviews();\n";

        Assert.StartsWith("0 of 20 checkouts fail", await RunAsync(2, (Connect + Load, Load + Connect)));
    }

    [Fact]
    public async Task Forum_WithTheAnswersRule_HoldsTheReplyBack()
    {
        var rule = ReaderSession.ListingOf(Notebook, "models-why");

        Assert.StartsWith("The reply waits for its question", await RunAsync(5, ("=> true", $"=> {rule}")));
        Assert.Contains("still false", await RunAsync(5, ("=> true", "=> false")));
    }

    [Fact]
    public async Task Forum_ThatNeedsEqualClocks_BlocksOnlySimultaneousPosts()
    {
        var equal = ("=> true", "=> postsShownHere == postsTheAuthorHadSeen");

        Assert.StartsWith("The reply waits for its question", await RunAsync(5, equal));
        Assert.Contains("still false", await RunAsync(5, equal, ("after: 100", "after: 0")));
    }

    private async Task<ShownAttack> AttackAsync(int section, params (string Find, string Replacement)[] edits)
    {
        await RunAsync(section, edits);
        return tour.Attack;
    }

    private async Task<string> RunAsync(int section, params (string Find, string Replacement)[] edits)
    {
        var sources = Sections[section - 1].Select(tour.Source).ToList();
        foreach (var (find, replacement) in edits)
        {
            var original = Assert.Single(sources, source => source.Contains(find, StringComparison.Ordinal));
            sources[sources.IndexOf(original)] = original.Edit(find, replacement);
        }

        List<string?> outputs = [];
        foreach (var source in sources)
            outputs.Add(await tour.RunAsync(source));
        return string.Concat(outputs);
    }

    public sealed class Tour() : ReaderSession(Notebook)
    {
        public override async ValueTask InitializeAsync() => await RunCellsAsync("setup");
    }
}
