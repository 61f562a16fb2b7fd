using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;
using Design = (
    System.Action<Fundamentals.Simulator.Service> LockServer,
    System.Action<Fundamentals.Simulator.Service> Worker,
    System.Action<Fundamentals.Simulator.Service, System.Collections.Generic.List<string>> Database);

namespace Fundamentals.Exercises;

/// <summary>A job that loads, changes and saves a list, and trusts a lease to keep other workers out.</summary>
internal static class DeliveryJob
{
    public const string Promise = "each confirmed order is on the list once, and no order disappears from it";

    // The seeds up to this one have only two orders, because their failures are easier to read.
    private const int SmallSeeds = 15;

    private static readonly TimeSpan Lease = 500.Milliseconds;

    public static TimeSpan AfterFirstLease => Lease + 35.Milliseconds;

    public static TimeSpan Aftermath => 2.Seconds;

    public static Exercise<Func<Design>> Repair() => new RepairIt<Design>(
        "6.5",
        "Repair the delivery job",
        "A save can arrive long after the worker's last check. Which service can still stop it, and what does it "
            + "need to know?",
        "The database has to refuse a save once a newer holder has loaded the list, even if that holder hasn't saved "
            + "yet. A worker whose save is refused mustn't confirm the order.",
        "Send the token with both the load and the save. On a load, the database keeps the highest token that it has "
            + "seen. A save returns false if its token is lower than that, and the worker returns the save's result.")
    {
        Original = (LockServer, Worker, Database),
        Scenario = RunOrders,
        Measure = StageOverlaps,
        Promise = Promise,
        WhenSolved = "A lease can only make overlaps rare. The service that stores the data has to make them "
            + "harmless.",
    };

    private static void LockServer(Service locks)
    {
        var lastToken = 0;
        var expiry = DateTimeOffset.MinValue;
        locks.Map("acquire", () =>
        {
            if (locks.Now < expiry)
                return 0;
            expiry = locks.Now + Lease;
            return ++lastToken;
        });
    }

    private static void Worker(Service app) => app.Map(async (string order) =>
    {
        var token = await app.Call<int>(DeliveryDepot.LockName, "acquire");
        if (token == 0)
            return false;
        var orders = await app.Call<string[]>(DeliveryDepot.DatabaseName, new LoadList());
        await app.Call(DeliveryDepot.DatabaseName, new SaveList([.. orders.Union([order])]));
        return true;
    });

    private static void Database(Service db, List<string> deliveries)
    {
        db.Map((LoadList _) => deliveries.ToArray());
        db.Map((SaveList save) =>
        {
            deliveries.Clear();
            deliveries.AddRange(save.Orders);
        });
    }

    private static DeliveryDepot BuildDepot(Shoppers shoppers, Design design)
    {
        shoppers.SetLatency(10.Milliseconds);
        return new(shoppers, design.LockServer, design.Worker, design.Database);
    }

    // Two orders on one worker overlap too, which matters if that worker keeps only one token.
    private static Measurement StageOverlaps(Design design, Action<Simulation> watch)
    {
        var onTwoWorkers = Stage(bobsWorker: 1);
        return onTwoWorkers.Shortfall is null ? Stage(bobsWorker: 0) : onTwoWorkers;

        Measurement Stage(int bobsWorker) =>
            new OverlappingHolders(run => BuildDepot(run, design), watch, bobsWorker).Measure();
    }

    private static void RunOrders(Shoppers shoppers, Design design)
    {
        var sim = shoppers.Simulation;
        var depot = BuildDepot(shoppers, design);
        sim.AddUser("Ann", ann => depot.Order(ann, "lamp", firstWorker: 0));
        sim.AddUser("Bob", after: ChooseStart(), bob => depot.Order(bob, "book", firstWorker: 1));
        if (sim.Seed > SmallSeeds)
            sim.AddUser("Maya", after: ChooseStart(), maya => depot.Order(maya, "rug", firstWorker: 0));
        shoppers.Run(Aftermath);

        TimeSpan ChooseStart() =>
            shoppers.IsStory ? AfterFirstLease : shoppers.Random.Pick<TimeSpan>([TimeSpan.Zero, AfterFirstLease]);
    }

    private sealed record LoadList;

    private sealed record SaveList(string[] Orders);
}
