namespace Fundamentals.Faults;

/// <summary>Lists the ways to partition a model's nodes into two groups.</summary>
internal sealed class Splits(AimedSearch search)
{
    // Seven nodes have 63 splits, and each further node doubles that.
    private const int MaxNodesForAll = 7;
    private const int SampledSplits = 64;

    private readonly RandomStream _random = new(seed: 1, "splits");

    public bool IsSample => Nodes.Count > MaxNodesForAll;

    private IReadOnlyList<string> Nodes => Trace.Nodes;

    private Trace Trace => search.Baseline.Trace;

    /// <summary>Returns the partitions, except those to which another single fault is equivalent.</summary>
    public IEnumerable<Fault> List() =>
        from inGroup in IsSample ? DrawSides() : ListSides()
        let groupA = Nodes.Where((_, index) => !inGroup[index]).ToList()
        let groupB = Nodes.Except(groupA).ToList()
        where NeedsPartition(groupA) && NeedsPartition(groupB)
        select Fault.Partition(groupA, groupB);

    /// <summary>Says whether a partition would drop a message.</summary>
    public bool Cuts(Fault partition, Target message)
    {
        var from = Trace.Homes.GetValueOrDefault(message.Node, message.Node);
        var to = Trace.Homes.GetValueOrDefault(message.Receiver, message.Receiver);
        return Nodes.Contains(from) && Nodes.Contains(to)
            && partition.Nodes.Contains(from) != partition.Nodes.Contains(to);
    }

    // The first node stays on one side, so that no split is listed twice.
    private IEnumerable<bool[]> ListSides() =>
        from bits in Enumerable.Range(0, 1 << (Nodes.Count - 1))
        select Nodes.Select((_, index) => index > 0 && (bits & (1 << (index - 1))) != 0).ToArray();

    private IEnumerable<bool[]> DrawSides() =>
        from draw in Enumerable.Range(0, SampledSplits)
        select Nodes.Select(_ => _random.Chance(0.5)).ToArray();

    // A node with work of its own is isolated at each step. For any other, being alone is like being down, unless a
    // client can still reach it.
    private bool NeedsPartition(List<string> side) =>
        side.Count > 1 || (side is [var alone] && !search.Menu.HasWork(alone) && HasClients(alone));

    private bool HasClients(string node) =>
        search.Targets.Exists(target => target.IsMessage && target.Receiver == node && !Nodes.Contains(target.Node));
}
