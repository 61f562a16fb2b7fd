using Fundamentals.Clocks;
using Fundamentals.Partitioning;
using Fundamentals.Replication;
using Fundamentals.Replication.Causal;
using Fundamentals.Replication.PrimaryBackup;
using Fundamentals.Replication.Quorums;
using Fundamentals.Replication.Sharding;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Compatibility;

public sealed class FormerMessageTests
{
    private static readonly Copy One = new(new Stamp(5, "peer"), "1");
    private static readonly Versioned Version = new LastWrite<LamportTimestamp>(new(5, "peer"), "1");
    private static readonly ShardedOptions OneShard = new(ModuloPartitioner.Of("a")) { Shards = 1 };

    [Fact]
    public void Gossip_CreatedByOldCode_IsMergedAndAcknowledged()
    {
        KeyValuePair<string, Copy>[] copies = [new("x", One)];
        var replica = new AvailableReplica(["peer"]);

        var ack = Exchange(replica, new Gossip(copies)).OfType<GossipReceived>().Single();

        Assert.Equal("1", replica.Contents["x"]);
        Assert.Equal(5, ack.Stamps[0].Value.Number);
    }

    [Fact]
    public void Wins_WrappingAFunctionOfCopies_DecidesTheMerge()
    {
        static bool IsEven(Copy copy) => copy.Stamp.Number % 2 == 0;
        var replica = new AvailableReplica(["peer"], new AvailableOptions { Wins = (copy, _) => IsEven(copy) });

        Exchange(replica, new Gossip([new("odd", One), new("even", One with { Stamp = new Stamp(6, "peer") })]));

        Assert.Equal(["even"], replica.Contents.Keys);
    }

    [Fact]
    public void MajorityRequests_CreatedByOldCode_AreAnsweredInTheirRound()
    {
        var responses = Exchange(new MajorityReplica(["peer"]), new Store(7, "x", One), new Ask(8, "x"));

        Assert.Equal([7L, 8], responses.Cast<RoundAnswer>().Select(response => response.Round));
        Assert.True(responses is [Stored, Held]);
        Assert.Equal(One, (Copy)((Held)responses[1]).Copy);
    }

    [Fact]
    public void CausalWrites_CreatedByOldCode_AreApplied()
    {
        CausalWrite[] writes = [new(new Dot("peer", 1), VersionVector.Zero, "x", One)];
        var replica = new CausalReplica(["peer"]);

        Assert.True(Exchange(replica, new CausalWrites(writes)) is [CausalReceived(1)]);
        Assert.Equal("1", replica.Contents["x"]);
    }

    [Fact]
    public void LogPart_CreatedByOldCode_ExtendsTheFollowersLog()
    {
        LogEntry[] entries = [new(1, "x", "1")];
        var follower = new PrimaryReplica(["peer"], primary: "peer");

        Assert.True(Exchange(follower, new LogPart(entries)) is [LogReceived(1)]);
        Assert.True(follower.Log is [LogEntry(1, "x", "1")]);
    }

    [Fact]
    public void PassedWrite_CreatedByOldCode_IsLoggedUnderItsNumber()
    {
        var responses = Exchange(new PrimaryReplica(["peer"], primary: "a"), new PassedWrite(9, "x", "1"));

        Assert.True(responses is [LogPart { Entries: [{ Key: "x" }] }, WriteLogged(9, 1)]);
    }

    [Fact]
    public void QuorumRequests_CreatedByOldCode_AreAnsweredInTheirRound()
    {
        var options = new QuorumOptions { Replicas = 2, Conflicts = ConflictRule.LamportClock };
        var replica = new QuorumReplica(["peer"], options);

        var responses = Exchange(
            replica, new StoreCopy(3, "x", Version), new FetchCopy(4, "x"), new StoreCopy(5, "y", Version, "peer"));

        Assert.True(responses is [StoredAnswer(3), CopyAnswer(4, { Text: "1" }), StoredAnswer(5)]);
        Assert.True(replica.Hints is [Hint("peer", "y", _)]);
    }

    [Fact]
    public void ShardMessages_CreatedByOldCode_MoveTheShardAndReadIt()
    {
        var part = new ShardPart("shard-0", Epoch: 2, Number: 1, [new("x", "1")], IsLast: true);
        var read = new PassedRequest("peer", Number: 6, new ReadRequest("x"), Epoch: 2);

        var responses = Exchange(new ShardedReplica(OneShard), part, read);

        Assert.True(responses is [PartReceived("shard-0", 2, 1), PassedAnswer(6, ReadAnswer("1"), "shard-0", "a", 2)]);
    }

    [Fact]
    public void With_OnTheFormerType_ChangesTheCurrentMessage()
    {
        ShardPart part = new ShardedReplica.ShardPart("shard-0", 2, 1, [], IsLast: true);

        Assert.False(Assert.IsType<ShardedReplica.ShardPart>(part with { IsLast = false }).IsLast);
    }

    [Fact]
    public void Equals_OfACurrentMessage_IgnoresTheRequestNumber()
    {
        var message = new QuorumReplica.StoreCopy(Round: 3, "x", Version);

        Assert.Equal(3UL, message.Round);
        Assert.Equal(new QuorumReplica.StoreCopy("x", Version), message);
        Assert.NotEqual(message, message with { Key = "y" });
    }

    [Fact]
    public void Stamp_Compared_OrdersByNumberThenNode() =>
        Assert.True(new Stamp(1, "b") < new Stamp(2, "a") && new Stamp(2, "b") > new Stamp(2, "a"));

    // Returns what the replica sends to the peer before any timer fires.
    private static List<object> Exchange(IReplica replica, params object[] requests)
    {
        var peer = new Peer(requests);
        var simulation = new Simulation(seed: 1);
        simulation.AddNode("a", replica);
        simulation.AddNode("peer", peer);
        simulation.RunFor(10.Milliseconds);
        return peer.Received;
    }

    private sealed class Peer(object[] requests) : IStateMachine
    {
        public List<object> Received { get; } = [];

        public void Start(INode node) => Array.ForEach(requests, request => node.Send("a", request));

        public void Receive(INode node, Message message) => Received.Add(message.Body);
    }
}
