namespace Fundamentals.Replication;

/// <summary>
/// Each key's preference list (Dynamo, section 4.3): its N replicas, followed by the fallback nodes. Membership is
/// fixed, so every node computes the same lists from the node names.
/// </summary>
internal sealed class PreferenceList
{
    private readonly int _replicationFactor;
    private readonly bool _isSloppy;
    private readonly IReadOnlyList<string> _allNodes = [];
    private readonly ConsistentHashRing? _ring;

    public PreferenceList(Peers peers, QuorumOptions options)
    {
        (_replicationFactor, _isSloppy) = (options.ReplicationFactor, options.SloppyQuorum);
        var isEveryNodeAReplica = peers.Count + 1 == _replicationFactor;
        if (isEveryNodeAReplica)
            _allNodes = [.. peers.Append(peers.Me).Order(StringComparer.Ordinal)];
        else
            _ring = SharedRing.For(peers, options.Ring);
    }

    /// <summary>Returns the first N nodes of the list, which replicate the key.</summary>
    public IReadOnlyList<string> ReplicasOf(string key) => [.. ListOf(key).Take(_replicationFactor)];

    /// <summary>Returns the remaining nodes in the order in which a sloppy quorum tries them, or else none.</summary>
    public IEnumerable<string> FallbacksFor(string key) => _isSloppy ? ListOf(key).Skip(_replicationFactor) : [];

    public bool IsReplica(string node, string key) => ReplicasOf(key).Contains(node, StringComparer.Ordinal);

    private IEnumerable<string> ListOf(string key) =>
        _ring?.NodesClockwiseFrom(_ring.FirstAtOrAfter(_ring.Options.Hash.Of(key))) ?? _allNodes;
}
