using System.Collections.Concurrent;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Caching.Hybrid;

namespace Shop;

public sealed class ProductCatalog(IDbContextFactory<ShopDb> databases, HybridCache cache)
{
    private static readonly HybridCacheEntryOptions OneMinute = new()
    {
        Expiration = TimeSpan.FromMinutes(1),
        Flags = HybridCacheEntryFlags.DisableDistributedCache, // Each server has its own versions.
    };

    private readonly ConcurrentDictionary<int, int> _versions = new();

    public ValueTask<ProductDetails?> FindAsync(int id, CancellationToken cancellationToken) =>
        cache.GetOrCreateAsync(
            KeyOf(id), id, LoadAsync, OneMinute, cancellationToken: cancellationToken);

    public async Task<bool> SetPriceAsync(int id, int priceCents)
    {
        await using var db = await databases.CreateDbContextAsync();
        try
        {
            var rows = await db.Products
                .Where(p => p.Id == id)
                .ExecuteUpdateAsync(set => set.SetProperty(p => p.PriceCents, priceCents));
            return rows > 0;
        }
        finally
        {
            // Change the key after the commit, which may have happened even if the call failed.
            // A load that began earlier fills the old key, which no new request reads.
            _versions.AddOrUpdate(id, 1, (_, version) => version + 1);
        }
    }

    private string KeyOf(int id) => $"product:{id}:v{_versions.GetValueOrDefault(id)}";

    private async ValueTask<ProductDetails?> LoadAsync(int id, CancellationToken cancellationToken)
    {
        await using var db = await databases.CreateDbContextAsync(cancellationToken);
        return await db.Products
            .Where(p => p.Id == id)
            .Select(p => new ProductDetails(p.Id, p.Title, p.PriceCents))
            .SingleOrDefaultAsync(cancellationToken);
    }
}
