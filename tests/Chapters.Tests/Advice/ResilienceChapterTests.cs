namespace Chapters.Tests.Advice;

/// <summary>Chapter 13's timeout, retry loop, retry budget and Polly pipeline keep the limits that the text claims.</summary>
[Trait("Runs", "InCi")]
public sealed class ResilienceChapterTests(ResilienceChapterTests.Chapter chapter) : IClassFixture<ResilienceChapterTests.Chapter>
{
    // Makes 100 overlapping calls per seed, with 5% to 100% of messages lost, and counts the runs that break a limit.
    private const string CountViolations = """
        int CountViolations(
            int limitMs, Func<Client, Func<Func<CancellationToken, Task<string>>, Task>> createCaller) =>
            Enumerable.Range(1, 20).Count(seed =>
            {
                var link = new LinkOptions { Latency = Latency.LogNormal(10.Milliseconds, 1) };
                var sim = new Simulation((ulong)seed, new() { Link = link, Trace = false });
                sim.Network.Install(new MessageFaults { Loss = seed / 20.0 });
                sim.AddNode("stock", new AsyncService(sim, (_, _) => Task.FromResult<object>("fresh")));
                var (attempts, longest) = (0, TimeSpan.Zero);
                sim.AddClient("shop", shop =>
                {
                    var makeCall = createCaller(shop);
                    return Task.WhenAll(Enumerable.Range(0, 100).Select(async page =>
                    {
                        await shop.Delay((20 * page).Milliseconds);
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
            Enumerable.Range(1, 8).Count(seed =>
            {
                var budget = new RetryBudget();
                return HasRecovered(RunSlowdown("", (shop, call) => CallWithRetries(shop, call), (ulong)seed))
                    || !HasRecovered(RunSlowdown("", (shop, call) => CallWithBudget(shop, budget, call), (ulong)seed));
            })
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
    [InlineData("HttpStatusCode.NotFound", "1")]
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
        await reader.RunCellsAsync("waiting", "waiting-same", "slowdown-runs", "after-run", "row", "hedge-run", "hedge-ask");

        Assert.Contains("margin: page calls price, from 0 ms, takes 300 ms: Ann sees an error", await ChangeAsync("waiting-less", "- 50.", "- 15."));

        await ChangeAsync("waits", "2000.0", "200.0");
        Assert.Matches(@"without jitter +1880 +8\.4\s+equal jitter +1011 ", await reader.RunAsync(reader.Source("backoff-table")));

        Assert.Contains("from 401 to 401 ms", await ChangeAsync(
            "hedge-chart", "0.98, Latency.LogNormal(15.Milliseconds, 0.5)), (0.02", "0.92, Latency.LogNormal(15.Milliseconds, 0.5)), (0.08"));

        await ChangeAsync("brownout-run", "> 5", "> 25");
        Assert.Equal("True", await reader.RunAsync("(MeasureThroughput(300, true) == MeasureThroughput(300, false)).ToString()"));

        await ChangeAsync("budget-class", "= 0.1", "= 1");
        await reader.RunCellsAsync("budget-loop");
        var chart = await reader.RunAsync(reader.Source("slowdown-budget"));
        Assert.Contains("versus 100 requests/s", chart);
        Assert.Contains("With a budget: doesn't recover", chart);

        Task<string?> ChangeAsync(string cellId, string before, string after)
        {
            Assert.Contains(before, reader.Source(cellId));
            return reader.RunAsync(reader.Source(cellId).Replace(before, after, StringComparison.Ordinal));
        }
    }

    public sealed class Chapter() : ReaderSession("13-staying-up.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync(
                "setup", "with-timeout", "price", "async-service", "retry-loop", "slowdown", "draw-slowdown",
                "budget-class", "budget-loop", "instead", "degrading", "pipeline");
            await RunAsync(CountViolations);
        }
    }
}
