using Microsoft.EntityFrameworkCore;

namespace Shop;

public static class OrderEndpoints
{
    public static void MapOrders(this IEndpointRouteBuilder app)
    {
        app.MapPost("/orders", PlaceOrderAsync);
        app.MapGet("/orders/{id:guid}", async (Guid id, ShopDb db) =>
            await db.Orders.FindAsync(id) is { } order ? Results.Ok(order) : Results.NotFound());
        app.MapGet("/customers/{name}/orders", (string name, OrderHistory history) =>
            history.ListAsync(name));
        app.MapGet("/customers/{name}/points", (string name, ShopDb db) =>
            db.Points.Where(entry => entry.Customer == name).SumAsync(entry => entry.Points));
    }

    private static async Task<IResult> PlaceOrderAsync(
        OrderRequest request, ShopDb db, TimeProvider clock, Checkout checkout)
    {
        if (await request.ToOrderAsync(db, clock) is not { } requested)
            return Results.Problem($"There is no product {request.ProductId}.", statusCode: 400);

        var order = await checkout.PlaceAsync(requested);
        if (!IsSameRequest(order, requested))
            return Results.Problem("Another order has this ID. Use a new one.", statusCode: 422);
        return order.ToResponse();
    }

    private static bool IsSameRequest(Order a, Order b) =>
        (a.Customer, a.ProductId, a.Quantity, a.Address, a.Card)
            == (b.Customer, b.ProductId, b.Quantity, b.Address, b.Card);
}
