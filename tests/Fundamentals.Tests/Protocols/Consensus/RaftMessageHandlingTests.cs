using Fundamentals.Consensus;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Consensus;

/// <summary>Message orderings that are too rare for the random sweeps to reach reliably.</summary>
public sealed class RaftMessageHandlingTests
{
    private static readonly string[] Members = ["oslo", "paris", "tokyo"];

    private readonly ScriptedCluster _cluster = new();

    private RaftReplica Node => _cluster.Node;

    [Fact]
    public void Acknowledgment_FromAnEarlierTerm_DoesNotCommit()
    {
        ReceiveLog(1);
        _cluster.Elect();

        _cluster.Send("tokyo", new AppendEntriesResponse(Term: 1, Beat: 9, Success: true, MatchIndex: 2));
        Assert.Equal(0, Node.CommitIndex);

        _cluster.Acknowledge("tokyo");
        Assert.Equal(2, Node.CommitIndex);
    }

    [Fact]
    public void Read_WithOnlyEarlierHeartbeatsAcknowledged_WaitsForItsOwn()
    {
        _cluster.Elect();
        var earlier = _cluster.Acknowledge("tokyo");

        _cluster.Send("ann", new ReadRequest("x"));
        _cluster.Send("oslo", earlier);
        Assert.Empty(_cluster.ReceivedBy<ReadAnswer>("ann"));

        _cluster.Acknowledge("tokyo");
        Assert.Single(_cluster.ReceivedBy<ReadAnswer>("ann"));
    }

    [Theory]
    [InlineData(1, new long[] { 3, 4 })]
    [InlineData(2, new long[0])]
    public void InstallSnapshot_OfAPrefix_KeepsLaterEntriesUnlessItConflicts(long lastIncludedTerm, long[] kept)
    {
        ReceiveLog(1, 1, 1, 1);
        var snapshot = new Snapshot(new LogPosition(Index: 2, lastIncludedTerm), Members, Node.State);

        _cluster.Send("oslo", new InstallSnapshot(Term: 2, Beat: 1, snapshot));

        Assert.Equal(2, Node.CommitIndex);
        Assert.Equal(kept, Node.Log.Entries.Select(entry => entry.Index));
    }

    [Fact]
    public void AppendEntries_OverwritingAMembershipChange_RestoresThePreviousMembers()
    {
        _cluster.Elect();
        _cluster.Acknowledge("tokyo");
        _cluster.Send("ann", new ChangeMembers(["paris", "tokyo"]));
        Assert.Equal(["paris", "tokyo"], Node.Members);

        ReceiveLog(1, 2);

        Assert.Equal(Members, Node.Members);
    }

    [Fact]
    public void AppendEntries_WithAConflict_IsRejectedWithTheTermAndTheIndexBeforeIt()
    {
        ReceiveLog(1, 1, 2, 2, 2);

        _cluster.Send("oslo", new AppendEntries(Term: 4, Beat: 1, PrevLogIndex: 5, PrevLogTerm: 3, [], 0));

        Assert.Equal(
            new AppendEntriesResponse(Term: 4, Beat: 1, Success: false, MatchIndex: 2) { ConflictTerm = 2 },
            Assert.Single(_cluster.ReceivedBy<AppendEntriesResponse>("oslo")));
    }

    [Theory]
    [InlineData(1, 0, 3)]
    [InlineData(2, 2, 2)]
    public void Rejection_WithAConflictTerm_SkipsOnlyTheEntriesThatDiffer(long term, long hint, long prevLogIndex)
    {
        ReceiveLog(1, 1, 1, 3, 3, 3);
        _cluster.Elect();

        _cluster.Send("oslo", new AppendEntriesResponse(4, Beat: 1, Success: false, hint) { ConflictTerm = term });

        Assert.Equal(prevLogIndex, _cluster.ReceivedBy<AppendEntries>("oslo").Last().PrevLogIndex);
    }

    [Fact]
    public void Acknowledgment_FromBeforeANodeWasReplaced_DoesNotSkipEntriesItLost()
    {
        _cluster.Elect();
        var beforeRemoval = _cluster.Acknowledge("oslo");
        _cluster.Send("ann", new ChangeMembers(["paris", "tokyo"]));
        _cluster.Acknowledge("tokyo");
        _cluster.Send("ann", new ChangeMembers(Members));

        _cluster.Send("oslo", beforeRemoval);
        _cluster.Simulation.RunFor(50.Milliseconds);

        Assert.Equal(0, _cluster.ReceivedBy<AppendEntries>("oslo").Last().PrevLogIndex);
    }

    [Fact]
    public void Election_WithItsOwnRemovalUncommitted_DoesNotCountItsOwnVote()
    {
        _cluster.Elect();
        _cluster.Acknowledge("tokyo");
        _cluster.Send("ann", new ChangeMembers(["tokyo", "oslo"]));

        using (_cluster.Simulation.Faults.Isolate("oslo"))
            _cluster.Simulation.RunFor(2.Seconds);

        Assert.Equal((false, 1L), (Node.IsLeader, Node.CurrentTerm));
        _cluster.Elect();
    }

    private void ReceiveLog(params long[] terms)
    {
        RaftEntry[] entries = [.. terms.Select((term, i) => new RaftEntry(i + 1, term, "", new NoOp()))];
        _cluster.Send("tokyo", new AppendEntries(terms[^1], Beat: 1, 0, 0, entries, LeaderCommit: 0));
    }
}
