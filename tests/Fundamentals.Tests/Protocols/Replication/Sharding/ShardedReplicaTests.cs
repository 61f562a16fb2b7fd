using Fundamentals.Checkers;
using Fundamentals.Histories;
using Fundamentals.Networking;
using Fundamentals.Partitioning;
using Fundamentals.Replication;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Tests.Replication.Sharding;

public sealed class ShardedReplicaTests
{
    private static readonly ShardedOptions OneShard = new(ModuloPartitioner.Of("cedar")) { Shards = 1, PartSize = 1 };

    [Fact]
    public void Request_AtAnyNode_IsAnsweredByTheOwner()
    {
        var (simulation, store) = World(new ShardedOptions(ConsistentHashRing.Of("ash", "cedar", "fir")));
        store.AddClient("writer", "ash", async client =>
        {
            foreach (var key in Keys.Numbered("key-", 20))
                await client.Write(key, $"{key}'s value");
        });
        simulation.RunUntilIdle();
        var read = new List<string?>();
        store.AddClient("reader", "fir", async client =>
        {
            foreach (var key in Keys.Numbered("key-", 20))
                read.Add(await client.Read(key));
        });
        simulation.RunUntilIdle();

        Assert.Equal(Keys.Numbered("key-", 20).Select(key => $"{key}'s value"), read);
        Assert.All(Keys.Numbered("key-", 20), key => Assert.Single(store.Replicas, node => store[node].Owns(key) && store[node].Contents.ContainsKey(key)));
    }

    [Fact]
    public void Move_OfAShard_TakesAMessageAndItsAnswerForEachPart()
    {
        foreach (var (keys, partSize, parts) in new[] { (0, 10, 1), (10, 10, 1), (11, 10, 2), (7, 1, 7) })
        {
            var (simulation, store) = World(OneShard with { PartSize = partSize });
            Fill(store, keys);
            simulation.RunUntilIdle();
            var began = simulation.Now;
            Order(simulation, "cedar", "fir");
            simulation.RunUntilIdle();

            Assert.Equal(2 * parts, simulation.Trace.Since(began).Among(store.Replicas).Only(TraceKind.Send).Events.Count);
            Assert.Equal(keys, store["fir"].Contents.Count);
            Assert.Empty(store["cedar"].Contents);
            Assert.True(store["fir"].Owns("key-0") && !store["cedar"].Owns("key-0"));
        }
    }

    [Fact]
    public void Write_WhileItsShardIsSent_IsSentAgain()
    {
        var (simulation, store) = World(OneShard);
        Fill(store, 5);
        simulation.RunUntilIdle();
        Order(simulation, "cedar", "fir");
        simulation.RunFor(4.Milliseconds); // key-0 and key-1 are sent
        store.AddClient("late", "cedar", async client =>
        {
            await client.Write("key-0", "new");
            await client.Delete("key-1");
        });
        simulation.RunUntilIdle();

        Assert.Equal("new", store["fir"].Contents["key-0"]);
        Assert.False(store["fir"].Contents.ContainsKey("key-1"));
        Assert.True(Linearizability.Check(store.History, new RegisterModel()).IsSatisfied);
    }

    /// <summary>149 writes a second, parts of 10, nodes 50 ms apart: while a part and its answer are under way, more keys change than fit into the next.</summary>
    [Theory]
    [InlineData(0, true)]
    [InlineData(5, true)]
    [InlineData(int.MaxValue, false)]
    public void Move_UnderMoreWritesThanPartsCarry_EndsIfCatchingUpIsBounded(int rounds, bool ends)
    {
        var simulation = new Simulation(1, new SimulationOptions { Trace = false, Link = new LinkOptions { Latency = 50.Milliseconds } });
        var store = new ReplicatedStore(simulation, ["ash", "cedar", "fir"], peers => new ShardedReplica(peers, OneShard with { PartSize = 10, CatchUpRounds = rounds }));
        foreach (var i in Enumerable.Range(0, 149))
        {
            store.AddClient($"writer-{i}", "cedar", async client =>
            {
                for (var next = 1.Seconds * i / 149; next < 60.Seconds; next += 1.Seconds)
                {
                    await client.Delay(next - client.Now);
                    await client.Write($"key-{i}", $"written at {next}");
                }
            });
        }

        simulation.At(5.Seconds, () => Order(simulation, "cedar", "fir"));
        simulation.RunUntil(59.Seconds);
        Assert.Equal(ends, store["fir"].Owns("key-0"));
        simulation.RunUntilIdle();

        // A write that is passed on to the next owner takes another round trip. None is refused, lost or waits for more.
        Assert.All(store.History.Operations, write => Assert.Equal(Outcome.Ok, write.Outcome));
        Assert.Equal(ends ? 200.Milliseconds : 100.Milliseconds, store.History.Operations.Max(write => write.ReturnedAt - write.InvokedAt));
        Assert.All(Enumerable.Range(0, 149), i => Assert.Equal($"written at {59.Seconds + (1.Seconds * i / 149)}", store["fir"].Contents[$"key-{i}"]));
    }

    [Fact]
    public void Request_BetweenTheOwners_WaitsForTheToken()
    {
        var (simulation, store) = World(OneShard);
        var lost = 0;
        simulation.Network.Install(message => message.Body is ShardedReplica.ShardPart { IsLast: true } && lost++ == 0 ? DeliveryDecision.Drop("lost") : null);
        Order(simulation, "cedar", "fir");
        simulation.RunFor(4.Milliseconds);
        store.AddClient("early", "cedar", client => client.Write("key", "value"));
        simulation.RunUntilIdle();

        // Sent at 1 ms and again at 101, the token is at fir at 102; the write, begun at 4 and passed on to fir, is answered by way of cedar at 104.
        var write = Assert.Single(store.History.Operations);
        Assert.Equal(Outcome.Ok, write.Outcome);
        Assert.Equal(100.Milliseconds, write.ReturnedAt - write.InvokedAt);
        Assert.Equal("value", store["fir"].Contents["key"]);
    }

    [Fact]
    public void Answer_OfANewOwner_TellsWhereToAskNextTime()
    {
        var (simulation, store) = World(OneShard);
        Order(simulation, "cedar", "fir");
        simulation.RunUntilIdle();

        Assert.Equal([3, 2], new[] { Ask(), Ask() });

        int Ask()
        {
            var began = simulation.Now;
            store.AddClient($"at {began}", "ash", client => client.Read("key"));
            simulation.RunUntilIdle();
            return simulation.Trace.Since(began).Among(store.Replicas).Only(TraceKind.Send).Events.Count;
        }
    }

    [Fact]
    public void MoveShard_UntilDone_MovesThereAndBack()
    {
        var (simulation, store) = World(OneShard);
        Fill(store, 3);
        simulation.RunUntilIdle();
        simulation.AddClient("operator", async client =>
        {
            foreach (var to in new[] { "fir", "ash", "cedar" })
            {
                while (await client.Call("ash", new MoveShard("shard-0", to)) is MoveAnswer { IsDone: false })
                    await client.Delay(10.Milliseconds);
            }
        });
        simulation.RunUntilIdle();

        Assert.Equal(new ShardView("cedar", "cedar", 4), ((ShardedReplica)store["cedar"]).ViewOf("shard-0"));
        Assert.Equal(3, store["cedar"].Contents.Count);
    }

    [Fact]
    public void MoveShard_WhileItGoesElsewhere_IsRefused()
    {
        var (simulation, store) = World(OneShard);
        Fill(store, 3);
        simulation.RunUntilIdle();
        Order(simulation, "cedar", "fir");
        object? answer = null;
        simulation.AddClient("another", async client => answer = await client.Call("cedar", new MoveShard("shard-0", "ash")));
        simulation.RunUntilIdle();

        Assert.Equal("shard-0 is on its way to fir", Assert.IsType<Refusal>(answer).Reason);
    }

    [Theory]
    [InlineData("fir", "fir", 3, 0, RoutingDecision.Serve)]
    [InlineData("fir", "fir", 3, 1, RoutingDecision.Serve)]
    [InlineData("fir", "ash", 3, 0, RoutingDecision.Forward)]
    [InlineData("fir", "ash", 3, 2, RoutingDecision.Forward)]
    [InlineData("fir", "ash", 3, 4, RoutingDecision.Wait)]
    [InlineData("fir", "ash", 3, 9, RoutingDecision.Wait)]
    public void Next_AnyRequest_IsTheRule(string me, string owner, long known, long epoch, RoutingDecision decision) =>
        Assert.Equal(decision, ShardedReplica.DecideRouting(new ShardView(me, owner, known), epoch));

    [Fact]
    public void Options_OutOfRange_SayWhatTheyMean()
    {
        Assert.StartsWith("There must be at least one shard.", Assert.Throws<ArgumentOutOfRangeException>(() => OneShard with { Shards = 0 }).Message, StringComparison.Ordinal);
        Assert.StartsWith("PartSize must be at least 1.", Assert.Throws<ArgumentOutOfRangeException>(() => OneShard with { PartSize = 0 }).Message, StringComparison.Ordinal);
        Assert.StartsWith("CatchUpRounds must not be negative.", Assert.Throws<ArgumentOutOfRangeException>(() => OneShard with { CatchUpRounds = -1 }).Message, StringComparison.Ordinal);
        Assert.StartsWith("Timeout must be positive.", Assert.Throws<ArgumentOutOfRangeException>(() => OneShard with { Timeout = TimeSpan.Zero }).Message, StringComparison.Ordinal);
    }

    private static (Simulation Simulation, ReplicatedStore Store) World(ShardedOptions options)
    {
        var simulation = new Simulation(1);
        return (simulation, new ReplicatedStore(simulation, ["ash", "cedar", "fir"], peers => new ShardedReplica(peers, options)));
    }

    private static void Fill(ReplicatedStore store, int keys) => store.AddClient("before", "cedar", async client =>
    {
        foreach (var key in Keys.Numbered("key-", keys))
            await client.Write(key, "old");
    });

    private static void Order(Simulation simulation, string at, string to) =>
        simulation.AddClient($"operator of {to}", client => client.Call(at, new MoveShard("shard-0", to)));
}
