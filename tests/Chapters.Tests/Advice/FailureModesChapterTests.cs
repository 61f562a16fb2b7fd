namespace Chapters.Tests.Advice;

/// <summary>Chapter 08's bulkhead, breaker and dequeue loop do what the text claims, over many seeds.</summary>
[Trait("Runs", "InCi")]
public sealed class FailureModesChapterTests(FailureModesChapterTests.Chapter chapter)
    : IClassFixture<FailureModesChapterTests.Chapter>
{
    private const string Helpers = """
        int CountRuns(Action<Shop> start, Func<Shop, bool> condition, int load = 70, int retries = 1, int seconds = 40) =>
            Enumerable.Range(1, 20).Count(seed =>
            {
                var shop = new Shop("", workers: 10, healthyDisk, (ulong)seed);
                start(shop);
                shop.AddCustomers(load, 2.Seconds, retries);
                SlowDownDisk(shop, 10.Seconds, 20.Seconds);
                shop.RunUntil(seconds.Seconds);
                return condition(shop);
            });

        void Serve(Shop shop, Func<Caller, Task<bool>>? recommend = null) =>
            Deploy(shop, (app, request) => ServePage(app, request, shop.Measure(recommend ?? TryRecommend)));

        void Shed(Shop shop, double maxWaitSeconds) =>
            Deploy(shop, (app, request) => ServeOrShed(app, request, maxWaitSeconds.Seconds));

        void Bound(Shop shop) => DeployWith(shop, (queue, request) => AddIfRoom(queue, request, 100),
            (app, request) => ServePage(app, request, TryRecommend));

        // Sheds after half a second, on a page that makes two calls in turn.
        void ShedWithTwoCalls(Shop shop, TimeSpan timeout) => Deploy(shop, (app, request) =>
            app.Now - request.ArrivedAt > 0.5.Seconds
                ? ServeOrShed(app, request, 0.5.Seconds)
                : ServePage(app, request,
                    async _ => await TryRecommend(app, timeout) & await TryRecommend(app, timeout)));

        bool IsUp(Shop run, int from, int load = 70) => run.Seconds[from..(from + 5)].Average(s => s.InTime) > 0.6 * load;

        // Starts 400 overlapping calls during 20 s of faults, and three more when all is well again.
        bool IsBackAfterFaults(Unstaged faults, Func<Caller, Task<bool>> call)
        {
            var (sim, isBack) = (new Simulation(faults.Seed, new() { Trace = false }), false);
            sim.AddService("Recommendations", app => RecommendationService(app, new(10.Milliseconds)));
            sim.AddNode("other", new Server(TimeSpan.Zero));
            faults.Inject(sim, ["Recommendations", "other"]);
            sim.AddClient("worker", async worker =>
            {
                await Task.WhenAll(faults.CallTimes(400).Select(async at => { await worker.Delay(at); await call(worker); }));
                await worker.Delay(10.Seconds);
                isBack = await call(worker) && (await Task.WhenAll(call(worker), call(worker), call(worker))).All(ok => ok);
            });
            sim.Run();
            return isBack;
        }
        """;

    // Section 7's advice, with the window that Going deeper gives its breaker.
    private const string Defaults = """
        Func<Caller, Task<bool>> WithDefaults(int slots)
        {
            var bulkhead = new Bulkhead(slots);
            var breaker = WithPolly(
                new() { FailureRatio = 0.5, MinimumThroughput = 10, SamplingDuration = 10.Seconds });
            return caller => bulkhead.Execute(caller, breaker);
        }

        // Each page calls one of the dependencies, which all get slow together.
        (int PercentRejected, int Lost) RunDependencies(int count, int slotsEach, int cap, int seed)
        {
            var shop = new Shop("", workers: 10, healthyDisk, (ulong)seed);
            var total = new Bulkhead(cap);
            var calls = Enumerable.Range(0, count).Select(_ => WithDefaults(slotsEach)).ToList();
            Serve(shop, caller => total.Execute(caller, calls[caller.Random.Next(count)]));
            shop.AddCustomers(70, 2.Seconds, retries: 0);
            SlowDownDisk(shop, 10.Seconds, 30.Seconds);
            shop.RunUntil(30.Seconds);
            var healthy = shop.Seconds[..10];
            return (100 * healthy.Sum(second => second.FailedFast) / healthy.Sum(second => second.Sent), shop.Lost);
        }
        """;

    [Theory]
    [InlineData("Serve(shop)", "!IsUp(run, 35) && run.Seconds[^1].Queued > run.Seconds[25].Queued")]
    [InlineData("Serve(shop); shop.Machine.IsRefusing = true", "run.Lost == 0")]
    [InlineData("Serve(shop)", "!IsUp(run, 21) && IsUp(run, 50)", "retries: 0, seconds: 55")]
    [InlineData("Serve(shop)", "!IsUp(run, 21, 40) && IsUp(run, 75, 40)", "load: 40, seconds: 80")]
    [InlineData("Shed(shop, 2)", "!IsUp(run, 35)")]
    [InlineData("Shed(shop, 0.5)", "IsUp(run, 22) && run.Wasted == 0")]
    [InlineData("Shed(shop, 0.5)", "IsUp(run, 22, 95) && run.Wasted == 0", "load: 95, seconds: 27")]
    [InlineData("Shed(shop, 0.5)", "run.Lost == 0 && run.Wasted == 0", "load: 2")]
    [InlineData("DeployWith(shop, AddAtFront, (app, request) => ServeOrShed(app, request, 2.Seconds))",
        "IsUp(run, 22)")]
    [InlineData("ShedWithTwoCalls(shop, 1.Seconds)", "IsUp(run, 23) && run.Wasted > 0")]
    [InlineData("ShedWithTwoCalls(shop, 0.7.Seconds)", "IsUp(run, 23) && run.Wasted == 0")]
    [InlineData("Bound(shop)", "IsUp(run, 23)")]
    [InlineData("Bound(shop)", "IsUp(run, 23, 95)", "load: 95")]
    [Trait("Runs", "InFull")]
    public async Task Shop_OnEverySeed_EndsAsTheTextSays(string start, string condition, string traffic = "retries: 1") =>
        Assert.Equal("20", await chapter.RunAsync($"CountRuns(shop => {{ {start}; }}, run => {condition}, {traffic})"));

    [Theory]
    [InlineData("new Bulkhead(3)", "run.MostStuck == 3")]
    [InlineData("new SimpleBreaker(5, 5.Seconds)", "run.Seconds[13..20].Max(second => second.Stuck) == 1")]
    public async Task Defense_OnEverySeed_KeepsWorkersFreeAndLosesNoCustomer(string defense, string condition) =>
        Assert.Equal("20", await chapter.RunAsync($$"""
            CountRuns(
                shop =>
                {
                    var defense = {{defense}};
                    Serve(shop, worker => defense.Execute(worker, TryRecommend));
                },
                run => run.Lost == 0 && {{condition}} && run.Seconds[30..].Any(second => second.FailedFast < 5))
            """));

    [Fact]
    public async Task Bulkhead_UnderFaultsAndExceptions_KeepsItsLimitAndItsSlots() => Assert.Equal("", await chapter.RunAsync($$"""
        Unstaged.FailingSeeds({{Sweep.Of(20)}}, 20.Seconds, faults =>
        {
            var (limited, inFlight, most) = (new Bulkhead(3), 0, 0);
            async Task<bool> CallOrThrow(Caller worker)
            {
                most = Math.Max(most, ++inFlight);
                try { return await TryRecommend(worker) ? true : throw new IOException(); }
                finally { inFlight--; }
            }
            return !IsBackAfterFaults(faults, async worker =>
            {
                try { return await limited.Execute(worker, CallOrThrow); }
                catch (IOException) { return false; }
            }) || most != 3;
        })
        """));

    [Fact]
    public async Task Breaker_UnderFaults_AllowsOneTrialPerBreakAndClosesAgain() => Assert.Equal("", await chapter.RunAsync($$"""
        Unstaged.FailingSeeds({{Sweep.Of(20)}}, 20.Seconds, faults =>
        {
            var guard = new SimpleBreaker(5, 2.Seconds);
            var isOpen = false;
            var isTooSoon = false;
            var lastCallAt = DateTimeOffset.MinValue;
            return !IsBackAfterFaults(faults, async worker =>
            {
                var isAllowed = false;
                var call = guard.Execute(worker, async _ =>
                {
                    isTooSoon |= isOpen && worker.Time.GetUtcNow() - lastCallAt < 2.Seconds;
                    isAllowed = true;
                    lastCallAt = worker.Time.GetUtcNow();
                    var succeeded = await TryRecommend(worker);
                    isOpen &= !succeeded;
                    return succeeded;
                });
                isOpen |= !isAllowed;
                return await call;
            }) || isTooSoon;
        })
        """));

    [Theory]
    [InlineData(500, false)]
    [InlineData(1500, true)]
    [Trait("Runs", "InFull")]
    public async Task Shedding_UnderFaults_WastesWorkOnlyIfAPageCanOutlastItsCustomer(int maxWaitMs, bool wastes) =>
        Assert.Equal(wastes, "" != await chapter.RunAsync($$"""
            Unstaged.FailingSeeds(10, 20.Seconds, faults =>
            {
                var shop = new Shop("", workers: 10, healthyDisk, faults.Seed);
                Shed(shop, {{maxWaitMs}} / 1000.0);
                shop.AddCustomers(70, 2.Seconds, retries: 1);
                shop.Sim.AddNode("other", new Server(TimeSpan.Zero));
                faults.Inject(shop.Sim, ["Recommendations", "other"]);
                shop.RunUntil(25.Seconds);
                return shop.Wasted > 0;
            })
            """));

    [Fact]
    public async Task Breaker_OpenedDuringACall_IgnoresItsSuccess() => Assert.Equal("False", await chapter.RunAsync("""
        var lateSim = new Simulation(seed: 1);
        var lateBreaker = new SimpleBreaker(failureThreshold: 1, breakDuration: 5.Seconds);
        var isAllowed = true;
        lateSim.AddClient("worker", async worker =>
        {
            var late = lateBreaker.Execute(worker, async _ => { await worker.Delay(1.Seconds); return true; });
            await lateBreaker.Execute(worker, _ => Task.FromResult(false));
            await late;
            isAllowed = await lateBreaker.Execute(worker, _ => Task.FromResult(true));
        });
        lateSim.Run();
        isAllowed.ToString()
        """));

    // Without our defenses in front of it, the handler gets enough failures to open its own breaker.
    [Theory]
    [InlineData("Recommend(worker)")]
    [InlineData("bulkhead.Execute(worker, caller => breaker.Execute(caller, Recommend))")]
    public async Task TryRecommend_OnOneClientWithTheStandardHandler_FallsBackAndRecovers(string call)
    {
        var source = chapter.Source("recommend");
        var tryRecommend = source[..source.IndexOf("// The timeout that", StringComparison.Ordinal)]
            .Edit("TryRecommend(Caller caller", "TryRecommendWith(HttpClient http, Caller caller")
            .Edit("var status = await caller.Call<HttpStatusCode>(\"Recommendations\", \"titles\", timeout);", """
                using var timer = new CancellationTokenSource(timeout, caller.Time);
                var status = (await http.GetAsync("http://titles/", timer.Token)).StatusCode;
                """);

        Assert.Equal("False, then True", await chapter.RunAsync($$"""
            {{StandardClient.Cell}}
            {{tryRecommend}}

            var outage = new Simulation(seed: 1, new() { Trace = false });
            outage.AddService("titles", app => app.MapGet("/", _ => HttpReply.Of(outage.Now < 20.Seconds ? 500 : 200)));
            var shopper = outage.AddUser("worker", async worker =>
            {
                var http = CreateStandardClient(worker);
                var bulkhead = new Bulkhead(maxCalls: 3);
                var breaker = new SimpleBreaker(failureThreshold: 5, breakDuration: 5.Seconds);
                Task<bool> Recommend(Caller caller) => TryRecommendWith(http, caller, 1.Seconds);
                var during = await Task.WhenAll(Enumerable.Range(0, 300).Select(async page =>
                {
                    await worker.Delay(page * 50.Milliseconds);
                    return await {{call}};
                }));
                await worker.Delay(20.Seconds);
                return $"{during.Contains(true)}, then {await {{call}}}";
            });
            outage.RunUntilIdle();
            shopper.Result
            """));
    }

    [Theory]
    [InlineData("cures-chart", "limit: 100", "limit: 300", "a bounded queue: the shop is still down")]
    [InlineData("phi-price", "minDeviationMs: 10", "minDeviationMs: 100", "2.82 s       0.2")]
    [InlineData("policy-chart", "b.ErrorRate = 1", "b.ErrorRate = 0.5", "15 (b is slow), 42 (b returns errors)")]
    public async Task Cell_ChangedAsThePromptSays_ShowsTheEffect(string cell, string from, string to, string expected)
    {
        var text = await chapter.RunAsync(chapter.Source(cell).Edit(from, to));

        Assert.Contains(expected, text);
    }

    [Theory]
    [InlineData("storm-chart", "Load", "50 customers/s", false)]
    [InlineData("storm-chart", "Load", "55 customers/s", true)]
    [InlineData("storm-chart", "Load", "60 customers/s", false)]
    [InlineData("expired-chart", "Longest wait", "0.8 s", false)]
    [InlineData("expired-chart", "Longest wait", "0.9 s", true)]
    [Trait("Runs", "InFull")]
    public async Task Goal_NearItsThreshold_IsMetOnlyByTheRightSetting(string cell, string name, string label, bool isMet)
    {
        await chapter.RunCellsAsync(cell);

        Assert.Equal(isMet, (await chapter.MoveAsync((name, label))).IsGoalMet);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task PollyBreaker_OnEverySeed_FreesTheWorkersQuicklyOnlyWhenTuned()
    {
        await chapter.RunCellsAsync("polly", "polly-chart");

        Assert.Equal("5", await chapter.RunAsync("""
            int MeasureStall(CircuitBreakerStrategyOptions options, int seed)
            {
                var shop = new Shop("", workers: 10, healthyDisk, (ulong)seed);
                Serve(shop, WithPolly(options));
                shop.AddCustomers(70, 2.Seconds, retries: 0);
                SlowDownDisk(shop, 30.Seconds, 60.Seconds);
                shop.RunUntil(60.Seconds);
                return CountStuckSeconds(shop);
            }
            Enumerable.Range(2, 5).Count(seed => MeasureStall(new(), seed) >= 10 && MeasureStall(tuned, seed) <= 3)
            """));
    }

    // Once the breaker is open, only its trial call waits.
    [Theory]
    [InlineData(3)]
    [InlineData(4)]
    public async Task RecommendedDefaults_AtAnyTraffic_LoseNoCustomerAndOpenTheBreaker(int slots)
    {
        await chapter.RunCellsAsync("polly", "polly-chart");
        await chapter.RunAsync(Defaults);

        Assert.Equal("", await chapter.RunAsync($$"""
            string.Join(' ', new[] { 2, 5, 30, 70 }.Where(load =>
                RunLongFault("", WithDefaults({{slots}}), load) is var run
                && (run.Lost > 0 || run.MostStuck > {{slots}} || run.Seconds[42..60].Any(second => second.Stuck > 1))))
            """));
    }

    // The shop can spare three workers. A cap of ten is none, because it has only ten.
    [Theory]
    [InlineData(2, 2, 3, "PercentRejected: < 10, Lost: 0")]
    [InlineData(3, 2, 3, "PercentRejected: < 10, Lost: 0")]
    [InlineData(4, 2, 3, "PercentRejected: < 10, Lost: 0")]
    [InlineData(6, 2, 3, "PercentRejected: < 10, Lost: 0")]
    [InlineData(3, 1, 3, "PercentRejected: > 10")]
    [InlineData(4, 2, 10, "Lost: > 100")]
    [Trait("Runs", "InFull")]
    public async Task Bulkheads_OfSeveralDependencies_NeedSpareSlotsAndACap(
        int count, int slots, int cap, string result)
    {
        await chapter.RunCellsAsync("polly");
        await chapter.RunAsync(Defaults);

        Assert.Equal("", await chapter.RunAsync($$"""
            string.Join(' ', Enumerable.Range(1, 10)
                .Select(seed => RunDependencies({{count}}, {{slots}}, {{cap}}, seed))
                .Where(run => run is not { {{result}} }))
            """));
    }

    // The smallest bulkhead makes only one call per timeout.
    [Theory]
    [InlineData(2)]
    [InlineData(35)]
    [Trait("Runs", "InFull")]
    public async Task Breaker_BehindOneSlot_StillOpens(int load)
    {
        await chapter.RunCellsAsync("polly", "polly-chart");

        Assert.Equal("True", await chapter.RunAsync($$"""
            var oneSlot = new Bulkhead(1);
            var hasOpened = false;
            var windowed = WithPolly(new()
            {
                FailureRatio = 0.5,
                MinimumThroughput = 10,
                SamplingDuration = 10.Seconds,
                OnOpened = async _ => hasOpened = true,
            });
            RunLongFault("", caller => oneSlot.Execute(caller, windowed), {{load}});
            hasOpened.ToString()
            """));
    }

    [Theory]
    [InlineData("forTitles", 3, false)]
    [InlineData("new Bulkhead(2)", 2, false)]
    [InlineData("new Bulkhead(2)", 3, true)]
    [Trait("Runs", "InFull")]
    public async Task HealthyDependency_BesideASlowOne_NeedsItsOwnBulkheadAndALargerCap(
        string bulkhead, int cap, bool isReached) =>
        Assert.Equal($"{isReached}", await chapter.RunAsync($$"""
            var forAll = new Bulkhead({{cap}});
            var forTitles = new Bulkhead(2);
            var forReviews = {{bulkhead}};
            var reviews = 0;
            async Task<bool> Review(Caller caller)
            {
                await caller.Call("Reviews", "titles");
                reviews++;
                return true;
            }
            var mixed = OpenShop("", caller => forAll.Execute(caller, _ => caller.Random.Next(2) == 0
                ? forTitles.Execute(caller, TryRecommend)
                : forReviews.Execute(caller, Review)));
            mixed.Sim.AddService("Reviews", app => RecommendationService(app, new(8.Milliseconds)));
            SlowDownDisk(mixed, 0.Seconds, 10.Seconds);
            mixed.RunUntil(10.Seconds);
            (reviews > 200).ToString()
            """));

    [Theory]
    [InlineData("new Bulkhead(3)")]
    [InlineData("new SimpleBreaker(5, 5.Seconds)")]
    public async Task SearchPage_WithAPastedDefense_IsNotRepaired(string defense) =>
        Assert.Contains("expected: serves", await chapter.RunAsync($$"""
            Chapter08.RepairSearchPage.Check(() => app =>
            {
                var defense = {{defense}};
                app.Map(async (SearchRequest request) =>
                {
                    string? results = null;
                    var isOk = await defense.Execute(app, async _ =>
                    {
                        try { results = await app.Call<string>("Database", request.Query); }
                        catch (Exception error) when (error.IsFailedCall()) { return false; }
                        return true;
                    });
                    request.Respond(isOk ? HttpStatusCode.OK : HttpStatusCode.ServiceUnavailable, results);
                });
            })
            """));

    [Theory]
    [InlineData(70, 3)]
    [InlineData(1, 1000)]
    [Trait("Runs", "InFull")]
    public async Task TunedBreaker_BehindABulkheadOrOnAQuietServer_StaysClosed(int load, int maxCalls)
    {
        await chapter.RunCellsAsync("polly", "polly-chart");

        Assert.Equal("Closed", await chapter.RunAsync($$"""
            var (limit, tunedState) = (new Bulkhead({{maxCalls}}), "Closed");
            tuned.OnOpened = async _ => tunedState = "Open";
            var tunedBreaker = WithPolly(tuned);
            RunLongFault("", worker => limit.Execute(worker, tunedBreaker), {{load}});
            tunedState
            """));
    }

    [Theory]
    [InlineData("", "with a slow disk or no fault")]
    [InlineData("edited.Sim.Faults.Isolate(\"Recommendations\");", "Fault: Isolate Recommendations, from 0 s")]
    [InlineData("edited.Sim.Network.Install(new MessageFaults { Loss = 0.1 });", "Fault: lossy network")]
    public async Task Chart_WithAnotherFault_NamesTheFaultThatHappened(string fault, string expected) =>
        Assert.Contains(expected, await chapter.RunAsync($$"""
            var (usual, edited) = (OpenShop("no defense", TryRecommend), OpenShop("no defense", TryRecommend));
            SlowDownDisk(usual, 1.Seconds, 1.1.Seconds);
            {{fault}}
            usual.RunUntil(5.Seconds);
            edited.RunUntil(5.Seconds);
            Compare(["workers"], usual, edited)
            """));

    // The chart's text gives only the highest point, so this reads the plotted line, whose second bump is one worker.
    [Theory]
    [InlineData("state = State.Closed;")]
    [InlineData("(state, consecutiveFailures) = (State.HalfOpen, 0);")]
    public async Task Breaker_WithMoreThanOneTrial_StallsAgain(string instead)
    {
        var setup = chapter.Source("setup");
        var start = setup.IndexOf("class SimpleBreaker", StringComparison.Ordinal);
        var breaker = setup[start..setup.IndexOf("async Task<bool> TryCall", StringComparison.Ordinal)];
        await chapter.RunAsync(breaker.Edit("state = State.HalfOpen;", instead));
        await chapter.RunCellsAsync("helper-chart");
        await chapter.RunAsync(breaker);

        Assert.Equal("True", await chapter.RunAsync("""$"{withBreaker.Seconds[13..22].Max(second => second.Stuck) > 5}" """));
    }

    public sealed class Chapter() : ReaderSession("08-failure-modes.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync(
                "setup", "service", "recommend", "worker", "open-shop", "bulkhead", "storm-run", "shedding",
                "cures", "fleet-run", "policy", "beats", "phi-run");
            await RunAsync(UnstagedFaults.Cell);
            await RunAsync(Helpers);
        }
    }
}
