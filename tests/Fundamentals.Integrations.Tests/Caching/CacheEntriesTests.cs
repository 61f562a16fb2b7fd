using Fundamentals.Simulator;

namespace Fundamentals.Integrations.Tests.Caching;

public sealed class CacheEntriesTests
{
    [Fact]
    public void Entries_FollowLoadsRemovalsAndExpiry_WithoutChangingThem()
    {
        var sim = new Simulation(seed: 1);
        var cache = sim.CreateHybridCache(new() { Expiration = 1.Minutes, LocalCacheExpiration = 1.Minutes });
        List<string> seen = [];
        void Look() => seen.Add(string.Join(' ', cache.Entries<int>().Select(entry => $"{entry.Key}={entry.Value}")));
        sim.AddClient("shop", async shop =>
        {
            var load = cache.GetOrCreateAsync("b", async token =>
            {
                await shop.Delay(1.Seconds, token);
                return 2;
            });
            Look();
            await load;
            await cache.SetAsync("a", 0, tags: ["sale"]);
            await cache.SetAsync("text", "of another type");
            Look();
            await cache.RemoveByTagAsync("sale");
            Look();
            await shop.Delay(2.Minutes);
            Look();
            Look();
        });

        sim.Run();

        Assert.Equal(["", "a=0 b=2", "b=2", "", ""], seen);
    }
}
