using Fundamentals.Simulator;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http.Resilience;
using Polly;

namespace Fundamentals.Integrations.Tests.DependencyInjection;

public sealed class AddSimulationTests
{
    private readonly List<double> _requestSeconds = [];
    private readonly List<string> _outcomes = [];

    [Fact]
    public void StandardHandler_Jitter_FollowsTheSeed()
    {
        string Fingerprint(ulong seed) => Run(http => http.AddStandardResilienceHandler(), seed: seed).Trace.Fingerprint();

        Assert.Equal(Fingerprint(1), Fingerprint(1));
        Assert.NotEqual(Fingerprint(1), Fingerprint(2));
    }

    [Fact]
    public void StandardHandler_TotalTimeoutDuringABackoff_EndsOnTimeAndSendsNothingMore()
    {
        Run(http => http.AddStandardResilienceHandler(options =>
        {
            options.Retry.UseJitter = false;
            options.Retry.Delay = 20.Seconds;
        }));

        Assert.Equal(["TimeoutRejectedException at 30"], _outcomes);
        Assert.Equal([0, 20], _requestSeconds);
    }

    [Fact]
    public void OwnHandler_TimeoutDuringABackoff_EndsOnTimeAndSendsNothingMore()
    {
        Run(http => http.AddResilienceHandler("own", pipeline => pipeline
            .AddTimeout(3.Seconds)
            .AddRetry(new HttpRetryStrategyOptions { UseJitter = false })));

        Assert.Equal(["TimeoutRejectedException at 3"], _outcomes);
        Assert.Equal([0, 2], _requestSeconds);
    }

    [Fact]
    public void StandardHandler_AfterEnoughFailures_OpensItsBreaker()
    {
        Run(http => http.AddStandardResilienceHandler(options => options.CircuitBreaker.MinimumThroughput = 2));

        Assert.StartsWith("BrokenCircuitException", Assert.Single(_outcomes));
        Assert.Equal(2, _requestSeconds.Count);
    }

    [Fact]
    public void StandardHandler_CrashDuringABackoff_NeverRetries()
    {
        Run(http => http.AddStandardResilienceHandler(options => options.Retry.UseJitter = false), crashAt: 1.Seconds);

        Assert.Empty(_outcomes);
        Assert.Equal([0], _requestSeconds);
    }

    [Fact]
    public void HedgingHandler_SlowResponse_SendsASecondRequest()
    {
        Run(http => http.AddStandardHedgingHandler(), path: "slow");

        Assert.Equal(["OK at 5"], _outcomes);
        Assert.Equal([0, 2], _requestSeconds);
    }

    [Fact]
    public void ConfiguredTimeout_RunsInVirtualTime()
    {
        Run(http => http.ConfigureHttpClient(client => client.Timeout = 2.Seconds), path: "slow");

        Assert.Equal(["TaskCanceledException at 2"], _outcomes);
    }

    [Fact]
    public void StandardHandler_CanceledAtTheInstantOfItsBackoff_StaysInTheSimulation() => AssertInService(async services =>
    {
        using var losers = new CancellationTokenSource();
        var http = services.GetRequiredService<IHttpClientFactory>().CreateClient("bank");
        var loser = http.GetAsync("http://bank/500", losers.Token);
        await http.GetAsync("http://bank/200", CancellationToken.None);
        Cancel(losers);
        return await Record.ExceptionAsync(() => loser) is OperationCanceledException;
    });

    [Fact]
    public void MemoryCache_ExpiresInVirtualTime() => AssertInService(async services =>
    {
        var cache = services.GetRequiredService<IMemoryCache>();
        cache.Set("price", 20, 1.Hours);
        await Task.Delay(2.Hours, services.GetRequiredService<TimeProvider>());
        return cache.Get("price") is null;
    });

    [Fact]
    public void Timeout_ThatTheClientSetsItself_IsAMistake()
    {
        var error = Assert.Throws<SimulationException>(() => AssertInService(async services =>
        {
            var http = services.GetRequiredService<IHttpClientFactory>().CreateClient("bank");
            http.Timeout = 1.Hours;
            return (await http.GetAsync("http://bank/200")).IsSuccessStatusCode;
        }));

        Assert.StartsWith("Set HttpClient.Timeout in AddHttpClient", error.Message);
    }

    // In an async method, the linter would ask for CancelAsync, which uses the thread pool.
    private static void Cancel(CancellationTokenSource source) => source.Cancel();

    private static void AssertInService(Func<IServiceProvider, Task<bool>> check)
    {
        var sim = new Simulation(seed: 1);
        var hasPassed = false;
        sim.AddService("bank", bank => bank.MapGet("/{status}", call => HttpReply.Of(int.Parse(call.RouteValue("status")))));
        sim.AddService("shop", shop =>
        {
            var services = new ServiceCollection().AddMemoryCache();
            services.AddHttpClient("bank").AddStandardResilienceHandler();
            shop.OnStart(async () => hasPassed = await check(services.AddSimulation(shop).BuildServiceProvider()));
        });

        sim.RunUntilIdle();

        Assert.True(hasPassed);
        Assert.Empty(sim.Warnings);
    }

    private Simulation Run(
        Action<IHttpClientBuilder> configure, string path = "broken", ulong seed = 1, TimeSpan? crashAt = null)
    {
        var sim = new Simulation(seed);
        sim.AddService("shop", shop =>
        {
            var services = new ServiceCollection();
            configure(services.AddHttpClient("bank"));
            var clients = services.AddSimulation(shop).BuildServiceProvider().GetRequiredService<IHttpClientFactory>();
            shop.Map("buy", async () =>
            {
                var error = await Record.ExceptionAsync(() => clients.CreateClient("bank").GetAsync($"http://bank/{path}"));
                _outcomes.Add($"{error?.GetType().Name ?? "OK"} at {sim.Now.TotalSeconds:0}");
            });
        });
        sim.AddService("bank", bank => bank.MapGet("/{path}", async _ =>
        {
            _requestSeconds.Add(Math.Round(sim.Now.TotalSeconds));
            if (path == "broken")
                return HttpReply.Of(503);
            await bank.Delay(5.Seconds);
            return HttpReply.Of(200);
        }));
        sim.AddUser("Ann", ann => ann.Call("shop", "buy"));
        if (crashAt is { } time)
            sim.At(time, () => sim.Faults.Restart("shop"));
        sim.RunFor(5.Minutes);
        Assert.Empty(sim.Warnings);
        return sim;
    }
}
