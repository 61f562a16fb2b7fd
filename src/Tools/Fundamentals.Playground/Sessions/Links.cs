namespace Fundamentals.Playground.Sessions;

/// <summary>The network's partition and slow links. Each change returns the C# that does the same.</summary>
/// <param name="sim">The simulation.</param>
/// <param name="nodes">Every node, including a monitor. Clients can always reach all of them.</param>
internal sealed class Links(Simulation sim, IReadOnlyList<string> nodes)
{
    // Latencies are constant, so the page knows when a message in flight will arrive.
    public const int LatencyMs = 20;
    public const int SlowLatencyMs = 120;

    private readonly List<string> _partitioned = [];
    private readonly List<(string One, string Other)> _slow = [];

    /// <summary>Gets the nodes on the far side of the partition. They can reach each other.</summary>
    public IReadOnlyList<string> Partitioned => _partitioned;

    public IReadOnlyList<(string One, string Other)> Slow => _slow;

    public bool HasFaults => _partitioned.Count + _slow.Count > 0;

    public bool IsPartitioned(string node) => _partitioned.Contains(node, StringComparer.Ordinal);

    public bool IsSlow(string one, string other) => _slow.Contains((one, other)) || _slow.Contains((other, one));

    public string SetPartitioned(string node, bool isPartitioned)
    {
        if (isPartitioned && _partitioned.Count == nodes.Count - 1)
            throw new PlaygroundException($"{node} is the last node on its side, so it's already cut off.");
        List<string> code = _partitioned.Count > 0 ? [EndPartition()] : [];
        if (isPartitioned)
            _partitioned.Add(node);
        else
            _partitioned.Remove(node);
        if (_partitioned.Count > 0)
        {
            List<string> others = [.. nodes.Except(_partitioned, StringComparer.Ordinal)];
            sim.Faults.Partition([.. _partitioned], others);
            code.Add($"sim.Faults.Partition({CellCode.ListOf(_partitioned)}, {CellCode.ListOf(others)});");
        }

        return string.Join('\n', code);
    }

    public string SetSlow(string one, string other, bool isSlow)
    {
        _slow.RemoveAll(link => link == (one, other) || link == (other, one));
        if (isSlow)
            _slow.Add((one, other));
        var latencyMs = isSlow ? SlowLatencyMs : LatencyMs;
        sim.Network.Connect(one, other, new LinkOptions { Latency = latencyMs.Milliseconds });
        return $"sim.Network.Connect(\"{one}\", \"{other}\", new() {{ Latency = {latencyMs}.Milliseconds }});";
    }

    public string Heal()
    {
        List<string> code = _partitioned.Count > 0 ? [EndPartition()] : [];
        _partitioned.Clear();
        foreach (var (one, other) in _slow.ToArray())
            code.Add(SetSlow(one, other, isSlow: false));
        return string.Join('\n', code);
    }

    private string EndPartition()
    {
        sim.Faults.Heal();
        return "sim.Faults.Heal();";
    }
}
