using Fundamentals.Charts;
using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 1.4: two payment servers that copy their idempotency keys to each other asynchronously.</summary>
internal static class PaymentCluster
{
    private const string First = "pay-1";
    private const string Second = "pay-2";
    private const string Charged = "charges Ann";

    public static Exercise<Action<Simulation>> Make() => new BreakIt
    {
        Harm = "Ann is charged twice",
        Build = Build,
        Duration = 10.Seconds,
        WhenSolved = "Each server checked its own copy of the keys, and neither found Ann's. "
            + "A key has to be checked and saved in one durable place, in one step.",
        WhyNot = ExplainSurvival,
        Draw = Draw,
    }.Make(
        "1.4",
        "Break the payment cluster",
        "Both servers have to charge the card. What makes the shop call pay-2, and what makes pay-2 charge?",
        "pay-1 must get the request, but the shop mustn't get its response in time. "
            + "Then the retry must reach pay-2 before the key does.",
        "Lose the response with sim.Faults.PartitionOneWay(\"pay-1\", \"shop\"). Then look at the picture, "
            + "and add a partition that drops the other message that pay-1 sends.");

    private static (Simulation Simulation, Func<bool> IsHarmed) Build()
    {
        var simulation = new Simulation(seed: 1, latency: 30.Milliseconds, timeout: 200.Milliseconds);
        simulation.AddNodes([First, Second], peers => new PaymentServer(peers.Single()));
        simulation.AddClient("shop", TimeSpan.Zero, PayAsync);
        return (simulation, () => ChargesIn(simulation).Count > 1);
    }

    private static async Task<string> PayAsync(Client shop)
    {
        var request = new Pay("order 7");
        try
        {
            await shop.Call(First, request);
        }
        catch (TimeoutException)
        {
            await shop.Delay(100.Milliseconds);
            await shop.Call(Second, request);
        }

        return "reports Paid";
    }

    private static List<TraceEvent> ChargesIn(Simulation simulation) =>
        [.. simulation.Trace.Events.Where(happened => happened is { Node: First or Second, Detail: Charged })];

    private static string ExplainSurvival(Simulation simulation)
    {
        bool Has(TraceKind kind, string server) => simulation.Trace.Events.Any(happened =>
            happened.Kind == kind && happened.Message is { Body: Pay } message && message.To == server);

        if (!Has(TraceKind.Send, Second))
            return "The shop got its response in time, so it never retried.";
        if (!Has(TraceKind.Deliver, First))
            return "pay-1 never handled the first request, so it charged nothing.";
        return Has(TraceKind.Deliver, Second)
            ? "Both servers got a request, but one of them already had the key from the other."
            : "pay-2 never handled the retry, so it charged nothing.";
    }

    private static Diagram Draw(Simulation simulation)
    {
        var repeats = ChargesIn(simulation).Skip(1).Select(charge => charge.Id).ToHashSet();
        return Lifelines.Of(simulation.Trace, $"The {simulation.Outcome}", new()
        {
            Order = ["shop", First, Second],
            MaxSentences = 1,
            ExplainHarm = happened =>
                repeats.Contains(happened.Id) ? $"{happened.Node} didn't have the key, so Ann pays again." : null,
        });
    }

    private sealed record Pay(string Key);

    private sealed record CopyKey(string Key);

    private sealed class PaymentServer(string peer) : IStateMachine, IHasState
    {
        private readonly HashSet<string> _keys = [];

        public void Receive(INode node, Message message)
        {
            if (message.Body is CopyKey copy)
                _keys.Add(copy.Key);
            if (message.Body is not Pay request)
                return;
            if (_keys.Add(request.Key))
            {
                node.Note(Charged);
                node.Send(peer, new CopyKey(request.Key));
            }

            node.Reply(message, "paid");
        }

        public NodeState DescribeState() => new(_keys.Count == 0 ? null : $"keys: {string.Join(", ", _keys)}");
    }
}
