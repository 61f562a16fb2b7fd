using Fundamentals.Consensus;
using Fundamentals.Faults;
using Fundamentals.Networking;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Charts.Tests.Diagrams;

/// <summary>Simulations to draw.</summary>
internal static class Runs
{
    private static readonly string[] OddTexts =
        ["</text><script>\"&'", "日本語のとても長い名前です", "a\nb\0c\ud800", new('W', 300), "😀😀", "i"];

    /// <summary>Creates two replicas, left and right, that pass each write on to each other.</summary>
    public static Simulation TwoReplicas(bool hasRoles = false)
    {
        var sim = new Simulation(seed: 1, new() { Link = new() { Latency = 10.Milliseconds } });
        sim.RecordState();
        sim.AddNode("left", new Store("right", hasRoles ? "primary" : null));
        sim.AddNode("right", new Store("left", hasRoles ? "backup" : null));
        return sim;
    }

    /// <summary>Runs up to 25 nodes with odd names and values, under random requests and faults.</summary>
    public static Simulation Random(ulong seed)
    {
        var sim = new Simulation(seed, new() { Link = new() { Latency = Latency.Exponential(10.Milliseconds) } });
        sim.RecordState();
        var random = new Random((int)seed);
        string[] nodes = [.. Enumerable.Range(0, random.Next(4) == 0 ? 25 : random.Next(2, 6)).Select(Text)];
        var isRaft = random.Next(2) == 0;
        var store = new ReplicatedStore(sim, nodes, peers => isRaft ? new RaftReplica(peers) : new AvailableReplica(peers));
        foreach (var number in Enumerable.Range(0, random.Next(6)))
        {
            var (node, delay, count) = (Pick(), random.Next(600).Milliseconds, random.Next(1, 12));
            sim.AddClient($"client {Text(number)}", async client =>
            {
                await client.Delay(delay);
                for (var i = 0; i < count; i++)
                {
                    object request = i % 3 == 0 ? new ReadRequest("k") : new WriteRequest("k", Text(i));
                    client.Note(await RequestAsync(client, node, request));
                }
            });
        }

        foreach (var node in store.Replicas.Take(random.Next(4)))
        {
            Fault[] faults = [Fault.Isolate(node), Fault.Crash(node), Fault.Pause(node), Fault.Slow(node, 3)];
            var (at, duration) = (random.Next(800).Milliseconds, random.Next(1, 400).Milliseconds);
            new FaultSchedule(new ScheduledFault(faults[random.Next(4)], at, duration)).Install(sim);
        }

        sim.RunFor(1.Seconds);
        return sim;

        string Pick() => nodes[random.Next(nodes.Length)];

        string Text(int number) => random.Next(4) == 0 ? $"{number}{OddTexts[random.Next(OddTexts.Length)]}" : $"n{number}";
    }

    private static async Task<string> RequestAsync(Client client, string node, object request)
    {
        try
        {
            return $"{await client.Call(node, request, 100.Milliseconds)}";
        }
        catch (TimeoutException)
        {
            return "no response";
        }
    }

    public sealed record Write(string? Value);

    public sealed record Copy(string? Value);

    public sealed record Read(bool InRecord = false)
    {
        public override string ToString() => "Read";
    }

    public sealed record Found(string? Value);

    public sealed class Store(string peer, string? role) : IStateMachine, IHasState
    {
        private string? _value;

        public NodeState DescribeState() => NodeState.Replica(_value) with { Role = role };

        public void Receive(INode node, Message message)
        {
            _value = message.Body switch { Write write => write.Value, Copy copy => copy.Value, _ => _value };
            if (message.Body is Write)
                node.Send(peer, new Copy(_value));
            if (message.Request != 0)
                node.Reply(message, message.Body switch
                    { Read(true) => new Found(_value), Read => _value ?? "nothing", _ => (object)"OK" });
        }
    }
}
