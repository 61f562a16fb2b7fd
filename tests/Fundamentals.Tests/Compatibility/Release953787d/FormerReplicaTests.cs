using Fundamentals.Checkers;
using Fundamentals.Partitioning;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Compatibility;

public sealed class FormerReplicaTests
{
    private static readonly string[] Names = ["a", "b", "c", "d"];
    private static readonly ShardedOptions Shards = new(ModuloPartitioner.Of(Names));

    private static readonly Dictionary<string, Design> Designs = new()
    {
        ["available"] = new(others => new AvailableReplica(others), peers => new AvailableReplica(peers)),
        ["majority"] = new(others => new MajorityReplica(others), peers => new MajorityReplica(peers)),
        ["causal"] = new(others => new CausalReplica(others), peers => new CausalReplica(peers)),
        ["primary"] = new(others => new PrimaryReplica(others, "b"), peers => new PrimaryReplica(peers, "b")),
        ["quorum"] = new(others => new QuorumReplica(others), peers => new QuorumReplica(peers)),
        ["sharded"] = new(_ => new ShardedReplica(Shards), peers => new ShardedReplica(peers, Shards)),
    };

    public static TheoryData<string> DesignNames => [.. Designs.Keys];

    [Theory]
    [MemberData(nameof(DesignNames))]
    public void Constructor_WithAPlainListOfNames_BehavesLikeTheCurrentOne(string name) =>
        Assert.Equal(Run(Designs[name].Current), Run(peers => Designs[name].Former([.. peers])));

    [Theory]
    [MemberData(nameof(DesignNames))]
    public void Replica_OnANodeWithOnlyTheFormerMembers_ServesTheSameHistory(string name) =>
        Assert.Equal(Run(Designs[name].Current), Run(peers => new OnFormerNode(Designs[name].Former([.. peers]))));

    [Fact]
    public void Handlers_CalledOnTheReplicaClass_Forward()
    {
        var store = new ReplicatedStore(
            new Simulation(1), ["a"], (IReadOnlyList<string> others) => new AvailableReplica(others));
        var replica = new AvailableReplica(["b"]);
        var node = new RecordingNode();

        replica.Start(node);
        replica.Receive(node, new Message(1, "ann", "a", new WriteRequest("x", "1")));
        replica.TimerFired(node, node.Timer!);

        Assert.IsType<AvailableReplica>(store["a"]);
        Assert.Equal("a", Assert.Single(node.Sent.OfType<Gossip>()).Copies[0].Value.Stamp.Node);
    }

    [Fact]
    public void Patience_OfEveryReplica_SetsTheTimeout()
    {
        var limit = 7.Seconds;

        Assert.Equal(limit, new MajorityOptions { Patience = limit }.Timeout);
        Assert.Equal(limit, new PrimaryOptions { Patience = limit }.Timeout);
        Assert.Equal(limit, new QuorumOptions { Patience = limit }.Timeout);
        Assert.Equal(limit, (Shards with { Patience = limit }).Timeout);
    }

    private static string Run(Func<Peers, IReplica> design)
    {
        var simulation = new Simulation(seed: 1);
        var store = new ReplicatedStore(simulation, Names, design);
        new Workload { Keys = ["x", "y", "z"], Until = 1.Seconds }.AddClientsTo(store);
        simulation.RunFor(2.Seconds);

        Assert.Equal(1, Availability.Of(store.History).Share);
        return string.Join('\n', store.History.Operations.Select(done => $"{done} {done.ReturnedAt}"))
            + string.Join('\n', Names.SelectMany(name => store[name].Contents.Select(held => $"{name} {held}")));
    }

    private sealed record Design(Func<IReadOnlyList<string>, IReplica> Former, Func<Peers, IReplica> Current);

    private sealed class OnFormerNode(IReplica replica) : IReplica
    {
        public IReadOnlyDictionary<string, string> Contents => replica.Contents;

        public void Start(INode node) => replica.Start(new FormerNode(node));

        public void Receive(INode node, Message message) => replica.Receive(new FormerNode(node), message);

        public void TimerFired(INode node, object timer) => replica.TimerFired(new FormerNode(node), timer);
    }

    private sealed class FormerNode(INode node) : INode
    {
        public string Name => node.Name;

        public DateTimeOffset Now => node.Now;

        public RandomStream Random => node.Random;

        public void Send(string to, object body) => node.Send(to, body);

        public void Reply(Message request, object body) => node.Reply(request, body);

        public IDisposable SetTimer(TimeSpan after, object timer) => node.SetTimer(after, timer);

        public void Note(string state) => node.Note(state);
    }

    private sealed class RecordingNode : INode
    {
        public List<object> Sent { get; } = [];

        public object? Timer { get; private set; }

        public string Name => "a";

        public DateTimeOffset Now => DateTimeOffset.UnixEpoch;

        public RandomStream Random { get; } = new(1, "a");

        public void Send(string to, object body) => Sent.Add(body);

        public void Reply(Message request, object body) => Sent.Add(body);

        public IDisposable SetTimer(TimeSpan after, object timer)
        {
            Timer = timer;
            return Stream.Null;
        }

        public void Note(string state)
        {
        }
    }
}
