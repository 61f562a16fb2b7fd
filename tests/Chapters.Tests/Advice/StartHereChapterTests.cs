namespace Chapters.Tests.Advice;

/// <summary>Chapter 00's version check keeps the guarantee that the text claims for it, in C# and in SQL.</summary>
[Trait("Runs", "InCi")]
public sealed class StartHereChapterTests(StartHereChapterTests.Chapter chapter)
    : IClassFixture<StartHereChapterTests.Chapter>
{
    private const string Notebook = "00-start-here.ipynb";

    // Ann writes five times while copies are lost and reordered. A run is wrong if right goes back or stays behind.
    private const string CountWrongRuns = """
        int CountWrongRuns(Func<string, IStateMachine> createStore) => Enumerable.Range(1, 100).Count(seed =>
        {
            var sim = new Simulation((ulong)seed);
            sim.RecordState();
            sim.AddNode("left", createStore("right"));
            sim.AddNode("right", createStore("left"));
            sim.Network.Link("left", "right").Options =
                new() { Loss = 0.3, Latency = Latency.Exponential(500.Milliseconds) };
            sim.AddClient("Ann", async ann =>
            {
                for (var books = 1; books <= 5; books++)
                    await ann.Call("left", new Write("cart", $"{books} books"));
            });
            sim.RunFor(20.Seconds);
            var held = sim.Trace.States.Where(change => change.Node == "right")
                .Select(change => change.State.Value).OfType<string>().ToList();
            return held[^1] != "5 books v5" || !held.SequenceEqual(held.Order());
        });
        """;

    [Fact]
    public async Task VersionedStore_OnALossyNetwork_ConvergesOnlyWithItsVersionCheck()
    {
        await chapter.RunAsync(CountWrongRuns);
        await chapter.RunAsync(chapter.Source("versioned")
            .Replace("VersionedStore", "UncheckedStore", StringComparison.Ordinal)
            .Replace(" && copy.Version > held.Version", "", StringComparison.Ordinal));

        Assert.Equal("0", await chapter.RunAsync("CountWrongRuns(peer => new VersionedStore(peer))"));
        Assert.Equal("100", await chapter.RunAsync("CountWrongRuns(peer => new UncheckedStore(peer))"));
    }

    [Fact]
    public async Task SqlListing_GivenRepeatedAndLateUpdates_KeepsTheNewest()
    {
        var sql = ReaderSession.ListingOf(Notebook, "at-work").ReplaceLineEndings(" ");

        var result = await chapter.RunAsync($$"""
            var db = new SqliteConnection("Data Source=:memory:");
            db.Open();
            new SqliteCommand("CREATE TABLE carts AS SELECT 1 AS id, '' AS items, 0 AS version", db).ExecuteNonQuery();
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

    public sealed class Chapter() : ReaderSession(Notebook)
    {
        public override async ValueTask InitializeAsync() =>
            await RunCellsAsync("setup", "messages", "versioned-cart", "versioned");
    }
}
