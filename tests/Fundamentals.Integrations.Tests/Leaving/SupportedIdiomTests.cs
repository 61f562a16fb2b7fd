using System.Threading.Channels;
using Fundamentals.Simulator;
using Microsoft.Extensions.Caching.Memory;
using Polly;
using static Fundamentals.Integrations.Tests.Leaving.IdiomRun;

namespace Fundamentals.Integrations.Tests.Leaving;

/// <summary>What the analyzer, the errors and docs/determinism.md recommend works inside a service.</summary>
public sealed class SupportedIdiomTests
{
    private const string Together = "1@4 2@4 3@4";
    private const string InTurn = "1@4 2@6 3@8";
    private const string Once = "1@4 1@4 1@4";
    private const string After50Ms = "1@54 2@54 3@54";
    private const string Late = "late@52 late@52 late@52";

    private static readonly TimeSpan Limit = 50.Milliseconds;

    private static readonly Dictionary<string, (string Expected, Idiom Idiom)> Idioms = new()
    {
        ["ConfigureAwait(false)"] = (Together, (_, app) => async () => await app.Next().ConfigureAwait(false)),
        ["A delay of zero"] = (Together, NextAfter((_, app) => app.Delay(TimeSpan.Zero))),
        ["Task.Delay with sim"] = (After50Ms, NextAfter((sim, _) => Task.Delay(Limit, sim))),
        ["Task.Delay with Time"] = (After50Ms, NextAfter((_, app) => Task.Delay(Limit, app.Time))),
        ["PeriodicTimer"] = (After50Ms, NextAfter(async (_, app) =>
        {
            using var timer = new PeriodicTimer(Limit / 2, app.Time);
            await timer.WaitForNextTickAsync();
            await timer.WaitForNextTickAsync();
        })),
        ["CreateTimer"] = (After50Ms, NextAfter((sim, _) =>
        {
            var fired = new TaskCompletionSource();
            sim.CreateTimer(_ => fired.SetResult(), null, Limit, Timeout.InfiniteTimeSpan);
            return fired.Task;
        })),
        ["WhenAll and WhenAny"] = (After50Ms, NextAfter((_, app) =>
            Task.WhenAny(app.Slow(), Task.WhenAll(app.Delay(Limit), app.Delay(Limit / 2))))),
        ["WaitAsync"] = (Late, (_, app) => () => OrLate(() => app.Slow().WaitAsync(Limit, app.Time))),
        ["A canceled delay"] = (Late, Canceled((app, token) => app.Delay(1.Hours, token))),
        ["A canceled call"] = (Late, Canceled((app, token) => app.Slow(token))),
        ["A canceled share"] = (Late, Canceled((app, token) => app.Share("key", () => app.Slow(), token))),
        ["Lock"] = (InTurn, (_, app) => async () =>
        {
            using (await app.Lock("key"))
                return await app.Next();
        }),
        ["Share"] = (Once, (_, app) => () => app.Share("key", app.Next)),
        ["A synchronous Channel"] = (InTurn, QueueForAWorker),
        ["MemoryCache"] = (Together, (sim, app) =>
        {
            var cache = sim.CreateMemoryCache();
            return async () => (await cache.GetOrCreateAsync("key", _ => app.Next()))!;
        }),
        ["HybridCache"] = (Once, (sim, app) =>
        {
            var cache = sim.CreateHybridCache();
            return async () => await cache.GetOrCreateAsync("key", async _ => (int)await app.Next());
        }),
        ["A timeout around a retry"] = (Late, (_, app) => () => OrLate(async () => await app.Resilience()
            .AddTimeout(Limit).AddRetry(new()).Build().ExecuteAsync(_ => throw new IOException()))),
        ["Hedging"] = (After50Ms, (_, app) => async () =>
        {
            var attempts = 0;
            var pipeline = app.Resilience<object>().AddHedging(new() { Delay = Limit }).Build();
            return await pipeline.ExecuteAsync(async token => await (attempts++ == 0 ? app.Slow(token) : app.Next()));
        }),
        ["A breaker with a callback"] = ("IOException@2 IOException@2 BrokenCircuitException@2", (_, app) =>
        {
            var breaker = app.Resilience().AddCircuitBreaker(new() { MinimumThroughput = 2, OnOpened = _ => default }).Build();
            return async () =>
            {
                var error = await Record.ExceptionAsync(async () => await breaker.ExecuteAsync(_ => throw new IOException()));
                return error!.GetType().Name;
            };
        }),
        ["Polly's own builder"] = (Late, (_, app) => () => OrLate(async () =>
            await new ResiliencePipelineBuilder { TimeProvider = app.Time }.AddTimeout(Limit).Build()
                .ExecuteAsync(async token => await app.Slow(token)))),
    };

    public static TheoryData<string> Names => [.. Idioms.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void Idiom_InAService_GivesOneTraceWithTheRightResults(string name) =>
        Assert.Equal(Idioms[name].Expected, Repeat(Idioms[name].Idiom));

    private static Idiom NextAfter(Func<Simulation, Service, Task> wait) => (sim, app) => async () =>
    {
        await wait(sim, app);
        return await app.Next();
    };

    private static Idiom Canceled(Func<Service, CancellationToken, Task> wait) => (_, app) => async () =>
    {
        using var deadline = new CancellationTokenSource(Limit, app.Time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token);
        return await OrLate(() => wait(app, linked.Token));
    };

    private static Func<Task<object>> QueueForAWorker(Simulation sim, Service app)
    {
        var jobs = Channel.CreateUnbounded<TaskCompletionSource<object>>(new() { AllowSynchronousContinuations = true });
        app.OnStart(async () =>
        {
            await foreach (var job in jobs.Reader.ReadAllAsync())
                job.SetResult(await app.Next());
        });
        return async () =>
        {
            var job = new TaskCompletionSource<object>();
            await jobs.Writer.WriteAsync(job);
            return await job.Task;
        };
    }
}
