namespace Fundamentals.Transactions;

[Flags]
internal enum ArcKinds : byte
{
    None = 0,
    WriteWrite = 1,
    WriteRead = 2,
    ReadWrite = 4,
    Process = 8,
    RealTime = 16,

    /// <summary>Continues another arc through a helper node, or joins a transaction's start to its commit.</summary>
    Link = 32,

    InformationFlow = WriteWrite | WriteRead,
    Data = InformationFlow | ReadWrite,
    Timing = Process | RealTime,
}

/// <summary>A directed graph in two flat arrays, with each node's outgoing arcs next to each other.</summary>
internal sealed class Digraph
{
    private readonly int[] _first;

    /// <param name="nodeCount">The number of nodes.</param>
    /// <param name="addArcs">Lists the arcs with their tails. It runs twice: to count them, then to store them.</param>
    /// <param name="limit">The check's limits.</param>
    public Digraph(int nodeCount, Action<Action<int, Arc>> addArcs, SearchLimit limit)
    {
        var first = _first = new int[nodeCount + 2];
        addArcs((from, _) =>
        {
            limit.Work();
            first[from + 2]++;
        });
        for (var node = 2; node < first.Length; node++)
            first[node] += first[node - 1];
        var arcs = Arcs = new Arc[first[^1]];
        addArcs((from, arc) =>
        {
            limit.Work();
            arcs[first[from + 1]++] = arc;
        });
    }

    public int NodeCount => _first.Length - 2;

    public Arc[] Arcs { get; }

    public int FirstArc(int node) => _first[node];

    public int EndArc(int node) => _first[node + 1];

    public ReadOnlySpan<Arc> ArcsFrom(int node) => Arcs.AsSpan(_first[node].._first[node + 1]);

    public Digraph Reverse(SearchLimit limit) => new(NodeCount, AddReversedArcs, limit);

    private void AddReversedArcs(Action<int, Arc> add)
    {
        for (var node = 0; node < NodeCount; node++)
        {
            foreach (var arc in ArcsFrom(node))
                add(arc.To, arc with { To = node });
        }
    }

    public readonly record struct Arc(int To, ArcKinds Kind, int Key = -1);
}
