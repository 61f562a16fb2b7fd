using Fundamentals.Replication;
using Fundamentals.Simulator;
using Fundamentals.Tests.Replication;

namespace Fundamentals.Tests.Simulator;

public sealed class StateLogTests
{
    private const int RequestCount = 150;

    // Enough keys that most stores are compared by checksum instead of by text.
    private const int KeyCount = 80;

    [Theory]
    [MemberData(nameof(ReplicaDesigns.Names), MemberType = typeof(ReplicaDesigns))]
    public void Record_OfOnlyTheChangedKeys_IsThatOfComparingAllKeys(string design)
    {
        var createReplica = ReplicaDesigns.Named(design);

        var tracked = Run(createReplica);
        var compared = Run(peers => new UntrackedReplica(createReplica(peers)));

        Assert.NotEmpty(compared.Copies);
        Assert.Equal(compared.Copies, tracked.Copies);
        Assert.Equal(compared.States, tracked.States);
    }

    [Fact]
    public void Value_OfAStoresState_CanBeReplaced()
    {
        var state = Run(ReplicaDesigns.Named("majority")).States[^1].State;

        Assert.NotNull(state.Value);
        Assert.Null((state with { Value = null }).Value);
        Assert.Equal(state.Value, (state with { Role = "leader" }).Value);
    }

    private static StateLog Run(Func<Peers, IReplica> createReplica)
    {
        var sim = new Simulation(seed: 1);
        sim.RecordState();
        sim.AddNodes(ReplicaDesigns.Nodes, createReplica);
        sim.AddClient("ann", async ann =>
        {
            for (var number = 0; number < RequestCount; number++)
            {
                ann.Send(ann.Random.Pick(ReplicaDesigns.Nodes), RandomRequest(ann.Random));
                await ann.Delay(10.Milliseconds);
            }
        });
        sim.At(300.Milliseconds, () => sim.Faults.Crash("node-1"));
        sim.At(400.Milliseconds, () => sim.Faults.Restart("node-1", loseMemory: true));
        sim.Run();
        return sim.Trace.StateLog!;
    }

    private static object RandomRequest(RandomStream random)
    {
        var key = $"cart {random.Next(KeyCount)}";
        if (random.Chance(0.05))
            return new MoveShard(ReplicaDesigns.Sharding.ShardOf(key), random.Pick(ReplicaDesigns.Nodes));
        return new WriteRequest(key, random.Pick<string?>([null, "1 book", "2 books", "3 books"]));
    }

    /// <summary>Hides a replica's changes from the log, as a reader's own replica does.</summary>
    private sealed class UntrackedReplica(IReplica replica) : IReplica
    {
        public IReadOnlyDictionary<string, string> Contents => replica.Contents;

        public NodeState DescribeState()
        {
            var own = replica.DescribeState();
            var contents = NodeState.Replica(StoreSnapshot.Describe(Contents));
            return contents with { Store = this, Role = own.Role, Variable = own.Variable };
        }

        public bool Owns(string key) => replica.Owns(key);

        public void Start(INode node) => replica.Start(node);

        public void Receive(INode node, Message message) => replica.Receive(node, message);

        public void TimerFired(INode node, object timer) => replica.TimerFired(node, timer);
    }
}
