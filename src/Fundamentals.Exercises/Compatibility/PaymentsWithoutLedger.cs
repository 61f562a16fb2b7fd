using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>
/// Exercise 1.4's design in release 909d16e1, whose servers charge the card themselves. An answer written for it may
/// drop all of a server's messages or pick them by number, which today would also stop the call to the ledger.
/// </summary>
internal static class PaymentsWithoutLedger
{
    private const string Charged = "charges Ann";

    public static (Simulation, Func<bool>) Build(Func<Client, Task<string>> pay)
    {
        var sim = new Simulation(seed: 1, latency: 30.Milliseconds, timeout: 200.Milliseconds);
        sim.AddNodes(["pay-1", "pay-2"], peers => new PaymentServer(peers.Single()));
        sim.AddClient("shop", TimeSpan.Zero, pay);
        return (sim, () => sim.Trace.Events.Count(happened => happened.Detail is Charged) > 1);
    }

    private sealed record CopyKey(string Key);

    private sealed class PaymentServer(string peer) : IStateMachine, IHasState
    {
        private bool _hasKey;

        public void Receive(INode node, Message message)
        {
            var isNew = !_hasKey;
            _hasKey = true;
            if (message.Body is CopyKey)
                return;
            if (isNew)
            {
                node.Note(Charged);
                node.Send(peer, new CopyKey("order 7"));
            }

            node.Reply(message, "paid");
        }

        public NodeState DescribeState() => new(_hasKey ? "keys: 1" : "keys: 0");
    }
}
