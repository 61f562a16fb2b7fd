namespace Chapters.Tests.Advice;

/// <summary>Chapter 13's timeout, retry loop, retry budget and Polly pipeline keep the limits that the text claims.</summary>
[Trait("Runs", "InCi")]
public sealed class ResilienceChapterTests(ResilienceChapterTests.Chapter chapter) : IClassFixture<ResilienceChapterTests.Chapter>
{
    // Makes 100 overlapping calls per seed, under faults and 5% to 100% loss, and counts the runs that break a limit.
    private const string CountViolations = """
        Simulation CreateSimulation(ulong seed = 1) => new(seed,
            new() { Trace = false, CallTimeout = 100.Seconds, Link = new() { Latency = 10.Milliseconds } });

        class FreshService : IStateMachine
        {
            public void Receive(INode node, Message message) => node.Reply(message, "fresh");
        }

        void AddFaultyServices(Simulation sim, Unstaged faults, params string[] names)
        {
            foreach (var name in names)
                sim.AddNode(name, new FreshService());
            faults.Inject(sim, names);
        }

        int CountViolations(
            int limitMs, Func<Client, Func<Func<CancellationToken, Task<string>>, Task>> createCaller) =>
            Enumerable.Range(1, 20).Count(seed =>
            {
                var link = new LinkOptions { Latency = Latency.LogNormal(10.Milliseconds, 1) };
                var sim = new Simulation((ulong)seed, new() { Link = link, Trace = false });
                sim.Network.Install(new MessageFaults { Loss = seed / 20.0 });
                var faults = new Unstaged(seed, 2.Seconds);
                AddFaultyServices(sim, faults, "stock", "reviews");
                var (attempts, longest) = (0, TimeSpan.Zero);
                sim.AddClient("shop", shop =>
                {
                    var makeCall = createCaller(shop);
                    return Task.WhenAll(faults.CallTimes(100).Select(async at =>
                    {
                        await shop.Delay(at);
                        var start = shop.Now;
                        try
                        {
                            await makeCall(token =>
                            {
                                attempts++;
                                return shop.Call<string>("stock", "book 7", cancellationToken: token);
                            });
                        }
                        catch (TimeoutException) { }
                        longest = shop.Now - start > longest ? shop.Now - start : longest;
                    }));
                });
                sim.Run();
                return attempts is <= 100 or > 115 || longest > limitMs.Milliseconds;
            });
        """;

    // What the text says to use instead of the simulated process.
    private const string RealProcess = """
        class RealProcess
        {
            public TimeProvider Time => TimeProvider.System;
            public Random Random => System.Random.Shared;
            public Task Delay(TimeSpan delay, CancellationToken token) => Task.Delay(delay, token);
        }

        var realApp = new RealProcess();
        var realHttp = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { Timeout = Timeout.InfiniteTimeSpan };
        """;

    private static readonly string[] RealCells = ["with-timeout", "retry-loop", "budget-loop", "deadline-header"];

    [Fact]
    public async Task CallWithBudget_AtAnyLossRate_KeepsTheDeadlineAndTheBudget() =>
        Assert.Equal("0", await chapter.RunAsync("""
            CountViolations(240, shop =>
            {
                var budget = new RetryBudget();
                return call => CallWithBudget(shop, budget, call);
            })
            """));

    [Theory]
    [InlineData("token", "0")]
    [InlineData("CancellationToken.None", "20")]
    public async Task PollyPipeline_KeepsTheSameLimits_OnlyIfTheCallGetsItsToken(string token, string violations) =>
        Assert.Equal(violations, await chapter.RunAsync($$"""
            CountViolations(250, shop =>
            {
                var pipeline = CreatePipeline(shop, new RetryBudget(), () => "default");
                return async call => await pipeline.ExecuteAsync(async token => await call({{token}}));
            })
            """));

    [Fact]
    public async Task Slowdown_WithAnyJitter_EndsOnlyWithABudget() =>
        Assert.Equal("0", await chapter.RunAsync("""
            bool Recovers(int seed, RetryBudget budget)
            {
                var sim = CreateSimulation((ulong)seed);
                var stock = new BusyService(sim, 10.Milliseconds);
                stock.AddPages(50, 5.Seconds, deadline, shop => CallWithBudget(shop, budget, stock.Call));
                stock.SlowDown(10, 1.Seconds, 2.Seconds);
                sim.RunUntilIdle();
                return stock.IsUp;
            }
            Enumerable.Range(1, 8).Count(seed => Recovers(seed, new(creditsPerCall: 2)) || !Recovers(seed, new()))
            """));

    // At 95 pages per second, a tenth more doesn't fit in the capacity of 100.
    [Theory]
    [InlineData(5, "True")]
    [InlineData(80, "True")]
    [InlineData(95, "False")]
    public async Task Slowdown_WithTheDefaultBudget_EndsIfItsRetriesFitInTheSpareCapacity(int perSecond, string ends) =>
        Assert.Equal(ends, await chapter.RunAsync($$"""
            var (busySim, tenth) = (CreateSimulation(), new RetryBudget());
            var busyStock = new BusyService(busySim, 10.Milliseconds);
            busyStock.AddPages({{perSecond}}, 15.Seconds, deadline, shop => CallWithBudget(shop, tenth, busyStock.Call));
            busyStock.SlowDown(10, 1.Seconds, 2.Seconds);
            busySim.RunUntilIdle();
            $"{busyStock.IsUp}"
            """));

    [Theory]
    [InlineData(5000)]
    [InlineData(500)]
    public async Task Retries_InTheBadHalfHour_FillGapsButSaveNoPage(int customerEveryMs)
    {
        await chapter.RunCellsAsync("basic-run");

        Assert.Equal("as many pages: True, fewer gaps: True", await chapter.RunAsync($$"""
            PageLog RunLoader(bool hasCredits) => ProductPage.Open(shop =>
            {
                var services = ProductPage.Parts.ToDictionary(part => part, part => new Dependency(part));
                return part =>
                {
                    while (!hasCredits && services[part].Budget.TryAcquire()) { }
                    return LoadPart(shop, services[part], default);
                };
            }, AddFaults, {{customerEveryMs}}.Milliseconds, deadline);
            var (retried, notRetried) = (RunLoader(hasCredits: true), RunLoader(hasCredits: false));
            $"as many pages: {retried.Count(ProductPage.None) == notRetried.Count(ProductPage.None)}, "
                + $"fewer gaps: {retried.Count(ProductPage.Partial) < notRetried.Count(ProductPage.Partial)}"
            """));
    }

    [Theory]
    [InlineData("", 300, "0 of 30")]
    [InlineData("", 1, "30 of 30")]
    [InlineData("sim.At(19.5.Minutes, () => sim.Faults.Crash(\"title\"));", 300, "10 of 30")]
    public async Task ProductPage_WithTheReadersFaultsAndDeadline_FailsOnlyThosePages(string faults, int deadlineMs, string failed) =>
        Assert.Equal(failed, await chapter.RunAsync($$"""
            var log = ProductPage.Open(
                shop => part => LoadOrFail(shop, part), sim => { {{faults}} }, 1.Minutes, {{deadlineMs}}.Milliseconds);
            $"{log.Count(ProductPage.None)} of {log.Pages.Count}"
            """));

    [Fact]
    public async Task RetryBudget_SharedByThreads_SpendsEachCreditOnce()
    {
        var retries = await chapter.RunAsync("""
            var (sharedBudget, granted) = (new RetryBudget(), 0);
            while (sharedBudget.TryAcquire()) { }
            Parallel.For(0, 200_000, new ParallelOptions { MaxDegreeOfParallelism = 4 }, _ =>
            {
                sharedBudget.RecordCall();
                if (sharedBudget.TryAcquire())
                    Interlocked.Increment(ref granted);
            });
            granted is 19_999 or 20_000 ? "a tenth" : $"{granted}"
            """);

        Assert.Equal("a tenth", retries);
    }

    [Theory]
    [InlineData("null", "3")]
    [InlineData("HttpStatusCode.ServiceUnavailable", "3")]
    [InlineData("HttpStatusCode.RequestTimeout", "3")]
    [InlineData("HttpStatusCode.NotFound", "1")]
    [InlineData("HttpStatusCode.TooManyRequests", "1")]
    public async Task CallWithBudget_RetriesOnlyTransientFailures(string status, string attempts) =>
        Assert.Equal(attempts, await chapter.RunAsync($$"""
            var (failing, attemptCount) = (CreateSimulation(), 0);
            failing.AddClient("shop", async shop =>
            {
                try
                {
                    await CallWithBudget<string>(shop, new RetryBudget(), _ =>
                    {
                        attemptCount++;
                        throw new HttpRequestException("", null, {{status}});
                    });
                }
                catch (HttpRequestException) { }
            });
            failing.Run();
            attemptCount
            """));

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task CallWithBudget_RealConnectionBreaksDuringTheBody_Retries(bool isReset)
    {
        using var server = new UnfinishedResponseServer();
        var title = RunForRealAsync(
            $"""await RealCallWithBudget(realApp, new(), token => realHttp.GetFromJsonAsync<string>("{server.Address}", token))""");

        var broken = await server.StartResponseAsync();
        broken.LingerState = new(enable: isReset, seconds: 0);
        broken.Close();
        var retry = server.StartResponseAsync();
        if (await Task.WhenAny(title, retry) == retry)
            UnfinishedResponseServer.FinishResponse(await retry);

        Assert.Equal("Dune", await title);
    }

    [Theory]
    [InlineData("RealWithTimeout(realApp, 1.Seconds, token => realHttp.GetFromJsonAsync<string>(url, token))")]
    [InlineData("RealGetByDeadline(realApp, realHttp, url, DateTimeOffset.UtcNow + 1.Seconds)")]
    [Trait("Runs", "InFull")]
    public async Task Timeout_AroundARealCallWhoseBodyStalls_EndsIt(string call)
    {
        using var server = new UnfinishedResponseServer();
        var outcome = RunForRealAsync($$"""
            var (url, thrown) = ("{{server.Address}}", "nothing");
            try { await {{call}}; }
            catch (Exception error) { thrown = error.GetType().Name; }
            thrown
            """);

        await server.StartResponseAsync();

        Assert.Equal("TimeoutException", await outcome);
    }

    [Fact]
    public async Task LoadPart_WhateverTheServicesDo_KeepsTheDeadlineAndGetsAPrice() => Assert.Equal("", await chapter.RunAsync($$"""
        Unstaged.FailingSeeds({{Sweep.Of(20)}}, 5.Seconds, faults =>
        {
            var (sim, isBroken) = (CreateSimulation(faults.Seed), false);
            AddFaultyServices(sim, faults, "stock", "discounts");
            sim.AddService("price", app => PriceService(app, margin: 50.Milliseconds));
            Dependency[] services = [new("stock"), new("price")];
            sim.AddClient("shop", shop => Task.WhenAll(faults.CallTimes(50).Select(async at =>
            {
                await shop.Delay(at);
                var parts = await Task.WhenAll(services.Select(service => LoadPart(shop, service, default)));
                isBroken |= shop.Now - at > 250.Milliseconds || parts[1] is not ("fresh" or "the list price");
            })));
            sim.Run();
            return isBroken;
        })
        """));

    // 300 overlapping calls are enough to open the handler's breaker, which throws an exception of its own.
    [Theory]
    [InlineData("GetPrice", 200, "fresh")]
    [InlineData("GetPrice", 503, "the list price")]
    [InlineData("LoadPart", 200, "fresh")]
    [InlineData("LoadPart", 503, "cached")]
    public async Task Listing_OnOneClientWithTheStandardHandler_AnswersEveryCallerInTime(
        string function, int status, string expected)
    {
        var getPrice = chapter.Source("price")
            .Edit("GetPrice(Caller app", "GetPriceWith(HttpClient http, Caller app")
            .Edit("app.Call<string>(\"discounts\", \"Ann\"", "http.GetStringAsync(\"http://api/\"");
        var degrading = chapter.Source("degrading");
        var loadPart = degrading[degrading.IndexOf("async Task", StringComparison.Ordinal)..]
            .Edit("LoadPart(Caller shop", "LoadPartWith(HttpClient http, Caller shop")
            .Edit("shop.Call<string>(service.Name, \"book 7\"", "http.GetStringAsync(\"http://api/\"");
        var call = function == "GetPrice"
            ? "GetPriceWith(http, shop, 250.Milliseconds, default)"
            : "LoadPartWith(http, shop, reviews, default)";

        Assert.Equal(expected, await chapter.RunAsync($$"""
            {{StandardClient.Cell}}
            {{getPrice}}
            {{loadPart}}

            var busyDay = CreateSimulation();
            busyDay.AddService("api", app =>
                app.MapGet("/", _ => {{status}} == 200 ? HttpReply.OfText("fresh") : HttpReply.Of({{status}})));
            var pages = busyDay.AddUser("shop", async shop =>
            {
                var http = CreateStandardClient(shop);
                var reviews = new Dependency("reviews");
                var results = await Task.WhenAll(Enumerable.Range(0, 300).Select(async page =>
                {
                    await shop.Delay(page * 10.Milliseconds);
                    var start = shop.Now;
                    var result = await {{call}};
                    return shop.Now - start > 250.Milliseconds ? "late" : result;
                }));
                return string.Join(", ", results.Distinct());
            });
            busyDay.RunUntilIdle();
            pages.Result
            """));
    }

    // A timer refuses a negative timeout, except that it takes -1 ms to mean no timeout.
    [Theory]
    [InlineData(-1)]
    [InlineData(-20)]
    public async Task GetPrice_WithLessTimeLeftThanItsMargin_FallsBack(int timeoutMs) =>
        Assert.Equal("the list price", await chapter.RunAsync($"""
            var rush = CreateSimulation();
            rush.AddService("discounts", DiscountService);
            var price = rush.AddUser("price", app => GetPrice(app, ({timeoutMs}).Milliseconds, default));
            rush.RunUntilIdle();
            price.Result
            """));

    [Fact]
    public async Task LoadPart_WhileAnotherDependencyIsDown_StillRetries() =>
        Assert.Equal("fresh", await chapter.RunAsync("""
            var pair = CreateSimulation();
            pair.AddNode("reviews", new Server(1.Minutes));
            pair.AddNode("stock", new FreshService());
            var pairShop = pair.AddUser("shop", async shop =>
            {
                Dependency reviews = new("reviews"), stock = new("stock");
                for (var page = 0; page < 20; page++)
                    await LoadPart(shop, reviews, default);
                pair.Faults.Partition("shop", "stock");
                pair.At(pair.Now + 30.Milliseconds, pair.Faults.Heal);
                return await LoadPart(shop, stock, default);
            });
            pair.Run();
            pairShop.Result
            """));

    [Fact]
    public async Task CheckoutPage_AsTheStubPrintsIt_RepeatsItsPost()
    {
        var design = chapter.Source("ex4-stub")
            .Edit("throw new NotSolvedException();", "");

        Assert.Contains("A repeated POST reserves another copy", await chapter.RunAsync(design));
    }

    // The exercise says that the chapter's code will do, and the solution runs on a copy of it.
    [Theory]
    [InlineData("with-timeout", "ex4-retries")]
    [InlineData("retry-loop", "ex4-retries")]
    [InlineData("budget-class", "ex4-budget")]
    [InlineData("budget-loop", "ex4-budget")]
    public void Helper_InTheSolutions_IsTheChapters(string cell, string copy) =>
        Assert.Contains(chapter.Source(cell), ReaderSession.SourceOf("solutions/13-staying-up.ipynb", copy));

    [Fact]
    public async Task CheckoutPage_WithTheChaptersBudget_Passes()
    {
        var model = ReaderSession.SourceOf("solutions/13-staying-up.ipynb", "ex4-solution");
        using var progress = new TemporaryFolder();
        var options = $$"""new CheckOptions { Progress = ProgressFile.In(@"{{progress["work"]}}") }""";

        var verdict = await chapter.RunAsync(model.Edit("=> CheckoutPage", $"=> CheckoutPage, {options}"));

        Assert.Contains("Your page keeps its deadline", verdict);
    }

    // The text names the assumption that no write is sent twice.
    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Reserve_UnderFaultsButNoDuplicates_TakesAtMostOneCopyPerCustomer()
    {
        await chapter.RunCellsAsync("after-run", "row");

        Assert.Equal("", await chapter.RunAsync("""
            Unstaged.FailingSeeds(50, 2.Seconds, faults =>
            {
                var (sim, reserved, unknown, taken) = (CreateSimulation(faults.Seed), 0, 0, 0L);
                sim.AddNode("row", new VersionedRow(() => { }));
                sim.AddNode("other", new FreshService());
                faults.Inject(sim, ["row", "other"], except: FaultKind.Duplicate);
                sim.AddClient("shop", async shop =>
                {
                    await Task.WhenAll(faults.CallTimes(20).Select(async at =>
                    {
                        await shop.Delay(at);
                        try { await Reserve(shop, (_, _, random) => 100 * random); reserved++; }
                        catch (TimeoutException) { unknown++; }
                    }));
                    await shop.Delay(2.Seconds);
                    taken = await shop.Call<long>("row", "read");
                });
                sim.Run();
                return taken < reserved || taken > reserved + unknown;
            })
            """));
    }

    [Fact]
    public async Task LoadPart_WhenTheCallerLeaves_StopsAtOnceWithoutAFallback() =>
        Assert.Equal("0", await chapter.RunAsync("""
            Enumerable.Range(1, 179).Count(leavesAtMs =>
            {
                var (sim, isCanceled) = (CreateSimulation((ulong)leavesAtMs), false);
                sim.AddNode("similar", new Server(1.Seconds));
                sim.AddClient("shop", async shop =>
                {
                    using var ann = new CancellationTokenSource(leavesAtMs.Milliseconds, sim);
                    try { await LoadPart(shop, new Dependency("similar"), ann.Token); }
                    catch (OperationCanceledException) { isCanceled = true; }
                });
                sim.Run();
                return !isCanceled || sim.Now != leavesAtMs.Milliseconds;
            })
            """));

    [Fact]
    public async Task Prompts_FollowedAsWritten_HaveTheResultsThatTheyAskAbout()
    {
        await using var reader = new Chapter();
        await reader.InitializeAsync();
        await reader.RunCellsAsync("after-run", "row", "hedge-run", "hedge-ask");

        await ChangeAsync("waits", "2000.0", "200.0");
        Assert.Matches(@"without jitter +1880 +8\.4\s+equal jitter +1011 ", await reader.RunAsync(reader.Source("backoff-table")));

        Assert.Contains("from 401 to 401 ms", await ChangeAsync(
            "hedge-chart", "0.98, Latency.LogNormal(15.Milliseconds, 0.5)), (0.02", "0.92, Latency.LogNormal(15.Milliseconds, 0.5)), (0.08"));

        await ChangeAsync("brownout-run", "> 5", "> 25");
        Assert.Equal("True", await reader.RunAsync("(MeasureThroughput(300, true) == MeasureThroughput(300, false)).ToString()"));

        Task<string?> ChangeAsync(string cellId, string before, string after) =>
            reader.RunAsync(reader.Source(cellId).Edit(before, after));
    }

    [Theory]
    [InlineData("waiting-same", "Margin", "20 ms", false)]
    [InlineData("waiting-same", "Margin", "30 ms", true)]
    [InlineData("waiting-same", "Margin", "60 ms", false)]
    [Trait("Runs", "InFull")]
    public async Task Goal_NearItsThreshold_IsMetOnlyByTheRightSetting(string cell, string name, string label, bool isMet)
    {
        await chapter.RunCellsAsync(cell);

        Assert.Equal(isMet, (await chapter.MoveAsync((name, label))).IsGoalMet);
    }

    // Copies the chapter's functions for a real process, with attempts long enough for a busy machine.
    private Task<string?> RunForRealAsync(string code) => chapter.RunAsync(string.Join('\n', [
        RealProcess,
        string.Join('\n', RealCells.Select(chapter.Source))
            .Edit("using System.Net;", "")
            .Edit("(Caller app", "(RealProcess app")
            .Edit("WithTimeout", "RealWithTimeout")
            .Edit("CallWithBudget", "RealCallWithBudget")
            .Edit("CallWithRetries", "RealCallWithRetries")
            .Edit("GetByDeadline", "RealGetByDeadline")
            .Edit("60.Milliseconds", "1.Minutes"),
        code,
    ]));

    public sealed class Chapter() : ReaderSession("13-staying-up.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync(
                "setup", "all-or-nothing", "with-timeout", "price", "price-run", "retry-loop",
                "budget-class", "budget-loop", "draw-slowdown", "instead", "degrading", "pipeline");
            await RunAsync(UnstagedFaults.Cell);
            await RunAsync(CountViolations);
        }
    }
}
