namespace Chapters.Tests.Advice;

/// <summary>Chapter 15's fallback keeps two servers' pages up, on the real HybridCache, while Redis is down.</summary>
[Trait("Runs", "InCi")]
public sealed class RedisOutageTests(RedisOutageTests.Session lab) : IClassFixture<RedisOutageTests.Session>
{
    private const string Chapter = "15-caches.ipynb";

    private const string References = """
        #r "../../artifacts/bin/Fundamentals.Exercises/Microsoft.Extensions.Caching.Hybrid.dll"
        #r "../../artifacts/bin/Fundamentals.Exercises/Microsoft.Extensions.DependencyInjection.dll"
        using Microsoft.Extensions.Caching.Hybrid;
        using Microsoft.Extensions.DependencyInjection;
        """;

    // A busy machine can keep a healthy Redis from responding in 100 ms, so the limit is set only once it's down.
    private static string Fallback =>
        ReaderSession.ListingOf(Chapter, "redis-down").Edit("TimeSpan.FromMilliseconds(100)", "prices.RedisWait");

    private static string WebServer => $$"""
        {{ReaderSession.ListingOf(Chapter, "redis-version")}}

        class Prices : Microsoft.Extensions.Internal.ISystemClock
        {
            public int Euros = 20;
            public int Queries;
            public TimeSpan RedisWait = Timeout.InfiniteTimeSpan;
            public BacklogPolicy Backlog = BacklogPolicy.Default;
            public DateTimeOffset UtcNow { get; set; } = DateTimeOffset.UtcNow;
        }

        class WebServer(ProductKeys productKeys, Prices prices)
        {
            readonly HybridCache cache = new ServiceCollection()
                .AddMemoryCache(options => options.Clock = prices)
                .AddHybridCache().Services
                .BuildServiceProvider()
                .GetRequiredService<HybridCache>();

            int version;

            public async Task<int> Read() => await cache.GetOrCreateAsync(
                await GetKeyAsync(1), Query, new() { Expiration = 1.Minutes, LocalCacheExpiration = 1.Minutes });

            public async Task Write(int euros)
            {
                prices.Euros = euros;
                version++;
                try
                {
                    await productKeys.InvalidateAsync(1).WaitAsync(prices.RedisWait);
                }
                catch (Exception error) when (error is RedisException or TimeoutException)
                {
                    // The price has been saved.
                }
            }

            ValueTask<int> Query(CancellationToken _)
            {
                Interlocked.Increment(ref prices.Queries);
                return new(prices.Euros);
            }

            string KeyOf(int id) => $"product:{id}:v{version}";

            {{Fallback}}
        }

        async Task<string> RunShop(Func<LabServer, Prices, Func<Task<WebServer>>, Task<string>> scenario)
        {
            await using var lab = new Lab();
            var redis = await RedisServer.StartAsync(lab, "redis");
            var prices = new Prices();
            List<ConnectionMultiplexer> connections = [];
            async Task<WebServer> StartServer()
            {
                var settings = ConfigurationOptions.Parse($"127.0.0.1:{redis.Port},abortConnect=false");
                settings.ConnectTimeout = redis.IsRunning ? 60_000 : 100;
                settings.AsyncTimeout = int.MaxValue;
                settings.BacklogPolicy = prices.Backlog;
                connections.Add(await ConnectionMultiplexer.ConnectAsync(settings));
                return new(new(connections[^1].GetDatabase()), prices);
            }

            try
            {
                return await scenario(redis, prices, StartServer);
            }
            finally
            {
                connections.ForEach(connection => connection.Close(allowCommandsToComplete: false));
            }
        }
        """;

    [Theory]
    [InlineData("CrashAsync", "Default")]
    [InlineData("CrashAsync", "FailFast")]
    [InlineData("PauseAsync", "Default")]
    public async Task Pages_WhileRedisIsDown_ComeFromTheCacheAndAreStaleForOneTtlAtMost(string fault, string backlog)
    {
        var result = await RunAsync($$"""
            prices.Backlog = BacklogPolicy.{{backlog}};
            var (mayas, anns) = (await startServer(), await startServer());
            async Task<string> ReadBoth() => $"{await mayas.Read()} {await anns.Read()}";
            await ReadBoth();
            await mayas.Write(25);
            var healthy = await ReadBoth();

            await redis.{{fault}}();
            prices.RedisWait = 100.Milliseconds;
            prices.Queries = 0;
            await ReadBoth();
            await Task.WhenAll(Enumerable.Range(0, 100).Select(_ => ReadBoth()));
            var queries = prices.Queries;
            await mayas.Write(30);
            var down = await ReadBoth();
            prices.UtcNow += 61.Seconds;
            return $"{healthy}, {queries} queries, {down}, {await ReadBoth()}";
            """);

        Assert.Equal("25 25, 2 queries, 30 25, 30 30", result);
    }

    [Fact]
    public async Task Server_StartedWithoutRedis_ServesPages() => Assert.Equal("20", await RunAsync("""
        await redis.CrashAsync();
        prices.RedisWait = 100.Milliseconds;
        var server = await startServer();
        return $"{await server.Read()}";
        """));

    // Only Maya's server is cut off, so Ann's finds the old version in Redis, as it would after an outage.
    [Fact]
    public async Task Write_ThatMissesRedis_LeavesTheOldPriceUntilItsTtl() => Assert.Equal("20 25", await RunAsync("""
        var anns = await startServer();
        await anns.Read();
        await using var elsewhere = new Lab();
        var unreachable = await RedisServer.StartAsync(elsewhere, "unreachable");
        using var cutOff = await ConnectionMultiplexer.ConnectAsync($"127.0.0.1:{unreachable.Port},abortConnect=false");
        var mayas = new WebServer(new(cutOff.GetDatabase()), prices);
        await unreachable.CrashAsync();
        prices.RedisWait = 100.Milliseconds;
        await mayas.Write(25);
        prices.RedisWait = Timeout.InfiniteTimeSpan;

        var before = await anns.Read();
        prices.UtcNow += 61.Seconds;
        return $"{before} {await anns.Read()}";
        """));

    private async Task<string?> RunAsync(string scenario)
    {
        Assert.SkipUnless(
            await lab.RunAsync("RedisServer.Program.IsInstalled.ToString()") == "True",
            "No Redis. On Debian and Ubuntu: apt-get install redis-server");
        return await lab.RunAsync($"await RunShop(async (redis, prices, startServer) => {{ {scenario} }})");
    }

    public sealed class Session() : ReaderSession("labs/3-acknowledged-and-lost.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync("setup");
            await RunAsync(References);
            await RunAsync(WebServer);
        }
    }
}
