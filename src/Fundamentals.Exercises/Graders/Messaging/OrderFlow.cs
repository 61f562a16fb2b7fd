using Fundamentals.Exercises.Checking;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Messaging;
using Fundamentals.Networking;
using Fundamentals.Simulator;
using Design = (
    System.Action<Fundamentals.Simulator.Service, System.Collections.Generic.List<Fundamentals.Exercises.OrderLine>>
        Database,
    System.Action<Fundamentals.Simulator.Service> Relay,
    System.Action<Fundamentals.Simulator.Service, System.Collections.Generic.List<Fundamentals.Exercises.OrderLine>>
        Warehouse);

namespace Fundamentals.Exercises;

/// <summary>A relay that clears its whole outbox, and an inbox that trusts the queue's message numbers.</summary>
internal static class OrderFlow
{
    public const string DatabaseName = "orders", RelayName = "relay", QueueName = "queue", WarehouseName = "warehouse";

    private const int AnnsOrder = 7, BobsOrder = 8;

    // About how long a relay works on a batch.
    private const int BatchMs = 50;

    private static readonly TimeSpan PollPeriod = 10.Seconds;
    private static readonly LinkOptions FastLink = new() { Latency = 1.Milliseconds };

    // Neither the order nor the book is a key by itself.
    internal static readonly OrderLine[] Lines =
        [new(AnnsOrder, "Dune"), new(AnnsOrder, "Emma"), new(BobsOrder, "Dune")];

    public static Exercise<Func<Design>> Repair() => new RepairIt<Design>(
        "12.6",
        "Repair the order flow",
        "Which rows does the relay delete, and which has it published? And what does the warehouse see when one line "
            + "is published twice?",
        "A delete has to name its rows, because the outbox can change before that request arrives, or arrives again. "
            + "The inbox needs a key that's the same for every publish of a line, and different for any other line.",
        "Replace Clear with a record Delete(OrderLine Line), and send it once the queue has confirmed that line. "
            + "In the warehouse, use the order and the book together as the key.")
    {
        Original = (OrderDatabase, Relay, Warehouse),
        Scenario = RunOrders,
        PlanFaults = LateRequests.Plan,
        Promise = "every line of every order is packed exactly once",
        WhenSolved = "A row may leave the outbox only once its own message is safe, and a key has to name the work "
            + "and not the message that carries it.",
        SecondGoal = new("when nothing fails, no line is published twice", FindRepeatedPublish),
    };

    private static void OrderDatabase(Service db, List<OrderLine> outbox)
    {
        db.Map("unsent", () => outbox.ToArray());
        db.Map((Clear _) => outbox.Clear());
    }

    private static void Relay(Service app) => app.Every(PollPeriod, async () =>
    {
        var batch = await app.Call<OrderLine[]>(DatabaseName, "unsent");
        foreach (var line in batch)
            await app.Call(QueueName, new Publish(line));
        if (batch.Length > 0)
            await app.Call(DatabaseName, new Clear());
    });

    private static void Warehouse(Service app, List<OrderLine> packed)
    {
        var inbox = new HashSet<long>();
        app.Map((Deliver message) =>
        {
            var isNew = inbox.Add(message.Number);
            if (isNew)
                packed.Add((OrderLine)message.Body);
            app.Send(QueueName, new Acknowledge(message.Number));
        });
    }

    private static void RunOrders(Shoppers shoppers, Design design)
    {
        var sim = shoppers.Simulation;
        shoppers.SetLatency(6.Milliseconds);
        var outbox = LinesOf(AnnsOrder).ToList();
        var packed = Deploy(sim, shoppers.Changes, design, outbox);
        var harm = new OrderFlowHarm(shoppers, outbox, packed);
        sim.AddUser("Bob", OrderDuringAnnsBatch);

        // These links get Bob's order into the outbox before the relay's delete, and before a duplicate of its read.
        sim.Network.Connect(QueueName, WarehouseName, FastLink);
        sim.Network.Connect("Bob", DatabaseName, FastLink);
        shoppers.Never("a line is packed twice", () => HasRepeat(packed), harm.FindRepeat);
        shoppers.Eventually("every line is packed", IsAllPacked, harm.FindMissing);
        shoppers.Outcome = () => $"ordered: {Results.Write(Lines)}, packed: {Results.Write(packed)}"
            + DescribeUnpublished(shoppers, missing: Lines.Except(packed).Except(outbox));
        shoppers.Run(aftermath: PollPeriod + 1.Seconds, isSettled: IsAllPacked);

        bool IsAllPacked() => packed.Count == Lines.Length && Array.TrueForAll(Lines, packed.Contains);

        async Task OrderDuringAnnsBatch(Client bob)
        {
            // This only measures. Awaiting it would report a lost line as a customer who isn't served.
            _ = shoppers.Until(bob, IsAllPacked, "packing both orders");

            // No fixed time would meet the relay at work, because the learner chooses how often it polls.
            await Task.WhenAny(shoppers.Until(bob, () => packed.Count > 0), bob.Delay(2 * Shoppers.Outage));
            if (!shoppers.IsStory)
                await bob.Delay(shoppers.Random.Next(BatchMs).Milliseconds);
            await shoppers.Retry(bob, () => bob.Call(DatabaseName, new PlaceOrder(BobsOrder)));
        }
    }

    private static string DescribeUnpublished(Shoppers shoppers, IEnumerable<OrderLine> missing)
    {
        var published = ListPublished(shoppers.Simulation);
        var lost = missing.Where(line => !published.Contains(line)).ToList();

        // Bob's line may not be in the outbox yet, and a design's own type of message could hold any line.
        var isCertain = shoppers.AreServed() && published.TrueForAll(body => body is OrderLine);
        return isCertain && lost.Count > 0 ? $", deleted without being published: {Results.Write(lost)}" : "";
    }

    private static List<object> ListPublished(Simulation sim) =>
    [
        .. sim.Trace.Events
            .Where(happened => happened.Kind == TraceKind.Send)
            .Select(happened => happened.Message?.Body)
            .OfType<Publish>()
            .Select(publish => publish.Body),
    ];

    private static List<OrderLine> Deploy(Simulation sim, Changes changes, Design design, List<OrderLine> outbox)
    {
        var packed = new List<OrderLine>();
        sim.AddDurableService(DatabaseName, db =>
        {
            MapCheckout(db, outbox);
            changes.Show(db, () => outbox);
            design.Database(db, outbox);
        });
        sim.AddService(RelayName, design.Relay);
        var options = new QueueOptions { VisibilityTimeout = PollPeriod, MaxInFlight = Lines.Length };
        sim.AddNode(QueueName, new MessageQueue(WarehouseName, options));
        sim.AddDurableService(WarehouseName, app =>
        {
            changes.Show(app, () => packed is [] ? "packed: nothing" : $"packed: {string.Join(", ", packed)}");
            design.Warehouse(app, packed);
        });
        return packed;
    }

    /// <summary>Adds the transaction that saves an order.</summary>
    private static void MapCheckout(Service db, List<OrderLine> outbox)
    {
        var orders = new HashSet<int>();
        db.Map((PlaceOrder request) =>
        {
            var isNew = orders.Add(request.Order);
            if (isNew)
                outbox.AddRange(LinesOf(request.Order));
        });
    }

    private static IEnumerable<OrderLine> LinesOf(int order) => Lines.Where(line => line.Order == order);

    // This runs after every event of a search, so it avoids allocating a set.
    private static bool HasRepeat(List<OrderLine> packed)
    {
        for (var i = 1; i < packed.Count; i++)
        {
            if (packed.IndexOf(packed[i]) < i)
                return true;
        }

        return false;
    }

    private static string? FindRepeatedPublish(Func<FaultSchedule, Shoppers> run)
    {
        var publishes = ListPublished(run(FaultSchedule.Empty).Simulation).Count;
        return publishes > Lines.Length ? $"The queue got {publishes} messages for {Lines.Length} lines." : null;
    }

    internal sealed record Clear;

    private sealed record PlaceOrder(int Order)
    {
        public override string ToString() => $"order #{Order}";
    }
}
