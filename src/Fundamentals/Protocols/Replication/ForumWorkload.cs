namespace Fundamentals.Replication;

/// <summary>
/// A workload with causal dependencies. On each visit, a forum user writes the post, or reads the post and writes
/// the comment, or reads the comment and then the post. Every written value is unique.
/// </summary>
public sealed record ForumWorkload
{
    private const int MaxPauseMs = 150;

    /// <summary>
    /// Gets the number of visitors, from 1 to 26. They are named a, b, c, … and assigned to the replicas round-robin.
    /// Default: 6.
    /// </summary>
    public int Visitors { get; init; } = 6;

    /// <summary>Gets the number of visits per visitor, up to 150 ms apart. Must be at least 1. Default: 6.</summary>
    public int Visits { get; init; } = 6;

    /// <summary>
    /// Gets a value indicating whether each visit goes to a random replica, as it might behind a load balancer.
    /// Default: false, which gives every visitor a sticky session.
    /// </summary>
    public bool RandomRouting { get; init; }

    /// <summary>
    /// Gets the delay before each visitor's final read of both keys, which lets a checker test for convergence. Must be
    /// positive. Default: 10 s.
    /// </summary>
    public TimeSpan LastLook { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Adds one client per visitor to a store. A failed visit is recorded in the history, and the visitor continues.
    /// </summary>
    /// <param name="store">The store.</param>
    /// <exception cref="InvalidOperationException">A setting is out of range.</exception>
    public void AddClientsTo(ReplicatedStore store)
    {
        ArgumentNullException.ThrowIfNull(store);
        if (Visitors is < 1 or > 26 || Visits < 1 || LastLook <= TimeSpan.Zero)
            throw new InvalidOperationException($"A forum needs from 1 to 26 visitors, at least one visit and a last look after it: {this}.");
        for (var i = 0; i < Visitors; i++)
            store.AddClient($"{(char)('a' + i)}", store.Replicas[i % store.Replicas.Count], visitor => RunVisitor(visitor, store.Replicas));
    }

    private async Task RunVisitor(StoreClient visitor, IReadOnlyList<string> replicas)
    {
        for (var i = 1; i <= Visits; i++)
        {
            await visitor.Delay(TimeSpan.FromMilliseconds(visitor.Random.Next(MaxPauseMs)));
            if (RandomRouting)
                visitor.Replica = visitor.Random.Pick(replicas);
            try
            {
                await Visit(visitor, $"{visitor.Name}{i}");
            }
            catch (Exception failure) when (failure is UnavailableException or TimeoutException)
            {
                // The history records the failure, and the visitor carries on.
            }
        }

        await visitor.Delay(LastLook);
        await visitor.Read("post");
        await visitor.Read("comment");
    }

    private static async Task Visit(StoreClient visitor, string text)
    {
        switch (visitor.Random.Next(3))
        {
            case 0:
                await visitor.Write("post", text);
                break;
            case 1:
                await visitor.Read("post");
                await visitor.Write("comment", text);
                break;
            default:
                await visitor.Read("comment");
                await visitor.Read("post");
                break;
        }
    }
}
