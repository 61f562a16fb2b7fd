namespace Chapters.Tests.Advice;

/// <summary>Chapter 04's short stores keep the guarantees that the text claims for them, and no others.</summary>
[Trait("Runs", "InCi")]
public sealed class ConsistencyChapterTests(ConsistencyChapterTests.Chapter chapter)
    : IClassFixture<ConsistencyChapterTests.Chapter>
{
    private const string CleosRead = "session.Load(\"Replica B\", primary: \"Addresses\")";

    private const string ReadPrimary = "copy = await app.Call<Copy>(\"Primary\", new Read()); return";

    private const string AddDatabases = """
        void AddDatabases(Simulation sim)
        {
            foreach (var name in new[] { "Replica A", "Primary", "Replica B" })
                sim.AddDurableService(name, Database);
        }
        """;

    // Ann saves rising numbers in one tab while four others load. The text assumes that no Write is duplicated.
    private static readonly string CheckSessions = $$"""
        var brokenGuarantees = new SortedSet<string>();
        Unstaged.FailingSeeds({{Sweep.Of(100, 20)}}, 1.Seconds, faults =>
        {
            var link = new LinkOptions { Latency = Latency.LogNormal(5.Milliseconds, 1.5) };
            var sim = new Simulation(faults.Seed, new() { Link = link, Trace = false, CallTimeout = 1.Hours });
            AddDatabases(sim);
            faults.Inject(sim, ["Primary", "Replica A", "Replica B"], FaultKind.Duplicate);
            foreach (var user in new[] { "Ann", "Bob" })
            {
                sim.AddClient(user, async app =>
                {
                    var (session, saved, seen) = (new Session(app), 0, 0);
                    async Task UseTab(TimeSpan at, int tab)
                    {
                        await app.Delay(at / 10);
                        for (var i = 1; i <= 15; i++)
                        {
                            if (user == "Ann" && tab == 0)
                            {
                                await session.SaveAddress($"{i}");
                                saved = i;
                            }
                            var (savedBefore, seenBefore) = (saved, seen);
                            int.TryParse(await session.LoadAddress(app.Random.Pick(["Replica A", "Replica B"])), out var loaded);
                            seen = Math.Max(seen, loaded);
                            if (loaded < savedBefore)
                                brokenGuarantees.Add("read-your-writes");
                            if (loaded < seenBefore)
                                brokenGuarantees.Add("monotonic reads");
                        }
                    }
                    try { await Task.WhenAll(faults.CallTimes(5).Select(UseTab)); }
                    catch (TimeoutException) { }
                });
            }
            sim.RunUntilIdle();
            return false;
        });
        string.Join(", ", brokenGuarantees)
        """;

    // Users read and write three keys, each in one region, while messages overtake each other. Updates are
    // duplicated too, but the text assumes that a user's write arrives once.
    private static readonly string CheckRegions = $$"""
        string CheckRegions(Action<Service> database, params FaultKind[] except)
        {
            var flaws = new SortedSet<string>();
            Unstaged.FailingSeeds({{Sweep.Of(100, 20)}}, 400.Milliseconds, faults =>
            {
                var link = new LinkOptions { Latency = Latency.LogNormal(5.Milliseconds, 1.5) };
                var sim = new Simulation(faults.Seed, new() { Link = link, Trace = false, CallTimeout = 1.Hours });
                var recorder = new HistoryRecorder(sim);
                string[] keys = ["a", "b", "c"];
                foreach (var region in regions)
                    sim.AddDurableService(region, database);
                string? ValueIn(string region, string key) => sim.StateOf<Page>(region)!.ValueOf(key);
                faults.Inject(sim, regions, [.. except, FaultKind.Duplicate]);
                sim.Network.Install(message => message.Body is Update && faults.Random.Next(4) == 0
                    ? DeliveryDecision.Duplicate(faults.Random.Next(100).Milliseconds) : null);
                foreach (var (user, at) in faults.CallTimes(6).Index())
                {
                    sim.AddClient($"user {user}", async app =>
                    {
                        await app.Delay(at / 2);
                        var home = regions[user % 3];
                        for (var i = 0; i < 5; i++)
                        {
                            var write = new WriteKey(app.Name, app.Random.Pick(keys), $"{user}-{i}");
                            try { await recorder.Record(app.Name, "write", write.Key, write.Value, () => (Task)app.Call(home, write)); }
                            catch (TimeoutException) { return; }
                            foreach (var key in keys)
                                recorder.Begin(app.Name, "read", key).Ok(ValueIn(home, key));
                        }
                    });
                }
                sim.RunUntilIdle();
                if (!ConsistencyModel.Named("causal").Check(recorder.History).IsSatisfied)
                    flaws.Add("not causal");
                if (keys.Any(key => regions.DistinctBy(region => ValueIn(region, key)).Count() > 1))
                    flaws.Add("no convergence");
                return false;
            });
            return string.Join(", ", flaws);
        }

        FaultKind[] lossy = [FaultKind.Partition, FaultKind.PartitionOneWay, FaultKind.Isolate, FaultKind.Crash];
        """;

    // Three users write to both databases and read from their replicas, whose copies are late at random.
    private const string CheckCausalSessions = """
        bool IsCausal(int seed)
        {
            var sim = new Simulation((ulong)seed, latency: 1.Milliseconds, timeout: 1.Hours);
            var recorder = new HistoryRecorder(sim);
            var lag = new LinkOptions { Latency = Latency.LogNormal(10.Milliseconds, 1.5) };
            string[] primaries = ["x", "y"];
            foreach (var primary in primaries)
            {
                AddCausalDatabase(sim, primary, new Row(null!, VectorClock.Zero), $"{primary} replica");
                sim.Network.Connect(primary, $"{primary} replica", lag);
            }
            foreach (var user in new[] { "Ann", "Bob", "Cleo" })
            {
                sim.AddClient(user, async app =>
                {
                    var session = new CausalSession(app);
                    for (var i = 0; i < 30; i++)
                    {
                        var (key, value) = (app.Random.Pick(primaries), $"{user} {i}");
                        if (app.Random.Next(4) == 0)
                            await recorder.Record(user, "write", key, value, () => session.Save(value, key));
                        else
                            await recorder.Record(user, "read", key, null, () => session.Load($"{key} replica", key));
                    }
                });
            }
            sim.RunUntilIdle();
            return ConsistencyModel.Named("causal").Check(recorder.History).IsSatisfied;
        }

        Enumerable.Range(1, 40).All(IsCausal).ToString()
        """;

    [Theory]
    [InlineData("// In a web app", "//", "")]
    [InlineData("RaiseToken(copy.Version);", "", "monotonic reads")]
    [InlineData("RaiseToken(saved.Version);", "", "read-your-writes")]
    [InlineData("Math.Max(Token, version)", "version", "monotonic reads, read-your-writes")]
    public async Task Session_EditedAndUnderUnstagedFaults_BreaksOnlyTheseGuarantees(string find, string replace, string broken)
    {
        var session = chapter.Source("session").Edit(find, replace);

        Assert.Equal(broken, await chapter.RunAsync($"{session}\n{CheckSessions}"));
    }

    // The text assumes that every update arrives. Without that, CausalRegion stays causal but stops converging.
    [Theory]
    [InlineData("EventualRegion, except: lossy", "not causal")]
    [InlineData("CausalRegion, except: lossy", "")]
    [InlineData("CausalRegion", "no convergence")]
    public async Task Regions_UnderUnstagedFaults_HaveOnlyTheseFlaws(string arguments, string flaws) =>
        Assert.Equal(flaws, await chapter.RunAsync($"CheckRegions({arguments})"));

    // Ann's tabs share .NET's own cookie jar, and their responses overtake each other. Others' writes raise her token too.
    [Theory]
    [InlineData(5, "cookieEach: true, deletesLower: true", "")]
    [InlineData(200, "cookieEach: true, deletesLower: true", "")]
    [InlineData(5, "cookieEach: true, deletesLower: false", "too many cookies")]
    [InlineData(5, "cookieEach: false, deletesLower: false", "goes backward")]
    public async Task Tokens_InABrowsersCookies_NeedOneEachAndDeletion(int intervalMs, string design, string flaws)
    {
        await chapter.RunCellsAsync("session");

        Assert.Equal(flaws, await chapter.RunAsync($$"""
            string Browse(bool cookieEach, bool deletesLower)
            {
                var sim = new Simulation(seed: 1, Latency.LogNormal(5.Milliseconds, 1.5), timeout: 1.Hours);
                AddDatabases(sim);
                var (jar, site) = (new System.Net.CookieContainer { PerDomainCapacity = 300 }, new Uri("http://shop.test"));
                var (flaws, seen) = (new SortedSet<string>(), 0);
                async Task Request(Client app)
                {
                    var (cookies, seenBefore, session) = (jar.GetCookies(site).ToList(), seen, new Session(app));
                    var token = cookies.Select(cookie => int.Parse(cookie.Value)).DefaultIfEmpty().Max();
                    typeof(Session).GetProperty("Token")!.SetValue(session, token);
                    await session.LoadAddress(app.Random.Pick(["Replica A", "Replica B"]));
                    jar.SetCookies(site, $"token{(cookieEach ? session.Token : 0)}={session.Token}");
                    foreach (var lower in cookies.Where(cookie => deletesLower && int.Parse(cookie.Value) < session.Token))
                        jar.SetCookies(site, $"{lower.Name}=; Max-Age=0");
                    seen = Math.Max(seen, session.Token);
                    if (session.Token < seenBefore)
                        flaws.Add("goes backward");
                    if (cookies.Count > 10)
                        flaws.Add("too many cookies");
                }
                async Task Repeat(Client app, Func<Client, Task> step)
                {
                    for (var i = 0; i < 100; i++)
                        await Task.WhenAll(step(app), app.Delay({{intervalMs}}.Milliseconds));
                }
                sim.AddClient("others", app => Repeat(app, _ => app.Call("Primary", new Write("Oak St"))));
                foreach (var tab in Enumerable.Range(1, 4))
                    sim.AddClient($"tab {tab}", app => Repeat(app, Request));
                sim.Run();
                return string.Join(", ", flaws);
            }

            Browse({{design}})
            """));
    }

    [Fact]
    public async Task Inversion_FlipsWhenBobOrAnnHasAResponse()
    {
        await chapter.RunCellsAsync("inversion");

        foreach (var (bobMs, lastMs) in new[] { (10, 25), (30, 45), (50, 55) })
        {
            var early = await chapter.MoveAsync(("Bob starts", $"{bobMs} ms"), ("Cleo starts", $"{bobMs - 5} ms"));
            var last = await chapter.MoveAsync(("Bob starts", $"{bobMs} ms"), ("Cleo starts", $"{lastMs} ms"));
            var late = await chapter.MoveAsync(("Bob starts", $"{bobMs} ms"), ("Cleo starts", $"{lastMs + 10} ms"));

            Assert.StartsWith("Linearizable", last.Text);
            Assert.StartsWith("Not linearizable: a single copy can't explain Cleo's read", late.Text);
            Assert.Equal([false, true, false], [early.IsGoalMet, last.IsGoalMet, late.IsGoalMet]);
        }
    }

    [Theory]
    [InlineData("1.Seconds", "1.Seconds", "broken")]
    [InlineData("1.Seconds", "30.Seconds", "broken")]
    [InlineData("return", "if (copy.Version < 42) " + ReadPrimary, "broken")]
    [InlineData("return", "if (!copy.Value.StartsWith(\"Oak St\")) " + ReadPrimary, "holds")]
    public async Task LateCopy_HidesAnnsEdit_HoweverLongThePagePauses(string find, string replacement, string status)
    {
        await chapter.RunCellsAsync("reload-attack");
        var win = await chapter.Attack.ClickAsync("Primary to Replica", "Delay");

        await chapter.RunAsync(chapter.Source("reload-attack").Edit(find, replacement));

        Assert.Contains("no pause is long enough", win.Text);
        Assert.Equal(status, (await chapter.Attack.ReplayAsync(win)).Status);
    }

    [Fact]
    public async Task StickySession_ShowsTheOldAddress_OnlyAfterTwoFaults()
    {
        var start = await chapter.AttackAsync(chapter.Source("sticky-design"), "sticky-attack");

        foreach (var (_, pick) in start.Offers)
            Assert.NotEqual("broken", (await start.AddAsync(pick)).Status);
        Assert.Contains("the fallback didn't know that", (await start.ShowMeAsync()).Text);
    }

    [Theory]
    [InlineData("Replica A", "Replica A", "goes to Oak St")]
    [InlineData("Replica A", "Replica B", "goes to Elm St")]
    [InlineData("Replica B", "Replica A", "stays in the warehouse")]
    [InlineData("Replica B", "Replica B", "stays in the warehouse")]
    public async Task Routing_OfBobsAndCleosReads_DecidesWhereTheLaptopGoes(string bob, string cleo, string ending)
    {
        await chapter.RunCellsAsync("session", "routing-design", "routing-attack");

        var shown = await chapter.MoveAsync(("Bob reads", bob), ("Cleo reads", cleo));

        Assert.StartsWith($"The laptop {ending}", shown.Text);
    }

    [Theory]
    [InlineData("new Session(cleo).LoadAddress(\"Replica A\")", "breakable")]
    [InlineData("new Session(cleo).LoadAddress(\"Primary\")", "unbroken")]
    [InlineData("new TaskCompletionSource<string>().Task", "breakable")]
    public async Task Routing_AfterAnEditOfCleosRead_IsGreenOnlyForThePrimary(string read, string verdict)
    {
        await chapter.RunCellsAsync("session");
        await chapter.RunAsync(chapter.Source("routing-design").Edit("new Session(cleo).LoadAddress(replica)", read));

        Assert.Equal(verdict, await JudgeAsync("routing-attack"));
    }

    [Theory]
    [InlineData("the same tab", false)]
    [InlineData("a new tab", false)]
    [InlineData("her tablet", true)]
    [InlineData("a phone call", true)]
    public async Task GoAhead_WinsOnlyWithoutAnnsCookie(string way, bool wins)
    {
        await chapter.RunCellsAsync("causal-session", "causal-replay", "label-design", "go-ahead-attack");

        Assert.Equal(wins, (await chapter.MoveAsync(("Ann uses", way))).IsGoalMet);
    }

    [Theory]
    [InlineData("var address", "await cleo.Delay(5.Minutes); var address", "breakable")]
    [InlineData("var address", "await cleo.Delay(48.Hours); var address", "breakable")]
    [InlineData("Replica B", "Replica A", "breakable")]
    [InlineData("Replica B", "Addresses", "unbroken")]
    public async Task GoAhead_AfterAnEdit_IsGreenOnlyForThePrimary(string find, string replacement, string verdict)
    {
        await chapter.RunCellsAsync("causal-session", "causal-replay");
        await chapter.RunAsync(chapter.Source("label-design").Edit(find, replacement));

        Assert.Equal(verdict, await JudgeAsync("go-ahead-attack"));
    }

    [Theory]
    [InlineData("routing-design", "routing-attack", "new Session(cleo).LoadAddress(replica)", "replica", "Primary")]
    [InlineData("label-design", "go-ahead-attack", CleosRead, "\"Replica B\"", "Addresses")]
    public async Task Round_WithAReplicaAsThePrimarysFallback_IsNotGreen(
        string design, string game, string read, string replica, string primary)
    {
        await chapter.RunCellsAsync("session", "causal-session", "causal-replay");
        var withFallback = $$"""
            LoadWithFallback();
            async Task<string> LoadWithFallback()
            {
                try { return await {{read.Edit(replica, $"\"{primary}\"")}}; }
                catch (TimeoutException) { return await {{read}}; }
            }
            """;

        Assert.Equal("breakable", await chapter.JudgeAsync(design, read, withFallback, game));
    }

    [Theory]
    [InlineData("// A primary", "//", "True")]
    [InlineData(".Merge(write.Clock)", "", "False")]
    [InlineData("Token = Token.Merge(saved.Clock);", "", "False")]
    [InlineData("Token = Token.Merge(row.Clock);", "", "False")]
    public async Task CausalSession_WithRandomLag_IsCausalOnlyAsPrinted(string find, string replace, string isCausal)
    {
        await chapter.RunAsync(chapter.Source("causal-session").Edit(find, replace));
        await chapter.RunCellsAsync("causal-replay");

        Assert.Equal(isCausal, await chapter.RunAsync(CheckCausalSessions));
    }

    private async Task<string> JudgeAsync(string game)
    {
        await chapter.RunCellsAsync(game);
        var start = await chapter.MoveAsync();
        return (await start.JudgeAsync()).Kind;
    }

    public sealed class Chapter() : ReaderSession("04-consistency-models.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync("setup", "database", "region", "eventual-region", "causal-region");
            await RunAsync($"{UnstagedFaults.Cell}\n{AddDatabases}\n{CheckRegions}");
        }
    }
}
