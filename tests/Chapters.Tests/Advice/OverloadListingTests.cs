using System.Collections.Concurrent;
using System.Net;
using System.Threading.Channels;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.RateLimiting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Chapters.Tests.Advice;

/// <summary>Runs chapter 08's advice on cancellation, rejections and health checks on Kestrel, over loopback.</summary>
[Trait("Runs", "InCi")]
public sealed class OverloadListingTests : IAsyncDisposable
{
    private const int Workers = 10;
    private const int QueueLimit = 50;

    private readonly StalledCatalog _catalog = new();
    private readonly OverloadListing.LocalDiskCheck _disk = new();
    private readonly Channel<string> _endedRequests = Channel.CreateUnbounded<string>();
    private readonly CancellationTokenSource _patience = new(Patience.Limit);
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
    private WebApplication? _app;

    [Fact]
    public void Listing_IsTheCodeThatTheseTestsRun()
    {
        var tested = File.ReadAllText(Book.PathOf("../tests/Chapters.Tests/Advice/OverloadListing.cs"));

        var listing = ReaderSession.ListingOf("08-failure-modes.ipynb", "server-defaults");

        Assert.Contains(Squeeze(listing), Squeeze(tested));

        static string Squeeze(string code) => string.Concat(code.Where(character => !char.IsWhiteSpace(character)));
    }

    [Fact]
    public async Task Overload_RejectsWith503AndRetryAfter_AndServesTheRest()
    {
        await StartAsync();
        var (rejected, accepted) = await OverloadAsync(_patience.Token);

        _catalog.Resume();

        Assert.Equal(HttpStatusCode.ServiceUnavailable, rejected.StatusCode);
        Assert.InRange(rejected.Headers.RetryAfter!.Delta!.Value.TotalSeconds, 1, 5);
        Assert.All(await Task.WhenAll(accepted), page => Assert.Equal(HttpStatusCode.OK, page.StatusCode));
    }

    [Fact]
    public async Task Caller_WhoFindsTheQueueFullOfSlowPages_GetsTheNextWorker()
    {
        await StartAsync();
        var (_, waiting) = await OverloadAsync(_patience.Token);

        var newcomer = _http.GetAsync("products/2", _patience.Token);
        var rejected = await Task.WhenAny([newcomer, .. waiting]);
        Assert.NotSame(newcomer, rejected);
        _catalog.FinishOnePage();
        _ = await _catalog.Reads.Reader.ReadAsync(_patience.Token);

        Assert.Equal(2, _catalog.LatestId);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await rejected).StatusCode);
        _catalog.Resume();
        Assert.Equal(HttpStatusCode.OK, (await newcomer).StatusCode);
    }

    [Fact]
    public async Task Caller_WhoLeavesDuringARead_CancelsIt()
    {
        await StartAsync();
        using var caller = new CancellationTokenSource();
        _ = _http.GetAsync("products/1", caller.Token);
        var read = await _catalog.Reads.Reader.ReadAsync(_patience.Token);

        await caller.CancelAsync();

        await _endedRequests.Reader.ReadAsync(_patience.Token);
        Assert.True(read.IsCanceled);
    }

    [Fact]
    public async Task Handler_WithoutTheToken_OutlivesItsCaller()
    {
        var started = new TaskCompletionSource();
        var aborted = new TaskCompletionSource();
        var finished = new TaskCompletionSource();
        await StartAsync(map: app => app.MapPost("/orders", async (HttpContext context) =>
        {
            using var registration = context.RequestAborted.Register(aborted.SetResult);
            started.SetResult();
            await _catalog.LoadPageAsync(id: 1, CancellationToken.None);
            finished.SetResult();
        }).RequireRateLimiting("pages"));
        using var caller = new CancellationTokenSource();
        _ = _http.PostAsync("orders", content: null, caller.Token);
        await started.Task.WaitAsync(_patience.Token);

        await caller.CancelAsync();
        await aborted.Task.WaitAsync(_patience.Token);
        _catalog.Resume();

        await finished.Task.WaitAsync(_patience.Token);
        Assert.True((await _catalog.Reads.Reader.ReadAsync(_patience.Token)).IsCompletedSuccessfully);
    }

    [Fact]
    public async Task Callers_WhoLeaveTheQueue_NeverReachTheHandler()
    {
        await StartAsync();
        using var queuedCallers = CancellationTokenSource.CreateLinkedTokenSource(_patience.Token);
        await OverloadAsync(queuedCallers.Token);

        await queuedCallers.CancelAsync();

        // The workers are still busy, so only the rejected request and the queued ones can end.
        for (var ended = 0; ended < QueueLimit + 1; ended++)
            await _endedRequests.Reader.ReadAsync(_patience.Token);
        Assert.Equal(0, _catalog.Reads.Reader.Count);
    }

    [Theory]
    [InlineData(false, HttpStatusCode.OK)]
    [InlineData(true, HttpStatusCode.ServiceUnavailable)]
    public async Task Probes_OfAnOverloadedServer_FailOnlyReadinessForItsOwnDisk(bool isBroken, HttpStatusCode readiness)
    {
        await StartAsync();
        await OverloadAsync(_patience.Token);
        _disk.IsBroken = isBroken;

        using var live = await _http.GetAsync("health/live", _patience.Token);
        using var ready = await _http.GetAsync("health/ready", _patience.Token);

        Assert.Equal([HttpStatusCode.OK, readiness], [live.StatusCode, ready.StatusCode]);
    }

    [Theory]
    [InlineData(HttpStatusCode.ServiceUnavailable)]
    [InlineData(HttpStatusCode.TooManyRequests)]
    public async Task StandardHandler_AfterARejection_RetriesWhenRetryAfterSays(HttpStatusCode status)
    {
        await StartAsync(services => services.Configure<RateLimiterOptions>(
            options => options.RejectionStatusCode = (int)status));
        var (_, waiting) = await OverloadAsync(_patience.Token);
        var retry = new TaskCompletionSource<(HttpStatusCode Status, TimeSpan? Asked, TimeSpan Delay)>();
        var services = new ServiceCollection();
        services.AddHttpClient("shop", http => http.BaseAddress = _http.BaseAddress)
            .ConfigurePrimaryHttpMessageHandler(() => new SocketsHttpHandler { UseProxy = false })
            .AddStandardResilienceHandler(options => options.Retry.OnRetry = args =>
            {
                var response = args.Outcome.Result!;
                retry.TrySetResult((response.StatusCode, response.Headers.RetryAfter!.Delta, args.RetryDelay));
                return ValueTask.CompletedTask;
            });
        await using var provider = services.BuildServiceProvider();

        _ = provider.GetRequiredService<IHttpClientFactory>().CreateClient("shop").GetAsync("products/1", _patience.Token);

        // Each later request pushes the oldest one out of the queue.
        List<Task> calls = [retry.Task, .. waiting];
        while (!retry.Task.IsCompleted)
        {
            calls.Add(_http.GetAsync("products/1", _patience.Token));
            var ended = await Task.WhenAny(calls);
            await ended;
            calls.Remove(ended);
        }

        var (actual, asked, delay) = await retry.Task.WaitAsync(_patience.Token);
        Assert.Equal(status, actual);
        Assert.Equal(asked, delay);
    }

    public async ValueTask DisposeAsync()
    {
        _catalog.Resume();
        await _patience.CancelAsync();
        _http.Dispose();
        if (_app is not null)
            await _app.DisposeAsync();
        _patience.Dispose();
    }

    private async Task StartAsync(Action<IServiceCollection>? configure = null, Action<WebApplication>? map = null)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Services.AddSingleton<OverloadListing.ICatalog>(_catalog);
        builder.Services.AddSingleton(_disk);
        builder.Services.AddSingleton<IStartupFilter>(new EndRecorder(_endedRequests.Writer));
        configure?.Invoke(builder.Services);
        _app = OverloadListing.Build(builder);
        map?.Invoke(_app);
        await _app.StartAsync(_patience.Token);
        _http.BaseAddress = new Uri(_app.Urls.Single());
    }

    /// <summary>Occupies every worker, and then sends one request more than the queue holds.</summary>
    private async Task<(HttpResponseMessage Rejected, List<Task<HttpResponseMessage>> Accepted)> OverloadAsync(
        CancellationToken queuedCallers)
    {
        List<Task<HttpResponseMessage>> calls = [];
        for (var worker = 0; worker < Workers; worker++)
        {
            calls.Add(_http.GetAsync("products/1", _patience.Token));
            _ = await _catalog.Reads.Reader.ReadAsync(_patience.Token);
        }

        calls.AddRange(Enumerable.Range(0, QueueLimit + 1).Select(_ => _http.GetAsync("products/1", queuedCallers)));
        var rejected = await Task.WhenAny(calls);
        calls.Remove(rejected);
        return (await rejected, calls);
    }

    private sealed class StalledCatalog : OverloadListing.ICatalog
    {
        private readonly TaskCompletionSource<string> _page = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private readonly ConcurrentQueue<TaskCompletionSource<string>> _singlePages = [];

        public Channel<Task> Reads { get; } = Channel.CreateUnbounded<Task>();

        public int LatestId { get; private set; }

        public void Resume() => _page.TrySetResult("Dune");

        public void FinishOnePage() => _singlePages.First().SetResult("Dune");

        public Task<string> LoadPageAsync(int id, CancellationToken token)
        {
            var page = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
            _singlePages.Enqueue(page);
            LatestId = id;
            var read = Task.WhenAny(_page.Task, page.Task).Unwrap().WaitAsync(token);
            Reads.Writer.TryWrite(read);
            return read;
        }
    }

    /// <summary>Reports each request that leaves the pipeline, the rate limiter included.</summary>
    private sealed class EndRecorder(ChannelWriter<string> paths) : IStartupFilter
    {
        public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app =>
        {
            app.Use(async (context, inner) =>
            {
                try
                {
                    await inner(context);
                }
                finally
                {
                    paths.TryWrite(context.Request.Path);
                }
            });
            next(app);
        };
    }
}
