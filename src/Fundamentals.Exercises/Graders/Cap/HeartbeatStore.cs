using Fundamentals.Charts;
using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Checking;
using Fundamentals.Exercises.Repairs;
using Fundamentals.Faults;
using Fundamentals.Histories;
using Fundamentals.Simulator;
using Design = (
    System.Func<Fundamentals.Simulator.Client, System.Threading.Tasks.Task<bool>> BuySeat,
    System.Action<Fundamentals.Simulator.Service> Server);
using Service = Fundamentals.Simulator.Service;

namespace Fundamentals.Exercises;

/// <summary>A store that takes a recent heartbeat as proof that it's up to date.</summary>
internal static class HeartbeatStore
{
    private const string SoldTwice = "the seat is sold twice";
    private const string GetsTicket = "gets the ticket", IsRefused = "is refused", IsTooLate = "is told “Sold out”";

    private static readonly string[] Cities = ["Paris", "Oslo", "Tokyo"];

    private static readonly Story[] Stories =
    [
        new Story($"Ann {GetsTicket}, and Bob {IsTooLate}")
            .Then("Paris holds sold to Ann", "Paris has heard a recent heartbeat, so it sells.")
            .Then("Tokyo holds sold to Ann", "Gossip tells Tokyo of the sale before Bob asks."),
        new Story($"Ann {GetsTicket}, and Bob {GetsTicket}")
            .Then("Paris holds sold to Ann", "Paris has heard a recent heartbeat, so it sells.")
            .Harm("Tokyo holds sold to Bob", "Tokyo has heard a heartbeat too, but not of Ann's purchase."),
    ];

    public static Design Original => (BuySeat, TicketServer);

    public static Exercise<Action<Simulation>> Break() => new BreakIt
    {
        Harm = SoldTwice,
        Build = Build,
        Duration = 1300.Milliseconds,
        WhenSolved = "A heartbeat shows that a link worked a moment ago, in one direction. "
            + "It doesn't show that another replica knows about this sale.",
        WhyNot = ExplainSurvival,
        Draw = Draw,
    }.Make(
        "2.4",
        "Break the heartbeat store",
        "Paris and Tokyo must each have heard some gossip just before they sell. Does it have to be from each other?",
        "Tokyo can keep hearing from Oslo, as long as Oslo never learns of Ann's purchase. "
            + "How long does Paris take to notice that it's cut off?",
        "Use sim.At to isolate Paris less than 300 ms before Ann buys.");

    public static Exercise<Func<Design>> Repair() => new RepairIt<Design>(
        "2.5",
        "Repair the heartbeat store",
        "Can two replicas each decide alone who gets the seat, however recently they have heard from each other?",
        "Every sale must pass through a replica that any competing sale also passes through, and which checks and "
            + "takes the seat in one step. That can be one fixed replica, or the overlap of two majorities.",
        "Delete the gossip and the heartbeat check, and send every Buy to Paris. To survive Paris being cut off, send "
            + "it to all three instead, and answer once two of them have given the same response.")
    {
        Original = Original,
        Scenario = RunSale,
        Promise = "exactly one buyer gets the seat, and each gets an answer in the end",
        WhenSolved = "By the CAP theorem, someone has to wait during a partition. "
            + "The table shows who does when the buyers come half a second apart.",
        SecondGoal = new("whichever city is cut off, the buyers outside it get an answer", FindStrandedBuyer),
    };

    private static string? FindStrandedBuyer(Func<FaultSchedule, Shoppers> runStory)
    {
        foreach (var city in Cities)
        {
            var run = runStory(new(new ScheduledFault(Fault.Isolate(city), TimeSpan.Zero, Shoppers.Outage)));
            var answered = run.Waits.Where(wait => wait.End < Shoppers.Outage).Select(wait => wait.What).ToHashSet();
            var stranded = run.Simulation.Clients
                .FirstOrDefault(buyer => buyer.Home != city && !answered.Contains(RequestOf(buyer)));
            if (stranded is not null)
                return $"While {city} is cut off, {stranded.Name} gets none in {stranded.Home}.";
        }

        return null;
    }

    private static string RequestOf(Client buyer) => $"{buyer.Name}'s request in {buyer.Home}";

    private static Task<bool> BuySeat(Client app) => app.Call<bool>(app.Home, new Buy(app.Name), 300.Milliseconds);

    private static void TicketServer(Service db)
    {
        string? owner = null;
        var heardAt = DateTimeOffset.MinValue;
        db.Every(100.Milliseconds, () =>
        {
            foreach (var city in Cities.Where(city => city != db.Name))
                db.Send(city, new Gossip(owner));
        });
        db.Map((Gossip gossip) =>
        {
            heardAt = db.Now;
            owner ??= gossip.Owner;
        });
        db.Map((Buy buy) =>
        {
            if (db.Now - heardAt > 300.Milliseconds)
                throw new UnavailableException("No heartbeat");
            owner ??= buy.Buyer;
            return owner == buy.Buyer;
        });
        db.Show(() => NodeState.Replica(owner is null ? "1 left" : $"sold to {owner}"));
    }

    private static (Simulation, Func<bool>) Build()
    {
        var sim = new Simulation(seed: 1, latency: 10.Milliseconds, timeout: 300.Milliseconds);
        foreach (var city in Cities)
            sim.AddDurableService(city, TicketServer);
        var ann = sim.AddUser("Ann", at: "Paris", after: 450.Milliseconds, BuyOnce);
        var bob = sim.AddUser("Bob", at: "Tokyo", after: 950.Milliseconds, BuyOnce);
        return (sim, () => ann.Result == GetsTicket && bob.Result == GetsTicket);

        static async Task<string> BuyOnce(Client app)
        {
            try
            {
                return await BuySeat(app) ? GetsTicket : IsTooLate;
            }
            catch (UnavailableException error)
            {
                return error.InjectedBy is null ? IsRefused : "gets an error";
            }
        }
    }

    private static void RunSale(Shoppers shoppers, Design design)
    {
        var (sim, random, tickets) = (shoppers.Simulation, shoppers.Random, 0);
        shoppers.SetLatency(40.Milliseconds);
        foreach (var city in Cities)
            sim.AddDurableService(city, design.Server);
        if (shoppers.IsStory)
        {
            AddBuyer("Ann", "Paris", startMs: 450);
            AddBuyer("Bob", "Tokyo", startMs: 950);
        }
        else
        {
            // Many of the buyers race, and some are alone.
            var (spreadMs, absent) = (random.Pick([5, 100, 600]), random.Pick(["Ann", "Bob", "", "", "", ""]));
            foreach (var buyer in ((string[])["Ann", "Bob"]).Where(buyer => buyer != absent))
                AddBuyer(buyer, random.Pick(Cities), startMs: 450 + random.Next(spreadMs));
        }

        shoppers.Never(SoldTwice, () => tickets > 1, () => FindDoubleSale(shoppers));
        shoppers.Eventually(
            "a buyer gets the seat",
            () => tickets > 0,
            () => FindUnsoldSeat(shoppers));
        shoppers.Run();

        void AddBuyer(string name, string city, int startMs)
        {
            sim.AddUser(name, at: city, after: startMs.Milliseconds, async app =>
            {
                var hasSeat = await shoppers.Insist(app, RequestOf(app), () => design.BuySeat(app));
                tickets += hasSeat ? 1 : 0;
                return hasSeat ? GetsTicket : IsTooLate;
            });
            sim.Network.Connect(name, city, new() { Latency = 2.Milliseconds });
        }
    }

    private static Harm FindDoubleSale(Shoppers shoppers) =>
        Evidence.HarmOf($"{NameBuyers(shoppers)} each got a ticket for the one seat.", MarkResults(shoppers));

    private static Harm FindUnsoldSeat(Shoppers shoppers)
    {
        var trace = shoppers.Simulation.Trace;
        var sentence = $"{NameBuyers(shoppers)} heard “Sold out”, but nobody got a ticket.";

        // “Sold out” may be the right answer for a buyer whose calls all worked.
        if (shoppers.Served.FindAll(wait => trace.FailedCallOf(wait).Exists()) is not [var unlucky])
            return Evidence.HarmOf(sentence, MarkResults(shoppers));
        var buyer = unlucky.Client.Name;
        return Evidence.HarmOf(
            sentence,
            trace.LastStepOf(unlucky).Mark($"{buyer} {IsTooLate} after a failed call."),
            trace.FailedCallOf(unlucky).Mark($"One of {buyer}'s calls has failed."));
    }

    private static string NameBuyers(Shoppers shoppers) =>
        string.Join(" and ", shoppers.Served.Select(wait => $"{wait.Client.Name} in {wait.Client.Home}"));

    private static IEnumerable<HarmMark?> MarkResults(Shoppers shoppers) => shoppers.Served.Select(wait =>
        shoppers.Simulation.Trace.MarkResult(wait, $"{wait.Client.Name} {wait.Client.Result}"));

    private static string? ExplainSurvival(Simulation sim) =>
        sim.Clients.FirstOrDefault(buyer => buyer.Result != GetsTicket) switch
        {
            { Result: IsRefused } buyer => $"{buyer.Home} had heard no gossip for 300 ms, so it refused {buyer.Name}.",
            { Result: IsTooLate } buyer => $"{buyer.Home} already knew of a sale when {buyer.Name} tried to buy.",
            _ => null,
        };

    // The heartbeat that each seller heard last is what let it sell, so it stands out from the other gossip.
    private static Diagram Draw(Simulation sim)
    {
        var deliveries = sim.Trace.Events.Where(happened => happened.Kind is TraceKind.Deliver).ToList();
        var trusted = deliveries.Where(sale => sale.Message!.Body is Buy)
            .Select(sale => deliveries.FindLast(heard =>
                heard.Id < sale.Id && heard.Node == sale.Node && heard.Message!.Body is Gossip).Message?.Id)
            .ToHashSet();
        return Lifelines.Of(sim, new()
        {
            Stories = Stories,
            Routine = message => message.Body is Gossip && !trusted.Contains(message.Id),
            Labeled = message => message.Body is not Gossip || trusted.Contains(message.Id),
        });
    }

    private sealed record Buy(string Buyer);

    private sealed record Gossip(string? Owner)
    {
        public override string ToString() => Owner is null ? "heartbeat" : $"sold to {Owner}";
    }
}
