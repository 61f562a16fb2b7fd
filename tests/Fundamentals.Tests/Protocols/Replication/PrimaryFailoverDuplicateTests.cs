using Fundamentals.Histories;
using Fundamentals.Networking;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Replication;

/// <summary>Messages that arrive after the primary has lost or regained its 1 s lease.</summary>
public sealed class PrimaryFailoverDuplicateTests
{
    private static readonly string[] Replicas = ["east", "north", "west"];

    private readonly Simulation _simulation = new(seed: 1);
    private readonly ReplicatedStore _store;

    public PrimaryFailoverDuplicateTests()
    {
        var options = new PrimaryOptions { SyncFollowers = 1, FailoverMonitor = "keeper" };
        _store = new ReplicatedStore(_simulation, Replicas, peers => new PrimaryReplica(peers, "east", options));
        _simulation.AddNode("keeper", new FailoverMonitor(new Peers("keeper", Replicas), "east", 1.Seconds, quorum: 2));
    }

    [Fact]
    public void LogPosition_DuplicatedFromAnEarlierFailover_DoesNotLoseAnAcknowledgedWrite()
    {
        ExpireFirstLease();

        // West reports an empty log at 1.1 s. The duplicate arrives just after its response to the poll at 3.1 s.
        Duplicate(message => message is { From: "west", Body: FailoverMonitor.SoFar }, 2020.Milliseconds);
        _simulation.RunUntil(2.Seconds);
        _simulation.Faults.Partition("east", "north");
        Write("east", "paid");
        _simulation.RunFor(100.Milliseconds);

        _simulation.Faults.Crash("east");
        _simulation.RunUntil(8.Seconds);

        Assert.Equal([Outcome.Ok], Outcomes);
        Assert.Equal(["paid"], LogOf("north"));
        Assert.Equal(["paid"], LogOf("west"));
    }

    [Theory]
    [InlineData(10)]
    [InlineData(35)]
    [InlineData(60)]
    public void LogPosition_DelayedWithinTheSameFailover_StillCounts(int latencyMs)
    {
        _simulation.Network.Options = new LinkOptions { Latency = latencyMs.Milliseconds };
        _simulation.Faults.Crash("east");

        _simulation.RunUntil(2.Seconds);

        Assert.True(((PrimaryReplica)_store["north"]).IsPrimary);
    }

    [Fact]
    public void Write_RefusedWithoutEffect_IsNotExecutedByItsDuplicate()
    {
        ExpireFirstLease();
        Duplicate(message => message.Body is WriteRequest, 300.Milliseconds);
        _simulation.RunUntil(1020.Milliseconds);

        Write("east", "paid");
        _simulation.RunUntil(4.Seconds);

        Assert.Equal([Outcome.Failed], Outcomes);
        Assert.Empty(LogOf("east"));
    }

    [Fact]
    public void Write_AlreadyInTheLog_IsNotRefusedWithoutEffectByItsDuplicate()
    {
        ExpireFirstLease();
        Duplicate(message => message.Body is WriteRequest, 30.Milliseconds);
        _simulation.RunUntil(998.Milliseconds);

        Write("east", "paid");
        _simulation.RunUntil(4.Seconds);

        Assert.Equal([Outcome.Unknown], Outcomes);
        Assert.Equal(["paid"], LogOf("east"));
    }

    [Fact]
    public void ForwardedWrite_DuplicatedIntoThePrimarysNextTerm_DoesNotRestoreAnOldValue()
    {
        ExpireFirstLease();
        Duplicate(message => message.Body is PrimaryReplica.PassedWrite, 2.Seconds);

        Write("west", "paid");
        _simulation.RunFor(100.Milliseconds);
        Write("east", "shipped");
        _simulation.RunUntil(4.Seconds);

        Assert.Equal(["paid", "shipped"], LogOf("east"));
    }

    private IEnumerable<Outcome> Outcomes => _store.History.Operations.Select(operation => operation.Outcome);

    private IEnumerable<string?> LogOf(string name) => ((PrimaryReplica)_store[name]).Log.Select(entry => entry.Value);

    // The keeper polls the replicas at 1.1 s and promotes east again.
    private void ExpireFirstLease() =>
        _simulation.At(1050.Milliseconds, _simulation.Faults.Partition("east", "keeper").Dispose);

    private void Duplicate(Predicate<Message> matches, TimeSpan delay) =>
        _simulation.Network.Install(message => matches(message) ? DeliveryDecision.Duplicate(delay) : null);

    private void Write(string replica, string value) => _store.AddClient(value, replica, async client =>
    {
        try
        {
            await client.Write("order", value);
        }
        catch (UnavailableException)
        {
            // The history records the outcome.
        }
    });
}
