// ---- The shop ----

/// <summary>The partition keys of the 10,000 carts, from “user-0” to “user-9999”.</summary>
var keys = Keys.Numbered("user-", 10_000);

/// <summary>Names for up to nine servers.</summary>
string[] allNodes = ["ash", "birch", "cedar", "oak", "fir", "elm", "pine", "yew", "larch"];

/// <summary>Gives each server the same color in every picture.</summary>
var colors = NodeColors.Of(allNodes[..5]);

/// <summary>An order, with the fields that could become its partition key.</summary>
record Order(string Id, string Customer, string Country, string Date);

// ---- Round 1 ----

/// <summary>What a win in round 1 teaches.</summary>
const string GrowLesson = "Every cart is still there, but the shop now asks the wrong server.";

/// <summary>Charts round 1, given whether each cart on each old server is now missed.</summary>
Picture DrawMissedCarts(ILookup<string, bool> missesByServer, int serverCount)
{
    const int CartsPerSquare = 100;
    IEnumerable<string> ToSquares(IEnumerable<bool> misses) => misses.Order()
        .Where((_, index) => index % CartsPerSquare == CartsPerSquare / 2)
        .Select(isMissed => isMissed ? "not found" : "found");

    var missed = missesByServer.SelectMany(misses => misses).Average(isMissed => isMissed ? 1 : 0);
    var title = missed == 0
        ? $"With {serverCount} servers, every customer finds their cart"
        : $"With {serverCount} servers, {missed:0%} of the customers find an empty cart";
    var rows =
        from server in allNodes[..missesByServer.Count]
        let misses = missesByServer[server]
        select ($"{server}\nholds {misses.Count():N0} carts", ToSquares(misses));
    var newServers = allNodes[missesByServer.Count..serverCount];
    var added = newServers is []
        ? "The servers are named after trees."
        : $"New and still empty: {string.Join(", ", newServers)}.";
    return DotChart.OfUnits(title, [("found", Palette.Success), ("not found", Palette.Harm)], rows)
        .WithSubtitle($"Each square is {CartsPerSquare} of the {keys.Count:N0} carts. {added}");
}

// ---- Which keys move ----

/// <summary>The node that owns a key before a change, and the one that owns it after.</summary>
record KeyOwners(string Before, string After);

/// <summary>Counts what a change to the list of nodes does to the keys.</summary>
class NodeChange(string[] before, string[] after, List<KeyOwners> owners)
{
    readonly Dictionary<KeyOwners, int> counts = owners.CountBy(key => key).ToDictionary();

    /// <summary>The nodes that exist before or after the change.</summary>
    public string[] Nodes { get; } = [.. before.Union(after)];

    /// <summary>The fraction of the keys that must move to give each node its share.</summary>
    public double LeastMoved => Nodes.Sum(node => Math.Max(GetGrowth(node), 0));

    /// <summary>Counts the keys that a node keeps.</summary>
    public int CountStaying(string node) => Count(key => key.After == node && key.Before == node);

    /// <summary>Counts the keys that a node gets from others.</summary>
    public int CountArriving(string node) => Count(key => key.After == node && key.Before != node);

    /// <summary>Returns whether any key leaves a node.</summary>
    public bool GivesUpKeys(string node) =>
        Count(key => key.Before == node && key.After != node) > 0;

    /// <summary>Names the nodes that give keys to this one.</summary>
    public string ListDonors(string node) => string.Join(", ",
        Nodes.Where(donor => donor != node && counts.ContainsKey(new(donor, node))));

    /// <summary>Counts the arriving keys that lost their node, or fill a larger share.</summary>
    public int CountNeeded(string node)
    {
        var onlyShrinks = after.ToHashSet().IsProperSubsetOf(before);
        if (onlyShrinks)
            return Count(key => key.After == node && !after.Contains(key.Before));
        var gain = Count(key => key.After == node) - Count(key => key.Before == node);
        return GetGrowth(node) > 0 ? Math.Max(gain, 0) : 0;
    }

    /// <summary>Names a node that is far from its fair share, or returns null.</summary>
    public string? DescribeSkew() =>
        DescribeSkew(after, key => key.After, "now owns")
        ?? DescribeSkew(before, key => key.Before, "used to own");

    /// <summary>Describes the change, such as “fir joins”.</summary>
    public override string ToString()
    {
        var joining = after.Except(before).ToList();
        List<string> events = joining switch
        {
            [] => [],
            [var node] => [$"{node} joins"],
            _ => [$"{joining.Count} nodes join"],
        };
        events.AddRange(before.Except(after).Select(node => $"{node} leaves"));
        if (events.Count > 0)
            return string.Join(", ", events);
        if (before.SequenceEqual(after))
            return "the nodes stay the same";
        return LeastMoved > 0 ? "the nodes' shares change" : "only the nodes' order changes";
    }

    string? DescribeSkew(string[] list, Func<KeyOwners, string> getOwner, string verb)
    {
        const double Tolerance = 0.15;
        var skewed =
            from node in list
            let owned = Count(key => getOwner(key) == node)
            let fair = GetShare(list, node) * owners.Count
            where Math.Abs(owned - fair) > Tolerance * fair
            orderby owned descending
            select $"The keys are spread unevenly: {node} {verb} {owned:N0} instead of {fair:N0}.";
        return skewed.FirstOrDefault();
    }

    int Count(Func<KeyOwners, bool> matches) => counts.Keys.Where(matches).Sum(key => counts[key]);

    double GetGrowth(string node) => GetShare(after, node) - GetShare(before, node);

    double GetShare(string[] list, string node) => list.Average(name => name == node ? 1 : 0);
}

/// <summary>Charts which carts move when the nodes change, given how to find an owner.</summary>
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
    var waste = hasWaste
        ? $"{wasted.Sum():N0} keys are only shuffled between the nodes."
        : "No key is shuffled between nodes for nothing.";
    var chart = Draw(
        Stack(needed, "must move", Palette.Success),
        Stack(wasted, "move for nothing", Palette.Harm));
    return chart.WithNotes(
        new(waste, Array.IndexOf(wasted, wasted.Max())) { IsHarm = hasWaste },
        new(needed[gainer] > 0 ? gain : "", gainer));
}

/// <summary>Charts each node's keys after a node has joined, with what the vnodes cost.</summary>
Picture DrawGrowth(ConsistentHashRing before, ConsistentHashRing after)
{
    var owners = keys.Select(key => new KeyOwners(before.NodeFor(key), after.NodeFor(key)));
    var change = new NodeChange([.. before.Nodes], [.. after.Nodes], [.. owners]);
    var movedRanges = before.RangesMovedTo(after);
    var donorCount = before.Nodes.Count(change.GivesUpKeys);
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
            + $"Arcs to hand over: {movedRanges.Count}. Points: {after.Points.Count:N0}.");
}

// ---- Rings ----

/// <summary>Draws rings, or says why the hash function makes that misleading.</summary>
object DrawRings(string title, Func<string, ulong> hash, params RingPanel[] panels)
{
    if (DescribeUnevenHash(hash) is { } problem)
        return problem;
    return RingDiagram.Of(title, colors, panels);
}

/// <summary>Says so if a hash function crowds the keys into one arc, or returns null.</summary>
string? DescribeUnevenHash(Func<string, ulong> hash)
{
    const double Tolerance = 0.03; // By chance, a good hash is off by about a third of this.
    double[] places = [.. keys.Select(key => hash(key) / (double)ulong.MaxValue)];
    Array.Sort(places);

    // The surplus is how many more keys lie before a place than its share of the ring suggests.
    double[] surplus = [.. places.Select((place, index) => (double)index / places.Length - place)];
    var start = Array.IndexOf(surplus, surplus.Min());
    var end = Array.IndexOf(surplus, surplus.Max());
    var excess = surplus[end] - surplus[start];
    if (excess <= Tolerance)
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

/// <summary>Finds how many times its fair share of a ring the busiest node owns.</summary>
double MeasureImbalance(List<RingPoint> points)
{
    if (points.Count == 0)
        throw new ArgumentException("A ring needs at least one node with at least one vnode.");
    Dictionary<string, double> shares = [];

    // The first arc starts at the last point, one turn earlier.
    var previous = points.Max(point => point.Position) - (double)ulong.MaxValue;
    foreach (var (position, node) in points.OrderBy(point => point.Position))
    {
        shares[node] = shares.GetValueOrDefault(node) + (position - previous) / ulong.MaxValue;
        previous = position;
    }
    return Math.Round(shares.Values.Max() * shares.Count, 2);
}

// ---- The rule of rounds 2 to 4 ----

/// <summary>The requests per second that a node can handle, whatever a design assumes.</summary>
const int NodeCapacity = 4000;

/// <summary>Counts the carts on each of a cluster's nodes.</summary>
int[] CountCarts(IPartitioner cluster) =>
    [.. KeyLoad.Of(cluster, keys).Nodes.Select(node => node.Keys)];

/// <summary>Checks that no node gets more requests than it can handle, for a verdict.</summary>
DesignCase JudgeRates(string situation, IReadOnlyList<string> nodes, IReadOnlyList<int> rates)
{
    var (node, rate) = nodes.Zip(rates).MaxBy(each => each.Second);
    var harm = $"{node} gets {rate:N0} requests per second, and it can handle {NodeCapacity:N0}";
    return new(situation, rate > NodeCapacity ? harm : null,
        () => DrawRates(nodes, rates, NodeCapacity, axisEnd: rate));
}

/// <summary>Charts each node's requests per second against a limit.</summary>
Picture DrawRates(IReadOnlyList<string> nodes, IReadOnlyList<int> rates, int limit, int axisEnd)
{
    ColumnLayer[] layers =
    [
        new("within capacity", Palette.Success, rates.Select(rate => rate > limit ? 0 : rate)),
        new("overloaded", Palette.Harm, rates.Select(rate => rate > limit ? rate : 0)),
    ];
    var title = rates.Count(rate => rate > limit) switch
    {
        0 => "No node is overloaded",
        1 => $"1 of {rates.Count} nodes is overloaded",
        var several => $"{several} of {rates.Count} nodes are overloaded",
    };
    return ColumnChart.Of(title, new("load", "requests/s") { Covers = [axisEnd] }, "node", nodes,
        layers.Where(layer => layer.Counts.Sum() > 0), ("what a node can handle", limit));
}

// ---- Round 2 ----

/// <summary>Says how round 2 was won.</summary>
string ExplainCascade(List<string> crashed) =>
    $"The nodes fall in turn: {string.Join(", ", crashed)}.";

/// <summary>Draws the nodes that crash, in order. One may be too full from the start.</summary>
object DrawCascade(ConsistentHashRing ring, int capacity, List<string> crashed, string? tooFull)
{
    const int MaxDrawnPoints = 2000;
    var victim = crashed[0];
    var hasSurvivors = crashed.Count < ring.Nodes.Count;
    var fallen = hasSurvivors ? string.Join(", ", crashed[1..]) : "the whole cluster";
    var title = tooFull is not null ? $"{tooFull} is overloaded even before {victim} crashes"
        : crashed.Count == 1 ? $"{victim} crashes, and the others cope"
        : $"{victim} crashes, and takes down {fallen}";
    if (ring.Points.Count > MaxDrawnPoints)
        return $"{title}. This ring has too many points to draw.";
    return CascadeDiagram.Of(title, colors, ring, keys, capacity, crashed);
}

// ---- Round 3 ----

/// <summary>What a win in round 3 teaches.</summary>
const string HotKeyLesson = "Too many views go to keys that one node owns.";

/// <summary>A node's requests per second, and the number of counter keys that it owns.</summary>
record NodeLoad(string Node, int Carts, int Views, int Pieces)
{
    /// <summary>All of the node's requests per second.</summary>
    public int Total => Carts + Views;
}

/// <summary>Counts each node's requests: one per cart, plus the views of each key.</summary>
List<NodeLoad> MeasureLoad(IPartitioner cluster, Dictionary<string, int> views)
{
    var viewsByNode = views.ToLookup(piece => cluster.NodeFor(piece.Key), piece => piece.Value);
    return [.. cluster.Nodes.Zip(CountCarts(cluster), (node, carts) =>
        new NodeLoad(node, carts, viewsByNode[node].Sum(), viewsByNode[node].Count()))];
}

/// <summary>Charts each node's carts and views, and explains the busiest node.</summary>
Picture DrawLoad(List<NodeLoad> load, int capacity)
{
    var overloaded = load.FindAll(node => node.Total > capacity);
    ColumnLayer Stack(string label, string color, bool isOverloaded, Func<NodeLoad, int> count) =>
        new(label, color,
            load.Select(node => overloaded.Contains(node) == isOverloaded ? count(node) : 0));
    ColumnLayer[] layers =
    [
        Stack("carts", Palette.Neutral, isOverloaded: false, node => node.Carts),
        Stack("views", Palette.Success, isOverloaded: false, node => node.Views),
        Stack("carts on an overloaded node", Palette.Harm, isOverloaded: true, node => node.Carts),
        Stack("views on an overloaded node", Palette.Waiting, isOverloaded: true,
            node => node.Views),
    ];

    var busiest = load.MaxBy(node => node.Total)!;
    var usage = $"{1.0 * busiest.Total / capacity:0%} of capacity";
    var title = overloaded.Count switch
    {
        0 => $"No node is overloaded: the busiest is at {usage}",
        1 => $"One node is overloaded: {busiest.Node} is at {usage}",
        var several => $"{several} nodes are overloaded: the busiest is at {usage}",
    };
    var hasBystanders = overloaded.Count > 0 && busiest.Pieces > 0;
    var bystanders = hasBystanders ? DescribeBystanders(busiest, load.Count) : "";
    var column = load.IndexOf(busiest);
    return ColumnChart.Of(title, new("load", "requests/s") { Covers = [8000] },
            "node", [.. load.Select(node => node.Node)],
            layers.Where(layer => layer.Counts.Sum() > 0), ("what a node can handle", capacity))
        .WithNotes(
            new(ExplainViews(busiest, load), column),
            new(bystanders, column, "carts on an overloaded node") { IsHarm = true });
}

/// <summary>Says why a node gets its share of the views.</summary>
string ExplainViews(NodeLoad busiest, List<NodeLoad> load)
{
    var allPieces = load.Sum(node => node.Pieces);
    var allViews = load.Sum(node => node.Views);
    if (busiest.Pieces == 0)
        return $"{busiest.Node} gets no views, but it owns {busiest.Carts:N0} carts.";
    if (allPieces == 1)
        return $"A key has one owner, so {busiest.Node} gets all {allViews:N0} views/s.";
    return $"The views go to {allPieces:N0} keys. {busiest.Node} owns {busiest.Pieces:N0}, "
        + $"so it gets {busiest.Views:N0} of the {allViews:N0} views/s.";
}

/// <summary>Says what an overload means for the carts on the same node.</summary>
string DescribeBystanders(NodeLoad node, int nodeCount)
{
    const double UnusualShare = 1.25;
    var share = 1.0 * node.Carts * nodeCount / keys.Count;
    return share > UnusualShare
        ? $"Its {node.Carts:N0} carts are already {share:0.#} times an even share."
        : $"Its {node.Carts:N0} carts suffer.";
}

/// <summary>Says what it takes to read a product's total.</summary>
string DescribeReading(int lookups, int maxLookups, bool areMixed)
{
    if (areMixed)
        return "Different products share a key, so their totals are wrong.";
    if (lookups == 1)
        return "Reading a product's total takes one lookup.";
    var cost = $"Reading a product's total takes {lookups:N0} lookups.";
    return lookups > maxLookups
        ? $"{cost} That's too slow, because the shop can afford only {maxLookups}."
        : cost;
}

// ---- Round 4 ----

/// <summary>Says why the database's nodes get the requests that they do.</summary>
string ExplainRates(bool asksEveryNode, bool isOverloaded) =>
    asksEveryNode ? "The page knows only the customer, so it has to ask every node."
    : isOverloaded ? "Too many of these orders have keys that one node owns."
    : "Each request can compute its key, so it asks one node.";
