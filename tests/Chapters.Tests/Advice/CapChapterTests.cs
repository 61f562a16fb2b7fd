namespace Chapters.Tests.Advice;

/// <summary>Chapter 02's two short stores keep the guarantees that the text claims for them, and no others.</summary>
[Trait("Runs", "InCi")]
public sealed class CapChapterTests(CapChapterTests.Chapter chapter) : IClassFixture<CapChapterTests.Chapter>
{
    // One client per city writes and reads, while Tokyo is cut off for a time that depends on the seed.
    private const string FindFlaws = """
        string FindFlaws(OpenStore openStore) => string.Join(", ", Enumerable.Range(1, 60).SelectMany(seed =>
        {
            var link = new LinkOptions { Latency = Latency.Uniform(1.Milliseconds, 60.Milliseconds) };
            var sim = new Simulation((ulong)seed, new() { Link = link, CallTimeout = 300.Milliseconds });
            sim.RecordState();
            foreach (var city in cities)
                sim.AddNode(city, new Replica(OtherCities(city), new Copy("0", TimeSpan.Zero)));
            List<string> flaws = [];
            var (written, completed) = (0, 0);
            foreach (var (index, city) in cities.Index())
            {
                sim.AddClient($"app in {city}", async app =>
                {
                    await app.Delay((index + 1).Milliseconds);
                    for (var i = 0; i < 12; i++)
                    {
                        try
                        {
                            var (isWrite, floor) = (i % 3 == index, completed);
                            var value = isWrite ? ++written : int.Parse(await openStore(app, city).Read());
                            if (isWrite)
                                await openStore(app, city).Write($"{value}");
                            if (isWrite)
                                completed = Math.Max(completed, value);
                            else if (value < floor)
                                flaws.Add("stale read");
                        }
                        catch (TimeoutException) { flaws.Add($"error in {city}"); }
                    }
                });
            }
            sim.At((10 * seed).Milliseconds, () => CutOffTokyo(sim, cities.Select(city => ($"app in {city}", city))));
            sim.At((20 * seed).Milliseconds, sim.Faults.Heal);
            sim.RunFor(4.Seconds);
            if (cities.DistinctBy(city => sim.Trace.States.Last(change => change.Node == city).State).Count() > 1)
                flaws.Add("no convergence");
            return flaws;
        }).Distinct().Order());
        """;

    // A value is its time and then a random digit, so the order of the values is the order of the writes.
    private static readonly string FindFailingSeeds = $$"""
        string FindFailingSeeds(OpenStore openStore, bool mustBeFresh) =>
            Unstaged.FailingSeeds({{Sweep.Of(150, 25)}}, 1.Seconds, faults =>
            {
                var link = new LinkOptions { Latency = Latency.LogNormal(5.Milliseconds, 1) };
                var sim = new Simulation(faults.Seed, new() { Link = link, CallTimeout = 300.Milliseconds });
                sim.RecordState();
                sim.AddNodes(cities, peers => new Replica([.. peers], new Copy("0", TimeSpan.Zero)));
                faults.Inject(sim, cities);
                var (completed, isStale) = (0, false);
                foreach (var (i, at) in faults.CallTimes(12).Index())
                {
                    sim.AddClient($"app {i}", async app =>
                    {
                        await app.Delay(at + 1.Milliseconds);
                        var value = 100_000 + 10 * (int)at.TotalMilliseconds + app.Random.Next(10);
                        try
                        {
                            await openStore(app, app.Random.Pick(cities)).Write($"{value}");
                            var floor = completed = Math.Max(completed, value);
                            if (int.Parse(await openStore(app, app.Random.Pick(cities)).Read()) < floor)
                                isStale = true;
                        }
                        catch (TimeoutException) { }
                    });
                }
                sim.RunFor(2.5.Seconds);
                var held = cities.Select(city => sim.Trace.States.Last(change => change.Node == city).State.Value!);
                return (mustBeFresh && isStale) || held.Distinct().Count() > 1 || int.Parse(held.First()) < completed;
            });
        """;

    [Fact]
    public async Task Stores_UnderUnstagedFaults_ConvergeAndOnlyTheMajorityIsFresh()
    {
        await chapter.RunAsync($"{UnstagedFaults.Cell}\n{FindFailingSeeds}");

        Assert.Equal("", await chapter.RunAsync("FindFailingSeeds(local, mustBeFresh: false)"));
        Assert.Equal("", await chapter.RunAsync("FindFailingSeeds(majority, mustBeFresh: true)"));
        Assert.NotEqual("", await chapter.RunAsync("FindFailingSeeds(local, mustBeFresh: true)"));
    }

    [Fact]
    public async Task Withdraw_AtTheSameInstantOnBothSides_LeavesOneBalance() => Assert.Matches(
        "AP +gets 80 euros +gets 70 euros +30\n",
        await chapter.RunAsync(chapter.Source("money-table").Replace("1000", "0", StringComparison.Ordinal)));

    [Fact]
    public async Task Withdraw_MuchLaterInTokyo_StillMeetsThePartition() => Assert.Matches(
        "CP +gets 80 euros +gets an error +20",
        await chapter.RunAsync(chapter.Source("money-table").Replace("1000", "10_000", StringComparison.Ordinal)));

    [Theory]
    [Trait("Runs", "InFull")]
    [InlineData("CompareSales(local, majority, partitionSeconds: 60)", "The partition can last from 0 to 20 s")]
    [InlineData("SellLastTicket(local, bobCity: \"Berlin\")", "Bob's city must be one of Paris, Oslo, Tokyo")]
    public async Task Experiment_WithAnImpossibleSetting_SaysSo(string call, string message)
    {
        await chapter.RunCellsAsync("sale");

        Assert.StartsWith(message, await chapter.RunAsync($$"""
            var complaint = "";
            try { {{call}}; }
            catch (ArgumentException error) { complaint = error.Message; }
            complaint
            """));
    }

    [Fact]
    public async Task DrawRace_WithAStoreThatAsksTwice_CountsEachReplicaOnce()
    {
        var text = await chapter.RunAsync("""
            class RereadingStore(IStore store) : IStore
            {
                public async Task<string> Read() => (await Task.WhenAll(store.Read(), store.Read()))[0];
                public Task Write(string value) => store.Write(value);
            }
            DrawRace(SellLastTicket((app, city) => new RereadingStore(majority(app, city))))
            """);

        Assert.Contains("“1 left” from 2 of 3", text);
        Assert.Contains("“1 left” from 1 of 3", text);
    }

    [Fact]
    public async Task LocalStore_UnderPartitions_AlwaysRespondsAndConvergesButIsStale() =>
        Assert.Equal("stale read", await chapter.RunAsync("FindFlaws(local)"));

    [Fact]
    public async Task MajorityStore_UnderPartitions_MissesNoCompletedWriteAndFailsOnlyInTheMinority() =>
        Assert.Equal("error in Tokyo", await chapter.RunAsync("FindFlaws(majority)"));

    [Fact]
    public async Task Withdraw_ByTwoCustomersAtOnce_PaysTwiceOnTheMajorityStore()
    {
        var changed = chapter.Source("money-table")
            .Replace("\"Tokyo\", bobDelayMs: 1000", "\"Oslo\", bobDelayMs: 5", StringComparison.Ordinal);

        Assert.Matches("CP +gets 80 euros +gets 70 euros", await chapter.RunAsync(changed));
    }

    [Fact]
    public async Task TwoWorlds_WithEveryStore_AreToldApartOnlyByWaitingForTheRouter()
    {
        await chapter.RunCellsAsync("two-worlds");

        foreach (var store in (string[])["LocalStore", "MajorityStore", "Assume sold out", "Try again"])
        {
            foreach (var router in (string[])["off", "on"])
            {
                var shown = await chapter.MoveAsync(("Store", store), ("Router comes back", router));
                var hasWaited = (store, router) is ("Try again", "on");
                Assert.Equal(hasWaited, shown.IsGoalMet);
                Assert.StartsWith($"Tokyo and Bob receive {(hasWaited ? "different" : "the same")} messages", shown.Text);
            }
        }
    }

    [Fact]
    public async Task DrawWorlds_WithAStoreThatCallsOnlyParis_DrawsNoResponseToBob() =>
        Assert.DoesNotContain("→ Bob", await chapter.RunAsync("""
            OpenStore primary = (app, _) => new LocalStore(app, "Paris");
            DrawWorlds(SellLastTicket(primary, annBuys: false), SellLastTicket(primary))
            """));

    [Theory]
    [InlineData("Oslo", "10 ms", "Both buyers read “1 left”, so the seat is sold twice")]
    [InlineData("Oslo", "25 ms", "Ann gets the ticket, and Bob is told “Sold out”")]
    [InlineData("Tokyo", "10 ms", "Ann gets the ticket, and Bob gets an error")]
    public async Task Race_OnTheMajorityStore_SellsTwiceOnlyBetweenAnnsReadAndWrite(string city, string delay, string title)
    {
        await chapter.RunCellsAsync("race");

        Assert.StartsWith(title, (await chapter.MoveAsync(("Bob's city", city), ("Bob's delay", delay))).Text);
    }

    [Theory]
    [InlineData("local, annBuys: false", "Seat 14C is sold once", "goes ahead")]
    [InlineData("local, bobCity: \"Oslo\"", "Bob is told “Sold out”", "goes ahead")]
    [InlineData("stores[\"Assume sold out\"], annBuys: false", "Seat 14C is unsold", "the store waits")]
    [InlineData("(app, _) => new LocalStore(app, \"Paris\")", "drops Bob's requests", "other side too")]
    public async Task DrawSale_OfAnotherSale_SaysOnlyWhatHappened(string arguments, string said, string unsaid)
    {
        var text = await chapter.RunAsync($"DrawSale(SellLastTicket({arguments})).AltText");

        Assert.Contains(said, text);
        Assert.DoesNotContain(unsaid, text);
    }

    [Fact]
    public async Task Write_TimedOutInTheMinority_TakesEffectAfterThePartition() =>
        Assert.Equal("gets an error, then cancelled", await chapter.RunAsync("""
            var sim = BuildShop("booked");
            var result = "";
            sim.AddClient("Bob", async app =>
            {
                await app.Delay(10.Milliseconds);
                try { await majority(app, "Tokyo").Write("cancelled"); }
                catch (TimeoutException) { result = "gets an error"; }
                sim.Faults.Heal();
                await app.Delay(1.Seconds);
                result += $", then {await majority(app, "Paris").Read()}";
            });
            CutOffTokyo(sim, [("Bob", "Tokyo")]);
            sim.RunFor(2.Seconds);
            result
            """));

    public sealed class Chapter() : ReaderSession("02-cap.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync(
                "setup", "messages", "replica", "local-store", "shop", "draw", "available-run", "majority-store",
                "draw-worlds", "atms", "draw-race");
            await RunAsync(FindFlaws);
        }
    }
}
