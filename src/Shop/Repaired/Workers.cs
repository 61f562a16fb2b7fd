namespace Shop;

public static class Workers
{
    public static void AddWorkers(this IServiceCollection services)
    {
        services.AddHostedService<OrderConsumer>();
        services.AddHostedService<OutboxRelay>();
        services.AddHostedService<PendingOrders>();
    }
}
