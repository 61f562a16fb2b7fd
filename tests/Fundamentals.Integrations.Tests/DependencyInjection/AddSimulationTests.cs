using Fundamentals.Simulator;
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
        return sim;
    }
}
