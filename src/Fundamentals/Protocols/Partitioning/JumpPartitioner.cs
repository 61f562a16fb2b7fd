namespace Fundamentals.Partitioning;

/// <summary>
/// Jump consistent hash. Nodes are numbered buckets. A key starts in bucket 0, and as each bucket is added, jumps to it
/// with the probability that keeps the load even. A lookup computes only the jumps, about ln N of them.
/// </summary>
/// <remarks>
/// <para>The load is as even as the hash function allows, and only the list of nodes is stored. Adding a node moves
/// 1/(N + 1) of the keys, all to the new node.</para>
/// <para>Only the last node can be removed. That suits numbered shards with their own replicas, but not a cache cluster
/// in which any server may fail. The order of the nodes matters, and there are no weights.</para>
/// <para>See Lamping and Veach, "A Fast, Minimal Memory, Consistent Hash Algorithm" (2014). <see cref="BucketFor"/> is
/// the paper's algorithm.</para>
/// </remarks>
public sealed class JumpPartitioner : Partitioner
{
    private readonly KeyHash _hash;

    private JumpPartitioner(NodeRoster roster, KeyHash hash)
        : base(roster) => _hash = hash;

    /// <summary>Creates a partitioner whose buckets are the nodes, numbered from 0 in the given order.</summary>
    /// <param name="nodes">The nodes' names. May be empty.</param>
    /// <exception cref="ArgumentException">A name is blank or repeated.</exception>
    public static JumpPartitioner Of(params string[] nodes) => Of((IEnumerable<string>)nodes);

    /// <summary>Creates a partitioner whose buckets are the nodes, numbered from 0 in the given order.</summary>
    /// <param name="nodes">The nodes' names. May be empty.</param>
    /// <param name="hash">The hash function for keys. Default: <see cref="KeyHash.Default"/>.</param>
    /// <exception cref="ArgumentException">A name is blank or repeated.</exception>
    public static JumpPartitioner Of(IEnumerable<string> nodes, KeyHash? hash = null) =>
        new(NodeRoster.Of(nodes), hash ?? KeyHash.Default);

    /// <summary>Returns the bucket for a key's hash. O(log N) for N buckets.</summary>
    /// <param name="hash">The key's hash, which seeds the random jumps.</param>
    /// <param name="buckets">The number of buckets.</param>
    /// <returns>A bucket from 0 to <paramref name="buckets"/> - 1.</returns>
    /// <exception cref="ArgumentOutOfRangeException">The number of buckets is less than 1.</exception>
    public static int BucketFor(ulong hash, int buckets)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(buckets, 1);
        long bucket = 0, next = 0;
        while (next < buckets)
        {
            bucket = next;
            hash = (hash * 2862933555777941757) + 1;

            // The next jump is to floor((bucket + 1) / r), where r is uniformly distributed between 0 and 1.
            next = (long)((bucket + 1) * ((1L << 31) / (double)((hash >> 33) + 1)));
        }

        return (int)bucket;
    }

    /// <inheritdoc/>
    public override string NodeFor(ReadOnlySpan<char> key)
    {
        Roster.RequireAny("partitioner");
        return Roster.Members[BucketFor(_hash.Of(key), Roster.Count)].Node;
    }

    /// <inheritdoc cref="IPartitioner.Add"/>
    public override JumpPartitioner Add(string node) => new(Roster.Add(node, weight: 1), _hash);

    /// <summary>Returns whether a node is the last one, which is the only one that can be removed.</summary>
    /// <inheritdoc/>
    public override bool CanRemove(string node) => Roster.Contains(node) && Roster.IndexOfKnown(node) == Roster.Count - 1;

    /// <summary>Returns a partitioner without the last node.</summary>
    /// <param name="node">The last one of <see cref="Partitioner.Nodes"/>.</param>
    /// <exception cref="ArgumentException">There is no such node.</exception>
    /// <exception cref="InvalidOperationException">The node isn't the last one.</exception>
    public override JumpPartitioner Remove(string node)
    {
        var number = Roster.IndexOfKnown(node);
        if (number == Roster.Count - 1)
            return new(Roster.Remove(node), _hash);
        throw new InvalidOperationException(
            $"Jump hashing can remove only its last node, '{Roster.Members[^1].Node}': without '{node}', number {number}, the later nodes would be renumbered, and most of their keys would move. Remove the last one, or use a ring or rendezvous hashing, where any node can go.");
    }

    /// <summary>Returns a summary of the algorithm and its nodes.</summary>
    public override string ToString() => $"jump over {Roster.Count} nodes: {Roster}";
}
