namespace Fundamentals.Replication;

/// <summary>
/// A load generator whose clients send random reads and writes. Every written value is unique. Each client follows
/// its own schedule but has only one request in flight, so a slow response can delay its next request.
/// </summary>
public sealed record Workload
{
    /// <summary>
    /// Gets the number of clients, at least 1. They are named c1, c2, … and assigned to the replicas round-robin.
    /// Default: 6.
    /// </summary>
    public int Clients { get; init; } = 6;

    /// <summary>Gets the keys, at least one. Each request picks one at random. Default: only x.</summary>
    public IReadOnlyList<string> Keys { get; init; } = ["x"];

    /// <summary>Gets the fraction of requests that are writes, from 0 to 1. Default: 0.3.</summary>
    public double WriteFraction { get; init => field = Require.Probability(value, nameof(WriteFraction)); } = 0.3;

    /// <summary>
    /// Gets the mean time between one client's requests, which is exponentially distributed. Must be positive. Default:
    /// 500 ms.
    /// </summary>
    public TimeSpan RequestInterval { get; init; } = TimeSpan.FromMilliseconds(500);

    /// <summary>Gets the simulation time at which clients stop sending requests. Default: 10 s.</summary>
    public TimeSpan Until { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Adds the clients to a store. A failed request is recorded in the store's history and is not retried.
    /// </summary>
    /// <param name="store">The store.</param>
    /// <exception cref="InvalidOperationException">
    /// There are no clients or keys, or the interval isn't positive.
    /// </exception>
    public void AddClientsTo(ReplicatedStore store)
    {
        ArgumentNullException.ThrowIfNull(store);
        if (Clients < 1 || Keys is not { Count: > 0 } || RequestInterval <= TimeSpan.Zero)
            throw new InvalidOperationException($"A workload needs at least one client and one key, and a positive RequestInterval: {this}.");
        for (var i = 0; i < Clients; i++)
            store.AddClient($"c{i + 1}", store.Replicas[i % store.Replicas.Count], RunClient);
    }

    private async Task RunClient(StoreClient client)
    {
        var gap = Latency.Exponential(RequestInterval);
        var due = client.Now;
        for (var i = 1; ; i++)
        {
            due += gap.Sample(client.Random);
            if (due > client.Now)
                await client.Delay(due - client.Now);
            due = client.Now;
            if (due >= Until)
                return;
            var key = client.Random.Pick(Keys);
            if (client.Random.Chance(WriteFraction))
                await client.TryWrite(key, $"{client.Name}-{i}");
            else
                await client.TryRead(key);
        }
    }
}
