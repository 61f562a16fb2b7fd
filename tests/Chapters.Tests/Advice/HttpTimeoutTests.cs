using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Polly;
using Polly.Timeout;

namespace Chapters.Tests.Advice;

/// <summary>What chapters 08 and 13 say about HttpClient and the resilience handlers holds on real sockets.</summary>
[Trait("Runs", "InFull")]
public sealed class HttpTimeoutTests : IDisposable
{
    private readonly UnfinishedResponseServer _server = new();
    private readonly ManualTimers _handlerTimers = new();
    private readonly TaskCompletionSource _headersArrived = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource _patience = new(Patience.Limit);
    private ServiceProvider? _services;

    [Theory]
    [InlineData("standard")]
    [InlineData("timeout")]
    public async Task HandlerTimeout_BeforeTheHeaders_EndsTheCall(string handler)
    {
        var call = GetAsync(CreateClient(client => AddHandler(client, handler)));
        await _server.ReceiveAsync();

        _handlerTimers.FireAll();

        await Assert.ThrowsAsync<TimeoutRejectedException>(() => call);
    }

    [Theory]
    [InlineData("standard")]
    [InlineData("timeout")]
    public async Task HandlerTimeout_WhileTheBodyStalls_HasNoEffect(string handler)
    {
        var call = GetAsync(CreateClient(client => AddHandler(client, handler)));
        var connection = await _server.StartResponseAsync();
        await _headersArrived.Task.WaitAsync(_patience.Token);

        _handlerTimers.FireAll();
        UnfinishedResponseServer.FinishResponse(connection);

        Assert.Equal("Dune", await call);
    }

    [Theory]
    [InlineData("standard")]
    [InlineData("none")]
    public async Task ClientTimeout_SetAfterTheHandler_EndsACallWhoseBodyStalls(string handler)
    {
        var call = GetAsync(CreateClient(client =>
        {
            AddHandler(client, handler);
            client.ConfigureHttpClient(http => http.Timeout = TimeSpan.FromSeconds(2));
        }));
        await _server.StartResponseAsync();

        var error = await Assert.ThrowsAsync<TaskCanceledException>(() => call);

        Assert.IsType<TimeoutException>(error.InnerException);
    }

    [Fact]
    public void ClientTimeout_SetBeforeTheStandardHandler_IsTurnedOff()
    {
        var client = CreateClient(client => client
            .ConfigureHttpClient(http => http.Timeout = TimeSpan.FromSeconds(2))
            .AddStandardResilienceHandler());

        Assert.Equal(Timeout.InfiniteTimeSpan, client.Timeout);
    }

    [Fact]
    public async Task ClientTimeout_HoweverOften_DoesNotOpenTheBreaker()
    {
        var client = CreateClient(client =>
        {
            client.AddStandardResilienceHandler(options => options.CircuitBreaker.MinimumThroughput = 2);
            client.ConfigureHttpClient(http => http.Timeout = TimeSpan.FromMilliseconds(100));
        });

        for (var call = 0; call < 4; call++)
            await Assert.ThrowsAsync<TaskCanceledException>(() => GetAsync(client));
    }

    [Fact]
    public async Task ClientTimeout_WhileTheCallerStreamsTheBody_HasNoEffect()
    {
        var client = CreateClient(client => client.ConfigureHttpClient(http => http.Timeout = TimeSpan.FromSeconds(3)));
        var headers = client.GetAsync(_server.Address, HttpCompletionOption.ResponseHeadersRead, _patience.Token);
        var connection = await _server.StartResponseAsync();
        using var response = await headers;
        var body = response.Content.ReadAsStringAsync(_patience.Token);

        // A later call has timed out, so the first one is past its timeout too.
        await Assert.ThrowsAsync<TaskCanceledException>(() => GetAsync(client));
        UnfinishedResponseServer.FinishResponse(connection);

        Assert.Equal("\"Dune\"", await body);
    }

    [Fact]
    public async Task StandardHandler_WhenTheBodyBreaksOff_DoesNotRetry()
    {
        var call = GetAsync(CreateClient(client => client.AddStandardResilienceHandler()));

        (await _server.StartResponseAsync()).Close();

        await Assert.ThrowsAsync<HttpIOException>(() => call);
    }

    [Fact]
    public async Task HandlerTimeout_WithBufferBody_EndsACallWhoseBodyStalls()
    {
        var innerHeaders = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var call = GetAsync(CreateClient(client =>
        {
            client.AddStandardResilienceHandler();
            client.AddHttpMessageHandler(() => new BufferBody());
            client.AddHttpMessageHandler(() => new HeaderWatcher(innerHeaders));
        }));
        await _server.StartResponseAsync();
        await innerHeaders.Task.WaitAsync(_patience.Token);

        _handlerTimers.FireAll();

        await Assert.ThrowsAsync<TimeoutRejectedException>(() => call);
    }

    [Fact]
    public async Task HandlerBulkhead_WhileABodyStalls_AdmitsAnotherCall()
    {
        var client = CreateClient(client => AddHandler(client, "bulkhead of one"));
        var stalled = GetAsync(client);
        var connection = await _server.StartResponseAsync();
        await _headersArrived.Task.WaitAsync(_patience.Token);

        var second = GetAsync(client);
        UnfinishedResponseServer.FinishResponse(await _server.StartResponseAsync());

        Assert.Equal("Dune", await second);
        UnfinishedResponseServer.FinishResponse(connection);
        Assert.Equal("Dune", await stalled);
    }

    public void Dispose()
    {
        _server.Dispose();
        _services?.Dispose();
        _patience.Dispose();
    }

    private static void AddHandler(IHttpClientBuilder client, string handler)
    {
        if (handler == "standard")
            client.AddStandardResilienceHandler();
        else if (handler == "timeout")
            client.AddResilienceHandler(handler, pipeline => pipeline.AddTimeout(TimeSpan.FromMilliseconds(500)));
        else if (handler == "bulkhead of one")
            client.AddResilienceHandler(handler, pipeline => pipeline.AddConcurrencyLimiter(permitLimit: 1));
    }

    private Task<string?> GetAsync(HttpClient client) => client.GetFromJsonAsync<string>(_server.Address, _patience.Token);

    private HttpClient CreateClient(Action<IHttpClientBuilder> configure)
    {
        var services = new ServiceCollection().AddSingleton<TimeProvider>(_handlerTimers);
        configure(services.AddHttpClient("tested")
            .ConfigurePrimaryHttpMessageHandler(() => new SocketsHttpHandler { UseProxy = false })
            .AddHttpMessageHandler(() => new HeaderWatcher(_headersArrived)));
        _services = services.BuildServiceProvider();
        return _services.GetRequiredService<IHttpClientFactory>().CreateClient("tested");
    }

    private sealed class HeaderWatcher(TaskCompletionSource headersArrived) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var response = await base.SendAsync(request, cancellationToken);
            headersArrived.TrySetResult();
            return response;
        }
    }

    // A handler's timeouts expire when the test says so, however slow the machine is.
    private sealed class ManualTimers : TimeProvider
    {
        private readonly ConcurrentQueue<(ITimer Timer, Action Fire)> _timers = [];

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var timer = base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
            _timers.Enqueue((timer, () => callback(state)));
            return timer;
        }

        public void FireAll()
        {
            // Change returns false for a timer that has been disposed.
            foreach (var (timer, fire) in _timers)
            {
                if (timer.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan))
                    fire();
            }
        }
    }
}
