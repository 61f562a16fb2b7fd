using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.Caching.Hybrid;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Chapters.Tests.Advice;

/// <summary>Chapter 15's short web servers keep the guarantees that the text claims, and its advice works.</summary>
[Trait("Runs", "InCi")]
public sealed class CachingChapterTests(CachingChapterTests.Chapter chapter) : IClassFixture<CachingChapterTests.Chapter>
{
    private const string Helpers = """
        // A duplicate of an old write would lower the price again, which isn't the cache's fault.
        class RisingPrice : IStateMachine
        {
            public PriceTable Table { get; } = new();

            public void Receive(INode node, Message message)
            {
                if (message.Body is not SetPrice write || write.Euros >= Table.Price.Euros)
                    Table.Receive(node, message);
            }
        }

        // SharedVersionServer with HybridCache.
        void SharedHybridServer(Service app)
        {
            var cache = app.CreateHybridCache();
            app.Map(async (GetPrice query) =>
            {
                var key = $"dune:{await app.Call<string>("Redis", "get version")}";
                return await cache.GetOrCreateAsync(key, async _ => await app.Call<Price>("Database", query));
            });
            app.Map(async (SetPrice change) =>
            {
                await app.Call("Database", change);
                await app.Call("Redis", "new version");
            });
        }

        Simulation CreateFaultySimulation(Unstaged faults, IStateMachine database, IStateMachine? cache = null)
        {
            var link = new LinkOptions { Latency = Latency.Exponential(20.Milliseconds) };
            var sim = new Simulation(faults.Seed, new() { Link = link });
            sim.AddNode("Database", database);
            sim.AddNode("Cache", cache ?? new Server(TimeSpan.Zero));
            sim.AddService("Redis", Redis);
            faults.Inject(sim, ["Database", "Cache", "Redis"]);
            return sim;
        }

        void AddCalls(Simulation sim, string name, IEnumerable<TimeSpan> times, Func<Client, Task> call)
        {
            foreach (var (index, at) in times.Index())
                sim.AddUser($"{name} {index}", after: at, call);
        }

        // Maya keeps raising the price while customers read it. Only a change that has returned has to be visible.
        string FindStaleRuns(Action<Service> startup, int servers) =>
            Unstaged.FailingSeeds(SeedCount, 1.Seconds, faults =>
        {
            var sim = CreateFaultySimulation(faults, new RisingPrice());
            int sentEuros = 20, savedEuros = 20;
            var isStale = false;
            for (var server = 0; server < servers; server++)
                sim.AddService($"Server {server}", startup);
            string PickServer(Client user) => $"Server {user.Random.Next(servers)}";
            AddCalls(sim, "Maya", faults.CallTimes(8), async maya =>
            {
                var euros = ++sentEuros;
                await ChangePrice(maya, euros, PickServer(maya));
                savedEuros = Math.Max(savedEuros, euros);
            });
            AddCalls(sim, "Ann", faults.CallTimes(36), async app =>
            {
                var minimumEuros = savedEuros;
                var price = await app.Call<Price>(PickServer(app), new GetPrice());
                isStale |= price.Euros < minimumEuros;
            });
            sim.Run();
            return isStale;
        });
        """;

    private const string TwoBooks = """
        record GetBook(string Book);
        record SetBook(string Book, int Euros);
        record BookPrice(string Book, int Euros);
        record GetVersion(string Book);
        record NewVersion(string Book);

        void BookDatabase(Service db)
        {
            var prices = new Dictionary<string, int> { ["dune"] = 20, ["emma"] = 20 };
            db.Map((SetBook change) => prices[change.Book] = change.Euros);
            db.Map(async (GetBook query) =>
            {
                var price = new BookPrice(query.Book, prices[query.Book]);
                await db.Delay(100.Milliseconds);
                return price;
            });
        }

        void BookVersions(Service redis)
        {
            var versions = new Dictionary<string, int> { ["dune"] = 1, ["emma"] = 1 };
            redis.Map((GetVersion query) => $"{versions[query.Book]}");
            redis.Map((NewVersion change) => ++versions[change.Book]);
        }

        // Maya changes Dune's price while both books are loading. Ann asks for both during those loads, and later.
        string ReadTwoBooks(Action<Service> server, string? mayaCalls)
        {
            var sim = new Simulation(seed: 1);
            sim.AddDurableService("Database", BookDatabase);
            sim.AddDurableService("Redis", BookVersions);
            sim.AddService("Server A", server);
            sim.AddService("Server B", server);
            async Task<string> ReadBoth(Client user)
            {
                var prices = await Task.WhenAll(
                    user.Call<BookPrice>("Server A", new GetBook("dune")),
                    user.Call<BookPrice>("Server A", new GetBook("emma")));
                return string.Join(", ", prices.Select(price => $"{price.Book} {price.Euros}"));
            }
            sim.AddUser("Bob", bob => ReadBoth(bob));
            if (mayaCalls is not null)
                sim.AddUser("Maya", after: 20.Milliseconds, maya => maya.Call(mayaCalls, new SetBook("dune", 25)));
            var during = sim.AddUser("Ann", after: 50.Milliseconds, ann => ReadBoth(ann));
            var later = sim.AddUser("Ann again", after: 1.Seconds, ann => ReadBoth(ann));
            sim.RunFor(2.Seconds);
            return during.Result == later.Result ? later.Result : $"{during.Result}, then {later.Result}";
        }
        """;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("VersionedServer", false)]
    [InlineData("""app => LibraryServer(app, "MemoryCache", versionsKeys: true)""", false)]
    [InlineData("""app => LibraryServer(app, "HybridCache", versionsKeys: true)""", false)]
    [InlineData("WebServer", true)]
    [InlineData("""app => LibraryServer(app, "HybridCache")""", true)]
    public async Task Read_AfterACompletedChange_IsStaleOnlyWithoutAVersionedKey(string server, bool isStale) =>
        Assert.Equal(isStale, await chapter.RunAsync($"FindStaleRuns({server}, servers: 1)") != "");

    [Theory]
    [InlineData("SharedVersionServer", false)]
    [InlineData("SharedHybridServer", false)]
    [InlineData("VersionedServer", true)]
    public async Task Read_OnAnyOfThreeServers_IsStaleOnlyWithoutASharedVersion(string server, bool isStale) =>
        Assert.Equal(isStale, await chapter.RunAsync($"FindStaleRuns({server}, servers: 3)") != "");

    [Theory]
    [InlineData("VersionedServer")]
    [InlineData("SharedVersionServer")]
    [InlineData("""app => LibraryServer(app, "HybridCache", versionsKeys: true)""")]
    public async Task VersionedKey_WhenACommitsResponseIsLate_StillChanges(string server) =>
        Assert.Equal("False, sees 25 EUR", await chapter.RunAsync($$"""
            var slow = CreateShop();
            slow.AddService("Redis", Redis);
            slow.AddService("Server", {{server}});
            slow.AddUser("Bob", bob => OpenPage(bob));
            slow.At(1.Seconds, () => slow.Faults.Begin(Fault.DelayMessage("Database", "Server", 1100.Milliseconds)));
            var writer = slow.AddUser("Maya", after: 2.Seconds, maya => ChangePrice(maya, euros: 25));
            var reader = slow.AddUser("Ann", after: 4.Minutes, ann => OpenPage(ann));
            slow.Run();
            $"{writer.IsServed}, {reader.Result}"
            """));

    [Theory]
    [InlineData("VersionedServer")]
    [InlineData("SharedVersionServer")]
    public async Task VersionedKey_WhenACommitLandsAfterItsTimeout_IsStaleUntilTheTtl(string server) =>
        Assert.Equal("sees 20 EUR, sees 25 EUR", await chapter.RunAsync($$"""
            var late = CreateShop();
            late.AddService("Redis", Redis);
            late.AddService("Server", {{server}});
            late.Faults.Begin(Fault.DelayMessage("Server", "Database", 3.Seconds));
            late.AddUser("Maya", maya => ChangePrice(maya, euros: 25));
            late.AddUser("Bob", after: 2.Seconds, bob => OpenPage(bob));
            var beforeTtl = late.AddUser("Ann", after: 4.Minutes, ann => OpenPage(ann));
            var afterTtl = late.AddUser("Cy", after: 6.Minutes, cy => OpenPage(cy));
            late.Run();
            $"{beforeTtl.Result}, {afterTtl.Result}"
            """));

    [Fact]
    public async Task Race_AtAnyTiming_IsStaleOnlyIfMayaFinishesBetweenTheReadAndTheFill() =>
        Assert.Equal("50 60 70 80", await chapter.RunAsync("""
            string.Join(" ", Enumerable.Range(0, 13).Select(step => 10 * step)
                .Where(ms => RunNoon(WebServer, ms).Violation is not null))
            """));

    [Theory]
    [InlineData("never", false)]
    [InlineData("62", false)]
    [InlineData("67", true)]
    [InlineData("72", true)]
    [InlineData("77", false)]
    public async Task SharedVersion_WithMayaCutOff_IsStaleOnlyBetweenHerTwoWrites(string cutOff, bool isStale)
    {
        await chapter.RunCellsAsync("shared-counter-run");

        var shown = await chapter.MoveAsync(("Cut Maya off at (ms)", cutOff));

        Assert.Equal(isStale, shown.IsGoalMet);
        Assert.True(!isStale || shown.Text.Contains("no new version", StringComparison.Ordinal), shown.Text);
    }

    [Fact]
    public async Task SharedVersion_ChangedBeforeTheCommit_IsNotGreen()
    {
        const string Commit = "await app.Call(\"Database\", change);";
        const string NewVersion = "await app.Call(\"Redis\", \"new version\");";
        var swapped = chapter.Source("shared-counter").Edit(NewVersion, "").Edit(Commit, NewVersion + Commit);

        var verdict = await chapter.JudgeAsync(swapped, "shared-counter-run");

        await chapter.RunCellsAsync("shared-counter");
        Assert.Equal("breakable", verdict);
    }

    [Theory]
    [InlineData("Crash(\"Redis\")", "Outcome: no page")]
    [InlineData("Restart(\"Redis\", loseMemory: true)", "Outcome: not stale")]
    public async Task SharedVersion_WhenRedisFails_ServesNoStalePrice(string fault, string outcome) =>
        Assert.Contains(outcome, await chapter.RunAsync(chapter.Source("shared-counter-run").Edit(
            "sim.Run();", $"sim.At(1.Minutes, () => sim.Faults.{fault}); sim.Run();")));

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task LaggingReplica_LoadingFromThePrimaryAsThePromptSays_ShowsWhoGetsTheQueries()
    {
        await chapter.RunCellsAsync("cache-server", "race-clients", "trace-race", "versioned", "draw-lag");

        var picture = await chapter.RunAsync("""DrawStaleness(loadFrom: "Database")""");

        Assert.Matches("invalidate once, from 0 ms, takes 0 ms: Database gets [1-9]", picture);
    }

    // Section 6's advice: HybridCache, and a semaphore in its factory that throws when it's full.
    [Theory]
    [InlineData(20, 8, true)]
    [InlineData(100, 8, true)]
    [InlineData(400, 8, true)]
    [InlineData(100, 1000, false)]
    public async Task HybridCache_ColdWithALimitInItsFactory_WarmsUpAtAnyTraffic(int perSecond, int limit, bool recovers) =>
        Assert.Equal($"{recovers}", await chapter.RunAsync($$"""
            var cold = new Simulation(seed: 1, new() { Trace = false });
            var (hybrid, slots) = (cold.CreateHybridCache(new() { Expiration = 1.Minutes }), new SemaphoreSlim({{limit}}));
            var lastFailure = TimeSpan.Zero;
            cold.AddNode("Database", new Server(40.Milliseconds));
            async ValueTask<int> Load(Client app, int book)
            {
                if (!slots.Wait(0))
                    throw new TimeoutException("Too many queries.");
                try { await app.Call("Database", book, 500.Milliseconds); return 20; }
                finally { slots.Release(); }
            }
            async Task Serve(Client app, int book)
            {
                try { await hybrid.GetOrCreateAsync($"{book}", _ => Load(app, book)); }
                catch (TimeoutException) { lastFailure = app.Now; }
            }
            cold.AddClient("shop", async app =>
            {
                while (app.Now < 12.Seconds)
                {
                    _ = Serve(app, app.Random.Next(200));
                    await app.Delay(1.Seconds / {{perSecond}});
                }
            });
            cold.Run();
            (lastFailure < 10.Seconds).ToString()
            """));

    [Theory]
    [InlineData("app.Share(\"dune\",", true)]
    [InlineData("app.Share(key,", false)]
    public async Task CoalescingServer_UnderUnstagedFaults_IsStaleUnlessItSharesByKey(string sharing, bool isStale)
    {
        var server = chapter.Source("coalescing").Edit("app.Share(\"dune\",", sharing).Edit("CoalescingServer", "Edited");

        Assert.Equal(isStale, await chapter.RunAsync($"{server}\nFindStaleRuns(Edited, servers: 1)") != "");
    }

    [Fact]
    public async Task CoalescingServer_AtAnyRate_SendsOneQueryPerServer() => Assert.Equal("True", await chapter.RunAsync("""
        (from servers in Enumerable.Range(1, 4)
         from intervalMs in new[] { 0, 3, 7, 22 }
         let queries = CountQueries(RunCrowd(CoalescingServer, 300, intervalMs.Milliseconds, servers))
         select queries == servers).All(isOne => isOne).ToString()
        """));

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task LimitedPage_UnderFaultsWhileTheCacheIsCold_RecoversAfterThem() => Assert.Equal("", await chapter.RunAsync("""
        class FaultyPage(IMemoryCache cache, Unstaged faults) : LimitedPage(cache, maxQueries: 8)
        {
            bool isInjected;

            protected override Task<HttpStatusCode> LoadAndFillAsync(Client app, int book)
            {
                if (app.Now >= 3.Seconds && !isInjected)
                {
                    isInjected = true;
                    app.Simulation.AddNode("other", new Server(TimeSpan.Zero));
                    faults.Inject(app.Simulation, ["Database", "other"]);
                }
                return base.LoadAndFillAsync(app, book);
            }
        }

        Unstaged.FailingSeeds(10, 10.Seconds, faults =>
            RunFlush("", cache => new FaultyPage(cache, faults), faults.Seed).StaysDown)
        """));

    // The database finishes six queries in half the timeout. Each of the three servers has its own cache.
    [Theory]
    [InlineData(2, false)]
    [InlineData(6, true)]
    public async Task LimitedPage_OnThreeServers_AvoidsTimeoutsOnlyIfTheyDivideTheLimit(int limit, bool timesOut) =>
        Assert.Equal($"{timesOut}", await chapter.RunAsync($$"""
            var farm = new Simulation(seed: 1, new() { Trace = false });
            var sharedDatabase = new Server(queryTime);
            farm.AddNode("Database", sharedDatabase);
            List<ProductPage> farmPages = [];
            foreach (var name in new[] { "A", "B", "C" })
            {
                var page = new LimitedPage(farm.CreateMemoryCache(), {{limit}})
                    { Database = sharedDatabase, Ttl = 1.Minutes, Timeout = requestTimeout };
                farmPages.Add(page);
                farm.AddUser(name, app => SendTraffic(app, page, books, perSecond: 40, seconds: 10));
            }
            farm.Run();
            farmPages.SelectMany(page => page.Seconds).Any(second => second.TimedOut > 0).ToString()
            """));

    [Fact]
    public async Task LimitedChart_WithALimitThatIsTooHigh_SaysHowTheQueueOutgrowsIt()
    {
        await chapter.RunCellsAsync("limited-chart");

        var shown = await chapter.MoveAsync(("Limit", "20 in flight"));

        Assert.Contains("A timeout frees its slot", shown.Text);
    }

    [Theory]
    [InlineData("1.Seconds", "0")]
    [InlineData("30.Seconds", "5")]
    [Trait("Runs", "InFull")]
    public async Task ColdCache_WithCoalescing_RecoversOnlyIfALoadCanWaitForTheWholeQueue(string timeout, string recoveries)
    {
        await chapter.RunCellsAsync("coalescing-page");

        Assert.Equal(recoveries, await chapter.RunAsync($"""
            Enumerable.Range(1, 5).Count(seed =>
                RunFlush("", cache => new CoalescingPage(cache, {timeout}), (ulong)seed).FinalPercent > 90)
            """));
    }

    [Theory]
    [InlineData("VersionedCacheServer", false)]
    [InlineData("CacheServer", true)]
    [Trait("Runs", "InFull")]
    public async Task SharedCache_UnderFaults_ServesAVersionOlderThanItHasHeardOfOnlyWithoutTheCheck(string server, bool isStale)
    {
        await chapter.RunCellsAsync("cache-server", "race-clients", "trace-race", "versioned");

        Assert.Equal(isStale, "" != await chapter.RunAsync($$"""
            class ListeningServer : {{server}}
            {
                public int HeardVersion { get; private set; }

                public override void Receive(INode node, Message message)
                {
                    HeardVersion = Math.Max(HeardVersion, (message.Body as Invalidate)?.Version ?? 0);
                    base.Receive(node, message);
                }
            }

            Unstaged.FailingSeeds(SeedCount, 1.Seconds, faults =>
            {
                var (cache, isStale) = (new ListeningServer(), false);
                var sim = CreateFaultySimulation(faults, new PriceDatabase(), cache);
                AddCalls(sim, "Maya", faults.CallTimes(8), maya => UpdatePrice(maya, 25));
                AddCalls(sim, "Ann", faults.CallTimes(36), async app =>
                {
                    var minimumVersion = cache.HeardVersion;
                    var row = await ReadShared(app, "Database", pause: faults.Random.Next(100).Milliseconds);
                    isStale |= row.Version < minimumVersion;
                });
                sim.Run();
                return isStale;
            })
            """));
    }

    [Fact]
    public async Task HybridCache_OnceEveryCallerHasLeft_CancelsTheFactorysToken()
    {
        await using var server = new ServiceCollection().AddHybridCache().Services.BuildServiceProvider();
        using CancellationTokenSource ann = new(), bob = new();
        var factoryToken = new TaskCompletionSource<CancellationToken>();
        Task GetAsync(CancellationToken caller) => server.GetRequiredService<HybridCache>().GetOrCreateAsync(
            "dune",
            token =>
            {
                factoryToken.SetResult(token);
                return new ValueTask<int>(new TaskCompletionSource<int>().Task.WaitAsync(token));
            },
            cancellationToken: caller).AsTask();
        var (annsCall, bobsCall) = (GetAsync(ann.Token), GetAsync(bob.Token));
        var loadToken = await factoryToken.Task.WaitAsync(Patience.Limit, Token);

        await ann.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => annsCall);
        Assert.False(loadToken.IsCancellationRequested);

        await bob.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => bobsCall);
        Assert.True(loadToken.IsCancellationRequested);
    }

    [Theory]
    [InlineData("new ProductPage(cache)", "0")]
    [InlineData("new LimitedPage(cache, 20)", "0")]
    [InlineData("new LimitedPage(cache, 8)", "10")]
    public async Task ColdCache_OverTenSeeds_RecoversOnlyWithAShortQueue(string page, string recoveries) =>
        Assert.Equal(recoveries, await chapter.RunAsync(
            $"Enumerable.Range(1, 10).Count(seed => RunFlush(\"\", cache => {page}, (ulong)seed)"
                + ".FinalPercent > 90)"));

    [Theory]
    [InlineData(HybridCacheEntryFlags.None, 20)]
    [InlineData(HybridCacheEntryFlags.DisableDistributedCache, 25)]
    public async Task HybridCache_WithADistributedCache_SharesKeysUnlessDisabled(HybridCacheEntryFlags flags, int expected)
    {
        var shared = new SharedCache();
        await using ServiceProvider a = CreateServer(shared), b = CreateServer(shared);
        var options = new HybridCacheEntryOptions { Flags = flags };

        await a.GetRequiredService<HybridCache>().SetAsync("dune:v1", 20, options, cancellationToken: Token);

        Assert.Equal(expected, await ReadAsync(b, "dune:v1", options));
    }

    [Fact]
    public async Task HybridCache_TagRemovedByAnotherServer_KeepsAcceptingTheSharedEntry()
    {
        var shared = new SharedCache();
        await using ServiceProvider a = CreateServer(shared), b = CreateServer(shared);
        var afterLocalExpiration = new HybridCacheEntryOptions { Flags = HybridCacheEntryFlags.DisableLocalCache };
        await a.GetRequiredService<HybridCache>().SetAsync("dune", 20, tags: ["prices"], cancellationToken: Token);
        Assert.Equal(20, await ReadAsync(b, "dune", afterLocalExpiration, "prices"));

        await a.GetRequiredService<HybridCache>().RemoveByTagAsync("prices", Token);

        Assert.Equal(20, await ReadAsync(b, "dune", afterLocalExpiration, "prices"));
        Assert.Equal(25, await ReadAsync(a, "dune", afterLocalExpiration, "prices"));
    }

    [Fact]
    public async Task VersionedServer_WithTwoBooks_ShowsBothCurrentPrices() =>
        Assert.Equal("dune 25, emma 20", await chapter.RunAsync($"""
            {ForAnyVersionedBook(chapter.Source("versioned-key"))}
            ReadTwoBooks(VersionedBookServer, mayaCalls: "Server A")
            """));

    [Theory]
    [InlineData("LOAD", "dune 25, emma 20")]
    [InlineData("app.Share(key, () => LOAD)", "dune 25, emma 20")]
    [InlineData("app.Share(query.Book, () => LOAD)", "dune 20, emma 20")]
    public async Task RepairSolution_WithTwoBooks_IsCurrentUnlessVersionsShareALoad(string sharing, string expected)
    {
        const string load = """app.Call<BookPrice>("Database", query)""";
        var solution = ReaderSession.SourceOf("solutions/15-caches.ipynb", "ex5-solution").Split("Chapter15.")[0];
        var server = ForAnyVersionedBook(solution.Edit("PriceRow", "Price"))
            .Edit("\"get version\"", "new GetVersion(query.Book)")
            .Edit("\"new version\"", "new NewVersion(change.Book)")
            .Edit(load, sharing)
            .Edit("LOAD", load);

        Assert.Equal(expected, await chapter.RunAsync($"{server}\nReadTwoBooks(PriceBookServer, \"Server B\")"));
    }

    // Makes the edits that a reader would, so that a server's messages and keys name the book.
    private static string ForAnyVersionedBook(string server) => server
        .Edit("Server(Service", "BookServer(Service")
        .Edit("GetPrice", "GetBook")
        .Edit("<Price>", "<BookPrice>")
        .Edit("out Price?", "out BookPrice?")
        .Edit("SetPrice", "SetBook")
        .Edit("dune:", "{query.Book}:");

    private static ServiceProvider CreateServer(IDistributedCache shared) =>
        new ServiceCollection().AddSingleton(shared).AddHybridCache().Services.BuildServiceProvider();

    private static ValueTask<int> ReadAsync(
        ServiceProvider server, string key, HybridCacheEntryOptions options, params string[] tags) =>
        server.GetRequiredService<HybridCache>().GetOrCreateAsync(key, _ => ValueTask.FromResult(25), options, tags, Token);

    public sealed class Chapter() : ReaderSession("15-caches.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync(
                "setup", "read-price", "shared-counter-stories",
                "count-queries", "coalescing", "instances", "versioned-key", "shared-counter",
                "draw-flush", "limited-page", "limited-wiring", "cold-settings", "cold-chart", "measure-ttl");
            await RunAsync($"{UnstagedFaults.Cell}\nconst int SeedCount = {Sweep.Of(100, 40)};");
            await RunAsync($"{Helpers}\n{TwoBooks}");
        }
    }

    // HybridCache ignores a plain MemoryDistributedCache, because it isn't really shared.
    private sealed class SharedCache() : MemoryDistributedCache(Options.Create(new MemoryDistributedCacheOptions()));
}
