using Chapters.Tests.Controls;

namespace Chapters.Tests.Advice;

/// <summary>Chapter 00's designs, listings and suggested edits do what the text claims.</summary>
[Trait("Runs", "InCi")]
public sealed class StartHereChapterTests(StartHereChapterTests.Chapter chapter)
    : IClassFixture<StartHereChapterTests.Chapter>
{
    private const string Notebook = "00-start-here.ipynb";

    // Two buyers who both read 1 both write 0, so the stock is never negative.
    private const string LastBook = """
        record SetStock(int Count);

        void Stock(Service db)
        {
            var count = 1;
            db.Map("read", () => count);
            db.Map((SetStock update) => count = update.Count);
            db.Map("take", () =>
            {
                if (count == 0)
                    return "sold out";
                count--;
                return "paid";
            });
            db.Show(() => count);
        }

        async Task<string> ReadThenWrite(Caller user)
        {
            var count = await user.Call<int>("stock", "read");
            if (count == 0)
                return "sold out";
            await user.Call("stock", new SetStock(count - 1));
            return "paid";
        }

        Task<string> TakeAtomically(Caller user) => user.Call<string>("stock", "take");
        """;

    [Fact]
    public async Task SqlListing_GivenRepeatedAndLateUpdates_KeepsTheNewest()
    {
        var sql = ReaderSession.ListingOf(Notebook, "at-work").ReplaceLineEndings(" ");

        var result = await chapter.RunAsync($$"""
            var db = new SqliteConnection("Data Source=:memory:");
            db.Open();
            new SqliteCommand("CREATE TABLE carts (id PRIMARY KEY, items, version)", db).ExecuteNonQuery();
            var changedRows = new[] { 1, 3, 3, 2 }.Select(version =>
            {
                var update = new SqliteCommand("{{sql}}", db);
                update.Parameters.AddWithValue("@id", 1);
                update.Parameters.AddWithValue("@items", $"{version} books");
                update.Parameters.AddWithValue("@version", version);
                return update.ExecuteNonQuery();
            }).ToList();
            $"{string.Concat(changedRows)} {new SqliteCommand("SELECT items FROM carts", db).ExecuteScalar()}"
            """);

        Assert.Equal("1100 3 books", result);
    }

    [Theory]
    [InlineData("""sim.Faults.Crash("right")""", "Bob times out")]
    [InlineData("""sim.Faults.PartitionOneWay("right", "left")""", "Bob sees 2 books")]
    [InlineData("""sim.Faults.PartitionOneWay("left", "right")""", "sees 1 book")]
    [InlineData(
        "sim.Network.Install(sent => sent.Body is Replicate ? DeliveryDecision.Delay(15.Milliseconds) : null)",
        "sees 1 book")]
    public async Task Partition_ReplacedByASuggestedFault_ShowsWhatBobGets(string fault, string outcome)
    {
        await chapter.RunCellsAsync("store-run", "shared-cart", "draw-cart");

        var picture = await chapter.RunAsync(chapter.Source("heal-run")
            .Edit("""sim.Faults.Partition("left", "right")""", fault));

        Assert.Contains(outcome, picture);
    }

    [Fact]
    public async Task Partition_ADayAfterItHasHealed_StillCostsBobABook()
    {
        await chapter.RunCellsAsync("store-run", "draw-cart");
        await chapter.RunAsync(chapter.Source("shared-cart").Edit("20.Milliseconds", "24.Hours").Edit("10.Seconds", "25.Hours"));

        Assert.Contains("sees 1 book", await chapter.RunAsync(chapter.Source("heal-run")));
    }

    [Fact]
    public async Task Partition_WithRetries_LetsTheReplicaCatchUp()
    {
        await chapter.RunCellsAsync("store-run", "shared-cart", "stubborn", "retry-scenario");

        var cart = await chapter.RunAsync(chapter.Source("heal-run")
            .Edit("RunSharedCart(sim)", "RunShop(sim)")
            .Edit("DrawCart(sim)", """ReadCart(sim, "right")"""));

        Assert.Equal("2 books", cart);
    }

    [Theory]
    [InlineData("2 books", "Lose it", "broken", "right can't know")]
    [InlineData("2 books", "Cut this link", "broken", "right can't know")]
    [InlineData("1 book", "Cut this link", "broken", "right can't know")]
    [InlineData("1 book", "Lose it", "holds", "The next copy repairs that loss")]
    public async Task SharedCart_Attacked_IsStaleOnlyWithoutTheLastCopy(string copy, string fault, string status, string text)
    {
        await chapter.RunCellsAsync("cart-attack");

        var attacked = await chapter.Attack.ClickAsync($"“{copy}” from left to right", fault);

        Assert.Equal(status, attacked.Status);
        Assert.Contains(text, attacked.Text);
    }

    [Theory]
    [InlineData("web, after it gets “OK”", "broken", "web saves its new list over Ann's book")]
    [InlineData("left, after it gets “Write(Dune)”", "holds", "left is durable")]
    public async Task WebServer_AfterACrash_LosesTheBookOnlyWithItsMemory(string spot, string status, string text)
    {
        var start = await AttackWebServerAsync(chapter.Source("web-server"));

        var attacked = await start.ClickAsync(spot, "Crash and restart");

        Assert.Equal(status, attacked.Status);
        Assert.Contains(text, attacked.Text);
    }

    [Fact]
    public async Task WebServer_WithTheAnswer_SurvivesTheSameCrashAndAllOthers()
    {
        var won = await (await AttackWebServerAsync(chapter.Source("web-server"))).ShowMeAsync();

        var repaired = await AttackWebServerAsync(WebServerWith(ReaderSession.ListingOf(Notebook, "restart-why")));

        var replayed = await repaired.ReplayAsync(won);
        Assert.Equal("holds", replayed.Status);
        Assert.Contains("web gets the cart from the database", replayed.Text);
        Assert.Equal("unbroken", (await repaired.ShowMeAsync()).Status);
    }

    [Theory]
    [InlineData("app.Map((AddBook request) => { });")]
    [InlineData("""app.Map(string (AddBook request) => throw new UnavailableException("Closed"));""")]
    [InlineData("""app.Map((AddBook request) => app.Call("left", new Write(request.Title)));""")]
    public async Task WebServer_ThatKeepsNoCart_FailsWithoutAFault(string body) =>
        Assert.Equal("faulty", (await AttackWebServerAsync(WebServerWith(body))).Status);

    [Fact]
    public async Task WebServer_ThatTakesNothingForABook_FailsWithoutAFault()
    {
        var sloppy = ReaderSession.ListingOf(Notebook, "restart-why").Edit("cart == \"nothing\"", "false");

        Assert.Contains("nobody added", (await AttackWebServerAsync(WebServerWith(sloppy))).Finding);
    }

    [Theory]
    [InlineData("ReadThenWrite", "Invariant broken: the last book sells twice")]
    [InlineData("TakeAtomically", "^No failure")]
    public async Task RecipeForYourOwnDesign_FollowedLiterally_FailsOnlyForALostUpdate(string buy, string verdict)
    {
        var rule = chapter.Source("own-design").Split('`')
            .Single(part => part.StartsWith("sim.Never", StringComparison.Ordinal));

        var result = await chapter.RunAsync($$"""
            {{LastBook}}
            void RunShop(Simulation sim)
            {
                sim.AddDurableService("stock", Stock);
                var ann = sim.AddUser("Ann", {{buy}});
                var bob = sim.AddUser("Bob", after: 20.Milliseconds, {{buy}});
                {{rule}};
                sim.RunFor(10.Seconds);
            }
            {{chapter.Source("search")}}
            """);

        Assert.Matches(verdict, result);
    }

    [Fact]
    public async Task Call_WhoseHandlerThrows_IsUnavailableAndRollsNothingBack()
    {
        var result = await chapter.RunAsync("""
            var sim = new Simulation(seed: 1);
            sim.AddDurableService("stock", db =>
            {
                var count = 0;
                db.Map("take", () =>
                {
                    count--;
                    ArgumentOutOfRangeException.ThrowIfNegative(count);
                });
                db.Show(() => count);
            });
            Task call = null;
            sim.AddUser("Ann", ann => call = ann.Call("stock", "take"));
            sim.Run();
            $"{call.Exception.InnerException.GetType().Name} {sim.StateOf<int>("stock")}"
            """);

        Assert.Equal("UnavailableException -1", result);
    }

    [Fact]
    public void PictureWithVersions_RunsThePrimaryOfTheExercise()
    {
        var primary = chapter.Source("ex4-stub").Split("    throw")[0]
            .Edit("VersionedPrimary", "NumberingPrimary");

        Assert.Contains(primary + "}", chapter.Source("versioned-run"));
    }

    private static string WebServerWith(string body) =>
        $"record AddBook(string Title);\nvoid WebServer(Service app)\n{{\n{body}\n}}";

    private async Task<ShownAttack> AttackWebServerAsync(string webServer)
    {
        await chapter.RunCellsAsync("store-run");
        await chapter.RunAsync(webServer);
        await chapter.RunCellsAsync("restart-attack");
        return chapter.Attack;
    }

    public sealed class Chapter() : ReaderSession(Notebook)
    {
        public override async ValueTask InitializeAsync() =>
            await RunCellsAsync("setup", "messages", "versioned-cart");
    }
}
