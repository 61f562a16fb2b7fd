using System.IO.Pipelines;
using System.Net;
using Microsoft.Extensions.DependencyInjection;

namespace Chapters.Tests.Advice;

/// <summary>Runs chapter 13's listing of a complete client against a fake service, in an app with a default handler.</summary>
public sealed class ResilientClientTests : IDisposable
{
    private const string Notebook = "13-staying-up.ipynb";
    private const int Silence = 0, StalledBody = 1, BrokenBody = 2, RetryLater = 3;

    private readonly CancellationTokenSource _caller = new(Patience.Limit);
    private ServiceProvider? _services;
    private ShortTimers _clock = null!;
    private int _requests;

    [Fact]
    public void Listing_IsTheCodeThatTheseTestsRun()
    {
        var tested = Squeeze(File.ReadAllText(Book.PathOf("../tests/Chapters.Tests/Advice/ReviewsListing.cs")));
        var parts = ReaderSession.ListingOf(Notebook, "complete-client").Split("\n\n");
        var excerpt = ReaderSession.ListingOf("08-failure-modes.ipynb", "helper-why").Split("// ...");

        Assert.All(parts.Concat(excerpt), part => Assert.Contains(Squeeze(part), tested));

        static string Squeeze(string code) => string.Concat(code.Where(character => !char.IsWhiteSpace(character)));
    }

    [Theory]
    [InlineData(200, 200, 1, 1)]
    [InlineData(503, 200, 1, 2)]
    [InlineData(408, 200, 1, 2)]
    [InlineData(503, 503, 0, 2)]
    [InlineData(BrokenBody, 200, 1, 2)]
    [InlineData(404, 200, 0, 1)]
    [InlineData(429, 200, 0, 1)]
    public async Task Call_RetriesATransientFailureOnceAndThenFallsBack(int first, int second, int reviews, int requests)
    {
        var result = await Connect([first, second]).GetAsync(7, _caller.Token);

        Assert.Equal((reviews, requests), (result.Length, _requests));
    }

    [Theory]
    [InlineData(Silence)]
    [InlineData(StalledBody)]
    public async Task Call_ToASilentService_TimesOutEachAttemptAndFallsBack(int fault)
    {
        var result = await Connect([fault], longestTimerMs: 100).GetAsync(7, _caller.Token);

        Assert.Equal((0, 2), (result.Length, _requests));
    }

    [Fact]
    public async Task Call_ThatIsToldToRetryLater_FallsBackWithoutWaiting()
    {
        var client = Connect([RetryLater, 200]);

        var refused = client.GetAsync(7, _caller.Token);
        var next = await client.GetAsync(8, _caller.Token);

        Assert.Empty(await refused);
        Assert.Equal((1, 2), (next.Length, _requests));
    }

    [Fact]
    public async Task Calls_DuringAnOutage_OpenTheBreakerAfterTenRequests() => Assert.Equal(10, await CountRequestsAsync(503));

    // Too few requests fail for the breaker to open. Without a budget, there would be 133.
    [Fact]
    public async Task Calls_OfWhichManyFail_AreRetriedWithinTheBudget() =>
        Assert.InRange(await CountRequestsAsync(200, 200, 200, 503), 105, 110);

    [Theory]
    [InlineData(Silence)]
    [InlineData(StalledBody)]
    public async Task Calls_BeyondTheBulkhead_FallBackWhileTheOthersWaitForTheirCaller(int fault)
    {
        var client = Connect([fault]);
        var calls = Enumerable.Range(0, 60).Select(_ => client.GetAsync(7, _caller.Token)).ToArray();

        Assert.All(await Task.WhenAll(calls[50..]), Assert.Empty);
        await _caller.CancelAsync();

        foreach (var waiting in calls[..50])
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);
        Assert.Equal(50, _requests);
    }

    [Theory]
    [InlineData(0.5)]
    [InlineData(1.5)]
    public async Task Calls_OnAQuietServer_OpenTheBreakerWithinTwentySeconds(double callsPerSecond)
    {
        int[] status = [200];
        var client = Connect(status);
        await CallForAsync(seconds: 30);
        status[0] = 503;

        Assert.NotEqual(0, await CallForAsync(seconds: 20));

        // Returns how many calls sent no request.
        async Task<int> CallForAsync(int seconds)
        {
            var rejected = 0;
            for (var call = 0; call < seconds * callsPerSecond; call++)
            {
                var before = _requests;
                _clock.Now += TimeSpan.FromSeconds(1 / callsPerSecond);
                await client.GetAsync(7, _caller.Token);
                rejected += _requests == before ? 1 : 0;
            }

            return rejected;
        }
    }

    [Fact]
    public async Task Calls_WhoseBodiesStall_OpenTheBreaker()
    {
        var client = Connect([StalledBody], longestTimerMs: 100);
        await Task.WhenAll(Enumerable.Range(0, 10).Select(_ => client.GetAsync(7, _caller.Token)));
        var before = _requests;

        await client.GetAsync(7, _caller.Token);

        Assert.Equal(before, _requests);
    }

    [Theory]
    [InlineData(503)]
    [InlineData(Silence)]
    public async Task Post_ThatFails_IsSentOnce(int fault)
    {
        Connect([fault], longestTimerMs: fault == Silence ? 100 : 60);
        var http = _services!.GetRequiredService<IHttpClientFactory>().CreateClient(nameof(ReviewsClient));

        await Record.ExceptionAsync(() => http.PostAsync("reviews/7", content: null, _caller.Token));

        Assert.Equal(1, _requests);
    }

    public void Dispose()
    {
        _services?.Dispose();
        _caller.Dispose();
    }

    private async Task<int> CountRequestsAsync(params int[] statuses)
    {
        var client = Connect(statuses);
        for (var call = 0; call < 100; call++)
            await client.GetAsync(7, _caller.Token);
        return _requests;
    }

    // The service responds with the statuses in turn. By default, pauses end but no timeout fires.
    private ReviewsClient Connect(int[] statuses, int longestTimerMs = 60)
    {
        _clock = new(longestTimerMs);
        var services = new ServiceCollection().AddSingleton<TimeProvider>(_clock);

        // As in Aspire's service defaults, but without the pauses.
        services.ConfigureHttpClientDefaults(
            client => client.AddStandardResilienceHandler(options => options.Retry.Delay = TimeSpan.Zero));
        ReviewsListing.AddReviewsClient(services, new("https://reviews.example/"))
            .ConfigurePrimaryHttpMessageHandler(
                () => new FakeService(() => statuses[(Interlocked.Increment(ref _requests) - 1) % statuses.Length]));
        _services = services.BuildServiceProvider();
        return _services.GetRequiredService<ReviewsClient>();
    }

    private sealed class FakeService(Func<int> nextStatus) : HttpMessageHandler
    {
        private static readonly string[] Reviews = ["Great"];

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            nextStatus() switch
            {
                Silence => new TaskCompletionSource<HttpResponseMessage>().Task.WaitAsync(cancellationToken),
                StalledBody => Respond(200, UnfinishedBody(error: null)),
                BrokenBody => Respond(200, UnfinishedBody(new HttpIOException(HttpRequestError.ResponseEnded))),
                RetryLater => Task.FromResult(new HttpResponseMessage(HttpStatusCode.ServiceUnavailable)
                {
                    Headers = { RetryAfter = new(TimeSpan.FromSeconds(1)) },
                }),
                var status => Respond(status, JsonContent.Create(Reviews)),
            };

        private static Task<HttpResponseMessage> Respond(int status, HttpContent body) =>
            Task.FromResult(new HttpResponseMessage((HttpStatusCode)status) { Content = body });

        private static StreamContent UnfinishedBody(Exception? error)
        {
            var pipe = new Pipe();
            if (error is not null)
                pipe.Writer.Complete(error);
            return new(pipe.Reader.AsStream());
        }
    }

    // Only the test moves the clock, and long timers never fire, so a slow machine gets the same results.
    private sealed class ShortTimers(int longestMs) : TimeProvider
    {
        public DateTimeOffset Now { get; set; } = DateTimeOffset.UnixEpoch;

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override DateTimeOffset GetUtcNow() => Now;

        public override long GetTimestamp() => Now.Ticks;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            new ShortTimer(base.CreateTimer(callback, state, Limit(dueTime), period), Limit);

        private TimeSpan Limit(TimeSpan dueTime) => dueTime.TotalMilliseconds <= longestMs ? dueTime : Timeout.InfiniteTimeSpan;
    }

    private sealed class ShortTimer(ITimer timer, Func<TimeSpan, TimeSpan> limit) : ITimer
    {
        public bool Change(TimeSpan dueTime, TimeSpan period) => timer.Change(limit(dueTime), period);

        public void Dispose() => timer.Dispose();

        public ValueTask DisposeAsync() => timer.DisposeAsync();
    }
}
