namespace Fundamentals.Replication;

/// <summary>
/// Which nodes own a key, and who stands in for them: the preference list of DeCandia et al., "Dynamo" (SOSP 2007), section
/// 4.3. Every node works it out for itself from the names of all, and all come to the same. Nodes do not come and go.
/// </summary>
internal sealed class Placement(IEnumerable<string> nodes, QuorumOptions options)
{
    private readonly int _replicas = options.ReplicationFactor;
    private readonly Dictionary<string, IReadOnlyList<string>> _lists = new(StringComparer.Ordinal);

    private IReadOnlyList<string> Nodes => field ??= [.. nodes.Order(StringComparer.Ordinal)];

    private ConsistentHashRing Ring => field ??= ConsistentHashRing.Of(Nodes, options.Ring);

    /// <summary>The N nodes that keep a key.</summary>
    public IReadOnlyList<string> OwnersOf(string key) => [.. ListOf(key).Take(_replicas)];

    /// <summary>The others, in the order in which they stand in.</summary>
    public IEnumerable<string> StandInsFor(string key) => ListOf(key).Skip(_replicas);

    public bool IsOwner(string node, string key) => OwnersOf(key).Contains(node, StringComparer.Ordinal);

    private IReadOnlyList<string> ListOf(string key)
    {
        if (Nodes.Count <= _replicas)
            return Nodes;
        if (!_lists.TryGetValue(key, out var list))
            _lists.Add(key, list = Ring.PreferenceList(key, Nodes.Count));
        return list;
    }
}
