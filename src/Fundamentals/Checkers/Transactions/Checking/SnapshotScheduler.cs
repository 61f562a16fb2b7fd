using Arc = Fundamentals.Transactions.Digraph.Arc;

namespace Fundamentals.Transactions;

/// <summary>
/// Commits the transactions one by one, first running whatever each commit waits for. From its start to its commit,
/// a transaction holds a lock on each key to which it made an unread append.
/// </summary>
internal sealed class SnapshotScheduler
{
    /// <summary>Marks a wait for a lock, in place of the number of a choice.</summary>
    public const int Lock = -2;

    private const int Dependency = -1;

    private readonly DependencyGraph _dependencies;
    private readonly TransactionHistory _history;
    private readonly SearchLimit _limit;
    private readonly Digraph _predecessors;
    private readonly NodeState[] _states;
    private readonly int?[] _holderByKey;
    private readonly List<Choice> _choices = [];
    private readonly Dictionary<int, List<int>> _choicesByStart = [];
    private readonly List<Frame> _waiting = [];
    private readonly Stack<(int Node, int Goal)> _done = [];
    private int _goal;

    public SnapshotScheduler(DependencyGraph dependencies, SearchLimit limit)
    {
        (_dependencies, _history, _limit) = (dependencies, dependencies.Orders.History, limit);
        _predecessors = dependencies.Graph.Reverse(limit);
        _states = new NodeState[_predecessors.NodeCount];
        _holderByKey = new int?[_history.Keys.Count];
    }

    private enum NodeState : byte
    {
        NotRun,
        Waiting,
        Done,
    }

    /// <summary>Continues the schedule.</summary>
    /// <returns>
    /// Null once it is complete. Otherwise a cycle in which each step is awaited by the next, with the number of the
    /// choice behind that wait, <see cref="Lock"/>, or -1 for a dependency.
    /// </returns>
    public List<(CycleHop Hop, int Choice)>? RunUntilStuck()
    {
        for (; _goal < _history.Count; _goal++)
        {
            if (_states[_dependencies.CommitOf(_goal)] == NodeState.NotRun)
                Push(new Frame(new Arc(_dependencies.CommitOf(_goal), ArcKinds.None), Dependency));
            while (_waiting.Count > 0)
            {
                if (FindObstacle() is not { } obstacle)
                    RunTop();
                else if (_states[obstacle.Node] == NodeState.Waiting)
                    return Unwind(obstacle);
                else
                    Push(obstacle);
            }
        }

        return null;
    }

    /// <summary>Adds a choice, and rewinds the schedule to before the start that it delays.</summary>
    public void AddChoice(Choice choice)
    {
        var start = _dependencies.StartOf(choice.Second);
        if (!_choicesByStart.TryGetValue(start, out var choices))
            _choicesByStart[start] = choices = [];
        choices.Add(_choices.Count);
        _choices.Add(choice);
        while (_states[start] == NodeState.Done)
        {
            (var node, _goal) = _done.Pop();
            SetState(node, NodeState.NotRun);
        }
    }

    /// <summary>Removes the choice with this number and all later ones, and returns the former.</summary>
    public Choice DropChoicesFrom(int number)
    {
        var choice = _choices[number];
        for (var last = _choices.Count - 1; last >= number; last--)
        {
            _choicesByStart[_dependencies.StartOf(_choices[last].Second)].Remove(last);
            _choices.RemoveAt(last);
        }

        return choice;
    }

    /// <summary>Returns a node that must run before the latest waiting one can, or null.</summary>
    private Frame? FindObstacle()
    {
        var node = _waiting[^1].Node;
        var arcs = _predecessors.ArcsFrom(node);

        // Going backwards leaves a commit's own start for last, so that locks are taken as late as possible.
        for (var count = _waiting[^1].ArcsDone; count < arcs.Length; count++)
        {
            _limit.Work();
            if (_states[arcs[^(count + 1)].To] == NodeState.Done)
                continue;
            _waiting[^1] = _waiting[^1] with { ArcsDone = count };
            return new Frame(arcs[^(count + 1)], Dependency);
        }

        _waiting[^1] = _waiting[^1] with { ArcsDone = arcs.Length };
        var transaction = _dependencies.TransactionOf(node);
        return transaction >= 0 && node == _dependencies.StartOf(transaction) ? FindRival(transaction) : null;
    }

    private Frame? FindRival(int transaction)
    {
        if (_choicesByStart.TryGetValue(_dependencies.StartOf(transaction), out var choices))
        {
            foreach (var number in choices)
            {
                if (_states[_dependencies.CommitOf(_choices[number].First)] != NodeState.Done)
                    return AwaitCommit(_choices[number].First, _choices[number].Key, number);
            }
        }

        var row = _history.Rows[transaction];
        for (var step = row.FirstStep; step < row.EndStep; step++)
        {
            if (LockOf(transaction, step) is { } key && _holderByKey[key] is { } holder)
                return AwaitCommit(holder, key, Lock);
        }

        return null;
    }

    private Frame AwaitCommit(int transaction, int key, int choice) =>
        new(new Arc(_dependencies.CommitOf(transaction), ArcKinds.WriteWrite, key), choice);

    private int? LockOf(int transaction, int step)
    {
        _limit.Work();
        var (isAppend, key, element, _) = _history.Steps[step];
        var orders = _dependencies.Orders;
        return isAppend && orders.IsCommitted(transaction) && orders.IsUnread(element) ? key : null;
    }

    private void Push(Frame frame)
    {
        _limit.Work();
        _states[frame.Node] = NodeState.Waiting;
        _waiting.Add(frame);
    }

    private void RunTop()
    {
        _done.Push((_waiting[^1].Node, _goal));
        SetState(_waiting[^1].Node, NodeState.Done);
        _waiting.RemoveAt(_waiting.Count - 1);
    }

    // Running a start or undoing a commit takes the transaction's locks. The opposites release them.
    private void SetState(int node, NodeState state)
    {
        _states[node] = state;
        if (_dependencies.TransactionOf(node) is not (>= 0 and var transaction))
            return;
        var isHolding = (node == _dependencies.StartOf(transaction)) == (state == NodeState.Done);
        var row = _history.Rows[transaction];
        for (var step = row.FirstStep; step < row.EndStep; step++)
        {
            if (LockOf(transaction, step) is { } key)
                _holderByKey[key] = isHolding ? transaction : null;
        }
    }

    private List<(CycleHop Hop, int Choice)> Unwind(Frame closing)
    {
        List<(CycleHop, int)> cycle = [ToWait(closing)];
        for (var i = _waiting.Count - 1; _waiting[i].Node != closing.Node; i--)
            cycle.Add(ToWait(_waiting[i]));
        _waiting.ForEach(frame => _states[frame.Node] = NodeState.NotRun);
        _waiting.Clear();
        return cycle;
    }

    private (CycleHop, int) ToWait(Frame frame) =>
        (new CycleHop(_dependencies.TransactionOf(frame.Node), frame.Arc.Kind, frame.Arc.Key), frame.Choice);

    /// <summary>The guess that one writer of a key committed before another started.</summary>
    public readonly record struct Choice(int First, int Second, int Key);

    /// <summary>A waiting node, with the reversed arc by which the previous frame waits for it.</summary>
    private readonly record struct Frame(Arc Arc, int Choice, int ArcsDone = 0)
    {
        public int Node => Arc.To;
    }
}
