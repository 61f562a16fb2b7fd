namespace Shop;

public sealed class WarehouseClient(HttpClient http)
{
    /// <summary>Asks the warehouse to send a parcel. It sends at most one per order ID.</summary>
    public async Task ShipAsync(OrderPaid order)
    {
        var parcel = new { order.ProductId, order.Quantity, order.Address };
        using var response = await http.PutAsJsonAsync($"parcels/{order.OrderId}", parcel);
        response.EnsureSuccessStatusCode();
    }
}

#pragma warning disable EXTEXP0001 // RemoveAllResilienceHandlers is marked experimental.
public static class WarehouseSetup
{
    // No retries: the queue does those, without making the other orders wait.
    public static void AddWarehouseClient(this IServiceCollection services) => services
        .AddHttpClient<WarehouseClient>(http =>
        {
            http.BaseAddress = new("https://warehouse.example/");

            // This covers the body too. A resilience handler's timeout ends at the headers.
            http.Timeout = TimeSpan.FromSeconds(5);
        })
        .RemoveAllResilienceHandlers(); // In case the app adds one to every client.
}
