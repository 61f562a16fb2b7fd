using System.Threading.Channels;
using Fundamentals.Simulator;
using Microsoft.Extensions.Caching.Hybrid;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Polly;
using static Fundamentals.Integrations.Tests.Leaving.IdiomRun;

namespace Fundamentals.Integrations.Tests.Leaving;

/// <summary>Code that would leave a service's thread gets one error in every run, which names its cause.</summary>
public sealed class ReportedIdiomTests
{
    // Each key is how the error starts. A value is a startup, and returns the work that each request does.
    private static readonly Dictionary<string, Func<Service, Func<Task>>> Mistakes = new()
    {
        ["Replace Task.Yield"] = _ => async () => await Task.Yield(),
        ["Replace Task.Run"] = app => () => Task.Run(app.Next),
        ["Replace ContinueWith"] = app => () => app.Next().ContinueWith(_ => { }, TaskScheduler.Default),
        ["Replace Parallel.ForEachAsync"] = app => () => Parallel.ForEachAsync([1, 2], async (_, _) => await app.Next()),
        ["Replace the BackgroundService"] = _ => () => new IdleWorker().StartAsync(default),
        ["Replace Task.WhenEach"] = app => async () =>
        {
            await foreach (var call in Task.WhenEach(app.Slow(), app.Next()))
                await call;
        },
        ["Replace Task.Delay with app.Delay"] = app => async () =>
        {
            using var deadline = new CancellationTokenSource(50.Milliseconds, app.Time);
            await Task.Delay(1.Seconds, app.Time, deadline.Token);
        },
        ["Replace the SemaphoreSlim"] = app =>
        {
            var gate = new SemaphoreSlim(1);
            return async () =>
            {
                await gate.WaitAsync();
                await app.Next();
                gate.Release();
            };
        },
        ["Replace the shared task"] = app =>
        {
            var load = new Lazy<Task>(app.Next);
            return async () => await load.Value;
        },
        ["Replace the shared task with"] = app =>
        {
            var ready = new TaskCompletionSource();
            app.Every(100.Milliseconds, () => ready.TrySetResult());
            return async () => await ready.Task;
        },
        ["Create the Channel"] = app =>
        {
            var channel = Channel.CreateUnbounded<int>();
            app.Every(100.Milliseconds, () => channel.Writer.TryWrite(1));
            return async () => await channel.Reader.ReadAsync();
        },
        ["Replace AddHybridCache"] = app =>
        {
            var services = new ServiceCollection().AddSingleton(app.Time).AddHybridCache().Services;
            var cache = services.BuildServiceProvider().GetRequiredService<HybridCache>();
            var token = new CancellationTokenSource().Token;
            return async () => await cache.GetOrCreateAsync("key", async _ => (int)await app.Next(), cancellationToken: token);
        },
    };

    public static TheoryData<string> Advice => [.. Mistakes.Keys];

    [Theory]
    [MemberData(nameof(Advice))]
    public void Mistake_InAHandler_AlwaysGetsTheSameAdvice(string advice) => Assert.StartsWith(advice, Repeat((_, app) =>
    {
        var work = Mistakes[advice](app);
        return () => OrLate(work);
    }));

    [Theory]
    [MemberData(nameof(Advice))]
    public void Mistake_InADiscardedTask_AlwaysGetsTheSameAdvice(string advice) => Assert.StartsWith(advice, Repeat((sim, app) =>
    {
        var work = Mistakes[advice](app);
        return () =>
        {
            _ = OrLate(work);
            return app.Slow();
        };
    }));

    [Fact]
    public void RealDelay_WhileOtherCallsArePending_IsReportedAtOnce() =>
        Assert.Matches(@"^Replace Task.Delay .* at 00:00:00.001", Repeat((sim, app) => () =>
        {
            _ = app.Slow();
            return OrLate(() => Task.Delay(1.Hours));
        }));

    [Fact]
    public void PollysOwnRetry_CanceledDuringItsBackoff_NamesOurBuilder() =>
        Assert.StartsWith("Build the pipeline with app.Resilience()", Repeat((_, app) => () => OrLate(async () =>
            await new ResiliencePipelineBuilder { TimeProvider = app.Time }.AddTimeout(50.Milliseconds).AddRetry(new())
                .Build().ExecuteAsync(_ => throw new IOException()))));

    private sealed class IdleWorker : BackgroundService
    {
        protected override Task ExecuteAsync(CancellationToken stoppingToken) => Task.CompletedTask;
    }
}
