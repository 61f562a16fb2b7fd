using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Caching.Hybrid;

namespace Shop;

public sealed class ProductCatalog(IDbContextFactory<ShopDb> databases, HybridCache cache)
{
    private static readonly HybridCacheEntryOptions OneMinute = new()
    {
        Expiration = TimeSpan.FromMinutes(1),
        LocalCacheExpiration = TimeSpan.FromMinutes(1),
    };

    public ValueTask<ProductDetails?> FindAsync(int id, CancellationToken cancellationToken) =>
        cache.GetOrCreateAsync(
            $"product:{id}", id, LoadAsync, OneMinute, cancellationToken: cancellationToken);

    public async Task<bool> SetPriceAsync(int id, int priceCents)
    {
        await using var db = await databases.CreateDbContextAsync();
        var rows = await db.Products
            .Where(p => p.Id == id)
            .ExecuteUpdateAsync(set => set.SetProperty(p => p.PriceCents, priceCents));
        await cache.RemoveAsync($"product:{id}");
        return rows > 0;
    }

    private async ValueTask<ProductDetails?> LoadAsync(int id, CancellationToken cancellationToken)
    {
        await using var db = await databases.CreateDbContextAsync(cancellationToken);
        return await db.Products
            .Where(p => p.Id == id)
            .Select(p => new ProductDetails(p.Id, p.Title, p.PriceCents))
            .SingleOrDefaultAsync(cancellationToken);
    }
}
