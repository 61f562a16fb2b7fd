using Fundamentals.Charts;
using Fundamentals.Exercises.Checking;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;
using Design = (
    System.Func<Fundamentals.Simulator.Client, string, System.Threading.Tasks.Task> PayOrder,
    System.Action<Fundamentals.Simulator.Service> Server,
    System.Action<Fundamentals.Simulator.Service, System.Collections.Generic.List<string>> Ledger);
using Service = Fundamentals.Simulator.Service;

namespace Fundamentals.Exercises;

/// <summary>Two payment servers that keep their idempotency keys in memory, and copy them to each other.</summary>
internal static class PaymentCluster
{
    public const string LedgerName = "ledger";

    private const string First = "pay-1", Second = "pay-2", AnnsOrder = "order 7";

    public static Design Original => (PayOrder, PaymentServer, Ledger);

    public static Exercise<Action<Simulation>> Break() => new BreakIt
    {
        Harm = "Ann is charged twice",
        Build = Build,
        Duration = 10.Seconds,
        WhenSolved = "Nothing that the servers remembered could stop the second charge.",
        WhyNot = ExplainSurvival,
        Draw = Draw,
    }.Make(
        "1.4",
        "Break the payment cluster",
        "Both servers have to charge the card. What makes the shop call pay-2, and what makes pay-2 charge?",
        "pay-1 must get the request, but the shop mustn't get its response in time. "
            + "Then the retry must reach pay-2 before the key does.",
        "Lose the response with sim.Faults.PartitionOneWay(\"pay-1\", \"shop\"). Then look at the picture, "
            + "and add a partition that drops pay-1's message to pay-2.");

    public static Exercise<Func<Design>> Repair() => new RepairIt<Design>(
        "1.5",
        "Repair the payment cluster",
        "Which node can know for certain whether an order has been charged, even after a crash?",
        "Check the key in the same step that adds the charge. Then ask what a server may answer when it has seen a "
            + "key, but doesn't know whether its charge reached the ledger.",
        "Let the ledger add a charge only if it doesn't have that key yet, and respond normally either way. "
            + "Delete the servers' keys, so that a server passes every request on and responds only after the "
            + "ledger has.")
    {
        Original = Original,
        Scenario = (shoppers, design) => RunOrders(shoppers, design, isBusy: false),
        OtherScenario = (shoppers, design) => RunOrders(shoppers, design, isBusy: true),
        Promise = "every order is confirmed in the end, and charged exactly once",
        WhenSolved = "A key has to be checked and saved in one durable place, in the same step as the work. "
            + "Here is who waits for that place.",
    };

    private static async Task PayOrder(Client shop, string order)
    {
        try
        {
            await shop.Call(First, new PayRequest(order), timeout: 200.Milliseconds);
        }
        catch (Exception error) when (error.IsFailedCall())
        {
            await shop.Delay(100.Milliseconds);
            await shop.Call(Second, new PayRequest(order), timeout: 200.Milliseconds);
        }
    }

    private static void PaymentServer(Service app)
    {
        var keys = new HashSet<string>();
        app.Map((CopyKey copy) => keys.Add(copy.Key));
        app.Map(async (PayRequest request) =>
        {
            if (keys.Contains(request.Key))
                return;
            keys.Add(request.Key);
            await app.Call(LedgerName, new AddCharge(request.Key));
            app.Send(app.Name == First ? Second : First, new CopyKey(request.Key));
        });
        app.Show(() => $"keys: {keys.Count}");
    }

    private static void Ledger(Service db, List<string> charges) => db.Map((AddCharge charge) => charges.Add(charge.Key));

    private static List<string> Deploy(Simulation sim, Changes changes, Design design)
    {
        var charges = new List<string>();
        sim.AddService(First, design.Server);
        sim.AddService(Second, design.Server);
        sim.AddDurableService(LedgerName, db =>
        {
            changes.Show(db, () => $"charges: {charges.Count}");
            design.Ledger(db, charges);
        });
        foreach (var server in (string[])[First, Second])
            sim.Network.Connect(server, LedgerName, new() { Latency = 0.1.Milliseconds });
        return charges;
    }

    private static (Simulation, Func<bool>) Build()
    {
        var sim = new Simulation(seed: 1, latency: 30.Milliseconds, timeout: 1.Seconds);
        var charges = Deploy(sim, new Changes(sim.Trace, isOn: false), Original);
        sim.AddUser("shop", PayForAnn);
        return (sim, () => charges.Count > 1);
    }

    private static async Task<string> PayForAnn(Client shop)
    {
        await PayOrder(shop, AnnsOrder);
        return "reports Paid";
    }

    // A busy shop has already charged an order, and Bob pays while Ann's request is in flight.
    private static void RunOrders(Shoppers shoppers, Design design, bool isBusy)
    {
        var sim = shoppers.Simulation;
        shoppers.SetLatency(30.Milliseconds);
        var charges = Deploy(sim, shoppers.Changes, design);
        var audit = new LedgerAudit(charges);
        var harm = new PaymentHarm(shoppers, audit);
        sim.AddUser("shop", async shop =>
        {
            if (isBusy)
                await Pay(shop, "Maya", "order 6");

            // Task.WhenAll would keep the simulator from finding an unsupported await in the learner's request.
            var ann = Pay(shop, "Ann", AnnsOrder);
            var bob = isBusy ? PayLater(shop) : Task.CompletedTask;
            await ann;
            await bob;
            return "reports Paid";
        });
        shoppers.Never("an order is charged twice", audit.HasDoubleCharge, harm.FindDoubleCharge);
        shoppers.Never(
            "an order is confirmed without a charge",
            () => audit.FindUnpaid() is not null,
            harm.FindMissingCharge);
        shoppers.Outcome = () => $"charged: {Results.Write(charges)}, confirmed: {Results.Write(audit.Confirmed)}";
        shoppers.Run(aftermath: 4.Seconds);

        async Task Pay(Client shop, string customer, string order)
        {
            audit.Placed.Add(order);
            await shoppers.Insist(shop, $"{customer}'s payment", () => design.PayOrder(shop, order));
            audit.Confirmed.Add(order);
        }

        async Task PayLater(Client shop)
        {
            var delayMs = shoppers.IsStory ? 10 : shoppers.Random.Next(300);
            await shop.Delay(delayMs.Milliseconds);
            await Pay(shop, "Bob", "order 8");
        }
    }

    private static string ExplainSurvival(Simulation sim)
    {
        bool Has(TraceKind kind, string server) => sim.Trace.Events.Any(happened =>
            happened.Kind == kind && happened.Message is { Body: PayRequest } message && message.To == server);

        if (!Has(TraceKind.Send, Second))
            return "The shop got a response in time, so it never retried.";
        if (!Has(TraceKind.Deliver, First))
            return "pay-1 never handled the first request, so it charged nothing.";
        if (!Has(TraceKind.Deliver, Second))
            return "pay-2 never handled the retry, so it charged nothing.";
        return sim.Trace.Events.Count(happened => happened is { Kind: TraceKind.Send, Message.Body: AddCharge }) > 1
            ? "Both servers sent a charge, but they didn't both reach the ledger."
            : "Both servers got a request, but one of them already had the key from the other.";
    }

    private static Diagram Draw(Simulation sim)
    {
        var repeats = sim.Trace.Events.Where(happened => happened is { Kind: TraceKind.Deliver, Node: LedgerName })
            .Skip(1).Select(charge => charge.Id).ToHashSet();
        var healthy = new Story("The shop reports Paid")
            .Then($"shop → {First}: PayRequest*", "The key is new, so pay-1 calls the ledger.")
            .Then($"{First} → {Second}: CopyKey*", "From here on, pay-2 would recognize a retry.");
        var isHealthy = sim.Violation is null && sim.Faults.Schedule.Faults is [];
        return Lifelines.Of(sim.Trace, $"The {sim.Outcome}", new()
        {
            Order = ["shop", .. sim.Trace.Nodes],
            Stories = isHealthy ? [healthy] : [],
            MaxSentences = isHealthy ? null : 1,
            ExplainHarm = happened => repeats.Contains(happened.Id) ? "The ledger adds a second charge." : null,
        });
    }

    private sealed record PayRequest(string Key);

    private sealed record CopyKey(string Key);

    private sealed record AddCharge(string Key);
}
