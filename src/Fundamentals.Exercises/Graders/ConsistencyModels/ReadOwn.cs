using System.Runtime.ExceptionServices;
using Fundamentals.Exercises.Checking;
using Fundamentals.Histories;
using Fundamentals.Networking;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>Exercise 4.4: read-your-writes over a store whose followers lag.</summary>
internal static class ReadOwn
{
    public static Exercise<Func<StoreClient, string, long, Task<string?>>, ProfileCase, Finding> Make() => new(
        "4.4",
        "Read-your-writes without a session token",
        nudge: "How can you tell that the local replica is stale? You know the last version that you wrote, and the "
            + "value it returns is also a version.",
        idea: "Read from the local replica in a try block, and return the value if long.Parse(value ?? \"0\") is at "
            + "least writtenVersion. Otherwise, or after an UnavailableException or TimeoutException, set "
            + "client.Replica to \"primary\" and read again. Restore the replica in a finally block, because that read "
            + "can throw too.",
        nearly: "try { var value = await client.Read(key); if (long.Parse(value ?? \"0\") >= writtenVersion) return "
            + "value; } catch (Exception e) when (e.IsFailedCall()) { } var localReplica "
            + "= client.Replica; client.Replica = \"primary\"; try { return await client.Read(key); } finally { "
            + "client.Replica = localReplica; }")
    {
        Cases = ProfileCase.All(),
        Ask = (answer, one, _) => one.Run(answer),
        Right = _ => ReadWatch.Right,
        WhenSolved = "Users see their own changes immediately, and the primary handles only the reads that a follower "
            + "can't serve.",
    };
}

/// <summary>
/// Users who write and read their own profiles, and each other's, at followers that lag. First the primary is cut off and
/// then down, for part of that time with followers that refuse to read. Afterwards only the followers fail.
/// </summary>
internal sealed class ProfileCase(ulong seed)
{
    private const int Versions = 16;

    private static readonly string[] Replicas = ["primary", "oslo", "tokyo"];

    public static IEnumerable<ProfileCase> All() => Enumerable.Range(1, 12).Select(seed => new ProfileCase((ulong)seed));

    /// <summary>Runs an answer; what it throws besides an unavailable or silent store comes through.</summary>
    public Finding Run(Func<StoreClient, string, long, Task<string?>> read)
    {
        var simulation = new Simulation(seed);
        var isLoading = false;
        var store = new ReplicatedStore(simulation, Replicas, others => new LoadingReplica(new PrimaryReplica(others, "primary"), () => isLoading && others.Contains("primary")));
        foreach (var follower in Replicas.Skip(1))
            simulation.Network.Connect("primary", follower, new LinkOptions { Latency = Latency.Exponential(80.Milliseconds) });

        // First the followers lose the primary, which takes writes that they do not get; then it is down.
        simulation.At(0.7.Seconds, () => simulation.Faults.Partition(["primary"], Replicas[1..]));
        simulation.At(1.2.Seconds, () => simulation.Faults.Crash("primary"));
        simulation.At(1.8.Seconds, () => isLoading = true);
        simulation.At(2.4.Seconds, () => isLoading = false);
        simulation.At(3.Seconds, () =>
        {
            simulation.Faults.Restart("primary");
            simulation.Faults.Heal();
        });
        simulation.At(3.2.Seconds, () => isLoading = true);
        simulation.At(3.5.Seconds, () => isLoading = false);
        foreach (var follower in Replicas.Skip(1))
        {
            simulation.At(3.7.Seconds, () => simulation.Faults.Crash(follower));
            simulation.At(4.Seconds, () => simulation.Faults.Restart(follower));
        }

        var watch = new ReadWatch(simulation.Trace, read);
        store.AddClient("ann", "oslo", client => Use(client, "ann", watch));
        store.AddClient("bob", "tokyo", client => Use(client, "bob", watch));
        store.AddClient("eve", "oslo", client => Look(client, "ann", watch));
        store.AddClient("dan", "tokyo", client => ReadAfterAnotherWriter(client, "dan", watch));
        store.AddClient("support", "primary", async client =>
        {
            await client.Delay(100.Milliseconds);
            await client.Write("dan", "2");
        });
        simulation.RunUntil(60.Seconds);
        if (watch.Error is { } error)
            ExceptionDispatchInfo.Throw(error);
        return watch.Result;
    }

    public override string ToString() => $"lagging followers, with a primary outage and then a follower outage, seed {seed}";

    private static async Task Use(StoreClient client, string key, ReadWatch watch)
    {
        var near = client.Replica;
        var written = 0L;
        for (var version = 1; version <= Versions && !watch.IsOver; version++)
        {
            client.Replica = "primary";
            try
            {
                await client.Write(key, $"{version}");
                written = version;
            }
            catch (Exception failure) when (failure is UnavailableException or TimeoutException)
            {
                // In doubt: the user does not rely on it.
            }

            for (var i = 0; i < 3 && !watch.IsOver; i++)
            {
                client.Replica = near;
                await watch.Read(client, key, written);
                await client.Delay(client.Random.Next(120).Milliseconds);
            }
        }
    }

    private static async Task ReadAfterAnotherWriter(StoreClient client, string key, ReadWatch watch)
    {
        var near = client.Replica;
        client.Replica = "primary";
        await client.Write(key, "1");
        client.Replica = near;
        await client.Delay(600.Milliseconds);
        await watch.Read(client, key, written: 1);
    }

    private static async Task Look(StoreClient client, string key, ReadWatch watch)
    {
        for (var i = 0; i < 20 && !watch.IsOver; i++)
        {
            await watch.Read(client, key, 0);
            await client.Delay(client.Random.Next(200).Milliseconds);
        }
    }

    /// <summary>A replica that refuses reads while it loads its data.</summary>
    private sealed class LoadingReplica(IReplica replica, Func<bool> isLoading) : IReplica
    {
        public IReadOnlyDictionary<string, string> Contents => replica.Contents;

        public void Start(INode node) => replica.Start(node);

        public void Receive(INode node, Message message)
        {
            if (message.Body is ReadRequest && isLoading())
                node.Reply(message, new Refusal($"{node.Name} is loading its data", HadNoEffect: true));
            else
                replica.Receive(node, message);
        }

        public void TimerFired(INode node, object timer) => replica.TimerFired(node, timer);
    }
}
