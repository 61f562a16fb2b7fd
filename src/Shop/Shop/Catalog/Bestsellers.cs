using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Caching.Memory;

namespace Shop;

/// <summary>The list on the front page. The query is expensive, so its result is cached.</summary>
public sealed class Bestsellers(IDbContextFactory<ReplicaDb> replica, IMemoryCache cache)
{
    public async Task<int[]?> GetAsync() =>
        await cache.GetOrCreateAsync("bestsellers", async entry =>
        {
            entry.AbsoluteExpirationRelativeToNow = TimeSpan.FromMinutes(1);
            await using var db = await replica.CreateDbContextAsync();
            return await db.Orders.TopProductIds().ToArrayAsync();
        });
}
