using System.ComponentModel.DataAnnotations;
using Microsoft.EntityFrameworkCore;

namespace Shop;

public sealed record PriceChange([Required, Range(1, 1_000_000)] int? PriceCents);

public sealed record StockChange([Required, Range(0, 1_000_000)] int? Stock);

public static class AdminEndpoints
{
    public static void MapAdmin(this IEndpointRouteBuilder app)
    {
        app.MapGet("/admin/products", (ShopDb db) => db.Products.OrderBy(p => p.Id).ToListAsync());
        app.MapGet("/admin/dead-letters", (MessageQueue queue) => queue.ListDeadLettersAsync());
        app.MapPost("/admin/dead-letters/replay", ReplayAsync);
        app.MapPut("/admin/products/{id:int}/price", SetPriceAsync);
        app.MapPut("/admin/products/{id:int}/stock", SetStockAsync);
    }

    // Returns one dead letter to the queue, or all of them if there is no ID.
    private static async Task<IResult> ReplayAsync(long? id, ShopDb db)
    {
        var replayed = await db.Queue
            .Where(m => m.DeadLetterReason != null && (id == null || m.Id == id))
            .ExecuteUpdateAsync(set => set
                .SetProperty(m => m.DeadLetterReason, (string?)null)
                .SetProperty(m => m.Deliveries, 0));
        return id is not null && replayed == 0
            ? Results.Problem($"There is no dead letter {id}.", statusCode: 404)
            : Results.Ok(new { replayed });
    }

    private static async Task<IResult> SetPriceAsync(
        int id, PriceChange change, ProductCatalog catalog)
    {
        var found = await catalog.SetPriceAsync(id, change.PriceCents!.Value);
        return found ? Results.NoContent() : Results.NotFound();
    }

    private static async Task<IResult> SetStockAsync(int id, StockChange change, ShopDb db)
    {
        var rows = await db.Products
            .Where(p => p.Id == id)
            .ExecuteUpdateAsync(set => set.SetProperty(p => p.Stock, change.Stock!.Value));
        return rows > 0 ? Results.NoContent() : Results.NotFound();
    }
}
