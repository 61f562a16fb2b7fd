using Arc = Fundamentals.Transactions.Digraph.Arc;

namespace Fundamentals.Transactions;

/// <summary>Builds the graph whose cycles an isolation level forbids, and reports lost updates on the way.</summary>
/// <remarks>
/// <para>
/// Helper nodes keep its size linear. One per key joins the readers of the longest list to all unread appends. One per
/// commit forms a timeline, which joins each commit to every transaction that began later.
/// </para>
/// <para>
/// For snapshot isolation, each transaction has two nodes: its start and its commit. A read-write dependency says only
/// that the reader started before the writer committed, while the others lead from a commit to a start. That leaves
/// exactly the cycles without two read-write dependencies in a row (Cerone and Gotsman, "Analysing Snapshot
/// Isolation", PODC 2016).
/// </para>
/// </remarks>
internal sealed class DependencyGraph
{
    private readonly TransactionHistory _history;
    private readonly ArcKinds _kinds;
    private readonly AnomalyCollector _found;
    private readonly int _nodesPerTransaction;
    private readonly List<int>?[] _unreadWriters;

    // For each key, the first transaction that read the longest list and then made an unread append.
    private readonly (int Transaction, int Read)?[] _firstUpdater;
    private Action<int, Arc> _add = null!;

    public DependencyGraph(ListOrders orders, IsolationModel model, AnomalyCollector found, SearchLimit limit)
    {
        (Orders, _history, _kinds, _found) = (orders, orders.History, model.Dependencies(), found);
        _nodesPerTransaction = model.UsesSnapshots() ? 2 : 1;
        _unreadWriters = new List<int>?[_history.Keys.Count];
        _firstUpdater = new (int, int)?[_history.Keys.Count];
        for (var id = 0; id < _history.Elements.Count; id++)
        {
            limit.Work();
            var (key, _, writer, _) = _history.Elements[id];
            if (writer >= 0 && orders.IsCommitted(writer) && orders.IsUnread(id) && orders.IsFinal(id))
                (_unreadWriters[key] ??= []).Add(writer);
        }

        var timelineLength = _kinds.HasFlag(ArcKinds.RealTime) ? _history.CommittedCount : 0;
        Graph = new Digraph(TimeNode(timelineLength), AddArcs, limit);
    }

    public ListOrders Orders { get; }

    public Digraph Graph { get; }

    /// <summary>Gets a value indicating whether some key has unread appends from several transactions.</summary>
    public bool HasOpenOrder => Array.Exists(_unreadWriters, writers => writers?.Count > 1);

    public int StartOf(int transaction) => transaction * _nodesPerTransaction;

    public int CommitOf(int transaction) => StartOf(transaction + 1) - 1;

    /// <summary>Returns the transaction that a node belongs to, or -1 for a helper node.</summary>
    public int TransactionOf(int node) => node < StartOf(_history.Count) ? node / _nodesPerTransaction : -1;

    /// <summary>Returns the committed transactions whose last append to the key was never read.</summary>
    private ReadOnlySpan<int> UnreadWriters(int key) =>
        System.Runtime.InteropServices.CollectionsMarshal.AsSpan(_unreadWriters[key]);

    private int UnreadNode(int key) => StartOf(_history.Count) + key;

    private int TimeNode(int commitRank) => UnreadNode(_history.Keys.Count) + commitRank;

    private void AddArcs(Action<int, Arc> add)
    {
        _add = add;
        for (var transaction = 0; _nodesPerTransaction == 2 && transaction < _history.Count; transaction++)
            add(StartOf(transaction), new Arc(CommitOf(transaction), ArcKinds.Link));
        if (_kinds.HasFlag(ArcKinds.WriteRead))
            Orders.ForEachRead(AddRead);
        for (var key = 0; key < _history.Keys.Count; key++)
            AddWrites(key);
        if (_kinds.HasFlag(ArcKinds.Process))
            AddProcessOrder();
        if (_kinds.HasFlag(ArcKinds.RealTime))
            AddRealTimeOrder();
    }

    private void Add(int from, int to, ArcKinds kind, int key = -1)
    {
        if (from == to)
            return;
        if (kind == ArcKinds.ReadWrite)
            _add(StartOf(from), new Arc(CommitOf(to), kind, key));
        else
            _add(CommitOf(from), new Arc(StartOf(to), kind, key));
    }

    private void AddWrites(int key)
    {
        var order = Orders.OrderOf(key);
        for (var i = 1; i < order.Length; i++)
            Add(Orders.WriterOf(order[i - 1]), Orders.WriterOf(order[i]), ArcKinds.WriteWrite, key);
        foreach (var writer in UnreadWriters(key))
        {
            if (!order.IsEmpty)
                Add(Orders.WriterOf(order[^1]), writer, ArcKinds.WriteWrite, key);
            _add(UnreadNode(key), new Arc(CommitOf(writer), ArcKinds.Link));
        }
    }

    private void AddRead(int reader, int read)
    {
        // Such a read ends with the reader's own append, so the write-write arcs already say everything.
        if (Orders.FollowsOwnAppend(read))
            return;
        var key = _history.Steps[read].Key;
        var seen = Orders.Seen(read);
        if (!seen.IsEmpty)
            Add(Orders.WriterOf(seen[^1]), reader, ArcKinds.WriteRead, key);
        if (!_kinds.HasFlag(ArcKinds.ReadWrite) || !Orders.IsPrefix(read))
            return;

        var own = Orders.FinalOwnAppend(read);
        if (seen.Length < Orders.OrderOf(key).Length)
        {
            var missed = Orders.WriterOf(Orders.OrderOf(key)[seen.Length]);
            Add(reader, missed, ArcKinds.ReadWrite, key);
            if (missed != reader && own >= 0 && Orders.PositionOf(own) > seen.Length)
                _found.AddLostUpdate(Orders, reader, missed, ArcKinds.WriteWrite, key);
        }
        else if (own >= 0 && Orders.IsUnread(own))
        {
            AddUpdater(reader, read, key);
        }
        else if (!UnreadWriters(key).IsEmpty)
        {
            _add(StartOf(reader), new Arc(UnreadNode(key), ArcKinds.ReadWrite, key));
        }
    }

    // The helper node would lead this reader back to itself, so it gets direct arcs. Only the first one needs them
    // all, because a second one is already a lost update.
    private void AddUpdater(int reader, int read, int key)
    {
        var first = _firstUpdater[key] ??= (reader, read);
        if (first.Read == read)
        {
            foreach (var writer in UnreadWriters(key))
                Add(reader, writer, ArcKinds.ReadWrite, key);
        }
        else if (first.Transaction != reader)
        {
            Add(reader, first.Transaction, ArcKinds.ReadWrite, key);
            _found.AddLostUpdate(Orders, first.Transaction, reader, ArcKinds.ReadWrite, key);
        }
    }

    // A transaction with an unknown outcome may commit at any later time, so no timing arc leaves it.
    private void AddProcessOrder()
    {
        var lastCommitted = new int?[_history.Processes.Count];
        for (var transaction = 0; transaction < _history.Count; transaction++)
        {
            var row = _history.Rows[transaction];
            if (Orders.IsCommitted(transaction) && lastCommitted[row.Process] is { } previous)
                Add(previous, transaction, ArcKinds.Process);
            if (row.Outcome == Outcome.Ok)
                lastCommitted[row.Process] = transaction;
        }
    }

    private void AddRealTimeOrder()
    {
        for (var transaction = 0; transaction < _history.Count; transaction++)
        {
            var row = _history.Rows[transaction];
            if (Orders.IsCommitted(transaction) && row.CommitsBeforeStart > 0)
                _add(TimeNode(row.CommitsBeforeStart - 1), new Arc(StartOf(transaction), ArcKinds.Link));
            if (row.Outcome == Outcome.Ok)
                _add(CommitOf(transaction), new Arc(TimeNode(row.CommitRank), ArcKinds.RealTime));
        }

        for (var rank = 1; rank < _history.CommittedCount; rank++)
            _add(TimeNode(rank - 1), new Arc(TimeNode(rank), ArcKinds.Link));
    }
}
