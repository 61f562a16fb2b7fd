using Microsoft.EntityFrameworkCore;

namespace Shop;

public static class OrderEndpoints
{
    public static void MapOrders(this IEndpointRouteBuilder app)
    {
        app.MapPost("/orders", PlaceOrderAsync);
        app.MapGet("/orders/{id:guid}", async (Guid id, ShopDb db) =>
            await db.Orders.FindAsync(id) is { } order ? Results.Ok(order) : Results.NotFound());
        app.MapGet("/customers/{name}/orders", (string name, OrderHistory page, HttpRequest http) =>
            page.ListAsync(name, lastOrder: http.Cookies["last-order"]));
        app.MapGet("/customers/{name}/points", (string name, ShopDb db) =>
            db.Points.Where(entry => entry.Customer == name).SumAsync(entry => entry.Points));
    }

    private static async Task<IResult> PlaceOrderAsync(
        OrderRequest request, ShopDb db, TimeProvider clock, Checkout checkout, HttpResponse http)
    {
        if (await request.ToOrderAsync(db, clock) is not { } order)
            return Results.Problem($"There is no product {request.ProductId}.", statusCode: 400);

        order = await checkout.PlaceAsync(order);
        if (order.Status != OrderStatus.SoldOut)
            http.Cookies.Append("last-order", order.Id.ToString(), new() { HttpOnly = true });
        return order.ToResponse();
    }
}
