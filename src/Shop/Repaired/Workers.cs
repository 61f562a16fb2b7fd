namespace Shop;

public static class Workers
{
    public static void AddWorkers(this IServiceCollection services)
    {
        services.AddHostedService<OrderConsumer>();
        services.AddHostedService<OutboxRelay>();
        services.AddHostedService<PendingOrders>();

        // Otherwise the workers keep taking new work while the web server finishes its requests.
        services.Configure<HostOptions>(host => host.ServicesStopConcurrently = true);
    }
}
