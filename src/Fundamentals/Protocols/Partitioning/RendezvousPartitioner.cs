namespace Fundamentals.Partitioning;

/// <summary>
/// Rendezvous hashing, also called highest random weight (HRW). Each node gets a pseudorandom score from a hash of its
/// name and the key, and the node with the highest score owns the key.
/// </summary>
/// <remarks>
/// <para>Key movement is minimal, as on a ring, but there are no uneven arcs, so the load is as even as the hash
/// function allows and proportional to the weights. Only the nodes are stored, and the order in which they were added
/// doesn't matter.</para>
/// <para>A lookup scores all N nodes, so it is O(N) and slow in a large cluster.</para>
/// <para>See Thaler and Ravishankar, "Using Name-Based Mappings to Increase Hit Rates" (IEEE/ACM Transactions on
/// Networking 6(1), 1998). A node of weight w scores -w / ln(u), where u is its hash scaled to between 0 and 1. This is
/// the logarithmic method of Schindelhauer and Schomaker, "Weighted Distributed Hash Tables" (SPAA 2005). If all
/// weights are equal, the score is just u, which gives the same order and doesn't depend on the platform's
/// logarithm.</para>
/// </remarks>
public sealed class RendezvousPartitioner : Partitioner
{
    private readonly KeyHash _hash;
    private readonly bool _hasEqualWeights;
    private readonly Candidate[] _candidates;

    private RendezvousPartitioner(NodeRoster roster, KeyHash hash)
        : base(roster)
    {
        _hash = hash;
        _hasEqualWeights = roster.HasEqualWeights;
        _candidates = [.. roster.Members
            .OrderBy(member => member.Node, StringComparer.Ordinal) // so ties don't depend on the order of adding
            .Select(member => new Candidate(member.Node, hash.Of(member.Node), member.Weight))];
    }

    /// <summary>Creates a partitioner for nodes with weight 1.</summary>
    /// <param name="nodes">The nodes' names. May be empty.</param>
    /// <exception cref="ArgumentException">A name is blank or repeated.</exception>
    public static RendezvousPartitioner Of(params string[] nodes) => Of((IEnumerable<string>)nodes);

    /// <summary>Creates a partitioner for nodes with weight 1.</summary>
    /// <param name="nodes">The nodes' names. May be empty.</param>
    /// <param name="hash">The hash function for keys and node names. Default: <see cref="KeyHash.Default"/>.</param>
    /// <exception cref="ArgumentException">A name is blank or repeated.</exception>
    public static RendezvousPartitioner Of(IEnumerable<string> nodes, KeyHash? hash = null) =>
        new(NodeRoster.Of(nodes), hash ?? KeyHash.Default);

    /// <summary>Creates a partitioner that assigns keys in proportion to the nodes' weights.</summary>
    /// <param name="nodes">The nodes' names and relative weights.</param>
    /// <exception cref="ArgumentException">A name is blank or repeated, or a weight isn't positive.</exception>
    public static RendezvousPartitioner Weighted(params (string Node, double Weight)[] nodes) =>
        Weighted((IEnumerable<(string, double)>)nodes);

    /// <summary>Creates a partitioner that assigns keys in proportion to the nodes' weights.</summary>
    /// <param name="nodes">The nodes' names and relative weights.</param>
    /// <param name="hash">The hash function for keys and node names. Default: <see cref="KeyHash.Default"/>.</param>
    /// <exception cref="ArgumentException">A name is blank or repeated, or a weight isn't positive.</exception>
    public static RendezvousPartitioner Weighted(IEnumerable<(string Node, double Weight)> nodes, KeyHash? hash = null) =>
        new(NodeRoster.Of(nodes), hash ?? KeyHash.Default);

    /// <inheritdoc/>
    public override string NodeFor(ReadOnlySpan<char> key)
    {
        Roster.RequireAny("partitioner");
        var keyHash = _hash.Of(key);
        var best = 0;
        var bestScore = Score(_candidates[0], keyHash);
        for (var index = 1; index < _candidates.Length; index++)
        {
            var score = Score(_candidates[index], keyHash);
            if (score > bestScore)
                (best, bestScore) = (index, score);
        }

        return _candidates[best].Node;
    }

    /// <summary>
    /// Returns the nodes that should store a key's replicas, highest score first. The first is <see cref="NodeFor"/>,
    /// and the second takes over the key if the first is removed. O(N log N).
    /// </summary>
    /// <param name="key">The key.</param>
    /// <param name="count">The replication factor, from 1 to the number of nodes.</param>
    /// <exception cref="ArgumentOutOfRangeException">The count is less than 1 or exceeds the number of nodes.</exception>
    /// <exception cref="InvalidOperationException">There are no nodes.</exception>
    public IReadOnlyList<string> PreferenceList(ReadOnlySpan<char> key, int count)
    {
        Roster.RequireAny("partitioner");
        Roster.RequireCount(count);
        var keyHash = _hash.Of(key);
        string[] best = [.. _candidates
            .OrderByDescending(candidate => Score(candidate, keyHash)) // a stable sort, so ties stay in name order
            .Take(count)
            .Select(candidate => candidate.Node)];
        return Array.AsReadOnly(best);
    }

    /// <summary>Returns a partitioner with an added node of weight 1.</summary>
    /// <inheritdoc cref="IPartitioner.Add"/>
    public override RendezvousPartitioner Add(string node) => Add(node, weight: 1);

    /// <summary>Returns a partitioner with an added node.</summary>
    /// <param name="node">The new node's name.</param>
    /// <param name="weight">The node's relative weight. Must be positive.</param>
    /// <exception cref="ArgumentException">The name is blank or in use, or the weight isn't positive.</exception>
    public RendezvousPartitioner Add(string node, double weight) => new(Roster.Add(node, weight), _hash);

    /// <inheritdoc cref="IPartitioner.Remove"/>
    public override RendezvousPartitioner Remove(string node) => new(Roster.Remove(node), _hash);

    /// <summary>Returns a summary of the algorithm and its nodes.</summary>
    public override string ToString() => $"rendezvous of {Roster.Count} nodes: {Roster}";

    private double Score(in Candidate candidate, ulong keyHash)
    {
        // Without mixing, two nodes' scores would differ in the same bits for every key.
        var u = Fraction(SplitMix64.Mix(candidate.Hash ^ keyHash));
        return _hasEqualWeights ? u : -candidate.Weight / Math.Log(u);
    }

    /// <summary>Maps the top 52 bits to a number strictly between 0 and 1, so that ln(u) is finite and nonzero.</summary>
    private static double Fraction(ulong bits) => ((bits >> 12) + 0.5) * (1.0 / (1UL << 52));

    private readonly record struct Candidate(string Node, ulong Hash, double Weight);
}
