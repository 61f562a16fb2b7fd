namespace Fundamentals.Replication;

/// <summary>
/// Options for <see cref="ShardedReplica"/>. The last four let experiments disable a safety rule; the store is
/// linearizable only with their defaults.
/// </summary>
/// <param name="Placement">Maps shard names to their initial owners. Shards then move only on a <see cref="MoveShard"/> request.</param>
public sealed record ShardedOptions(IPartitioner Placement)
{
    /// <summary>Gets the fixed number of shards. Must be at least 1. Default: 16.</summary>
    public int Shards { get; init => field = value >= 1 ? value : throw new ArgumentOutOfRangeException(nameof(value), value, "There must be at least one shard."); } = 16;

    /// <summary>
    /// Gets the number of keys per migration message. The last part carries all remaining keys, so it may be larger.
    /// Must be at least 1. Default: 10.
    /// </summary>
    public int PartSize { get; init => field = value >= 1 ? value : throw new ArgumentOutOfRangeException(nameof(value), value, "PartSize must be at least 1."); } = 10;

    /// <summary>
    /// Gets the maximum number of catch-up rounds, each of which sends the keys that changed during the previous round.
    /// The source then stops serving and sends the rest at once. Must not be negative; with <see cref="int.MaxValue"/>
    /// a migration may never finish. Default: 5.
    /// </summary>
    public int CatchUpRounds { get; init => field = value >= 0 ? value : throw new ArgumentOutOfRangeException(nameof(value), value, "CatchUpRounds must not be negative."); } = 5;

    /// <summary>
    /// Gets how long a node waits for the owner's response before it refuses the request. Must be positive.
    /// Default: 600 ms, so that a refusal arrives before the client's timeout of 1 s.
    /// </summary>
    public TimeSpan Timeout { get; init => field = Require.Positive(value, nameof(Timeout)); } = TimeSpan.FromMilliseconds(600);

    /// <summary>
    /// Gets how long the source waits for an acknowledgment before resending a part. Must be positive. Default: 100 ms.
    /// </summary>
    public TimeSpan ResendInterval { get; init => field = Require.Positive(value, nameof(ResendInterval)); } = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Gets the function that decides whether a node serves, forwards or holds a request, given its view of the shard
    /// and the epoch of the request. Default: <see cref="ShardedReplica.DecideRouting"/>.
    /// </summary>
    public Func<ShardView, long, RoutingDecision> RoutingPolicy { get; init; } = ShardedReplica.DecideRouting;

    /// <summary>
    /// Gets a value indicating whether the source resends keys that change after they were copied. If false, those
    /// writes are lost. Default: true.
    /// </summary>
    public bool SendChanges { get; init; } = true;

    /// <summary>
    /// Gets a value indicating whether the source stops serving before it sends the ownership token. If false, it
    /// serves until the token is acknowledged, so the shard briefly has two owners. Default: true.
    /// </summary>
    public bool StopBeforeCutover { get; init; } = true;

    /// <summary>
    /// Gets a value indicating whether the destination applies each part once and in order. If false, a duplicate or
    /// delayed part can overwrite newer writes. Default: true.
    /// </summary>
    public bool Deduplicate { get; init; } = true;

    /// <summary>Returns a key's shard, such as <c>shard-7</c>, from its hash modulo the number of shards.</summary>
    /// <param name="key">Any key.</param>
    internal string ShardOf(string key) => $"shard-{KeyHash.Default.Of(key) % (ulong)Shards}";

    /// <summary>Gets the names of all shards.</summary>
    public IReadOnlyList<string> ShardNames => Keys.Numbered("shard-", Shards);
}
