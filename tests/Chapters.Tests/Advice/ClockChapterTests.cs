namespace Chapters.Tests.Advice;

/// <summary>Chapter 05's short clocks keep the guarantees that the text claims for them, and no others.</summary>
[Trait("Runs", "InCi")]
public sealed class ClockChapterTests(ClockChapterTests.Chapter chapter) : IClassFixture<ClockChapterTests.Chapter>
{
    // Makes random edits, and compares the surviving prices with the writes that no other write had seen.
    private const string CountFailures = """
        int CountFailures<T>(Func<string, Func<long>, IPriceReplica<T>> create, bool mustKeepAll) =>
            Enumerable.Range(1, 200).Count(seed =>
            {
                var dice = new RandomStream((ulong)seed, "edits");
                Edit[] edits = [.. Enumerable.Range(1, 5).Select(i => new Edit($"{i} €", dice.Pick(cities), 1 + dice.Next(400), i))];
                var outcome = Replay(edits, create, skewMs: dice.Next(500));
                var seen = cities.ToDictionary(city => city, _ => new HashSet<string>());
                var pasts = new Dictionary<string, string[]>();
                foreach (var e in outcome.Events)
                {
                    var write = outcome.Events.ElementAtOrDefault(e.SentAt ?? -1)?.Name ?? e.Name;
                    pasts.TryAdd(write, [.. seen[e.Node]]);
                    seen[e.Node].UnionWith(pasts[write].Append(write));
                }
                var latest = pasts.Keys.Except(pasts.Values.SelectMany(past => past)).Order().ToList();
                return mustKeepAll
                    ? outcome.Price != string.Join(" and ", latest)
                    : outcome.Price.Contains(", or ") || !latest.Exists(name => outcome.Price.StartsWith(name));
            });
        """;

    [Theory]
    [InlineData("(city, clock) => new WallClockReplica(city, clock), false", "False")]
    [InlineData("(city, _) => new LamportReplica(city), false", "True")]
    [InlineData("(city, clock) => new HybridReplica(city, clock), false", "True")]
    [InlineData("(city, _) => new VectorReplica(cities.IndexOf(city)), true", "True")]
    public async Task RandomEdits_AWriteReplacesWhatItHasSeen_OnlyWithLogicalClocks(string arguments, string expected) =>
        Assert.Equal(expected, await chapter.RunAsync($"(CountFailures({arguments}) == 0).ToString()"));

    [Theory]
    [InlineData("lamport-replica", "counter = Math.Max(counter, price.Stamp) + 1;", "", "new BrokenReplica(city), false")]
    [InlineData("vector-replica", "clock.Zip(price.Stamp, Math.Max)", "clock", "new BrokenReplica(cities.IndexOf(city)), true")]
    public async Task RandomEdits_WithoutCatchingUp_BreakTheGuarantee(string cell, string rule, string without, string arguments)
    {
        await chapter.RunAsync(chapter.Source(cell)
            .Replace(rule, without, StringComparison.Ordinal)
            .Replace("class LamportReplica", "class BrokenReplica", StringComparison.Ordinal)
            .Replace("class VectorReplica", "class BrokenReplica", StringComparison.Ordinal));

        Assert.NotEqual("0", await chapter.RunAsync($"CountFailures((city, _) => {arguments})"));
    }

    // The steps of CockroachDB's TestHLClock (2014), without the one that it rejects as too far ahead.
    [Fact]
    public async Task HybridReplica_CockroachSteps_GivesThePublishedStamps() =>
        Assert.Equal("5:0 6:0 10:6 10:7 10:8 10:100 11:0 11:1", await chapter.RunAsync("""
            (long Wall, long Received)[] steps =
                [(5, 0), (6, 0), (10, 10_005), (7, 0), (8, 10_004), (10, 10_099), (11, 10_031), (11, 0)];
            long wallMs = 0;
            var hlc = new HybridReplica("Tokyo", () => wallMs);
            string.Join(' ', steps.Select(step =>
            {
                wallMs = step.Wall;
                if (step.Received == 0)
                    hlc.Write(1);
                else
                    hlc.Receive(new Price(1, step.Received, "Frankfurt"));
                return hlc.Describe().Item1;
            }))
            """));

    [Fact]
    public async Task ConditionalWrite_SecondSaveOfTheSameVersion_UpdatesNoRow() =>
        Assert.Equal("1 0", await chapter.RunAsync($$""""
            string SaveTwice()
            {
                using var db = new SqliteConnection("Data Source=:memory:");
                db.Open();
                new SqliteCommand("CREATE TABLE products AS SELECT 1 AS id, 600 AS price, 7 AS version", db).ExecuteNonQuery();
                var save = new SqliteCommand("""
            {{ReaderSession.ListingOf("05-clocks.ipynb", "at-work")}}
            """, db);
                save.Parameters.AddWithValue("@id", 1);
                save.Parameters.AddWithValue("@price", 500);
                save.Parameters.AddWithValue("@versionSeen", 7);
                return $"{save.ExecuteNonQuery()} {save.ExecuteNonQuery()}";
            }

            SaveTwice()
            """"));

    [Theory]
    [InlineData("monotonic-run", "stepSeconds: -20", "stepSeconds: 20", "expires after 5 s")]
    [InlineData("past-and-future", "\"fix\"", "\"sale\"", "fix: concurrent")]
    public async Task Cell_ChangedAsThePromptSays_ShowsWhatThePromptExpects(string cell, string before, string after, string expected) =>
        Assert.Contains(expected, await chapter.RunAsync(chapter.Source(cell).Replace(before, after, StringComparison.Ordinal)));

    public sealed class Chapter() : ReaderSession("05-clocks.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync(
                "setup", "price", "wall-replica", "host", "host-node", "replay", "draw", "typo-wins", "cached-price",
                "draw-ages", "story-events", "lamport-replica", "vector-compare", "vector-replica", "hybrid-replica");
            await RunAsync(CountFailures);
        }
    }
}
