namespace Chapters.Tests.Advice;

/// <summary>Chapter 02's two short stores keep the guarantees that the text claims for them, and no others.</summary>
[Trait("Runs", "InCi")]
public sealed class CapChapterTests(CapChapterTests.Chapter chapter) : IClassFixture<CapChapterTests.Chapter>
{
    // One client per city writes and reads, while Tokyo is cut off for a time that depends on the seed.
    private const string FindFlaws = """
        record Store(Func<Client, Task<string>> Read, Func<Client, string, Task> Write);
        var localStore = new Store(ReadLocal, WriteLocal);
        var majorityStore = new Store(ReadMajority, WriteMajority);

        string FindFlaws(Store store) => string.Join(", ", Enumerable.Range(1, 60).SelectMany(seed =>
        {
            var link = new LinkOptions { Latency = Latency.Uniform(1.Milliseconds, 60.Milliseconds) };
            var sim = new Simulation((ulong)seed, new() { Link = link, CallTimeout = 300.Milliseconds });
            sim.RecordState();
            AddReplicas(sim, "0");
            List<string> flaws = [];
            var (written, completed) = (0, 0);
            foreach (var (index, city) in cities.Index())
            {
                sim.AddUser($"app in {city}", city, (index + 1).Milliseconds, async app =>
                {
                    for (var i = 0; i < 12; i++)
                    {
                        try
                        {
                            var (isWrite, floor) = (i % 3 == index, completed);
                            var value = isWrite ? ++written : int.Parse(await store.Read(app));
                            if (isWrite)
                                await store.Write(app, $"{value:D2}"); // A tie compares the values as text.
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
        string FindFailingSeeds(Store store, bool mustBeFresh) =>
            Unstaged.FailingSeeds({{Sweep.Of(150, 25)}}, 1.Seconds, faults =>
            {
                var link = new LinkOptions { Latency = Latency.LogNormal(5.Milliseconds, 1) };
                var sim = new Simulation(faults.Seed, new() { Link = link, CallTimeout = 300.Milliseconds });
                sim.RecordState();
                AddReplicas(sim, "0");
                faults.Inject(sim, cities);
                var (completed, isStale) = (0, false);
                foreach (var (i, at) in faults.CallTimes(12).Index())
                {
                    sim.AddUser($"app {i}", cities[i % 3], at + 1.Milliseconds, async app =>
                    {
                        var value = 100_000 + 10 * (int)at.TotalMilliseconds + app.Random.Next(10);
                        try
                        {
                            await store.Write(app, $"{value}");
                            var floor = completed = Math.Max(completed, value);
                            if (int.Parse(await store.Read(app)) < floor)
                                isStale = true;
                        }
                        catch (TimeoutException) { }
                        return "";
                    });
                }
                sim.RunFor(2.5.Seconds);
                var held = cities.Select(city => sim.Trace.States.Last(change => change.Node == city).State.Value!);
                var isLost = int.Parse(held.First().Split(' ')[0]) < completed;
                return (mustBeFresh && isStale) || held.Distinct().Count() > 1 || isLost;
            });
        """;

    [Fact]
    public async Task Stores_UnderUnstagedFaults_ConvergeAndOnlyTheMajorityIsFresh()
    {
        await chapter.RunAsync($"{UnstagedFaults.Cell}\n{FindFailingSeeds}");

        Assert.Equal("", await chapter.RunAsync("FindFailingSeeds(localStore, mustBeFresh: false)"));
        Assert.Equal("", await chapter.RunAsync("FindFailingSeeds(majorityStore, mustBeFresh: true)"));
        Assert.NotEqual("", await chapter.RunAsync("FindFailingSeeds(localStore, mustBeFresh: true)"));
    }

    [Theory]
    [InlineData(3, 5, "5 left")]
    [InlineData(10, 1, "9 left")]
    [InlineData(1, 10, "sold out")]
    public async Task Scalpers_OnTheShortStoreAndThePrintedOne_LeaveOnlyBobsCount(int ann, int bob, string stock)
    {
        await chapter.RunCellsAsync("scalpers");

        var played = await chapter.RunAsync(Draw("AddCities, BuyInOwnCity"));

        Assert.Contains($"ends up showing “{stock}”", played);
        Assert.Equal(played, await chapter.RunAsync(Draw("AddReplicas, BuyTickets")));

        string Draw(string store) => $"DrawScalpers(RunScalpers({store}, {ann}, {bob}), sold: {ann + bob})";
    }

    [Theory]
    [InlineData("Read", "nobody can buy")]
    [InlineData("sold out", "the seat is now sold out and nobody has a ticket")]
    public async Task WaitingForAll_WithTokyoDownForGood_LeavesAnnWithoutATicket(string request, string lesson)
    {
        await chapter.RunCellsAsync("crash-attack");

        var crashed = await chapter.Attack.ClickAsync($"“{request}", "Crash Tokyo for good");

        Assert.Equal("broken", crashed.Status);
        Assert.Contains(lesson, crashed.Text);
    }

    [Theory]
    [InlineData("app => BuyWithQuorum(app, 1)", "before a majority knows")]
    [InlineData("BuyAfterLocalRead", "have already sold")]
    public async Task CrashAttack_OnAQuorumOfOne_FailsWithoutAFault(string checkout, string harm)
    {
        await chapter.RunAsync(chapter.Source("race-design")
            .Edit("BuyLastSeat", "BuyAfterLocalRead")
            .Edit("ReadMajority", "ReadLocal"));

        await chapter.RunAsync(chapter.Source("crash-attack").Edit("BuyCarefully", checkout));

        Assert.Equal("faulty", chapter.Attack.Status);
        Assert.Contains(harm, chapter.Attack.Finding);
    }

    [Fact]
    public async Task Standby_UnderOneDelay_SellsTwiceOnlyIfAnnsRequestIsLate()
    {
        await chapter.RunCellsAsync("standby-design", "standby-attack");
        List<string> wins = [];

        foreach (var (text, pick) in chapter.Attack.Offers)
        {
            if ((await chapter.Attack.AddAsync(pick)).Status == "broken")
                wins.Add(text);
        }

        Assert.Contains("from Ann to Paris", Assert.Single(wins));
    }

    [Fact]
    public async Task Withdraw_AtTheSameInstantOnBothSides_LeavesOneBalance() => Assert.Matches(
        "AP +Ann gets 80 euros, and Bob gets 70 euros +€30\n",
        await chapter.RunAsync(chapter.Source("money-table").Edit("after: 1.", "after: 0.5.")));

    [Fact]
    public async Task LocalStore_UnderPartitions_AlwaysRespondsAndConvergesButIsStale() =>
        Assert.Equal("stale read", await chapter.RunAsync("FindFlaws(localStore)"));

    [Fact]
    public async Task MajorityStore_UnderPartitions_MissesNoCompletedWriteAndFailsOnlyInTheMinority() =>
        Assert.Equal("error in Tokyo", await chapter.RunAsync("FindFlaws(majorityStore)"));

    [Theory]
    [InlineData("Oslo", "50 ms", "Ann is told “Sold out”, and Bob gets the ticket")]
    [InlineData("Oslo", "125 ms", "Ann gets the ticket, and Bob gets the ticket")]
    [InlineData("Oslo", "150 ms", "Ann gets the ticket, and Bob is told “Sold out”")]
    [InlineData("Tokyo", "125 ms", "Ann gets the ticket, and Bob times out")]
    public async Task Race_OnTheMajorityStore_SellsTwiceOnlyIfBothReadFirst(string city, string start, string title)
    {
        await chapter.RunCellsAsync("race-design", "race");

        Assert.StartsWith(title, (await chapter.MoveAsync(("Bob's city", city), ("Bob clicks at", start))).Text);
    }

    [Fact]
    public async Task Race_WithASecondRead_StillSellsTwice()
    {
        const string Read = "var stock = await ReadMajority(app);";
        await chapter.RunAsync(chapter.Source("race-design").Edit(Read, $"await ReadMajority(app); {Read}"));
        await chapter.RunCellsAsync("race");

        Assert.True((await chapter.MoveAsync(("Bob's city", "Oslo"), ("Bob clicks at", "125 ms"))).IsGoalMet);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(500)]
    public async Task Race_WithAReadAfterTheWrite_IsNotGreen(int pauseMs)
    {
        var readBack = $$"""
            if (stock != "1 left")
                return "is told “Sold out”";
            await WriteMajority(app, app.Name);
            await app.Delay({{pauseMs}}.Milliseconds);
            if (await ReadMajority(app) != app.Name)
                return "is told “Sold out”";
            """;
        const string Write = "await WriteMajority(app, \"sold out\");";

        Assert.Equal("unclear", await chapter.JudgeAsync("race-design", Write, readBack, "race"));
    }

    [Fact]
    public async Task MajorityStore_WithAWriteOnOneReplica_IsNotLinearizable() =>
        Assert.Equal("Bob new, and Ann old", await chapter.RunAsync("""
            var sim = new Simulation(seed: 1, latency: 5.Milliseconds, timeout: 300.Milliseconds);
            AddReplicas(sim, "old");
            sim.AddUser("Bob", "Tokyo", 1.Milliseconds, async app =>
            {
                await WriteLocal(app, "new"); // A majority write whose other two messages are late.
                return await ReadMajority(app);
            });
            sim.AddUser("Ann", "Paris", 50.Milliseconds, ReadMajority);
            sim.Run();
            sim.Outcome
            """));

    [Fact]
    public async Task HeartbeatStub_WithEveryBuySentToParis_PassesButMissesTheSecondGoal()
    {
        await chapter.RunCellsAsync("heartbeat-messages");

        var result = await chapter.RunAsync(chapter.Source("ex5-stub")
            .Edit("app.Home", "\"Paris\"")
            .Edit("throw new NotSolvedException();", ""));

        Assert.Contains("Solved", result);
        Assert.Contains("While Paris is cut off, Bob gets none", result);
    }

    [Fact]
    public async Task VotingSolution_MeetsTheSecondGoal_ButBuyersWhoTieWaitForTheThirdCity()
    {
        var verdict = await chapter.RunAsync(ReaderSession.SourceOf("solutions/02-cap.ipynb", "ex5-solution"));
        await chapter.RunAsync("""
            async Task<string> BuyUntilAnswered(Client app)
            {
                while (true)
                {
                    try
                    {
                        await BuySeat(app);
                        return app.Now < 1.Minutes ? "is served" : "waits for Oslo";
                    }
                    catch (UnavailableException) { }
                }
            }

            string SellWithoutOslo(int gapMs)
            {
                var sim = new Simulation(seed: 1, latency: 40.Milliseconds, timeout: 1.Seconds);
                foreach (var city in cities)
                    sim.AddDurableService(city, TicketServer);
                sim.AddUser("Ann", at: "Paris", BuyUntilAnswered);
                sim.AddUser("Bob", at: "Tokyo", after: gapMs.Milliseconds, BuyUntilAnswered);
                foreach (var buyer in sim.Clients)
                    sim.Network.Connect(buyer.Name, buyer.Home, new() { Latency = 2.Milliseconds });
                sim.Faults.Isolate("Oslo");
                sim.At(1.Minutes, sim.Faults.Heal);
                sim.RunFor(2.Minutes);
                return sim.Outcome;
            }
            """);

        Assert.Contains("Second goal met", verdict);
        Assert.Equal("Ann is served, and Bob is served", await chapter.RunAsync("SellWithoutOslo(500)"));
        Assert.Equal("Ann waits for Oslo, and Bob waits for Oslo", await chapter.RunAsync("SellWithoutOslo(30)"));
    }

    [Fact]
    public async Task TwoWorlds_WithEveryStore_LookTheSameToBobAndBreakAPromise()
    {
        await chapter.RunCellsAsync("two-worlds");

        foreach (var store in (string[])["Local", "Majority", "Assume sold out", "Try again"])
        {
            var shown = await chapter.MoveAsync(("Store", store));
            Assert.Contains("the same messages", shown.Text);
            Assert.Contains(store is "Majority" or "Try again" ? "Not available" : "Not consistent", shown.Text);
        }
    }

    [Fact]
    public async Task Write_TimedOutInTheMinority_TakesEffectAfterThePartition() =>
        Assert.Equal("Bob times out, and Ann cancelled", await chapter.RunAsync("""
            var sim = new Simulation(seed: 1, latency: 10.Milliseconds, timeout: 300.Milliseconds);
            AddReplicas(sim, "booked");
            sim.AddUser("Bob", "Tokyo", 10.Milliseconds, async app =>
            {
                await WriteMajority(app, "cancelled");
                return "succeeds";
            });
            sim.AddUser("Ann", "Paris", 2.Seconds, ReadMajority);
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
        record Gossip(string From, Copy Copy);

        void BoundedReplica(Service db)
        {
            var held = new Copy("0", Version: 0);
            var heardAt = cities.Except([db.Name]).ToDictionary(peer => peer, _ => DateTimeOffset.MinValue);
            void Keep(Copy copy) => held = copy.Version > held.Version ? copy : held;
            db.Map((Copy copy) => Keep(copy));
            db.Map((Gossip gossip) =>
            {
                heardAt[gossip.From] = db.Now;
                Keep(gossip.Copy);
            });
            db.Map((Read read) => db.Now - heardAt.Values.{{peerThatCounts}}() < 1.Seconds
                ? held
                : throw new UnavailableException("Too stale"));
            foreach (var peer in heardAt.Keys)
                db.Every(100.Milliseconds, () => db.Send(peer, new Gossip(db.Name, held)));
        }

        var sim = new Simulation(seed: 1, latency: 10.Milliseconds, timeout: 50.Milliseconds);
        foreach (var city in cities)
            sim.AddDurableService(city, BoundedReplica);
        List<double> agesMs = [];
        for (var ms = 500; ms < 5000; ms += {{intervalMs}})
        {
            var writtenMs = ms;
            sim.AddUser($"shop {ms}", "Paris", ms.Milliseconds, app => WriteLocal(app, $"{writtenMs}"));
            sim.AddUser($"Bob {ms}", "Tokyo", ms.Milliseconds, async app =>
            {
                agesMs.Add(writtenMs - Math.Max(500, int.Parse(await ReadLocal(app))));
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
                        replica.Map((Read _) => owner is null);
                        replica.Map((string buyer) => (owner = conditional ? owner ?? buyer : buyer) == buyer);
                    });
                    foreach (var ms in new[] { 0, 100 })
                    {
                        sim.AddUser($"{city} {ms}", city, ms.Milliseconds, async app =>
                            await app.Call<bool>(city, new Read()) && await app.Call<bool>(city, app.Name) ? city : "");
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
                "setup", "replica", "local-store", "ask-quorum", "quorum-store", "majority-store");
            await RunAsync(FindFlaws);
        }
    }
}
