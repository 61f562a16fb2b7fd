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
            page.ListAsync(name, RecentOrders(http)));
        app.MapGet("/customers/{name}/points", (string name, ShopDb db) =>
            db.Points.Where(entry => entry.Customer == name).SumAsync(entry => entry.Points));
    }

    private static async Task<IResult> PlaceOrderAsync(
        OrderRequest request, ShopDb db, TimeProvider clock, Checkout checkout, HttpResponse http)
    {
        if (await request.ToOrderAsync(db, clock) is not { } requested)
            return Results.Problem($"There is no product {request.ProductId}.", statusCode: 400);

        var order = await checkout.PlaceAsync(requested);
        if (!IsSameRequest(order, requested))
            return Results.Problem("Another order has this ID. Use a new one.", statusCode: 422);

        // One cookie per order, so that a late or repeated response can't overwrite a newer one.
        var forHalfADay = new CookieOptions { HttpOnly = true, MaxAge = TimeSpan.FromHours(12) };
        if (order.Status != OrderStatus.SoldOut)
            http.Cookies.Append($"order-{order.Id}", $"{order.Id}", forHalfADay);

        return order.Status == OrderStatus.Canceled
            ? Results.Problem("The payment failed, and you weren't charged.", statusCode: 424)
            : order.ToResponse();
    }

    private static string[] RecentOrders(HttpRequest http) =>
        [.. http.Cookies.Where(c => c.Key == $"order-{c.Value}").Select(c => c.Value)];

    private static bool IsSameRequest(Order a, Order b) =>
        (a.Customer, a.ProductId, a.Quantity, a.Address, a.Card)
            == (b.Customer, b.ProductId, b.Quantity, b.Address, b.Card);
}
