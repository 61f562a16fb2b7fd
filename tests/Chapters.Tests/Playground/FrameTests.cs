using Fundamentals.Playground.Page;

namespace Chapters.Tests.Playground;

/// <summary>What the page is told about nodes, messages and failed requests.</summary>
public sealed class FrameTests
{
    [Fact]
    public void Nodes_BehindAnotherReplica_AreStale()
    {
        var frame = Play.Open("preset=read-replicas").Run("partition.tokyo write.paris 100");

        Assert.Equal(
            [(2, false), (1, true), (2, false)], frame.Nodes.Select(node => (node.Version!.Value, node.IsStale)));
    }

    [Fact]
    public void RingNode_ThatHasJustJoined_HoldsNoKeys()
    {
        var frame = Play.Open("mission=cache-miss").Run("join.oslo");

        var missing = frame.Ring!.Keys.Count(key => key.Value is null);
        Assert.Equal(new NodeSummary("member", IsLeader: false, "0 keys", $"{missing} missing"), frame.Nodes[3].State);
    }

    [Fact]
    public void ElectionTimer_WhenItRunsOut_StartsAnElection()
    {
        var host = Play.Open("preset=etcd");
        var before = host.Run($"crash.{host.Session.World.Leaders[0]}");
        var after = host.Wait(2);
        while (!after.Messages.Any(message => message.ShortLabel == "PreVote"))
            (before, after) = (after, host.Wait(2));

        var request = after.Messages.First(message => message.ShortLabel == "PreVote");
        var timer = before.Nodes.Single(node => node.Name == request.From).State.Timer!;
        Assert.Equal(4, before.Nodes.Count(node => node.State.Timer is not null));
        Assert.Equal((request.SentMs, 0), (timer.DueMs, timer.To));
        Assert.Equal(request.From, Assert.Single(after.Nodes, node => node.State.Role == "pre-candidate").Name);
    }

    [Theory]
    [InlineData("cassandra-quorum", "partition.tokyo read.tokyo 400", "rejected: 1 of 3 replicas of cart responded")]
    [InlineData("read-replicas", "crash.lima read.lima 500", "timed out: the request went to lima, which was down.")]
    [InlineData("etcd", "crash.lima crash.tokyo 160 write.oslo 60", "no known leader. Try again after the election")]
    [InlineData("etcd", "crash.paris crash.tokyo crash.lima 600 write.oslo 60", "no known leader. Without a majority")]
    [InlineData("etcd", "partition.tokyo write.oslo 500", "from oslo to tokyo was lost in the partition.")]
    public void FailedRequest_SaysWhy(string preset, string script, string reason)
    {
        var frame = Play.Open($"preset={preset}").Run(script);

        Assert.Contains(reason, Assert.Single(frame.Latest).Failure);
    }

    [Fact]
    public void Inspect_ListsTheFieldsOfAMessage()
    {
        var host = Play.Open("preset=etcd");
        var append = host.Run($"write.{host.Session.World.Leaders[0]} 22").Messages
            .First(message => message.ShortLabel == "AppendEntries");

        var fields = host.Handle("inspect", $"{append.Id}").Fields!.ToDictionary(one => one.Name, one => one.Value);

        Assert.Equal(("1", "2", "2"), (fields["Term"], fields["PrevLogIndex"], fields["LeaderCommit"]));
        Assert.Contains("2 books", fields["Entries"]);
        Assert.Contains("no longer in flight", host.Handle("inspect", "1").Error);
    }
}
