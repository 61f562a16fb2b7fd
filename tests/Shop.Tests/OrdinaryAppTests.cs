using Shop.Tests.Proofs;

namespace Shop.Tests;

/// <summary>The code that the chapters quote still works in an app that has more around it than the shop does.</summary>
[Trait("Runs", "InFull")]
public sealed class OrdinaryAppTests
{
    // A default handler and database retries, as Aspire sets up, along with foreign keys and a distributed cache.
    // The servers of one run share a clock, so that identifies their cache.
    private static readonly Lazy<ShopBuild> App = new(() => Variant.Repaired
        .Edit("Program.cs", "services.AddProblemDetails();", """
            services.AddProblemDetails();
            services.ConfigureHttpClientDefaults(client => client.AddStandardResilienceHandler());
            services.AddSingleton(root => SharedCache.Of($"Cache {root.GetRequiredService<TimeProvider>().GetHashCode()}"));
            """)
        .Edit("Databases.cs", "UseNpgsql(connection)", "UseNpgsql(connection, npgsql => npgsql.EnableRetryOnFailure())")
        .Edit("ShopSchema.cs", "modelBuilder.Entity<Product>()", """
            modelBuilder.Entity<Order>().HasOne<Product>().WithMany().HasForeignKey(order => order.ProductId);
            modelBuilder.Entity<InboxEntry>().HasOne<Order>().WithOne().HasForeignKey<InboxEntry>(row => row.OrderId);
            modelBuilder.Entity<Product>()
            """)
        .Add("""
            using Microsoft.Extensions.Caching.Distributed;
            using Microsoft.Extensions.Caching.Memory;
            using Microsoft.Extensions.Options;

            // HybridCache ignores a plain MemoryDistributedCache.
            class SharedCache() : MemoryDistributedCache(Options.Create(new MemoryDistributedCacheOptions()))
            {
                public static IDistributedCache Of(string name)
                {
                    AppContext.SetData(name, AppContext.GetData(name) ?? new SharedCache());
                    return (IDistributedCache)AppContext.GetData(name)!;
                }
            }
            """)
        .Build("Sqlite"));

    // These tickets exercise the foreign keys, the caches and the shortest timeout.
    [Theory]
    [InlineData(3)]
    [InlineData(6)]
    [InlineData(8)]
    [InlineData(9)]
    [InlineData(10)]
    public async Task Ticket_OnPostgres_StaysFixed(int ticket)
    {
        LabServers.Require();

        (await Verdict.OfAsync(App.Value with { Database = "Postgres" }, ticket)).Is(Outcome.Passes);
    }

    [Theory]
    [InlineData("Payments", 4)]
    [InlineData("Warehouse", 1)]
    public Task Client_OfAFailingService_MakesOnlyItsOwnAttempts(string service, int attempts) =>
        Verdict.RunAsync(App.Value, world =>
        {
            var ann = world.Customer("Ann");
            world.Network.Break(Enum.Parse<Service>(service), Fault.Fails(503));

            ann.Buy(ann.NewPurchase());
            world.Wait(TimeSpan.FromSeconds(20));

            Assert.Equal(attempts, world.Steps.All.Count(step => step.Text.Contains($"call {service}")));
        });

    [Fact]
    public Task Price_AfterARestartResetsTheVersions_IsCurrent() => Verdict.RunAsync(App.Value, world =>
    {
        var maya = world.Customer("Maya");
        maya.Get("/products/1");
        maya.Await(maya.Start(HttpMethod.Put, "/admin/products/1/price", new { PriceCents = 2500 }));

        world.ServerA.Kill();

        Assert.Equal(2500, (int?)maya.Get("/products/1").Body?["priceCents"]);
    });

    [Fact]
    public Task LoadShedding_AsInChapter08_RejectsWhatTheQueueCannotHold()
    {
        var build = Variant.Repaired
            .Edit("Program.cs", "using Shop;", "using Shop; using Microsoft.AspNetCore.RateLimiting;")
            .Edit("Program.cs", "var app =", """
                services.AddRateLimiter(o => o.AddConcurrencyLimiter("pages", l => (l.PermitLimit, l.QueueLimit) = (1, 1)));
                var app =
                """)
            .Edit("Program.cs", "app.MapCatalog();", """
                app.UseRateLimiter();
                app.MapGroup("").RequireRateLimiting("pages").MapCatalog();
                """)
            .Build("Sqlite");

        return Verdict.RunAsync(build, world =>
        {
            var ann = world.Customer("Ann");
            world.Network.Break(Service.Recommendations, Fault.NeverResponds);

            var views = Enumerable.Range(0, 3).Select(_ => ann.Start(HttpMethod.Get, "/products/1")).ToList();

            Assert.Equal([200, 200, 503], views.ConvertAll(view => ann.Await(view).Status));
        });
    }
}
