namespace Chapters.Tests.Advice;

/// <summary>Chapter 15's random version keeps prices current on a Redis that loses keys, and a counter doesn't.</summary>
[Trait("Runs", "InFull")]
public sealed class RedisVersionTests(RedisVersionTests.Session lab) : IClassFixture<RedisVersionTests.Session>
{
    private const string Helpers = """
        class CounterKeys(IDatabase redis)
        {
            public async Task<string> GetAsync(int id) => $"product:{id}:{await redis.StringGetAsync($"version:{id}")}";
            public Task InvalidateAsync(int id) => redis.StringIncrementAsync($"version:{id}");
        }

        async Task Evict(IServer server)
        {
            await server.ConfigSetAsync("maxmemory-policy", "allkeys-lru");
            await server.ConfigSetAsync("maxmemory", "1");
            while (await server.DatabaseSizeAsync() > 0) { }
            await server.ConfigSetAsync("maxmemory", "0");
        }

        // Reads a price twice at the start, twice after it changes, and twice after Redis has evicted the version.
        async Task<string> ReadPrices(Func<IDatabase, (Func<int, Task<string>>, Func<int, Task>)> create)
        {
            await using var lab = new Lab();
            var server = await RedisServer.StartAsync(lab, "redis");
            await using var redis = await ConnectionMultiplexer.ConnectAsync(
                $"127.0.0.1:{server.Port},allowAdmin=true,connectTimeout=60000,syncTimeout=60000");
            var (getKey, invalidate) = create(redis.GetDatabase());
            var (cache, price) = (new Dictionary<string, int>(), 20);
            async Task<int> Read()
            {
                var key = await getKey(1);
                cache.TryAdd(key, price);
                return cache[key];
            }

            List<int> seen = [await Read(), await Read()];
            price = 25;
            await invalidate(1);
            seen.AddRange([await Read(), await Read()]);
            await Evict(redis.GetServers()[0]);
            seen.AddRange([await Read(), await Read()]);
            return $"{string.Join(' ', seen)} in {cache.Count} loads";
        }
        """;

    [Theory]
    [InlineData("ProductKeys", "20 20 25 25 25 25 in 3 loads")]
    [InlineData("CounterKeys", "20 20 25 25 20 20 in 2 loads")]
    public async Task Price_AfterItsVersionIsEvicted_IsStaleOnlyWithACounter(string keys, string expected)
    {
        Assert.SkipUnless(
            await lab.RunAsync("RedisServer.Program.IsInstalled.ToString()") == "True",
            "No Redis. On Debian and Ubuntu: apt-get install redis-server");

        Assert.Equal(expected, await lab.RunAsync(
            $"await ReadPrices(redis => (new {keys}(redis).GetAsync, new {keys}(redis).InvalidateAsync))"));
    }

    public sealed class Session() : ReaderSession("labs/3-acknowledged-and-lost.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync("setup");
            await RunAsync(ListingOf("15-caches.ipynb", "redis-version") + Helpers);
        }
    }
}
