using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Caching.Hybrid;

namespace Shop;

/// <summary>The list on the front page. The query is expensive, so its result is cached.</summary>
public sealed class Bestsellers(IDbContextFactory<ReplicaDb> replica, HybridCache cache)
{
    private static readonly HybridCacheEntryOptions OneMinute =
        new() { Expiration = TimeSpan.FromMinutes(1) };

    // HybridCache runs one load per key on each server, and the other callers share its result.
    public async Task<int[]> GetAsync() =>
        await cache.GetOrCreateAsync("bestsellers", LoadAsync, OneMinute);

    // The load can outlive the request that started it, so it has its own DbContext.
    private async ValueTask<int[]> LoadAsync(CancellationToken cancellationToken)
    {
        await using var db = await replica.CreateDbContextAsync(cancellationToken);
        return await db.Orders.TopProductIds().ToArrayAsync(cancellationToken);
    }
}
