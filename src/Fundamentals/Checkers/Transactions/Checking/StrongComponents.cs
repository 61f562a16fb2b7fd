namespace Fundamentals.Transactions;

/// <summary>
/// Tarjan's algorithm for strongly connected components. Every cycle lies within one component. It keeps its own
/// stack, because a path can be a million transactions long.
/// </summary>
internal sealed class StrongComponents(Digraph graph, SearchLimit limit)
{
    private const int None = -1;
    private const int Unvisited = 0;
    private const int Finished = int.MaxValue;

    private readonly int[] _component = new int[graph.NodeCount];
    private readonly int[] _lowLink = new int[graph.NodeCount];
    private readonly Stack<int> _open = [];
    private readonly Stack<(int Node, int Index, int NextArc)> _path = [];
    private int _visits;
    private int _count;

    /// <summary>Returns the node's component, or a negative number if the node is on no cycle.</summary>
    public int this[int node] => _component[node];

    /// <summary>Splits the current components (at first, one), following only links and these kinds of arc.</summary>
    /// <returns>The number of components that have a cycle.</returns>
    public int Refine(ArcKinds kinds)
    {
        (_visits, _count) = (0, 0);
        for (var node = 0; node < graph.NodeCount; node++)
            _lowLink[node] = _component[node] == None ? Finished : Unvisited;
        for (var root = 0; root < graph.NodeCount; root++)
        {
            if (_lowLink[root] == Unvisited)
                Enter(root);
            while (_path.TryPop(out var top))
                Continue(top.Node, top.Index, top.NextArc, kinds | ArcKinds.Link);
        }

        return _count;
    }

    private void Enter(int node)
    {
        limit.Work();
        _lowLink[node] = ++_visits;
        _open.Push(node);
        _path.Push((node, _visits, graph.FirstArc(node)));
    }

    private void Continue(int node, int index, int nextArc, ArcKinds kinds)
    {
        for (var end = graph.EndArc(node); nextArc < end; nextArc++)
        {
            var arc = graph.Arcs[nextArc];
            if ((arc.Kind & kinds) == ArcKinds.None)
                continue;
            if (_lowLink[arc.To] == Unvisited)
            {
                // Come back to the same arc afterwards, to pick up the child's low link.
                _path.Push((node, index, nextArc));
                Enter(arc.To);
                return;
            }

            _lowLink[node] = Math.Min(_lowLink[node], _lowLink[arc.To]);
        }

        if (_lowLink[node] == index)
            CloseComponent(node);
    }

    private void CloseComponent(int root)
    {
        var component = _open.Peek() == root ? None : _count++;
        int member;
        do
        {
            member = _open.Pop();
            (_component[member], _lowLink[member]) = (component, Finished);
        }
        while (member != root);
    }
}
