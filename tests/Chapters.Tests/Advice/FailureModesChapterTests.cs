namespace Chapters.Tests.Advice;

/// <summary>Chapter 08's bulkhead, breaker and dequeue loop do what the text claims, over many seeds.</summary>
[Trait("Runs", "InCi")]
public sealed class FailureModesChapterTests(FailureModesChapterTests.Chapter chapter)
    : IClassFixture<FailureModesChapterTests.Chapter>
{
    private const string Helpers = """
        int CountRuns(Func<Scenario, Scenario> change, Func<ShopRun, bool> condition) => Enumerable.Range(1, 20)
            .Count(seed => condition(RunShop(change(new("Sale") { Seed = (ulong)seed, CustomersRetry = true }))));

        Scenario Shed(Scenario sale, double maxWaitSeconds) =>
            sale with { Worker = (worker, queue) => ServeOrShed(worker, queue, maxWaitSeconds.Seconds) };

        bool IsUp(ShopRun run, int from) => run.InTime[from..(from + 5)].Average() > 0.6 * run.Scenario.CustomersPerSecond;

        // Starts 400 overlapping calls during 20 s of faults, and three more when all is well again.
        bool IsBackAfterFaults(Unstaged faults, Func<Client, Task<bool>> call)
        {
            var (sim, isBack) = (new Simulation(faults.Seed, new() { Trace = false }), false);
            sim.AddNode("Recommendations", new RecommendationService(10.Milliseconds));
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

    [Theory]
    [InlineData("sale", "!IsUp(run, 35) && run.Samples[^1].Queued > run.Samples[250].Queued")]
    [InlineData("sale with { ServiceCrashes = true }", "run.Lost == 0")]
    [InlineData("sale with { CustomersRetry = false, Seconds = 55 }", "!IsUp(run, 21) && IsUp(run, 50)")]
    [InlineData("sale with { CustomersPerSecond = 40, Seconds = 80 }", "!IsUp(run, 21) && IsUp(run, 75)")]
    [InlineData("Shed(sale, 2)", "!IsUp(run, 35)")]
    [InlineData("Shed(sale, 0.5)", "IsUp(run, 22) && run.TooLate.Sum() == 0")]
    [InlineData("Shed(sale, 2) with { Enqueue = AddAtFront }", "IsUp(run, 22)")]
    [InlineData("sale with { Enqueue = (queue, request) => AddIfRoom(queue, request, 100) }", "IsUp(run, 23)")]
    [Trait("Runs", "InFull")]
    public async Task Shop_OnEverySeed_EndsAsTheTextSays(string scenario, string condition) =>
        Assert.Equal("20", await chapter.RunAsync($"CountRuns(sale => {scenario}, run => {condition})"));

    [Theory]
    [InlineData("new Bulkhead(3)", "run.MostWaiting == 3")]
    [InlineData("new SimpleBreaker(5, 5.Seconds)", "run.Samples[130..200].Max(sample => sample.Waiting) == 1")]
    public async Task Defense_OnEverySeed_KeepsWorkersFreeAndLosesNoCustomer(string defense, string condition) =>
        Assert.Equal("20", await chapter.RunAsync($$"""
            CountRuns(
                sale =>
                {
                    var defense = {{defense}};
                    return sale with { Recommend = worker => defense.Execute(worker, TryRecommend) };
                },
                run => run.Lost == 0 && {{condition}} && run.Samples[300..].Any(sample => sample.Waiting > 1))
            """));

    [Fact]
    public async Task Bulkhead_UnderFaultsAndExceptions_KeepsItsLimitAndItsSlots() => Assert.Equal("", await chapter.RunAsync($$"""
        Unstaged.FailingSeeds({{Sweep.Of(20)}}, 20.Seconds, faults =>
        {
            var (limited, inFlight, most) = (new Bulkhead(3), 0, 0);
            async Task<bool> CallOrThrow(Client worker)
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
            var (guard, isOpen, isTooSoon, lastCallAt) = (new SimpleBreaker(5, 2.Seconds), false, false, TimeSpan.Zero);
            return !IsBackAfterFaults(faults, async worker =>
            {
                var isAllowed = false;
                var call = guard.Execute(worker, async _ =>
                {
                    isTooSoon |= isOpen && worker.Now - lastCallAt < 2.Seconds;
                    (isAllowed, lastCallAt) = (true, worker.Now);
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
            Unstaged.FailingSeeds(10, 20.Seconds, faults => RunShop(new("Sale")
            {
                Seed = faults.Seed, CustomersRetry = true, FaultSeconds = (0, 0), Seconds = 25,
                Worker = (worker, queue) =>
                {
                    if (worker.Name == "worker 1")
                    {
                        worker.Simulation.AddNode("other", new Server(TimeSpan.Zero));
                        faults.Inject(worker.Simulation, ["Recommendations", "other"]);
                    }
                    return ServeOrShed(worker, queue, {{maxWaitMs}}.Milliseconds);
                },
            }).TooLate.Sum() > 0)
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

    [Theory]
    [InlineData("cures-chart", "limit: 100", "limit: 300", "Bounded: is still down")]
    [InlineData("phi-price", "minDeviationMs: 10", "minDeviationMs: 100", "2.82 s       0.2")]
    [InlineData("policy-chart", "b.ErrorRate = 1", "b.ErrorRate = 0.5", "15 (b is slow), 42 (b returns errors)")]
    public async Task Cell_ChangedAsThePromptSays_ShowsTheEffect(string cell, string from, string to, string expected)
    {
        var text = await chapter.RunAsync(chapter.Source(cell).Replace(from, to, StringComparison.Ordinal));

        Assert.Contains(expected, text);
    }

    [Theory]
    [InlineData("40 customers/s", "2 s", "The shop recovers at 45 s", false)]
    [InlineData("50 customers/s", "2 s", "goodput is 0, and the queue shrinks", false)]
    [InlineData("55 customers/s", "2 s", "goodput is 0, and the queue grows", true)]
    [InlineData("70 customers/s", "10 s", "The shop loses no customers", false)]
    public async Task Storm_AtAnotherLoadOrTimeout_SaysHowItEnds(string load, string timeout, string title, bool isGoalMet)
    {
        await chapter.RunCellsAsync("storm-chart");

        var moved = await chapter.MoveAsync(("Load", load), ("Customer's timeout", timeout));

        Assert.Contains(title, moved.Text);
        Assert.Equal(isGoalMet, moved.IsGoalMet);
    }

    [Theory]
    [InlineData("timeout-control", "Timeout", "20 ms", "loses no customers", false)]
    [InlineData("timeout-control", "Timeout", "200 ms", "The shop recovers at", false)]
    [InlineData("expired-chart", "Longest wait", "1.5 s", "The shop recovers at 21 s", false)]
    [InlineData("expired-chart", "Longest wait", "0.8 s", "requests, and wastes 0 pages", true)]
    [Trait("Runs", "InFull")]
    public async Task Control_Moved_ShowsTheTradeOff(string cell, string name, string label, string title, bool isGoalMet)
    {
        await chapter.RunCellsAsync(cell);

        var moved = await chapter.MoveAsync((name, label));

        Assert.Contains(title, moved.Text);
        Assert.Equal(isGoalMet, moved.IsGoalMet);
    }

    [Fact]
    public async Task FalsePositiveRate_OfCallsThatFailFast_CountsNoTimeouts() =>
        Assert.Equal("0", await chapter.RunAsync("""RunShop("No calls", _ => Task.FromResult(false)).FalsePositiveRate"""));

    [Theory]
    [InlineData("FaultSeconds = (0, 0)", "The shop loses no customers, and wastes 0 pages")]
    [InlineData("CustomersPerSecond = 30, CustomerTimeout = 0.05.Seconds",
        "Never up: throughput is 58 pages/s, goodput is 0, and the queue is empty")]
    [InlineData("Workers = 20", "The shop recovers at")]
    [InlineData("RestartAtSecond = 30", "The shop recovers at 30 s")]
    [InlineData("Workers = 5, FaultSeconds = (0, 0)", "Still down: throughput is 50 pages/s")]
    [InlineData("Workers = 5, Enqueue = (queue, request) => AddIfRoom(queue, request, 20)", "The shop keeps losing customers")]
    [Trait("Runs", "InFull")]
    public async Task Storm_EditedByTheReader_HasATrueTitle(string setting, string title) => Assert.StartsWith(
        title,
        await chapter.RunAsync(chapter.Source("storm-chart")
            .Replace("RunShop(sale)", $"RunShop(sale with {{ {setting} }})", StringComparison.Ordinal)));

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task PollyBreaker_OnEverySeed_FreesTheWorkersQuicklyOnlyWhenTuned()
    {
        await chapter.RunCellsAsync("polly", "polly-chart");

        Assert.Equal("5", await chapter.RunAsync("""
            Enumerable.Range(2, 5).Count(seed => RunWithPolly("", new(), (ulong)seed).StuckSeconds >= 10
                && RunWithPolly("", tuned, (ulong)seed).StuckSeconds <= 3)
            """));
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task PollyBreaker_WithOtherOptions_IsNamedInTheTitleOrRefusedBeforeTheRun()
    {
        await chapter.RunCellsAsync("polly", "polly-chart");

        Assert.StartsWith(
            "Workers are stuck for 2 s with “Mine”, and 13 s with “Theirs”",
            await chapter.RunAsync("""DrawStalls(RunWithPolly("Mine", tuned), RunWithPolly("Theirs", new()))"""));
        Assert.Equal("ValidationException", await chapter.RunAsync("""
            var thrown = "nothing";
            try { RunWithPolly("Invalid", new() { MinimumThroughput = 1 }); }
            catch (Exception error) { thrown = error.GetType().Name; }
            thrown
            """));
    }

    public sealed class Chapter() : ReaderSession("08-failure-modes.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync(
                "setup", "service", "recommend", "queue", "worker", "customers", "shop-run", "shop-draw",
                "bulkhead", "breaker", "shedding", "cures", "fleet-run", "policy", "beats", "phi-run");
            await RunAsync(UnstagedFaults.Cell);
            await RunAsync(Helpers);
        }
    }
}
