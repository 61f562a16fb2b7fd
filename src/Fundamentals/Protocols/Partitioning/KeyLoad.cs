namespace Fundamentals.Partitioning;

/// <summary>
/// The number of keys on each node, and how unevenly they are spread. It counts keys rather than requests, so it
/// doesn't reveal hot keys.
/// </summary>
public sealed class KeyLoad
{
    private KeyLoad(IReadOnlyList<NodeLoad> nodes) => Nodes = nodes;

    /// <summary>Gets the key count of every node, including empty ones, in the partitioner's order.</summary>
    public IReadOnlyList<NodeLoad> Nodes { get; }

    /// <summary>Gets the mean number of keys per node.</summary>
    public double Mean => Nodes.Average(node => node.Keys);

    /// <summary>
    /// Gets the highest key count divided by the mean. 1 is perfectly even, and 2 means that a node needs twice the
    /// average capacity.
    /// </summary>
    public double PeakToMean => Nodes.Max(node => node.Keys) / Mean;

    /// <summary>
    /// Gets the population standard deviation of the key counts, divided by their mean. 0 is perfectly even. It doesn't
    /// adjust for weights.
    /// </summary>
    public double RelativeStandardDeviation
    {
        get
        {
            var mean = Mean;
            return Math.Sqrt(Nodes.Average(node => (node.Keys - mean) * (node.Keys - mean))) / mean;
        }
    }

    /// <summary>Counts the keys that a partitioner assigns to each node.</summary>
    /// <param name="partitioner">The partitioner.</param>
    /// <param name="keys">The keys, at least one. A repeated key is counted each time.</param>
    /// <exception cref="ArgumentException">There are no keys.</exception>
    /// <exception cref="InvalidOperationException">The partitioner has no nodes.</exception>
    public static KeyLoad Of(IPartitioner partitioner, IEnumerable<string> keys)
    {
        ArgumentNullException.ThrowIfNull(partitioner);
        ArgumentNullException.ThrowIfNull(keys);
        var counts = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var key in keys)
        {
            var node = partitioner.NodeFor(key);
            counts[node] = counts.GetValueOrDefault(node) + 1;
        }

        if (counts.Count == 0)
            throw new ArgumentException("There are no keys to count. Give at least one, for example Keys.Numbered(\"user-\", 10_000).", nameof(keys));
        NodeLoad[] nodes = [.. partitioner.Nodes.Select(node => new NodeLoad(node, counts.GetValueOrDefault(node)))];
        return new KeyLoad(Array.AsReadOnly(nodes));
    }

    /// <summary>Counts the items that are currently placed on each node.</summary>
    /// <param name="placement">A placement with at least one item.</param>
    /// <exception cref="ArgumentException">Nothing is placed.</exception>
    public static KeyLoad Of(RingPlacement placement)
    {
        ArgumentNullException.ThrowIfNull(placement);
        if (placement.Total == 0)
            throw new ArgumentException("Nothing is placed yet, so there is nothing to count. Place at least one key.", nameof(placement));
        NodeLoad[] nodes = [.. placement.Nodes.Select(node => new NodeLoad(node, placement.LoadOf(node)))];
        return new KeyLoad(Array.AsReadOnly(nodes));
    }

    /// <summary>Returns the mean and both measures of imbalance as text.</summary>
    public override string ToString() =>
        $"{Nodes.Count} nodes, {Mean:0.#} keys each on average; peak-to-mean ratio {PeakToMean:0.00}; relative standard deviation {RelativeStandardDeviation:0.0%}";
}

/// <summary>A node and its number of keys.</summary>
/// <param name="Node">The node's name.</param>
/// <param name="Keys">The number of keys.</param>
public readonly record struct NodeLoad(string Node, int Keys)
{
    /// <summary>Returns the node and its key count as text.</summary>
    public override string ToString() => $"{Node}: {Keys}";
}
