using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Counts the queries that a price cache lets through, so that caching nothing doesn't pass.</summary>
internal static class PriceCacheLoad
{
    private const int Pages = 200;
    private const int PagesPerPrice = 50;
    private const int ChangesPerServer = 2;
    private const int MaxQueries = 20;
    private static readonly TimeSpan PauseBetweenPages = 100.Milliseconds;
    private static readonly string[] Servers = [PriceCacheShop.ServerA, PriceCacheShop.ServerB];

    public static Measurement Measure(Action<Service> design, Action<Service> original, Action<Simulation> watch)
    {
        var tried = $"{Pages} pages and a new price for every {PagesPerPrice}. Server A restarts before the second";
        var (shop, shoppers) = Run(design, watch);
        if (shoppers.Simulation.Violation is { } violation)
        {
            var got = shop.StalePage ?? violation;
            return new()
            {
                Shortfall = new($"Invariant broken: {violation}.", tried, "current prices", got),
                Replay = new(watch, record =>
                    WaitEvidence.BlameLastResult(Run(design, record).Shoppers, $"In a long run, {got}.")),
            };
        }

        if (shop.Queries > MaxQueries)
        {
            var overload = new Shortfall(
                "No page shows an old price, but the cache no longer protects the database.",
                tried,
                $"at most {MaxQueries} queries",
                $"{shop.Queries} queries");
            return new() { Shortfall = overload };
        }

        var before = Run(original, watch).Shop;
        return new() { Costs = [[$"Customers open {Pages} pages", DescribeLoad(shop), DescribeLoad(before)]] };
    }

    private static string DescribeLoad(PriceCacheShop shop) =>
        $"{shop.Queries} database queries and {shop.VersionLookups} Redis lookups";

    private static (PriceCacheShop Shop, Shoppers Shoppers) Run(Action<Service> design, Action<Simulation> watch)
    {
        var sim = new Simulation(seed: 1);
        watch(sim);
        var shoppers = new Shoppers(sim);
        var shop = new PriceCacheShop(shoppers, design);
        sim.AddUser("a customer", async user =>
        {
            for (var page = 0; page < Pages; page++)
            {
                if (page % PagesPerPrice == 0)
                    await ChangePrice(user, number: page / PagesPerPrice);
                await shop.OpenPage(user, Servers[page % Servers.Length]);
                await user.Delay(PauseBetweenPages);
            }
        });
        sim.Eventually("every customer is served", shoppers.AreServed);
        shoppers.Run();
        return (shop, shoppers);

        // The searches have one change per server. A version that a restart reuses does harm on a later one.
        async Task ChangePrice(Client user, int number)
        {
            if (number == 1)
            {
                sim.Faults.Restart(PriceCacheShop.ServerA, loseMemory: true);
                await user.Delay(PauseBetweenPages);
            }

            await shop.ChangePrice(user, Servers[number / ChangesPerServer], euros: 25 - number);
        }
    }
}
