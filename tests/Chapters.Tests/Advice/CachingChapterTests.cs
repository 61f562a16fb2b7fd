using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.Caching.Hybrid;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Chapters.Tests.Advice;

/// <summary>Chapter 15's short catalogs keep the guarantees that the text claims, and its advice works.</summary>
[Trait("Runs", "InCi")]
public sealed class CachingChapterTests(CachingChapterTests.Chapter chapter) : IClassFixture<CachingChapterTests.Chapter>
{
    // Maya keeps raising the price while three customers read it, on a network whose delays vary a lot.
    private const string CountStaleRuns = """
        int CountStaleRuns(Func<Simulation, ICatalog> createCatalog) => Enumerable.Range(1, 100).Count(seed =>
        {
            var link = new LinkOptions { Latency = Latency.Exponential(20.Milliseconds) };
            var sim = new Simulation((ulong)seed, new() { Link = link, Trace = false });
            var (catalog, savedEuros, isStale) = (createCatalog(sim), 20, false);
            sim.AddNode("Database", new PriceTable());
            sim.AddClient("Maya", async maya =>
            {
                for (; savedEuros < 28; savedEuros++)
                    await catalog.SetPriceAsync(maya, savedEuros + 1);
            });
            foreach (var name in new[] { "Ann", "Bob", "Cem" })
            {
                sim.AddClient(name, async app =>
                {
                    for (var i = 0; i < 12; i++)
                    {
                        await app.Delay(app.Random.Next(40).Milliseconds);
                        var minimumEuros = savedEuros;
                        var price = await catalog.GetPriceAsync(app);
                        isStale |= price.Euros < minimumEuros;
                    }
                });
            }
            sim.Run();
            return isStale;
        });
        """;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("new VersionedCatalog(sim.CreateMemoryCache(), 5.Minutes)", false)]
    [InlineData("""new LibraryCatalog(sim, "MemoryCache", versionsKeys: true)""", false)]
    [InlineData("""new LibraryCatalog(sim, "HybridCache", versionsKeys: true)""", false)]
    [InlineData("new Catalog(sim.CreateMemoryCache(), 5.Minutes)", true)]
    [InlineData("""new LibraryCatalog(sim, "HybridCache")""", true)]
    public async Task Read_AfterACompletedChange_IsStaleOnlyWithoutAVersionedKey(string catalog, bool isStale) =>
        Assert.Equal(isStale, await chapter.RunAsync($"CountStaleRuns(sim => {catalog})") != "0");

    [Fact]
    public async Task VersionedCatalog_ChangedAsThePromptSays_FillsTheNewKeyWithTheOldPrice()
    {
        await chapter.RunAsync(chapter.Source("versioned-key")
            .Replace("cache.Set(key", "cache.Set(Key", StringComparison.Ordinal)
            .Replace("VersionedCatalog", "Changed", StringComparison.Ordinal));

        var picture = await chapter.RunAsync("DrawNoon(cache => new Changed(cache, 5.Minutes), 60)");

        Assert.Contains("Bob fills dune:v2", picture);
        Assert.Contains("Ann sees 20 EUR", picture);
        Assert.NotEqual("0", await chapter.RunAsync("CountStaleRuns(sim => new Changed(sim.CreateMemoryCache(), 5.Minutes))"));
    }

    [Fact]
    public async Task CoalescingReader_AtAnyRate_SendsOneQueryPerServer() => Assert.Equal("True", await chapter.RunAsync("""
        (from servers in Enumerable.Range(1, 4)
         from intervalMs in Enumerable.Range(0, 25)
         let bars = SendRequests(sim => new CoalescingReader(sim.CreateMemoryCache()), servers, 20, intervalMs)
         select bars.Count(bar => bar.Note == "query") == servers).All(isOne => isOne).ToString()
        """));

    [Theory]
    [InlineData("new ProductPage(cache)", "0")]
    [InlineData("new LimitedPage(cache, 20)", "0")]
    [InlineData("new LimitedPage(cache, 8)", "10")]
    public async Task ColdCache_OverTenSeeds_RecoversOnlyWithAShortQueue(string page, string recoveries) =>
        Assert.Equal(recoveries, await chapter.RunAsync(
            $"Enumerable.Range(1, 10).Count(seed => RunFlush(\"\", cache => {page}, (ulong)seed)"
                + ".Successes[20..].Average() > 90)"));

    [Theory]
    [InlineData(HybridCacheEntryFlags.None, 20)]
    [InlineData(HybridCacheEntryFlags.DisableDistributedCache, 25)]
    public async Task HybridCache_WithADistributedCache_SharesKeysUnlessDisabled(HybridCacheEntryFlags flags, int expected)
    {
        var shared = new SharedCache();
        await using ServiceProvider a = CreateServer(shared), b = CreateServer(shared);
        var options = new HybridCacheEntryOptions { Flags = flags };

        await a.GetRequiredService<HybridCache>().SetAsync("dune:v1", 20, options, cancellationToken: Token);

        Assert.Equal(expected, await ReadAsync(b, "dune:v1", options));
    }

    [Fact]
    public async Task HybridCache_TagRemovedByAnotherServer_KeepsAcceptingTheSharedEntry()
    {
        var shared = new SharedCache();
        await using ServiceProvider a = CreateServer(shared), b = CreateServer(shared);
        var afterLocalExpiration = new HybridCacheEntryOptions { Flags = HybridCacheEntryFlags.DisableLocalCache };
        await a.GetRequiredService<HybridCache>().SetAsync("dune", 20, tags: ["prices"], cancellationToken: Token);
        Assert.Equal(20, await ReadAsync(b, "dune", afterLocalExpiration, "prices"));

        await a.GetRequiredService<HybridCache>().RemoveByTagAsync("prices", Token);

        Assert.Equal(20, await ReadAsync(b, "dune", afterLocalExpiration, "prices"));
        Assert.Equal(25, await ReadAsync(a, "dune", afterLocalExpiration, "prices"));
    }

    private static ServiceProvider CreateServer(IDistributedCache shared) =>
        new ServiceCollection().AddSingleton(shared).AddHybridCache().Services.BuildServiceProvider();

    private static ValueTask<int> ReadAsync(
        ServiceProvider server, string key, HybridCacheEntryOptions options, params string[] tags) =>
        server.GetRequiredService<HybridCache>().GetOrCreateAsync(key, _ => ValueTask.FromResult(25), options, tags, Token);

    public sealed class Chapter() : ReaderSession("15-caches.ipynb")
    {
        public override async ValueTask InitializeAsync()
        {
            await RunCellsAsync(
                "setup", "database", "read-price", "cache-line", "watched-cache", "simulation", "replay-noon",
                "draw-noon", "count-queries", "coalescing", "instances", "versioned-key", "try-query", "shop",
                "run-flush", "limited-page");
            await RunAsync(CountStaleRuns);
        }
    }

    // HybridCache ignores a plain MemoryDistributedCache, because it isn't really shared.
    private sealed class SharedCache() : MemoryDistributedCache(Options.Create(new MemoryDistributedCacheOptions()));
}
