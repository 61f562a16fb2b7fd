using Fundamentals.Exercises.Repairs;
using Fundamentals.Networking;
using Fundamentals.Simulator;
using static Fundamentals.Exercises.FlashSaleShop;

namespace Fundamentals.Exercises;

/// <summary>A checkout that checks the stock only once, and takes its own save for another customer's.</summary>
internal static class FlashSale
{
    private const string Promise =
        "“bought” takes exactly one copy, and “sold out” takes none and means that none is left";

    private const int Customers = 2;
    private const int AmpleStock = 1000;

    // These come first, because a failure with only two orders is easier to read.
    private const int ColdSeeds = 15;

    private static readonly TimeSpan Aftermath = 4.Seconds;
    private static readonly TimeSpan RushStarts = 20.Milliseconds;
    private static readonly TimeSpan RushEnds = RushStarts + 1.Seconds;

    public static Exercise<Func<Action<Service>>> Repair() => new RepairIt<Action<Service>>(
        "16.4",
        "Repair the flash sale",
        "Which decision does the loop fail to repeat? And when a save conflicts, whose write may have changed the "
            + "version?",
        "Every attempt has to find out from the document alone whether this order already has a copy, even if "
            + "another customer has bought one since, and even if none is left.",
        "Save Tags = [.. book.Tags, order] together with the new stock. In every attempt, load the book, return "
            + "\"bought\" if its tags contain the order, and only then check the stock.")
    {
        Original = SaleServer,
        Scenario = RunSale,
        Measure = RunRush,
        Promise = Promise,
        WhenSolved = "A version says that the document has changed, but not who changed it. That takes a record of "
            + "the order in the same write.",
    };

    private static void SaleServer(Service app) => app.Map(async (string _) =>
    {
        var book = await app.Call<BookDocument>(StoreName, "load");
        if (book.Stock == 0)
            return FlashSaleShop.SoldOut;
        while (true)
        {
            var isSaved = await TrySave(app, book with { Stock = book.Stock - 1 });
            if (isSaved)
                return Bought;
            book = await app.Call<BookDocument>(StoreName, "load");
        }
    });

    private static async Task<bool> TrySave(Caller caller, BookDocument book)
    {
        try
        {
            return await caller.Call<bool>(StoreName, new SaveBook(book), timeout: 200.Milliseconds);
        }
        catch (Exception error) when (error.IsFailedCall())
        {
            return await caller.Call<bool>(StoreName, new SaveBook(book));
        }
    }

    private static void RunSale(Shoppers shoppers, Action<Service> server)
    {
        var sim = shoppers.Simulation;

        // With one copy each, a retry can meet both another customer's save and an empty shelf.
        var copies = shoppers.IsStory ? Customers : shoppers.Random.Pick<int>([Customers - 1, Customers + 1]);

        // An earlier order leaves its traces in the document, and in one server's memory.
        var isWarm = sim.Seed > ColdSeeds;
        var start = isWarm ? shoppers.ThinkTime : TimeSpan.Zero;
        if (isWarm)
            copies++;
        shoppers.SetLatency(10.Milliseconds);
        var shop = new FlashSaleShop(shoppers, server, copies);
        if (isWarm)
            sim.AddUser("Maya", maya => shop.Buy(maya, "order 6", firstServer: 0));
        sim.AddUser("Ann", after: start, ann => shop.Buy(ann, "order 7", firstServer: 0));
        sim.AddUser("Bob", after: start + 5.Milliseconds, bob => shop.Buy(bob, "order 8", firstServer: 1));
        shoppers.Outcome = () => $"{sim.Outcome}. The stock went from {copies} to {shop.Stock}";
        shoppers.Run(Aftermath);
    }

    // The search's few customers can't use up a loop's attempts, or push an order out of a list of recent ones.
    private static Measurement RunRush(Action<Service> server, Action<Simulation> watch)
    {
        var (shoppers, summary) = PlayRush(server, watch);
        if (shoppers.Simulation.Violation is not { } harm)
            return new();

        var tried = "a crowd buys for a second. Ann's saves keep conflicting, and Bob repeats his order afterward";
        return new()
        {
            Shortfall = new($"Invariant broken: {harm}.", tried, Promise, summary),
            Replay = new(watch, record =>
                WaitEvidence.BlameLastResult(PlayRush(server, record).Shoppers, $"In the rush, {summary}.")),
        };
    }

    private static (Shoppers Shoppers, string Summary) PlayRush(Action<Service> server, Action<Simulation> watch)
    {
        var sim = new Simulation(seed: 1, new() { Link = new() { Latency = 1.Milliseconds } });
        watch(sim);
        var shoppers = new Shoppers(sim);
        var shop = new FlashSaleShop(shoppers, server, AmpleStock);

        // On this link, a whole order from the crowd fits between any load and save for Ann.
        sim.Network.Connect(Servers[0], StoreName, new LinkOptions { Latency = 5.Milliseconds });
        sim.AddUser("Ann", after: RushStarts, ann => shop.Buy(ann, "order 7", firstServer: 0));
        var crowd = sim.AddUser("the crowd", after: RushStarts, async user =>
        {
            for (var number = 9; sim.Now < RushEnds; number++)
                await shop.Buy(user, $"order {number}", firstServer: 1);
        });
        sim.AddUser("Bob", async bob =>
        {
            await shop.Buy(bob, "order 8", firstServer: 1);
            await shoppers.Until(bob, () => crowd.IsFinished);
            await shop.Buy(bob, "order 8", firstServer: 0);
        });
        sim.Eventually("every customer is served", shoppers.AreServed);
        shoppers.Run(Aftermath);
        return (shoppers, shop.Summarize());
    }
}
