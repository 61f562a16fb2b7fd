using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>A store that takes a recent heartbeat as proof that it's up to date.</summary>
internal static class HeartbeatStore
{
    private const string InStock = "1 left", SoldOut = "sold out";
    private const string GetsTicket = "gets the ticket", IsRefused = "is refused", IsTooLate = "is told “Sold out”";

    public static Exercise<Action<Simulation>> Make() => new BreakIt
    {
        Harm = "the seat is sold twice",
        Build = Build,
        Duration = 1300.Milliseconds,
        WhenSolved = "A heartbeat shows that a link worked a moment ago, in one direction. "
            + "It doesn't show that another replica knows about this sale.",
        WhyNot = ExplainSurvival,
    }.Make(
        "2.4",
        "Break the heartbeat store",
        "Paris and Tokyo must each have heard some gossip just before they sell. Does it have to be from each other?",
        "Tokyo can keep hearing from Oslo, as long as Oslo never learns of Ann's purchase. "
            + "How long does Paris take to notice that it's cut off?",
        "Use sim.At to isolate Paris less than 300 ms before Ann buys.");

    private static (Simulation, Func<bool>) Build()
    {
        var sim = new Simulation(seed: 1, latency: 10.Milliseconds, timeout: 300.Milliseconds);
        sim.AddNodes(["Paris", "Oslo", "Tokyo"], peers => new Replica(peers));
        var ann = sim.AddClient("Ann", at: "Paris", after: 450.Milliseconds, BuyTicket);
        var bob = sim.AddClient("Bob", at: "Tokyo", after: 950.Milliseconds, BuyTicket);
        return (sim, () => ann.Result == GetsTicket && bob.Result == GetsTicket);
    }

    private static async Task<string> BuyTicket(Client app) => await app.Call<string>(app.Home, "Buy") switch
    {
        "OK" => GetsTicket,
        SoldOut => IsTooLate,
        _ => IsRefused,
    };

    private static string? ExplainSurvival(Simulation sim) =>
        sim.Clients.FirstOrDefault(buyer => buyer.Result != GetsTicket) switch
        {
            { Result: IsRefused } buyer => $"{buyer.Home} had heard no gossip for 300 ms, so it refused {buyer.Name}.",
            { Result: IsTooLate } buyer => $"{buyer.Home} already knew of a sale when {buyer.Name} tried to buy.",
            _ => null,
        };

    private sealed record Gossip(string Stock)
    {
        public override string ToString() => Stock;
    }

    private sealed class Replica(Peers peers) : IStateMachine, IHasState
    {
        private string _stock = InStock;
        private DateTimeOffset _heardAt = DateTimeOffset.MinValue;

        public NodeState DescribeState() => NodeState.Replica(_stock);

        public void Start(INode node) => node.SetTimer(100.Milliseconds, "gossip");

        public void TimerFired(INode node, object timer)
        {
            foreach (var peer in peers)
                node.Send(peer, new Gossip(_stock));
            Start(node);
        }

        public void Receive(INode node, Message message)
        {
            if (message.Body is Gossip gossip)
            {
                _heardAt = node.Now;
                if (gossip.Stock == SoldOut)
                    _stock = SoldOut;
            }
            else if (node.Now - _heardAt > 300.Milliseconds)
            {
                node.Reply(message, "no heartbeat");
            }
            else
            {
                node.Reply(message, _stock == InStock ? "OK" : SoldOut);
                _stock = SoldOut;
            }
        }
    }
}
