using Fundamentals.Exercises.Checking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Read-your-writes that depends on the user staying with one replica.</summary>
internal static class StickySession
{
    private const string Primary = "Primary", Pinned = "Replica A", Spare = "Replica B";
    private const string OldAddress = "Elm St", NewAddress = "Oak St";

    public static Exercise<Action<Simulation>> Make() => new BreakIt
    {
        Harm = "Ann's saved edit vanishes",
        Build = Build,
        Duration = 1.Seconds,
        WhenSolved = "The guarantee depended on one replica. A session token travels with the user, "
            + "so it exposes a stale copy wherever the read goes.",
        WhyNot = ExplainSurvival,
    }.Make(
        "4.5",
        "Break the sticky session",
        "Which replica is sure to have the new address when Ann is told “Saved”, and which one isn't?",
        "Use two faults: one keeps Replica B behind, and the other sends Ann's reload there. Her save must still succeed.",
        "Hold the messages between the primary and Replica B, and use sim.At to crash Replica A between her two calls.");

    private static (Simulation, Func<bool>) Build()
    {
        var sim = new Simulation(seed: 1, latency: 5.Milliseconds, timeout: 200.Milliseconds);
        sim.AddNodes([Pinned, Primary, Spare], peers => new Database(peers));
        var ann = sim.AddClient("Ann", after: 100.Milliseconds, SaveAndReload);
        return (sim, () => ann.Result == $"sees {OldAddress}");
    }

    private static async Task<string> SaveAndReload(Client app)
    {
        await app.Call(Primary, new Save(NewAddress));
        await app.Delay(500.Milliseconds - app.Now);
        try
        {
            return $"sees {await app.Call(Pinned, "Load")}";
        }
        catch (TimeoutException)
        {
            return $"sees {await app.Call(Spare, "Load")}";
        }
    }

    private static string ExplainSurvival(Simulation sim) =>
        sim.Trace.Events.LastOrDefault(happened => happened is { Kind: TraceKind.Deliver, Node: "Ann" }).Message switch
        {
            null => "Ann was never told “Saved”, so the design promised her nothing.",
            { From: Primary } => "Neither replica answered Ann's reload in time, and an error isn't a stale read.",
            var response => $"{response.From} answered Ann's reload, and it had her new address.",
        };

    private sealed record Save(string Address);

    private sealed record Copy(string Address)
    {
        public override string ToString() => Address;
    }

    private sealed class Database(Peers peers) : IStateMachine, IHasState
    {
        private string _address = OldAddress;
        private Message? _pendingSave;

        public NodeState DescribeState() => NodeState.Replica(_address);

        public void Receive(INode node, Message message)
        {
            switch (message.Body)
            {
                case Save save:
                    (_address, _pendingSave) = (save.Address, message);
                    foreach (var replica in peers)
                        node.Send(replica, new Copy(_address));
                    break;
                case Copy copy:
                    _address = copy.Address;
                    if (node.Name == Pinned)
                        node.Send(Primary, "applied");
                    break;
                case "applied" when _pendingSave is not null:
                    node.Reply(_pendingSave, "Saved");
                    _pendingSave = null;
                    break;
                case "Load":
                    node.Reply(message, _address);
                    break;
            }
        }
    }
}
