namespace Shop;

public static class CatalogEndpoints
{
    public static void MapCatalog(this IEndpointRouteBuilder app)
    {
        app.MapGet("/products/{id:int}", ShowProductAsync);
        app.MapGet("/bestsellers", (Bestsellers bestsellers) => bestsellers.GetAsync());
    }

    private static async Task<IResult> ShowProductAsync(
        int id, ProductCatalog catalog, RecommendationsClient recommendations,
        CancellationToken cancellationToken)
    {
        var product = await catalog.FindAsync(id, cancellationToken);
        if (product is null)
            return Results.NotFound();

        var alsoBought = await recommendations.GetAsync(id, cancellationToken);
        return Results.Ok(new { product.Id, product.Title, product.PriceCents, alsoBought });
    }
}
