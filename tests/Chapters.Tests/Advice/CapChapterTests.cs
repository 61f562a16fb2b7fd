namespace Chapters.Tests.Advice;

/// <summary>Chapter 02's two short stores keep the guarantees that the text claims for them, and no others.</summary>
[Trait("Runs", "InCi")]
public sealed class CapChapterTests(CapChapterTests.Chapter chapter) : IClassFixture<CapChapterTests.Chapter>
{
    // One client per city writes and reads, while Tokyo is cut off for a time that depends on the seed.
    private const string FindFlaws = """
        string[] cities = ["Paris", "Oslo", "Tokyo"];
        delegate IStore OpenStore(Client app);
        OpenStore local = app => new LocalStore(app), majority = app => new MajorityStore(app);

        string FindFlaws(OpenStore openStore) => string.Join(", ", Enumerable.Range(1, 60).SelectMany(seed =>
        {
            var link = new LinkOptions { Latency = Latency.Uniform(1.Milliseconds, 60.Milliseconds) };
            var sim = new Simulation((ulong)seed, new() { Link = link, CallTimeout = 300.Milliseconds });
            sim.RecordState();
            sim.AddNodes(cities, peers => new Replica(peers, "0"));
            List<string> flaws = [];
            var (written, completed) = (0, 0);
            foreach (var (index, city) in cities.Index())
            {
                sim.AddClient($"app in {city}", city, (index + 1).Milliseconds, async app =>
                {
                    for (var i = 0; i < 12; i++)
                    {
                        try
                        {
                            var (isWrite, floor) = (i % 3 == index, completed);
                            var value = isWrite ? ++written : int.Parse(await openStore(app).Read());
                            if (isWrite)
                                await openStore(app).Write($"{value}");
                            if (isWrite)
                                completed = Math.Max(completed, value);
                            else if (value < floor)
                                flaws.Add("stale read");
                        }
                        catch (TimeoutException) { flaws.Add($"error in {city}"); }
                    }
                    return "";
                });
            }
            sim.At((10 * seed).Milliseconds, () => sim.Faults.Isolate("Tokyo"));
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
                sim.AddNodes(cities, peers => new Replica(peers, "0"));
                faults.Inject(sim, cities);
                var (completed, isStale) = (0, false);
                foreach (var (i, at) in faults.CallTimes(12).Index())
                {
                    sim.AddClient($"app {i}", cities[i % 3], at + 1.Milliseconds, async app =>
                    {
                        var value = 100_000 + 10 * (int)at.TotalMilliseconds + app.Random.Next(10);
                        try
                        {
                            await openStore(app).Write($"{value}");
                            var floor = completed = Math.Max(completed, value);
                            if (int.Parse(await openStore(app).Read()) < floor)
                                isStale = true;
                        }
                        catch (TimeoutException) { }
                        return "";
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
        "AP +Ann gets 80 euros, and Bob gets 70 euros +30\n",
        await chapter.RunAsync(chapter.Source("money-table").Replace("after: 1.", "after: 0.", StringComparison.Ordinal)));

    [Fact]
    public async Task LocalStore_UnderPartitions_AlwaysRespondsAndConvergesButIsStale() =>
        Assert.Equal("stale read", await chapter.RunAsync("FindFlaws(local)"));

    [Fact]
    public async Task MajorityStore_UnderPartitions_MissesNoCompletedWriteAndFailsOnlyInTheMinority() =>
        Assert.Equal("error in Tokyo", await chapter.RunAsync("FindFlaws(majority)"));

    [Theory]
    [InlineData("Oslo", "15 ms", "Ann gets the ticket, and Bob gets the ticket")]
    [InlineData("Oslo", "25 ms", "Ann gets the ticket, and Bob is told “Sold out”")]
    [InlineData("Tokyo", "15 ms", "Ann gets the ticket, and Bob times out")]
    public async Task Race_OnTheMajorityStore_SellsTwiceOnlyBetweenAnnsReadAndWrite(string city, string delay, string title)
    {
        await chapter.RunCellsAsync("race");

        Assert.StartsWith(title, (await chapter.MoveAsync(("Bob's city", city), ("Bob's delay", delay))).Text);
    }

    [Fact]
    public async Task TwoWorlds_WithEveryStore_LookTheSameToBobAndBreakAPromise()
    {
        await chapter.RunCellsAsync("two-worlds");

        foreach (var store in (string[])["LocalStore", "MajorityStore", "Assume sold out", "Try again"])
        {
            var shown = await chapter.MoveAsync(("Store", store));
            Assert.Contains("the same messages", shown.Text);
            Assert.Contains(store is "MajorityStore" or "Try again" ? "Not available" : "Not consistent", shown.Text);
        }
    }

    [Fact]
    public async Task Write_TimedOutInTheMinority_TakesEffectAfterThePartition() =>
        Assert.Equal("Bob times out, and Ann cancelled", await chapter.RunAsync("""
            var sim = new Simulation(seed: 1, latency: 10.Milliseconds, timeout: 300.Milliseconds);
            sim.AddNodes(cities, peers => new Replica(peers, "booked"));
            sim.AddClient("Bob", "Tokyo", 10.Milliseconds, async app =>
            {
                await majority(app).Write("cancelled");
                return "succeeds";
            });
            sim.AddClient("Ann", "Paris", 2.Seconds, app => majority(app).Read());
            sim.Faults.Isolate("Tokyo");
            sim.At(1.Seconds, sim.Faults.Heal);
            sim.Run();
            sim.Outcome
            """));

    // Paris writes all the time, and one city is cut off. The bound is one second.
    [Theory]
    [InlineData("Paris", "Min", 20, true)]
    [InlineData("Paris", "Min", 400, true)]
    [InlineData("Tokyo", "Min", 20, true)]
    [InlineData("Paris", "Max", 20, false)]
    public async Task BoundedStaleness_HoldsOnlyIfAReplicaMustHearFromAllOthers(
        string cutOff, string peerThatCounts, int intervalMs, bool holds) => Assert.Equal($"{holds}", await chapter.RunAsync($$"""
        class BoundedReplica(Peers peers) : IStateMachine
        {
            readonly Replica replica = new(peers, "0");
            readonly Dictionary<string, DateTimeOffset> heardAt = peers.ToDictionary(peer => peer, _ => DateTimeOffset.MinValue);

            public void Start(INode node) => replica.Start(node);
            public void TimerFired(INode node, object timer) => replica.TimerFired(node, timer);
            public void Receive(INode node, Message message)
            {
                if (peers.Contains(message.From))
                    heardAt[message.From] = node.Now;
                if (message.Body is not Get || node.Now - heardAt.Values.{{peerThatCounts}}() < 1.Seconds)
                    replica.Receive(node, message);
            }
        }

        var sim = new Simulation(seed: 1, latency: 10.Milliseconds, timeout: 50.Milliseconds);
        sim.AddNodes(cities, peers => new BoundedReplica(peers));
        List<double> agesMs = [];
        for (var ms = 500; ms < 5000; ms += {{intervalMs}})
        {
            var writtenMs = ms;
            sim.AddClient($"shop {ms}", "Paris", ms.Milliseconds, async app => { await local(app).Write($"{writtenMs}"); return ""; });
            sim.AddClient($"Bob {ms}", "Tokyo", ms.Milliseconds, async app =>
            {
                agesMs.Add(writtenMs - Math.Max(500, int.Parse(await local(app).Read())));
                return "";
            });
        }
        sim.At(2.Seconds, () => sim.Faults.Isolate("{{cutOff}}"));
        sim.Run();
        $"{agesMs.Max() <= 1100 + {{intervalMs}}}"
        """));

    [Theory]
    [InlineData("conditional: true", false)]
    [InlineData("conditional: false", true)]
    public async Task BlockOfSeats_InEachCity_IsOversoldOnlyWithoutAConditionalWrite(string argument, bool isOversold) =>
        Assert.Equal($"{isOversold}", await chapter.RunAsync($$"""
            void SellBlocks(Simulation sim, bool conditional)
            {
                foreach (var city in new[] { "Paris", "Tokyo" })
                {
                    sim.AddDurableService(city, replica =>
                    {
                        string? owner = null;
                        replica.Map((Get _) => owner is null);
                        replica.Map((string buyer) => (owner = conditional ? owner ?? buyer : buyer) == buyer);
                    });
                    foreach (var ms in new[] { 0, 100 })
                    {
                        sim.AddClient($"{city} {ms}", city, ms.Milliseconds, async app =>
                            await app.Call<bool>(city, new Get()) && await app.Call<bool>(city, app.Name) ? city : "");
                    }
                    sim.Never($"{city}'s seat is sold twice", () => sim.Clients.Count(buyer => buyer.Result == city) > 1);
                }
                sim.RunFor(2.Seconds);
            }

            $"{FaultSearch.Run(sim => SellBlocks(sim, {{argument}})).Failure is not null}"
            """));

    [Theory]
    [InlineData("Isolate")]
    [InlineData("Crash")]
    [InlineData("Pause")]
    public async Task ReadWithFailover_WhateverStopsTokyo_GetsTheAnswerElsewhere(string fault)
    {
        await chapter.RunCellsAsync("elsewhere-run");

        Assert.Equal("Bob sold out", await chapter.RunAsync($$"""
            var sim = new Simulation(seed: 1, latency: 30.Milliseconds, timeout: 1.Seconds);
            var store = new ReplicatedStore(sim, cities, peers => new MajorityReplica(peers));
            store.AddClient("Ann", at: "Paris", ann => ann.Write("tickets", "sold out"));
            var answer = "";
            store.AddClient("Bob", at: "Tokyo", async bob =>
            {
                await bob.Delay(1.Seconds);
                answer = await ReadWithFailover(bob, "tickets");
            });
            sim.Faults.{{fault}}("Tokyo");
            sim.Run();
            $"Bob {answer}"
            """));
    }

    public sealed class Chapter() : ReaderSession("02-cap.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync(
                "setup", "messages", "replica", "local-store", "draw", "majority-store", "draw-worlds", "atms", "draw-race");
            await RunAsync(FindFlaws);
        }
    }
}
