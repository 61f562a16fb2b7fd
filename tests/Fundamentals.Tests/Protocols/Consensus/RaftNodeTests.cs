using Fundamentals.Checkers;
using Fundamentals.Consensus;
using Fundamentals.Faults;
using Fundamentals.Histories;
using Fundamentals.Networking;
using Fundamentals.Replication;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Tests.Consensus;

public sealed class RaftNodeTests
{
    private static readonly string[] Three = ["paris", "tokyo", "oslo"];

    [Fact]
    public void Requests_WithoutFaults_AreAnsweredAtEveryNodeAndLoggedByAll()
    {
        var cluster = new Cluster(Three);
        cluster.Simulation.RunUntil(1.Seconds);
        foreach (var name in Three)
        {
            cluster.Store.AddClient($"at {name}", name, async client =>
            {
                await client.Write(name, "1");
                Assert.Equal("1", await client.Read(name));
            });
        }

        cluster.Simulation.RunUntil(2.Seconds);

        Assert.Single(cluster.Nodes, node => node.IsLeader);
        Assert.All(cluster.Nodes, node => Assert.Equal(["oslo", "paris", "tokyo"], node.Contents.Keys));
        Assert.Equal(6, cluster.Store.History.Operations.Count(operation => operation.Outcome == Outcome.Ok));
    }

    [Fact]
    public void Write_AcknowledgedBeforeTheLeaderCrashes_IsReadFromTheNext()
    {
        var cluster = new Cluster(Three);
        cluster.Simulation.RunUntil(1.Seconds);
        var first = cluster.Leader;
        var other = Three.First(name => name != first.Name);
        string? read = null;
        cluster.Store.AddClient("ann", other, async ann =>
        {
            await ann.Write("x", "1");
            cluster.Simulation.Faults.Crash(first.Name);
            await ann.Delay(1.Seconds);
            read = await ann.Read("x");
        });

        cluster.Simulation.RunUntil(3.Seconds);

        Assert.Equal("1", read);
        Assert.Single(cluster.Nodes, node => node.IsLeader && node != first && node.CurrentTerm > first.CurrentTerm);
    }

    [Fact]
    public void Leader_CutOffFromTheMajority_StopsAndRefuses()
    {
        var cluster = new Cluster(Three);
        cluster.Simulation.RunUntil(1.Seconds);
        var old = cluster.Leader;
        cluster.Simulation.Faults.Isolate(old.Name);
        var outcomes = new List<string>();
        cluster.Store.AddClient("ann", old.Name, async ann =>
        {
            foreach (var ask in new Func<Task>[] { () => ann.Write("x", "1"), () => ann.Read("x"), () => ann.Write("x", "2") })
            {
                var refused = await Assert.ThrowsAsync<UnavailableException>(ask);
                outcomes.Add($"{refused.HadNoEffect}");
            }
        });

        cluster.Simulation.RunUntil(2.Seconds);

        // The first write is in its log, and could be found there; it stopped leading then, and takes nothing more.
        Assert.Equal(["False", "True", "True"], outcomes);
        Assert.False(old.IsLeader);
    }

    [Fact]
    public void Node_BackFromAPartition_DoesNotOverthrowTheLeader()
    {
        var cluster = new Cluster(Three);
        cluster.Simulation.RunUntil(1.Seconds);
        var (leader, term) = (cluster.Leader, cluster.Leader.CurrentTerm);
        using (cluster.Simulation.Faults.Isolate(Three.First(name => name != leader.Name)))
            cluster.Simulation.RunFor(2.Seconds);
        cluster.Simulation.RunFor(1.Seconds);

        Assert.All(cluster.Nodes, node => Assert.Equal(term, node.CurrentTerm));
        Assert.True(leader.IsLeader);
    }

    /// <summary>The old leader has the longest log, and is asked for a term in which another has voted already. Only a trial vote that goes by the log gets it out.</summary>
    [Fact]
    public void Election_WhereTheCandidateDiesAndTheLongestLogIsATermBehind_EndsWithALeader()
    {
        var cluster = new Cluster(Three);
        cluster.Simulation.RunUntil(1.Seconds);
        var old = cluster.Leader;
        var others = cluster.Nodes.Where(node => node != old).ToList();
        var cut = cluster.Simulation.Faults.Isolate(old.Name);
        cluster.Store.AddClient("ann", old.Name, async ann => await Assert.ThrowsAsync<UnavailableException>(() => ann.Write("x", "1")));
        cluster.Simulation.RunWhile(() => others.Any(node => node.CurrentTerm == old.CurrentTerm));
        cluster.Simulation.Faults.Crash(others.Single(node => node.Disk.VotedFor == node.Name).Name);
        cluster.Simulation.RunWhile(() => old.IsLeader);
        cut.Dispose();
        cluster.Simulation.RunFor(5.Seconds);

        Assert.Equal(2, old.Log.Entries.Count(entry => entry.Term == 1));
        Assert.True(old.IsLeader);
    }

    [Fact]
    public void Duplicate_ThatComesAfterACrash_IsNotCarriedOutAgain()
    {
        var cluster = new Cluster(Three);
        cluster.Simulation.RunUntil(1.Seconds);
        var follower = cluster.Nodes.First(node => !node.IsLeader).Name;
        cluster.Simulation.Network.Install(message => message.Body is WriteRequest { Value: "1" } ? DeliveryDecision.Duplicate(500.Milliseconds) : null);
        string? read = null;
        cluster.Store.AddClient("ann", follower, async ann =>
        {
            await ann.Write("x", "1");
            await ann.Write("x", "2");
            using (cluster.Simulation.Faults.Begin(Fault.Crash(follower, loseMemory: true)))
                await ann.Delay(100.Milliseconds);
            await ann.Delay(1.Seconds);
            read = await ann.Read("x");
        });

        cluster.Simulation.RunUntil(4.Seconds);

        Assert.Equal("2", read);
    }

    [Fact]
    public void Snapshot_BringsBackANodeWhoseEntriesAreGone()
    {
        var cluster = new Cluster(Three, new RaftOptions { SnapshotThreshold = 5 });
        cluster.Simulation.RunUntil(1.Seconds);
        var behind = cluster.Nodes.First(node => !node.IsLeader);
        var crash = cluster.Simulation.Faults.Crash(behind.Name);
        cluster.Store.AddClient("ann", cluster.Leader.Name, async ann =>
        {
            for (var i = 1; i <= 40; i++)
                await ann.Write($"k{i % 10}", $"{i}");
            await ann.Delay(100.Milliseconds);
            crash.Dispose();
        });

        cluster.Simulation.RunUntil(3.Seconds);

        Assert.All(cluster.Nodes, node => Assert.InRange(node.Log.Entries.Count, 0, 5));
        Assert.Equal(cluster.Leader.Contents, behind.Contents);
        Assert.Equal("40", behind.Contents["k0"]);
        Assert.Contains(cluster.Simulation.Trace.Events, happened => happened.Node == behind.Name && happened is { Kind: TraceKind.Deliver, Message.Body: InstallSnapshot });
    }

    [Fact]
    public void ChangeMembers_LetsANodeInAndTheLeaderGo()
    {
        var cluster = new Cluster([.. Three, "lima"], new RaftOptions { Members = Three });
        cluster.Simulation.RunUntil(1.Seconds);
        var leader = cluster.Leader;
        IReadOnlyList<string> remaining = [.. Three.Where(name => name != leader.Name), "lima"];
        var answers = new List<object>();
        cluster.Simulation.AddClient("admin", async admin =>
        {
            answers.Add(await admin.Call(leader.Name, new ChangeMembers(remaining)));
            answers.Add(await admin.Call(leader.Name, new ChangeMembers([.. Three, "lima"])));
            answers.Add(await admin.Call(leader.Name, new ChangeMembers([.. Three, "lima", "atlantis"])));
            answers.Add(await admin.Call(leader.Name, new ChangeMembers(remaining)));
        });

        cluster.Simulation.RunUntil(3.Seconds);

        Assert.Equal(
            [
                new Refusal($"Change one member at a time, after the previous change and an entry from the leader's term are committed. This request changes lima, {leader.Name}.", HadNoEffect: true),
                new WriteAnswer(),
                new Refusal("The member 'atlantis' is not one of the nodes: lima, oslo, paris, tokyo.", HadNoEffect: true),
                new WriteAnswer(),
            ],
            answers);
        Assert.False(leader.IsLeader);
        Assert.Contains(cluster.Leader.Name, remaining);
        Assert.All(cluster.Nodes.Where(node => node != leader), node => Assert.Equal(remaining, node.Members));
    }

    /// <summary>Oslo has not heard the leader for long, Tokyo has just then, and crashes: if it votes when it is back, there is a new leader within the old one's lease.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Lease_WhereAFollowerCrashesAndComesBack_HoldsAsLongAsThatOneWaits(bool waits)
    {
        var options = new RaftOptions { LeaseReads = true, MaxDrift = 0, MinElectionTimeout = 500.Milliseconds, MaxElectionTimeout = 525.Milliseconds };
        var cluster = new Cluster(Three, options, rules: waits ? new RaftRules() : new BrokenRules.VotesRightAfterACrash());
        var (simulation, faults) = (cluster.Simulation, cluster.Simulation.Faults);
        simulation.RunUntil(2.Seconds);
        var old = cluster.Leader;
        var (crashes, stands) = (cluster.Nodes.First(node => node != old), cluster.Nodes.Last(node => node != old));
        var cut = faults.Isolate(stands.Name);
        simulation.RunFor(700.Milliseconds);
        faults.Isolate(old.Name);
        faults.Crash(crashes.Name).Dispose();
        cut.Dispose();
        cluster.Store.AddClient("ann", old.Name, async ann =>
        {
            for (var i = 0; i < 100; i++)
            {
                await ann.Delay(10.Milliseconds);
                await Try(() => ann.Read("x"));
            }
        });
        cluster.Store.AddClient("bob", stands.Name, async bob =>
        {
            for (var i = 0; i < 100; i++)
            {
                await bob.Delay(10.Milliseconds);
                await Try(() => bob.Write("x", $"{i}"));
            }
        });
        simulation.RunFor(3.Seconds);

        Assert.Contains(cluster.Store.History.Operations, operation => operation is { Process: "bob", Outcome: Outcome.Ok });
        Assert.Equal(waits, !Linearizability.Check(cluster.Store.History, new RegisterModel()).IsViolated);
    }

    [Fact]
    public void ChangeMembers_WithANameTwice_IsRefused()
    {
        var cluster = new Cluster(Three);
        cluster.Simulation.RunUntil(1.Seconds);
        object? answer = null;
        cluster.Simulation.AddClient("admin", async admin => answer = await admin.Call("paris", new ChangeMembers(["paris", "paris", "paris", "tokyo", "oslo"])));

        cluster.Simulation.RunUntil(2.Seconds);

        Assert.Equal(new Refusal("The member 'paris' is named twice, so its vote would count twice.", HadNoEffect: true), answer);
        Assert.All(cluster.Nodes, node => Assert.Equal(3, node.Members.Count));
    }

    [Fact]
    public void ChangeMembers_LetsANodeBackInWithAnEmptyDisk_WhichIsFilledAgain()
    {
        var cluster = new Cluster(Three, losesDisks: true);
        cluster.Simulation.RunUntil(1.Seconds);
        var replaced = cluster.Nodes.First(node => !node.IsLeader).Name;
        var answers = new List<object>();
        cluster.Simulation.AddClient("admin", async admin =>
        {
            answers.Add(await admin.Call(cluster.Leader.Name, new ChangeMembers([.. Three.Where(name => name != replaced)])));
            using (cluster.Simulation.Faults.Begin(Fault.Crash(replaced, loseMemory: true)))
                await admin.Delay(100.Milliseconds);
            answers.Add(await admin.Call(cluster.Leader.Name, new ChangeMembers(Three)));
        });

        cluster.Simulation.RunUntil(3.Seconds);

        Assert.Equal([new WriteAnswer(), new WriteAnswer()], answers);
        Assert.All(cluster.Nodes, node => Assert.Equal(cluster.Leader.Log.Entries, node.Log.Entries));
    }

    [Theory]
    [InlineData(false, "read", 4)]
    [InlineData(true, "read", 0)]
    [InlineData(false, "write", 4)]
    public void Request_AtTheLeader_CostsSoManyMessages(bool leases, string request, int messages)
    {
        var cluster = new Cluster(Three, new RaftOptions { LeaseReads = leases });
        cluster.Simulation.RunUntil(1.Seconds);
        cluster.Store.AddClient("ann", cluster.Leader.Name, async ann => await (request == "read" ? ann.Read("x") : ann.Write("x", "1")));

        cluster.Simulation.RunUntil(1.Seconds + 10.Milliseconds);

        Assert.Equal(messages, cluster.Simulation.Trace.Since(1.Seconds).Among(Three).Only(TraceKind.Send).Events.Count);
        Assert.Equal(Outcome.Ok, Assert.Single(cluster.Store.History.Operations).Outcome);
    }

    [Fact]
    public void Run_Twice_IsTheSame()
    {
        var trial = new RaftTrial();
        Assert.Equal(trial.Run(trial.Generate(3)).Simulation.Trace.Fingerprint(), trial.Run(trial.Generate(3)).Simulation.Trace.Fingerprint());
    }

    [Fact]
    public void Constructor_OfWhatCannotBe_SaysWhy()
    {
        var peers = new Peers("ann", ["bob"]);
        Assert.Contains("'eve' is not one of the nodes: ann, bob", Assert.Throws<ArgumentException>(() => new RaftReplica(peers, new RaftOptions { Members = ["eve"] })).Message);
        Assert.Contains("'bob' is named twice", Assert.Throws<ArgumentException>(() => new RaftReplica(peers, new RaftOptions { Members = ["ann", "bob", "bob"] })).Message);
        Assert.Contains("HeartbeatInterval must be less", Assert.Throws<ArgumentException>(() => new RaftReplica(peers, new RaftOptions { HeartbeatInterval = 150.Milliseconds })).Message);
        Assert.Contains("LeaseReads needs PreVote", Assert.Throws<ArgumentException>(() => new RaftReplica(peers, new RaftOptions { LeaseReads = true, PreVote = false })).Message);
        Assert.Contains("MaxElectionTimeout", Assert.Throws<ArgumentException>(() => new RaftReplica(peers, new RaftOptions { MaxElectionTimeout = 100.Milliseconds })).Message);
    }

    private static async Task Try(Func<Task> ask)
    {
        try
        {
            await ask();
        }
        catch (Exception doubt) when (doubt is UnavailableException or TimeoutException)
        {
            // The history has it.
        }
    }

    private sealed class Cluster
    {
        private readonly Dictionary<string, RaftDisk> _disks = new(StringComparer.Ordinal);

        /// <summary>Makes a cluster in which a crash that takes the memory leaves the disk, and nothing else; unless that is lost as well.</summary>
        public Cluster(IReadOnlyList<string> names, RaftOptions? options = null, RaftRules? rules = null, bool losesDisks = false) => Store = new ReplicatedStore(Simulation, names, peers =>
        {
            var node = new RaftReplica(peers, options, rules);
            if (!losesDisks && !_disks.TryAdd(peers.Me, node.Disk))
                node = new RaftReplica(peers, options, rules) { Disk = _disks[peers.Me] };
            return node;
        });

        public Simulation Simulation { get; } = new(1);

        public ReplicatedStore Store { get; }

        public IReadOnlyList<RaftReplica> Nodes => [.. Store.Replicas.Select(name => (RaftReplica)Store[name])];

        public RaftReplica Leader => Nodes.Where(node => node.IsLeader).MaxBy(node => node.CurrentTerm)!;
    }
}
