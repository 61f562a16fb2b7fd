using Fundamentals.Replication;

namespace Fundamentals.Exercises;

/// <summary>The exercises of chapter 10, partitioning and consistent hashing.</summary>
public static class Chapter10
{
    /// <summary>
    /// Gets exercise 10.2. <c>GetMovedFraction(nodes, onRing)</c> returns the expected fraction of keys, from 0 to 1,
    /// that move when one node joins <c>nodes</c> existing nodes, either on a ring or with modulo hashing.
    /// </summary>
    public static Exercise<Func<int, bool, double>> HowMuchMoves { get; } = MovedFraction.Make();

    /// <summary>
    /// Gets exercise 10.5. <c>RouteRequest(shard, epoch)</c> decides whether a node serves, forwards or holds a
    /// request. It receives the node's view of the shard and the epoch in which the sender believes this node is the
    /// owner (0 for a client).
    /// </summary>
    public static Exercise<Func<ShardView, long, RoutingDecision>> ShardRouting { get; } =
        HandOverRule.Make();

    /// <summary>
    /// Gets exercise 10.6. The answer returns two functions. <c>GetPartitionKey(tenant, day, customer, orderId)</c>
    /// gives an order's key, and <c>ListKeysToQuery(tenant, day)</c> gives 1 to 200 keys that hold all of a tenant's
    /// orders of a day. The busiest of eight nodes may take 30% of a day's orders, and the average query may ask 1.5
    /// nodes.
    /// </summary>
    public static Exercise<Func<(Func<int, int, int, int, string>, Func<int, int, IEnumerable<string>>)>> OneHugeTenant
    { get; } = HugeTenant.Make();

    /// <summary>Gets all exercises, in order.</summary>
    public static IReadOnlyList<Exercise> All { get; } =
        [HowMuchMoves, ShardRouting, OneHugeTenant];

    /// <summary>Gets which of them are solved, according to the progress file in the current folder.</summary>
    public static ChapterProgress Progress =>
        ChapterProgress.Of("Chapter 10, partitioning", All, ProgressFile.Here)
            .WithCorePath(HowMuchMoves, OneHugeTenant);
}
