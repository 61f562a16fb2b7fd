using Fundamentals.Charts;
using Fundamentals.Exercises.Checking;
using Fundamentals.Faults;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Exercises;

/// <summary>Exercise 15.4: a writer that removes the entry twice still loses to a reader that stalls for longer.</summary>
internal static class BreakDoubleDelete
{
    private const string OldPrice = "20 EUR";
    private const string Get = "get";
    private const string Remove = "remove";
    private const string Miss = "miss";
    private const string Finishes = "finishes";

    private static readonly TimeSpan AnnArrives = 2.Seconds;

    public static Exercise<Action<Simulation>> Make() => new BreakIt
    {
        Harm = "Ann sees the old price after a finished change",
        Build = Build,
        Duration = 5.Seconds,
        WhenSolved = "The old price reached the cache after both removals. No wait is long enough to rule that out.",
        WhyNot = WhyNot,
        Draw = sim => Lifelines.Of(sim.Trace.Where(e => e.Kind != TraceKind.Note), sim.Outcome, new()
        {
            Order = ["Ann", "Cache", "Bob", "Database", "Maya"],
            ExplainHarm = e => sim.Violation is not null && e is { Kind: TraceKind.Deliver, Node: "Ann" }
                ? "Neither removal caught the old price."
                : null,
        }),
    }.Make(
        "15.4",
        "Break a double delete",
        "Maya has to succeed, so leave her alone. Which other request writes to the cache?",
        "Bob must read the database before Maya commits, and his fill must arrive after her second removal.",
        "Hold the messages between Bob and the database from 70 ms, when the response is on its way, until 600 ms.");

    private static (Simulation, Func<bool>) Build()
    {
        var sim = new Simulation(seed: 1, latency: 20.Milliseconds, timeout: 1.Seconds);
        sim.AddNode("Cache", () => new Store(null));
        sim.AddNode("Database", new Store(OldPrice));

        // Bob is a service, because a client can't be paused.
        sim.AddService("Bob", app => app.OnStart(() => OpenPage(to => app.Call<string>(to, Get), app.Send)));
        var maya = sim.AddClient("Maya", 150.Milliseconds, ChangePrice);
        var ann = sim.AddClient("Ann", AnnArrives, app => OpenPage(to => app.Call<string>(to, Get), app.Send));
        return (sim, () => maya.Result == Finishes && ann.Result == $"sees {OldPrice}");
    }

    private static async Task<string> OpenPage(Func<string, Task<string>> readFrom, Action<string, object> send)
    {
        var price = await readFrom("Cache");
        if (price == Miss)
        {
            price = await readFrom("Database");
            send("Cache", new Write("fill", price));
        }

        return $"sees {price}";
    }

    private static async Task<string> ChangePrice(Client app)
    {
        await app.Call("Database", new Write("commit", "25 EUR"));
        await app.Call("Cache", new Write(Remove, null));
        await app.Delay(200.Milliseconds);
        await app.Call("Cache", new Write(Remove, null));
        return app.Now <= AnnArrives ? Finishes : "finishes after Ann arrives";
    }

    private static string? WhyNot(Simulation sim)
    {
        if (sim.Clients.Single(client => client.Name == "Maya").Result != Finishes)
            return "It covers only a change that finishes without an error before Ann arrives.";
        var writes = sim.Trace.Events.Where(e => e is { Kind: TraceKind.Deliver, Node: "Cache" })
            .Select(e => e.Message!.Body).OfType<Write>().ToList();
        var staleFill = writes.FindLastIndex(write => write.Price == OldPrice);
        if (staleFill < 0)
            return WhyNoStaleFill(sim);
        return staleFill < writes.FindLastIndex(write => write.Verb == Remove)
            ? "Bob cached the old price, but one of Maya's removals came after that."
            : null;
    }

    private static string WhyNoStaleFill(Simulation sim)
    {
        if (sim.Faults.Active.Any(StallsBob))
            return "Bob is still stalled when the run ends, so he never fills the cache. End the fault with sim.Faults.EndAll().";
        var events = sim.Trace.Events;
        return events.Any(e => e is { Kind: TraceKind.Send, Message: { To: "Bob", Body: OldPrice } })
            && events.Any(e => e is { Kind: TraceKind.Timeout, Node: "Bob" })
            ? "The database sent Bob the old price, but his call timed out, so he never filled the cache."
            : "The old price never reached the cache. Bob has to read it before the commit, and then fill.";

        static bool StallsBob(Fault fault) =>
            fault.Kind is FaultKind.Hold or FaultKind.Pause && fault.Nodes.Concat(fault.Others).Contains("Bob");
    }

    private sealed record Write(string Verb, string? Price)
    {
        public override string ToString() => $"{Verb} {Price}".TrimEnd();
    }

    private sealed class Store(string? price) : IStateMachine, IHasState
    {
        private string? _price = price;

        public NodeState DescribeState() => NodeState.Replica(_price);

        public void Receive(INode node, Message message)
        {
            if (message.Body is Write write)
                _price = write.Price;
            if (message.Request != 0)
                node.Reply(message, message.Body is Write ? "OK" : _price ?? Miss);
        }
    }
}
