var keys = Keys.Numbered("user-", 10_000);
string[] allNodes = ["ash", "birch", "cedar", "oak", "fir", "elm", "pine", "yew", "larch"];
var colors = NodeColors.Of(allNodes[..5]);

// Finds each key's owner before and after a change to the list of nodes.
record KeyOwners(string Before, string After);

class NodeChange(string[] before, string[] after, List<KeyOwners> owners)
{
    readonly Dictionary<KeyOwners, int> counts = owners.CountBy(key => key).ToDictionary();

    public string[] Nodes { get; } = [.. before.Union(after)];

    // The smallest fraction of the keys that has to move to give every node its fair share.
    public double LeastMoved => Nodes.Sum(node => Math.Max(GetGrowth(node), 0));

    public int CountStaying(string node) => Count(key => key.After == node && key.Before == node);

    public int CountArriving(string node) => Count(key => key.After == node && key.Before != node);

    public string ListDonors(string node) => string.Join(", ",
        Nodes.Where(donor => donor != node && counts.ContainsKey(new(donor, node))));

    // Keys have to leave a node that's gone, or else to fill one whose share has grown.
    public int CountNeeded(string node)
    {
        var onlyShrinks = after.ToHashSet().IsProperSubsetOf(before);
        if (onlyShrinks)
            return Count(key => key.After == node && !after.Contains(key.Before));
        var gain = Count(key => key.After == node) - Count(key => key.Before == node);
        return GetGrowth(node) > 0 ? Math.Max(gain, 0) : 0;
    }

    public string? DescribeSkew() => DescribeSkew(after, key => key.After, "now owns")
        ?? DescribeSkew(before, key => key.Before, "used to own");

    public override string ToString() => string.Join(", ", ListJoins()
        .Concat(before.Except(after).Select(node => $"{node} leaves"))
        .DefaultIfEmpty(before.SequenceEqual(after) ? "the nodes stay the same"
            : LeastMoved > 0 ? "the nodes' shares change" : "only the nodes' order changes"));

    string[] ListJoins() => after.Except(before).ToList() switch
    {
        [] => [], [var node] => [$"{node} joins"], var several => [$"{several.Count} nodes join"],
    };

    string? DescribeSkew(string[] list, Func<KeyOwners, string> getOwner, string verb)
    {
        const double tolerance = 0.15;
        var skewed =
            from node in list
            let owned = Count(key => getOwner(key) == node)
            let fair = GetShare(list, node) * owners.Count
            where Math.Abs(owned - fair) > tolerance * fair
            orderby owned descending
            select $"The keys are spread unevenly: {node} {verb} {owned:N0} instead of {fair:N0}.";
        return skewed.FirstOrDefault();
    }

    int Count(Func<KeyOwners, bool> matches) => counts.Keys.Where(matches).Sum(key => counts[key]);
    double GetGrowth(string node) => GetShare(after, node) - GetShare(before, node);
    double GetShare(string[] list, string node) => list.Average(name => name == node ? 1 : 0);
}

// Charts which keys move when the nodes change.
Picture DrawMoves(
    string scheme, string[] before, string[] after, Func<string[], string, string> find)
{
    if (before is [] || after is [])
        throw new ArgumentException("A cluster needs at least one node.");
    var owners = keys.Select(key => new KeyOwners(find(before, key), find(after, key)));
    var change = new NodeChange(before, after, [.. owners]);
    int[] staying = [.. change.Nodes.Select(change.CountStaying)];
    int[] arriving = [.. change.Nodes.Select(change.CountArriving)];
    int[] needed = [.. change.Nodes.Select(change.CountNeeded)];
    int[] wasted = [.. arriving.Zip(needed, (all, some) => all - some)];
    var title = $"{scheme}: when {change}, {1.0 * arriving.Sum() / keys.Count:0%} of the keys move";

    ColumnLayer Stack(int[] counts, string label, string color) =>
        new($"{counts.Sum():N0} {label}", color, counts);
    Picture Draw(params ColumnLayer[] layers) => ColumnChart.Of(title, new Axis("keys"),
        "owner after the change", change.Nodes,
        [Stack(staying, "stay", Palette.Neutral), .. layers]);

    // Which moves are needed follows from fair shares, which a poor hash function doesn't give.
    if (change.DescribeSkew() is { } skew)
        return Draw(Stack(arriving, "move", Palette.Waiting)).WithSubtitle(skew);

    var hasWaste = wasted.Sum() > 0;
    if (hasWaste)
        title += needed.Sum() > 0 ? $", but only {change.LeastMoved:0%} have to" : ", all in vain";
    var gainer = Array.IndexOf(needed, needed.Max());
    var gain = $"{change.Nodes[gainer]} gains {arriving[gainer]:N0} keys, "
        + $"which come from {change.ListDonors(change.Nodes[gainer])}.";
    var waste = hasWaste ? $"{wasted.Sum():N0} keys are only shuffled between the nodes."
        : "No key is shuffled between nodes for nothing.";
    return Draw(Stack(needed, "must move", Palette.Success),
            Stack(wasted, "move for nothing", Palette.Harm))
        .WithNotes(
            new(waste, Array.IndexOf(wasted, wasted.Max())) { IsHarm = hasWaste },
            new(needed[gainer] > 0 ? gain : "", gainer));
}

// Charts each node's keys after a node has joined, with what the vnodes cost.
Picture DrawGrowth(ConsistentHashRing before, ConsistentHashRing after)
{
    var owners = keys.Select(key => new KeyOwners(before.NodeFor(key), after.NodeFor(key)))
        .ToList();
    var change = new NodeChange([.. before.Nodes], [.. after.Nodes], owners);
    var donorCount = owners.Where(key => key.Before != key.After)
        .DistinctBy(key => key.Before).Count();
    var peak = KeyLoad.Of(after, keys).PeakToMean;
    var newcomers = string.Join(" and ", after.Nodes.Except(before.Nodes).DefaultIfEmpty("Nobody"));
    return ColumnChart.Of($"The fullest node has {peak:0.00} times its fair share",
            new Axis("keys") { Covers = [4000] }, "owner after the change", change.Nodes,
            [
                new("stay", Palette.Neutral, change.Nodes.Select(change.CountStaying)),
                new("move", Palette.Success, change.Nodes.Select(change.CountArriving)),
            ],
            ("a fair share", keys.Count / after.Nodes.Count))
        .WithSubtitle($"{newcomers} takes keys from {donorCount} of {before.Nodes.Count} nodes. "
            + $"Arcs to hand over: {before.RangesMovedTo(after).Count}. "
            + $"Points: {after.Points.Count:N0}.");
}

// Draws rings, provided that the hash function spreads the keys all around them.
object DrawRings(string title, Func<string, ulong> hash, params RingPanel[] panels)
{
    if (DescribeUnevenHash(hash) is { } problem)
        return problem;
    return RingDiagram.Of(title, colors, panels);
}

// Finds the arc whose share of the keys most exceeds its share of the ring.
string? DescribeUnevenHash(Func<string, ulong> hash)
{
    const double tolerance = 0.03; // By chance, a good hash is off by about a third of this.
    double[] places = [.. keys.Select(key => hash(key) / (double)ulong.MaxValue)];
    Array.Sort(places);
    double[] surplus = [.. places.Select((place, i) => (double)i / places.Length - place)];
    var start = Array.IndexOf(surplus, surplus.Min());
    var end = Array.IndexOf(surplus, surplus.Max());
    var excess = surplus[end] - surplus[start];
    if (excess <= tolerance)
        return null;

    var wrapsAround = end < start;
    var arc = places[end] - places[start] + (wrapsAround ? 1 : 0);
    var width = arc < 0.01 ? "less than 1%" : $"{arc:0%}";
    return $"""
        This ring can't be drawn, because its arcs wouldn't show the nodes' shares of the keys.
        Hash puts {arc + excess:0%} of the keys on {width} of the ring.
        It has to spread them evenly from 0 to ulong.MaxValue.
        If your hash has 32 bits, return (ulong)hash << 32.
        """;
}

// Finds how many times its fair share the busiest node owns.
double MeasureImbalance(List<RingPoint> points)
{
    if (points.Count == 0)
        throw new ArgumentException("A ring needs at least one node with at least one vnode.");
    Dictionary<string, double> shares = [];
    var previous = points.Max(point => point.Position) - (double)ulong.MaxValue;
    foreach (var (position, node) in points.OrderBy(point => point.Position))
    {
        shares[node] = shares.GetValueOrDefault(node) + (position - previous) / ulong.MaxValue;
        previous = position;
    }
    return Math.Round(shares.Values.Max() * shares.Count, 2);
}

// What a node can really handle, in requests per second. No edit of a design changes that.
const int NodeCapacity = 4000;

// Charts one request rate for each node.
Picture DrawRates(IReadOnlyList<string> nodes, IReadOnlyList<int> rates, int limit, int axisEnd)
{
    ColumnLayer[] layers =
    [
        new("within capacity", Palette.Success, rates.Select(rate => rate > limit ? 0 : rate)),
        new("overloaded", Palette.Harm, rates.Select(rate => rate > limit ? rate : 0)),
    ];
    var overloaded = rates.Count(rate => rate > limit);
    var title = overloaded == 0 ? "No node is overloaded"
        : $"{overloaded} of {rates.Count} nodes {(overloaded == 1 ? "is" : "are")} overloaded";
    return ColumnChart.Of(title, new("load", "requests/s") { Covers = [axisEnd] }, "node", nodes,
        layers.Where(layer => layer.Counts.Sum() > 0), ("what a node can handle", limit));
}

// The rule of rounds 2 to 4.
DesignCase JudgeRates(string situation, IReadOnlyList<string> nodes, IReadOnlyList<int> rates)
{
    var (node, rate) = nodes.Zip(rates).MaxBy(each => each.Second);
    var harm = $"{node} gets {rate:N0} requests per second, and it can handle {NodeCapacity:N0}";
    return new(situation, rate > NodeCapacity ? harm : null,
        () => DrawRates(nodes, rates, NodeCapacity, axisEnd: rate));
}

int[] CountCarts(IPartitioner cluster)
{
    var carts = KeyLoad.Of(cluster, keys).Nodes.ToDictionary(each => each.Node, each => each.Keys);
    return [.. cluster.Nodes.Select(node => carts.GetValueOrDefault(node))];
}

// Counts and charts each node's requests: one for every cart, plus the given ones.
class NodeLoad(string node)
{
    public string Node => node;
    public int Carts, Total, Pieces;
}

List<NodeLoad> MeasureLoad(IPartitioner cluster, Dictionary<string, int> views)
{
    var load = cluster.Nodes.ToDictionary(node => node, node => new NodeLoad(node));
    foreach (var (node, carts) in KeyLoad.Of(cluster, keys).Nodes)
        load[node].Total = load[node].Carts = carts;
    foreach (var (key, count) in views)
    {
        load[cluster.NodeFor(key)].Total += count;
        load[cluster.NodeFor(key)].Pieces++;
    }
    return [.. load.Values];
}

Picture DrawLoad(List<NodeLoad> load, int capacity)
{
    var busiest = load.MaxBy(node => node.Total)!;
    var (name, carts, total, pieces) = (busiest.Node, busiest.Carts, busiest.Total, busiest.Pieces);
    var at = load.IndexOf(busiest);
    var (allPieces, allViews) = (load.Sum(n => n.Pieces), load.Sum(n => n.Total - n.Carts));
    var why = pieces == 0 ? $"{name} gets no views, but it owns {carts:N0} carts."
        : allPieces == 1 ? $"A key has one owner, so {name} gets all {allViews:N0} views/s."
        : $"The views go to {allPieces:N0} keys. {name} owns {pieces:N0}, "
            + $"so it gets {total - carts:N0} of the {allViews:N0} views/s.";
    var hot = load.FindAll(node => node.Total > capacity);
    ColumnLayer Stack(string label, string color, bool isHot, Func<NodeLoad, int> count) =>
        new(label, color, load.Select(node => hot.Contains(node) == isHot ? count(node) : 0));
    ColumnLayer[] layers = [Stack("carts", Palette.Neutral, false, node => node.Carts),
        Stack("views", Palette.Success, false, node => node.Total - node.Carts),
        Stack("carts on an overloaded node", Palette.Harm, true, node => node.Carts),
        Stack("views on an overloaded node", Palette.Waiting, true, n => n.Total - n.Carts)];
    var result = hot is [] ? "No node is" : hot is [_] ? "One node is" : $"{hot.Count} nodes are";
    var bystanders = hot is [] || pieces == 0 ? "" : $"Its {carts:N0} carts " +
        (1.0 * carts * load.Count / keys.Count is > 1.25 and var times
            ? $"are already {times:0.#} times an even share." : "suffer.");
    return ColumnChart.Of($"{result} overloaded: {(hot is [_] ? name : "the busiest")} is at "
            + $"{1.0 * total / capacity:0%} of capacity",
        new("load", "requests/s") { Covers = [8000] }, "node", [.. load.Select(n => n.Node)],
        layers.Where(layer => layer.Counts.Sum() > 0), ("what a node can handle", capacity))
        .WithNotes(new(why, at), new(bystanders, at, layers[2].Name) { IsHarm = true });
}

record Order(string Id, string Customer, string Country, string Date);
