using Fundamentals.Charts;
using Fundamentals.Exercises.Checking;
using Fundamentals.Messaging;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Exercises;

/// <summary>Exercise 12.5: a duplicate check that survives crashes, but not two handlers at once.</summary>
internal static class BreakDuplicateCheck
{
    private const string Select = "SELECT";
    private const string Committed = "committed";
    private const string New = "new";
    private const string AlreadyPaid = "already paid";

    public static Exercise<Action<Simulation>> Make() => new BreakIt
    {
        Harm = "Ann is charged twice",
        Build = Build,
        Duration = 2.Seconds,
        WhenSolved = "Two handlers checked before either had committed. A unique key would have stopped the second one.",
        WhyNot = WhyNot,
        Draw = Draw,
    }.Make(
        "12.5",
        "Break a duplicate check",
        "What has to be true of the table for a second SELECT to say that the order is new?",
        "Two handlers must run at once. The queue starts a second one if the first is still waiting after 100 ms.",
        "Pause the database before the first SELECT arrives at 30 ms, and end the pause after the second has arrived.");

    private static (Simulation, Func<bool>) Build()
    {
        var sim = new Simulation(seed: 1, latency: 10.Milliseconds, timeout: 1.Seconds);
        var database = new Database();
        sim.AddNode("queue", new MessageQueue("payment", new() { VisibilityTimeout = 100.Milliseconds }));
        sim.AddNode("payment", () => new Consumer());
        sim.AddNode("database", database);
        sim.AddClient("shop", shop =>
        {
            shop.Send("queue", new Publish("order 1"));
            return Task.CompletedTask;
        });
        return (sim, () => database.Debits > 1);
    }

    private static Diagram Draw(Simulation sim)
    {
        var debits = sim.Trace.Events.Where(e => e is { Kind: TraceKind.Send, Message.Body: Committed })
            .Select(e => e.Cause).Distinct().ToList();
        var shown = sim.Trace.Among(sim.Trace.Nodes).Where(e => e.Kind != TraceKind.Timer);
        return Lifelines.Of(shown, $"Ann pays {20 * debits.Count} euros", new()
        {
            Order = sim.Trace.Nodes,
            Routine = _ => false,
            Explain = e => debits.IndexOf(e.Id) == 0 ? "One transaction saves the debit and its row." : null,
            ExplainHarm = e => debits.IndexOf(e.Id) == 1 ? "A second handler found no row, so it debits too." : null,
        });
    }

    private static string WhyNot(Simulation sim)
    {
        int Count(string response) =>
            sim.Trace.Events.Count(e => e.Kind == TraceKind.Send && response.Equals(e.Message!.Body));

        return (Count(New), Count(AlreadyPaid)) switch
        {
            (0, _) => "The database never answered a SELECT, so Ann wasn't charged at all.",
            (> 1, _) => "Several SELECTs found no row, but two handlers also have to get that response and commit.",
            (_, > 0) => "The second SELECT came after the commit, so it found the row.",
            _ => "The database answered only one SELECT. What makes the queue start another handler?",
        };
    }

    private sealed class Consumer() : Protocol(Peers.None)
    {
        protected override void Receive(Message message)
        {
            if (message.Body is not Deliver delivery)
                return;
            Call(Select, response =>
            {
                if (response == New)
                    Call("debit, add row", _ => Ack());
                else
                    Ack();
            });

            void Ack() => Send("queue", new Acknowledge(delivery.Number));
        }

        private void Call(string request, Action<string> then) => CollectReplies<string>(
            ["database"], request, quorum: 1, retryInterval: null, timeout: null, replies => then(replies[0]));
    }

    private sealed class Database() : Protocol(Peers.None), IHasState
    {
        public int Debits { get; private set; }

        public NodeState DescribeState() => new($"{20 * Debits} euros paid");

        protected override void Receive(Message message)
        {
            // A database connection doesn't run a statement twice because the network repeated a packet.
            if (!IsNew(message))
                return;
            if (message.Body is Select)
            {
                Reply(message, Debits == 0 ? New : AlreadyPaid);
                return;
            }

            Debits++;
            Reply(message, Committed);
        }
    }
}
