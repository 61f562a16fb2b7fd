using Fundamentals.Consensus;
using Fundamentals.Faults;
using Fundamentals.Networking;
using Fundamentals.Replication;
using Fundamentals.Simulator;
using Fundamentals.Tests.Replication;

namespace Fundamentals.Tests.Consensus;

/// <summary>Once the faults end, the cluster commits writes again.</summary>
public sealed class RaftLivenessTests
{
    // Chapter 07's advice. The new server never starts, and one of the three old ones is dead.
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void ReplacingADeadServer_SuccessorFailsToStart_CommitsOnlyIfTheDeadOneWasRemovedFirst(bool removesFirst)
    {
        string[] members = ["n1", "n2", "n3"];
        var cluster = new Cluster(seed: 1, size: 4, new RaftOptions { Members = members });
        var dead = members.First(name => name != cluster.Leader!.Name);
        cluster.Faults.Crash(dead);
        cluster.Faults.Crash("n4");
        if (removesFirst)
        {
            cluster.Send(cluster.Leader!, new ChangeMembers(members = [.. members.Except([dead])]));
            cluster.RunFor(1.Seconds);
        }

        cluster.Send(cluster.Leader!, new ChangeMembers([.. members, "n4"]));
        cluster.RunFor(1.Seconds);

        Assert.Equal(removesFirst, cluster.CommitsWithin(1.Seconds));
    }

    [Theory]
    [InlineData(2, 0, true)]
    [InlineData(2, 0, false)]
    [InlineData(4, 1, true)]
    [InlineData(4, 1, false)]
    public void Leader_PartitionedWhileRemovingItself_CompletesTheChangeAfterHealing(int size, int down, bool preVote)
    {
        Assert.All(Enumerable.Range(0, Sweep.Of(20)), seed =>
        {
            var cluster = new Cluster((ulong)seed, size, new RaftOptions { PreVote = preVote });
            var leader = cluster.Leader!;
            var remaining = leader.Peers.ToList();
            foreach (var name in remaining.Take(down))
                cluster.Faults.Crash(name);

            cluster.Send(leader, new ChangeMembers(remaining));
            using (cluster.Faults.Isolate(leader.Name))
                cluster.RunFor(400.Milliseconds);
            cluster.RunFor(3.Seconds);

            Assert.True(cluster.CommitsWithin(100.Milliseconds));
            Assert.Equal(remaining, cluster.Leader!.Members);
            Assert.False(leader.IsLeader);
        });
    }

    [Fact]
    public void RemovedLeader_RestartedWithoutPreVote_DoesNotDeposeItsSuccessor()
    {
        var cluster = new Cluster(seed: 1, size: 3, new RaftOptions { PreVote = false });
        var removed = cluster.Leader!;
        cluster.Send(removed, new ChangeMembers(removed.Peers));
        cluster.RunFor(2.Seconds);
        var term = cluster.Leader!.CurrentTerm;

        cluster.Faults.Restart(removed.Name); // It forgets that its removal was committed.
        cluster.RunFor(3.Seconds);

        Assert.Equal(term, cluster.Leader?.CurrentTerm);
    }

    [Fact]
    public void Follower_With500ConflictingEntries_IsRepairedWithinOneSimulatedSecond()
    {
        var cluster = new Cluster(seed: 1, size: 3, new RaftOptions());
        var partition = cluster.Faults.Isolate(cluster.Leader!.Name);
        WriteToLeader("lost");
        WriteToLeader("committed");
        Assert.Equal([501L, 502, 502], cluster.Nodes.Select(node => node.Log.Last.Index).Order());

        cluster.Faults.Crash(cluster.Leader!.Name);
        partition.Dispose();

        Assert.True(cluster.CommitsWithin(1.Seconds));

        void WriteToLeader(string value)
        {
            for (var i = 0; i < 500; i++)
                cluster.Send(cluster.Leader!, new WriteRequest("x", value));
            cluster.RunFor(2.Seconds);
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Cluster_AfterFaultsDuringMembershipChanges_CommitsAgain(bool preVote)
    {
        Assert.Null(Seeds.FirstWrong(Sweep.Of(500), seed =>
        {
            var options = new RaftOptions { PreVote = preVote, SnapshotThreshold = 10 };
            var cluster = new Cluster(seed, size: 2 + (int)(seed % 4), options);
            ChangeMembersUnderFaults(cluster, seed);

            // One node stays down if every configuration can spare it, which makes the other votes essential.
            if (cluster.Nodes.TrueForAll(node => node.Members.Count >= 3))
                cluster.Faults.Crash(cluster.Nodes[0].Name);

            var commits = cluster.CommitsWithin(5.Seconds);
            return cluster.Safety.Violation ?? (commits ? null : $"no write committed\n{cluster.Faults.Schedule}");
        }));
    }

    private static void ChangeMembersUnderFaults(Cluster cluster, ulong seed)
    {
        var names = cluster.Nodes.ConvertAll(node => node.Name);
        var faults = new NemesisOptions
        {
            Start = cluster.Simulation.Now,
            Duration = 3.Seconds,
            MeanInterval = 200.Milliseconds,
            MaxFaultDuration = 600.Milliseconds,
            MaxDuplicateDelay = 3.Seconds,
        };
        Nemesis.Generate(seed, names, faults).Install(cluster.Simulation);
        var random = new RandomStream(seed, "membership");
        while (cluster.Simulation.Now < faults.Start + faults.Duration)
        {
            if (cluster.Leader is { Members: var members } leader)
            {
                var name = random.Pick(names);
                var next = members.Contains(name) ? members.Except([name]) : members.Append(name);
                cluster.Send(leader, new ChangeMembers([.. next]));
            }

            cluster.RunFor(150.Milliseconds);
        }
    }

    /// <summary>A cluster with a 20 ms round trip that has elected its first leader.</summary>
    private sealed class Cluster
    {
        private int _clients;

        public Cluster(ulong seed, int size, RaftOptions options)
        {
            var link = new LinkOptions { Latency = 10.Milliseconds };
            Simulation = new Simulation(seed, new SimulationOptions { Trace = false, Link = link });
            string[] names = [.. Enumerable.Range(1, size).Select(number => $"n{number}")];
            var store = new ReplicatedStore(Simulation, names, peers => Safety.Watch(new RaftReplica(peers, options)));
            Nodes = [.. names.Select(name => (RaftReplica)store[name])];
            RunFor(1.Seconds);
        }

        public Simulation Simulation { get; }

        public RaftSafety Safety { get; } = new();

        public List<RaftReplica> Nodes { get; }

        public FaultInjector Faults => Simulation.Faults;

        public RaftReplica? Leader => Nodes.Where(node => node.IsLeader).MaxBy(node => node.CurrentTerm);

        public void RunFor(TimeSpan duration)
        {
            var isOver = false;
            Simulation.At(Simulation.Now + duration, () => isOver = true);
            Simulation.RunWhile(() =>
            {
                Safety.Holds(); // Records the first violation.
                return !isOver;
            });
        }

        public void Send(RaftReplica node, object request) => Simulation.AddClient($"c{++_clients}", client =>
        {
            client.Send(node.Name, request);
            return Task.CompletedTask;
        });

        public bool CommitsWithin(TimeSpan timeout)
        {
            var deadline = Simulation.Now + timeout;
            while (Simulation.Now < deadline)
            {
                if (Leader is { } leader)
                    Send(leader, new WriteRequest("probe", "1"));
                RunFor(50.Milliseconds);
                if (Nodes.Exists(node => node.Contents.ContainsKey("probe")))
                    return true;
            }

            return false;
        }
    }
}
