using System.Globalization;
using Fundamentals.Partitioning;

namespace Fundamentals.Charts.Diagrams;

/// <summary>The load on a ring's nodes after each of some crashes, as shares of all keys.</summary>
internal sealed class Cascade
{
    private readonly double[] _shareByPoint;

    // For each number of crashes, the node that serves each point's keys, or null if none is left.
    private readonly List<string?[]> _owners;

    public Cascade(ConsistentHashRing ring, IEnumerable<string> keys, int capacity, IReadOnlyList<string> crashed)
    {
        Points = ring.Points;
        Crashed = crashed;
        Nodes = [.. Points.Select(point => point.Node).Distinct()];
        var counts = CountByPoint(ring, keys);
        double total = counts.Sum();
        if (total == 0)
            throw new ArgumentException("Give at least one key.", nameof(keys));
        _shareByPoint = Array.ConvertAll(counts, count => count / total);
        Capacity = capacity / total;
        _owners = [.. Enumerable.Range(0, crashed.Count + 1).Select(OwnersAfter)];
    }

    public IReadOnlyList<RingPoint> Points { get; }

    public IReadOnlyList<string> Crashed { get; }

    /// <summary>Gets the nodes, clockwise by their first points.</summary>
    public List<string> Nodes { get; }

    public double Capacity { get; }

    public string Ending => (Nodes.Count - Crashed.Count) switch
    {
        0 => "No node is left",
        var left => $"{left} of {Nodes.Count} still up",
    };

    public static string Percent(double share) => string.Create(CultureInfo.InvariantCulture, $"{share * 100:0}%");

    /// <summary>Counts the crashes that a node outlives.</summary>
    public int Outlived(string node) => Crashed.TakeWhile(other => other != node).Count();

    /// <summary>Gets a node's load after some crashes. One that is down keeps the load that it had.</summary>
    public double LoadOf(string node, int crashes) => PointsOf(node, crashes).Sum(point => _shareByPoint[point]);

    /// <summary>Splits a node's last load by the keys' first owners, in the order in which it got them.</summary>
    public IEnumerable<(string FirstOwner, double Share)> PartsOf(string node) => PointsOf(node, Crashed.Count)
        .GroupBy(point => (Since: _owners.FindIndex(owners => owners[point] == node), Points[point].Node))
        .OrderBy(part => (part.Key.Since, Outlived(part.Key.Node)))
        .Select(part => (part.Key.Node, part.Sum(point => _shareByPoint[point])));

    /// <summary>Finds the node that takes over a point's keys at a crash, counted from 0, if any is left.</summary>
    public string? HeirOf(int point, int crash) => _owners[crash + 1][point];

    /// <summary>Says what becomes of a node, as the words that follow its name.</summary>
    public string FateOf(string node)
    {
        const double Rounding = 1e-9;
        var load = LoadOf(node, Crashed.Count);
        var gain = load - LoadOf(node, crashes: 0);
        var inherits = gain > Rounding ? $"inherits {Percent(gain)}" : null;
        var fate = (Crashes: Crashed.Contains(node), IsOverloaded: load > Capacity + Rounding) switch
        {
            (true, true) => $"crashes, overloaded at {Percent(load)}",
            (true, false) => $"crashes with {Percent(load)}",
            (false, true) => $"is overloaded at {Percent(load)}",
            (false, false) => $"copes with {Percent(load)}",
        };
        return inherits is null ? fate : $"{inherits} and {fate}";
    }

    private static int[] CountByPoint(ConsistentHashRing ring, IEnumerable<string> keys)
    {
        ulong[] positions = [.. ring.Points.Select(point => point.Position)];
        var counts = new int[positions.Length];
        foreach (var key in keys)
        {
            var found = Array.BinarySearch(positions, ring.Options.Hash.Of(key));
            counts[(found < 0 ? ~found : found) % counts.Length]++;
        }

        return counts;
    }

    private IEnumerable<int> PointsOf(string node, int crashes)
    {
        var owners = _owners[Math.Min(crashes, Outlived(node))];
        return Enumerable.Range(0, owners.Length).Where(point => owners[point] == node);
    }

    // Going counterclockwise, each point's keys belong to the last live node that was passed.
    private string?[] OwnersAfter(int crashes)
    {
        var down = Crashed.Take(crashes).ToHashSet();
        var owners = new string?[Points.Count];
        var owner = Nodes.Find(node => !down.Contains(node));
        for (var point = Points.Count - 1; point >= 0; point--)
            owners[point] = owner = down.Contains(Points[point].Node) ? owner : Points[point].Node;
        return owners;
    }
}
