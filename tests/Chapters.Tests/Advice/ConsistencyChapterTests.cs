namespace Chapters.Tests.Advice;

/// <summary>Chapter 04's short stores keep the guarantees that the text claims for them, and no others.</summary>
[Trait("Runs", "InCi")]
public sealed class ConsistencyChapterTests(ConsistencyChapterTests.Chapter chapter)
    : IClassFixture<ConsistencyChapterTests.Chapter>
{
    // Ann saves and loads, and Bob only loads, each time from a random replica.
    private const string CheckSessions = """
        string CheckSessions()
        {
            var histories = Enumerable.Range(1, 40).Select(seed =>
            {
                var link = new LinkOptions { Latency = Latency.LogNormal(5.Milliseconds, 1.5) };
                var sim = BuildShop(new() { Link = link, Trace = false, CallTimeout = 1.Hours }, (ulong)seed);
                var recorder = new HistoryRecorder(sim);
                foreach (var user in new[] { "Ann", "Bob" })
                {
                    sim.AddClient(user, async app =>
                    {
                        var session = new Session(app);
                        for (var i = 0; i < 20; i++)
                        {
                            if (user == "Ann" && i % 2 == 0)
                                await recorder.Record(user, "write", "address", $"{i}", () => session.SaveAddress($"{i}"));
                            var replica = app.Random.NextDouble() < 0.5 ? "Replica A" : "Replica B";
                            await recorder.Record(user, "read", "address", null, () => session.LoadAddress(replica),
                                output: address => address == "Elm St" ? null : address);
                        }
                    });
                }
                sim.RunUntilIdle();
                return recorder.History;
            }).ToList();
            return string.Join(", ", new[] { "linearizable", "read-your-writes", "monotonic-reads" }
                .Where(model => histories.Exists(history => !ConsistencyModel.Named(model).Check(history).IsSatisfied)));
        }

        CheckSessions()
        """;

    // One user per region reads and writes three keys, while messages overtake each other.
    private const string CheckRegions = """
        string CheckRegions(Func<string[], Region> create) => string.Join(", ", Enumerable.Range(1, 60).SelectMany(seed =>
        {
            var link = new LinkOptions { Latency = Latency.LogNormal(5.Milliseconds, 1.5) };
            var sim = new Simulation((ulong)seed, new() { Link = link, Trace = false, CallTimeout = 1.Hours });
            var recorder = new HistoryRecorder(sim);
            string[] names = ["a", "b", "c"];
            var regions = names.ToDictionary(name => name, name => create([.. names.Except([name])]));
            foreach (var (name, region) in regions)
            {
                sim.AddNode(name, region);
                sim.AddClient($"user {name}", async app =>
                {
                    for (var i = 0; i < 8; i++)
                    {
                        var write = new Write(names[(int)(app.Random.NextDouble() * 3)], $"{name}{i}");
                        await recorder.Record(app.Name, "write", write.Key, write.Value, () => (Task)app.Call(name, write));
                        foreach (var key in names)
                            recorder.Begin(app.Name, "read", key).Ok(region.ValueOf(key));
                    }
                });
            }
            sim.RunUntilIdle();
            var isCausal = ConsistencyModel.Named("causal").Check(recorder.History).IsSatisfied;
            var agree = names.All(key => regions.Values.DistinctBy(region => region.ValueOf(key)).Count() == 1);
            return new[] { isCausal ? "" : "not causal", agree ? "" : "no convergence" };
        }).Where(flaw => flaw != "").Distinct().DefaultIfEmpty("none"));
        """;

    [Theory]
    [InlineData("// In a web app", "linearizable")]
    [InlineData("Token = copy.Position;", "linearizable, monotonic-reads")]
    [InlineData("Token = saved.Position;", "linearizable, read-your-writes")]
    public async Task Session_WithALineCommentedOut_ViolatesOnlyTheseModels(string line, string violated)
    {
        await chapter.RunAsync(chapter.Source("session").Replace(line, "//", StringComparison.Ordinal));

        Assert.Equal(violated, await chapter.RunAsync(CheckSessions));
    }

    [Theory]
    [InlineData("EventualRegion", "not causal")]
    [InlineData("CausalRegion", "none")]
    public async Task Regions_WithReorderedMessages_ConvergeAndAreCausalOnlyWithTheBuffer(string region, string flaws)
    {
        await chapter.RunAsync(CheckRegions);

        Assert.Equal(flaws, await chapter.RunAsync($"CheckRegions(others => new {region}(others))"));
    }

    public sealed class Chapter() : ReaderSession("04-consistency-models.ipynb")
    {
        public override async ValueTask InitializeAsync() => await RunCellsAsync(
            "setup", "database", "draw-calls", "replay", "update", "region-data", "region", "eventual-region",
            "causal-region");
    }
}
