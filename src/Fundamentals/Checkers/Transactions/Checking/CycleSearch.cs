namespace Fundamentals.Transactions;

/// <summary>Finds short cycles of as many kinds as it can in linear time, and at least one if there is any.</summary>
/// <remarks>
/// Each pass picks arcs inside a strongly connected component and searches breadth-first for the way back. Doing that
/// for every arc would take quadratic time, so only the first search of a pass is unlimited.
/// </remarks>
internal sealed class CycleSearch(DependencyGraph dependencies, AnomalyCollector found, SearchLimit limit)
{
    private const int StepsPerSearch = 1_000;
    private const int MinStepsPerPass = 1_000_000;
    private const int StepsPerCycle = 50;

    private readonly Digraph _graph = dependencies.Graph;
    private readonly StrongComponents _components = new(dependencies.Graph, limit);
    private readonly List<int> _queue = [];
    private (int Search, int Parent, int Arc)[] _visits = [];
    private int _search;
    private long _steps;

    /// <summary>Reports the cycles that consist of these kinds of dependency.</summary>
    public void Run(ArcKinds kinds)
    {
        // Each round drops some kinds of arc, so it only has to look inside the previous round's components.
        foreach (var seeds in new[] { ArcKinds.Timing, ArcKinds.ReadWrite, ArcKinds.WriteRead, ArcKinds.WriteWrite })
        {
            if ((kinds & seeds) == ArcKinds.None)
                continue;
            if (_components.Refine(kinds) == 0)
                return;
            if (_visits.Length == 0)
                _visits = new (int, int, int)[_graph.NodeCount];
            RunPass(seeds, kinds);
            kinds &= ~seeds;

            // A shorter cycle with several read-write dependencies can hide one that has just a single one.
            if (seeds == ArcKinds.ReadWrite)
                RunPass(seeds, kinds);
        }
    }

    private void RunPass(ArcKinds seeds, ArcKinds wayBack)
    {
        long? lastStep = null;
        for (var node = 0; node < _graph.NodeCount && !(_steps > lastStep); node++)
        {
            for (var arc = _graph.FirstArc(node); _components[node] >= 0 && arc < _graph.EndArc(node); arc++)
            {
                var (head, kind, _) = _graph.Arcs[arc];
                if ((kind & seeds) == ArcKinds.None || _components[head] != _components[node] || _steps > lastStep)
                    continue;
                var stopAt = lastStep is null ? long.MaxValue : _steps + StepsPerSearch;
                if (FindWayBack(node, arc, wayBack, stopAt))
                    found.AddCycle(dependencies.Orders, PreferInformationFlow(CycleHop.Untangle(TraceBack(node))));
                lastStep ??= _steps + MinStepsPerPass + _graph.Arcs.Length;
            }
        }
    }

    private bool FindWayBack(int target, int seed, ArcKinds kinds, long stopAt)
    {
        _search++;
        _queue.Clear();
        Visit(target, seed, stopAt);
        for (var next = 0; next < _queue.Count; next++)
        {
            var node = _queue[next];
            for (var arc = _graph.FirstArc(node); arc < _graph.EndArc(node); arc++)
            {
                if (_visits[target].Search == _search || !TryStep(stopAt))
                    return _visits[target].Search == _search;
                if ((_graph.Arcs[arc].Kind & kinds) != ArcKinds.None)
                    Visit(node, arc, stopAt);
            }
        }

        return _visits[target].Search == _search;
    }

    // Links don't lengthen a cycle, so whatever they lead to joins the queue at the same distance.
    private void Visit(int from, int arc, long stopAt)
    {
        var next = _queue.Count;
        for (Enqueue(from, arc); next < _queue.Count; next++)
        {
            var node = _queue[next];
            for (var link = _graph.FirstArc(node); link < _graph.EndArc(node) && TryStep(stopAt); link++)
            {
                if (_graph.Arcs[link].Kind == ArcKinds.Link)
                    Enqueue(node, link);
            }
        }
    }

    private void Enqueue(int from, int arc)
    {
        var node = _graph.Arcs[arc].To;
        if (_visits[node].Search == _search || _components[node] != _components[from])
            return;
        _visits[node] = (_search, from, arc);
        _queue.Add(node);
    }

    private bool TryStep(long stopAt)
    {
        limit.Work();
        return ++_steps < stopAt;
    }

    private List<CycleHop> TraceBack(int target)
    {
        _steps += StepsPerCycle;
        var (hops, node) = (new List<CycleHop>(), target);
        do
        {
            var arc = _graph.Arcs[_visits[node].Arc];
            node = _visits[node].Parent;
            if (arc.Kind != ArcKinds.Link)
                hops.Add(new CycleHop(dependencies.TransactionOf(node), arc.Kind, arc.Key));
        }
        while (node != target);
        hops.Reverse();
        return hops;
    }

    // Two transactions can depend on each other in several ways. The strongest one names the anomaly.
    private List<CycleHop> PreferInformationFlow(List<CycleHop> cycle)
    {
        for (var i = 0; i < cycle.Count; i++)
        {
            var to = dependencies.StartOf(cycle[(i + 1) % cycle.Count].From);
            foreach (var arc in _graph.ArcsFrom(dependencies.CommitOf(cycle[i].From)))
            {
                _steps++;
                if ((cycle[i].Kind & ArcKinds.InformationFlow) != ArcKinds.None)
                    break;
                if (arc.To == to && (arc.Kind & ArcKinds.InformationFlow) != ArcKinds.None)
                    cycle[i] = cycle[i] with { Kind = arc.Kind, Key = arc.Key };
            }
        }

        return cycle;
    }
}
