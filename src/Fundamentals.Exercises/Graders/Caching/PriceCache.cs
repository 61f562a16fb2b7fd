using Fundamentals.Exercises.Repairs;
using Fundamentals.Integrations;
using Fundamentals.Simulator;
using Microsoft.Extensions.Caching.Memory;
using static Fundamentals.Exercises.PriceCacheShop;

namespace Fundamentals.Exercises;

/// <summary>Two web servers that cache a price, and tell each other to remove it after a change.</summary>
internal static class PriceCache
{
    public const string Promise =
        "every request succeeds in the end, and a page that's opened after a save has no older price";

    private static readonly TimeSpan MayaStarts = 100.Milliseconds;
    private static readonly TimeSpan LeoStarts = MayaStarts + 2.Milliseconds;

    public static Exercise<Func<Action<Service>>> Repair() => new RepairIt<Action<Service>>(
        "15.5",
        "Repair the price cache",
        "When Maya is told “OK”, what does her server know about the other one? And which loads are still in flight?",
        "There are two bugs: a server can miss the news, and a late fill can undo a removal. Both servers must have "
            + "stopped using the old key before Maya's request returns.",
        "Get the version from Redis at the start of every GetPrice, and put it in the key. In SetPrice, await the "
            + "database, and then await Redis's “new version”. The servers no longer need to talk to each other.")
    {
        Original = WebServer,
        Scenario = (shoppers, design) => RunNoon(shoppers, design, readersServer: ServerB, MayaStarts),
        OtherScenario = RunTwoEditors,
        Measure = (design, watch) =>
            PriceCacheRaces.Find(design, watch) ?? PriceCacheLoad.Measure(design, WebServer, watch),
        Promise = Promise,
        WhenSolved = "Here is what that costs.",
    };

    private static void WebServer(Service app)
    {
        var cache = app.CreateMemoryCache();
        var peer = app.Name == ServerA ? ServerB : ServerA;
        app.Map(async (GetPrice query) =>
        {
            if (cache.TryGetValue("dune", out PriceRow? cached))
                return cached!;
            var price = await app.Call<PriceRow>(Database, query);
            return cache.Set("dune", price, 5.Minutes);
        });
        app.Map(async (SetPrice change) =>
        {
            await app.Call(Database, change);
            cache.Remove("dune");
            app.Send(peer, "invalidate");
        });
        app.Map("invalidate", () => cache.Remove("dune"));
        app.Show(() => NodeState.Replica(cache.Keys.Max(key => cache.Get(key)?.ToString())));
    }

    /// <summary>Bob opens the page, Maya saves a new price, and then Ann opens it on the same server as Bob.</summary>
    /// <param name="shoppers">The run.</param>
    /// <param name="design">The servers' startup.</param>
    /// <param name="readersServer">Bob's and Ann's server. Maya uses Server A.</param>
    /// <param name="mayaStarts">When Maya saves.</param>
    /// <param name="bobStarts">When Bob opens the page. Unless he's first, Leo warms up the cache.</param>
    public static void RunNoon(
        Shoppers shoppers, Action<Service> design, string readersServer, TimeSpan mayaStarts,
        TimeSpan bobStarts = default)
    {
        var sim = shoppers.Simulation;
        shoppers.SetLatency(5.Milliseconds);
        var shop = new PriceCacheShop(shoppers, design);
        if (bobStarts > TimeSpan.Zero)
            sim.AddUser("Leo", user => shop.OpenPage(user, readersServer));
        var bob = sim.AddUser("Bob", after: bobStarts, user => shop.OpenPage(user, readersServer));
        var maya = sim.AddUser("Maya", after: mayaStarts, user => shop.ChangePrice(user, ServerA, euros: 25));
        sim.AddUser("Ann", async user =>
        {
            await shoppers.Until(user, () => maya.IsFinished);
            var isBobLoading = !bob.IsFinished;
            var result = await shop.OpenPage(user, readersServer);
            if (!isBobLoading)
                return result;
            await shoppers.Until(user, () => bob.IsFinished);
            return await shop.OpenPage(user, readersServer, "reload");
        });
        shoppers.Run();
    }

    // Bob warms up one cache, and then each server gets a new price at almost the same time.
    private static void RunTwoEditors(Shoppers shoppers, Action<Service> design)
    {
        var sim = shoppers.Simulation;
        shoppers.SetLatency(5.Milliseconds);
        var shop = new PriceCacheShop(shoppers, design);
        var bob = sim.AddUser("Bob", user => shop.OpenPage(user, ServerB));
        var maya = sim.AddUser("Maya", after: MayaStarts, user => shop.ChangePrice(user, ServerA, euros: 25));
        var leo = sim.AddUser("Leo", after: LeoStarts, user => shop.ChangePrice(user, ServerB, euros: 30));
        sim.AddUser("Ann", async user =>
        {
            await shoppers.Until(user, () => bob.IsFinished && maya.IsFinished && leo.IsFinished);
            var result = await OpenBothPages(user, "page");

            // A late message can still bring an old price back. After a long outage, there's no time to wait for one.
            if (shoppers.LongestDelay == TimeSpan.Zero || sim.Now > Shoppers.Outage)
                return result;
            await user.Delay(shoppers.LongestDelay);
            return await OpenBothPages(user, "reload");
        });
        shoppers.Run();

        async Task<string> OpenBothPages(Client user, string what)
        {
            await shop.OpenPage(user, ServerA, what);
            return await shop.OpenPage(user, ServerB, what);
        }
    }
}
