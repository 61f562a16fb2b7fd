using Fundamentals.Byzantine;
using Fundamentals.Faults;
using Fundamentals.Networking;
using Fundamentals.Simulator;
using Fundamentals.Tests.Replication;

namespace Fundamentals.Tests.Byzantine;

public sealed class PbftReplicaTests
{
    private const int AtMost = 1_000;

    private static readonly string[] Names = ["paris", "oslo", "tokyo", "lima", "cairo", "quito", "delhi"];

    [Fact]
    public void Requests_WithoutFaults_AreDoneByAllInOneOrderAndAnswered()
    {
        var simulation = new Simulation(1);
        var replicas = new List<PbftReplica>();
        simulation.AddNodes(Names[..4], peers => Added(replicas, new PbftReplica(peers, "paris")));
        var answers = new List<object>();
        simulation.AddClient("ann", async ann =>
        {
            foreach (var action in new[] { "a", "b", "a" })
                answers.AddRange(await Task.WhenAll(Names[..4].Select(name => ann.Call(name, new PbftReplica.Request(action)))));
        });

        simulation.Run();

        Assert.All(replicas, replica => Assert.Equal(["a", "b"], replica.Done));
        Assert.Equal(new[] { 1, 2, 1 }.SelectMany(number => Enumerable.Repeat<object>(new PbftReplica.Answered(number), 4)), answers);
    }

    [Fact]
    public void Replicas_WhateverAThirdLessOneSayAndTheNetworkDoes_DoTheSameInTheSameOrder()
    {
        var done = 0;
        Assert.Null(Seeds.FirstWrong(Sweep.Of(AtMost), seed => WhatDiffers(seed, quorum: null, ref done)));

        // The liars could not keep all others from doing anything.
        Assert.InRange(done, Sweep.Of(AtMost), int.MaxValue);
    }

    [Fact]
    public void Replicas_WithAQuorumTooSmall_DoDifferentThings()
    {
        var done = 0;
        Assert.NotNull(Seeds.FirstWrong(AtMost, seed => WhatDiffers(seed, quorum: 2, ref done)));
    }

    [Fact]
    public void Replica_OfferedTwoRequestsForANumberOrOneTwice_VotesForTheFirst()
    {
        var simulation = new Simulation(1);
        simulation.AddNodes(Names[..4], peers => peers.Me == "paris" ? new Proposer(peers, (1, "a"), (1, "b"), (2, "a"), (2, "c")) : new PbftReplica(peers, "paris"));

        simulation.RunUntilIdle();

        var votes = simulation.Trace.Events.Where(happened => happened is { Kind: TraceKind.Send, Node: "oslo", Message: { To: "tokyo", Body: PbftReplica.Prepare } });
        Assert.Equal([new PbftReplica.Prepare(1, "a"), new PbftReplica.Prepare(2, "c")], votes.Select(vote => vote.Message!.Body));
    }

    [Fact]
    public void Constructor_OfWhatCannotBe_SaysWhy()
    {
        var peers = new Peers("ann", ["bob"]);
        Assert.StartsWith("The primary, 'eve', is not one of the replicas: ann, bob.", Assert.Throws<ArgumentException>(() => new PbftReplica(peers, "eve")).Message);
        Assert.StartsWith("The quorum must be from 1 to 2", Assert.Throws<ArgumentOutOfRangeException>(() => new PbftReplica(peers, "ann", quorum: 3)).Message);
    }

    /// <summary>Runs four or seven replicas of which one or two lie, the primary perhaps among them.</summary>
    private static string? WhatDiffers(ulong seed, int? quorum, ref int done)
    {
        var random = new RandomStream(seed, "liars");
        var names = quorum is null && random.Chance(0.3) ? Names : Names[..4];
        string[] liars = [.. Enumerable.Range(0, (names.Length - 1) / 3).Select(_ => random.Pick(names))];
        string[] honest = [.. names.Except(liars)];
        var simulation = new Simulation(seed, new SimulationOptions
        {
            Trace = false,
            Link = new LinkOptions { Latency = Latency.Uniform(1.Milliseconds, 20.Milliseconds), Loss = 0.01, Duplication = 0.05 },
        });
        var replicas = new List<PbftReplica>();
        simulation.AddNodes(names, peers => liars.Contains(peers.Me) ? new Liar(peers, seed) : Added(replicas, new PbftReplica(peers, "paris", quorum)));
        Nemesis.Generate(seed, honest, new NemesisOptions
        {
            Kinds = [FaultKind.Partition, FaultKind.PartitionOneWay, FaultKind.Hold, FaultKind.Crash, FaultKind.Pause, FaultKind.Slow],
            Duration = 300.Milliseconds,
            MeanInterval = 150.Milliseconds,
            MaxFaultDuration = 100.Milliseconds,
            MinFaultDuration = 10.Milliseconds,
            MaxDuplicateDelay = 3.Seconds,
        }).Install(simulation);
        simulation.AddClient("client", async client =>
        {
            foreach (var action in Liar.Actions)
            {
                client.Send("paris", new PbftReplica.Request(action));
                await client.Delay(50.Milliseconds);
            }
        });
        simulation.RunUntil(5.Seconds);

        Interlocked.Add(ref done, replicas.Max(replica => replica.Done.Count));
        var longest = replicas.MaxBy(replica => replica.Done.Count)!.Done;
        return replicas.Find(replica => !longest.Take(replica.Done.Count).SequenceEqual(replica.Done)) is { } other
            ? $"{string.Join(", ", liars)} lie; {other.Name} did {string.Join(", ", other.Done)}, and another {string.Join(", ", longest)}"
            : null;
    }

    private static PbftReplica Added(List<PbftReplica> replicas, PbftReplica replica)
    {
        replicas.Add(replica);
        return replica;
    }

    /// <summary>A primary that proposes what it is told to, and nothing else.</summary>
    private sealed class Proposer(Peers peers, params (int Number, string Action)[] proposals) : Protocol(peers)
    {
        protected override void Start()
        {
            foreach (var (number, action) in proposals)
            {
                foreach (var peer in Peers)
                    Send(peer, new PbftReplica.PrePrepare(number, action));
            }
        }

        protected override void Receive(Message message)
        {
        }
    }

    /// <summary>
    /// Splits the others into two camps, as all liars of a seed do alike, and tells each camp from time to time that all is as
    /// it should be with another order of the same requests. With odd seeds the camps change, so fast that one word overtakes another.
    /// </summary>
    private sealed class Liar(Peers peers, ulong seed) : Protocol(peers)
    {
        public static readonly string[] Actions = ["a", "b", "c"];
        private int _times;

        protected override void Start() => After(5.Milliseconds, "lie", Lie);

        protected override void Receive(Message message)
        {
        }

        private void Lie()
        {
            foreach (var peer in Peers)
            {
                var camp = (int)(seed >> (Array.IndexOf(Names, peer) + (seed % 2 == 0 ? 0 : _times))) & 1;
                for (var number = 1; number <= Actions.Length; number++)
                {
                    var action = Actions[(number - 1 + camp) % Actions.Length];
                    Send(peer, new PbftReplica.PrePrepare(number, action));
                    Send(peer, new PbftReplica.Prepare(number, action));
                    Send(peer, new PbftReplica.Commit(number, action));
                }
            }

            if (++_times < 5)
                After((seed % 2 == 0 ? 40 : 3).Milliseconds, "lie", Lie);
        }
    }
}
