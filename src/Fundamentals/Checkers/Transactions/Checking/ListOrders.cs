namespace Fundamentals.Transactions;

/// <summary>
/// Recovers each key's version order, and reports the anomalies that need no graph. Lists only grow, so every read
/// must be a prefix of the key's longest read, and committed appends that nobody read come after that.
/// </summary>
internal sealed class ListOrders
{
    /// <summary>The position of an element that no read returned.</summary>
    public const int Unread = int.MaxValue;

    /// <summary>The position of an element that appears only in reads that contradict the longest one.</summary>
    public const int Disputed = -1;

    private readonly bool _allowsDirtyReads;
    private readonly AnomalyCollector _found;
    private readonly SearchLimit _limit;
    private readonly bool[] _isCommitted;
    private readonly ElementFacts[] _elements;
    private readonly ReadFacts[] _reads;
    private readonly (int Reader, int Step)?[] _longestRead;

    // The history's read results, at the same offsets, without uncommitted, unknown and repeated elements.
    private readonly int[] _seen;

    public ListOrders(TransactionHistory history, bool allowsDirtyReads, AnomalyCollector found, SearchLimit limit)
    {
        (History, _allowsDirtyReads, _found, _limit) = (history, allowsDirtyReads, found, limit);
        _isCommitted = new bool[history.Count];
        _elements = new ElementFacts[history.Elements.Count];
        _reads = new ReadFacts[history.Steps.Count];
        _longestRead = new (int, int)?[history.Keys.Count];
        _seen = new int[history.ReadResults.Count];
        Array.Fill(_elements, new ElementFacts(Unread, PreviousOwn: -1, IsFinal: true, LastReadBy: -1));
        FindCommitted();
        LinkOwnAppends();
        ForEachRead(InspectRead);
        for (var key = 0; key < history.Keys.Count; key++)
            NumberElements(key);
        ForEachRead(CompareWithLongest);
    }

    public TransactionHistory History { get; }

    /// <summary>Returns whether the transaction is known to have taken effect.</summary>
    public bool IsCommitted(int transaction) => _isCommitted[transaction];

    public int WriterOf(int element) => History.Elements[element].Writer;

    public int PositionOf(int element) => _elements[element].Position;

    public bool IsUnread(int element) => PositionOf(element) == Unread;

    /// <summary>Returns whether this is its transaction's last append to the key.</summary>
    public bool IsFinal(int element) => _elements[element].IsFinal;

    /// <summary>Returns the committed elements that a read returned.</summary>
    public ReadOnlySpan<int> Seen(int read) => _seen.AsSpan(History.Steps[read].First, _reads[read].SeenCount);

    /// <summary>Returns the key's version order, as far as reads reveal it.</summary>
    public ReadOnlySpan<int> OrderOf(int key) => _longestRead[key] is { } longest ? Seen(longest.Step) : [];

    /// <summary>Returns whether a read agrees with its key's version order.</summary>
    public bool IsPrefix(int read) => _reads[read].IsPrefix;

    /// <summary>Returns whether the reader had already appended to the key.</summary>
    public bool FollowsOwnAppend(int read) => _reads[read].OwnBefore >= 0;

    /// <summary>Returns the reader's last append to the key, or -1 if it has none.</summary>
    public int FinalOwnAppend(int read) => _reads[read].OwnFinal;

    /// <summary>Visits the reads of acknowledged transactions. Other reads don't count.</summary>
    public void ForEachRead(Action<int, int> visit)
    {
        for (var reader = 0; reader < History.Count; reader++)
        {
            var row = History.Rows[reader];
            for (var step = row.FirstStep; row.Outcome == Outcome.Ok && step < row.EndStep; step++)
            {
                _limit.Work(1 + History.Steps[step].Count);
                if (!History.Steps[step].IsAppend)
                    visit(reader, step);
            }
        }
    }

    // A transaction with an unknown outcome must have committed if its append was read, unless dirty reads are
    // allowed. Otherwise we suppose that it aborted, which can't add an anomaly.
    private void FindCommitted()
    {
        for (var transaction = 0; transaction < History.Count; transaction++)
            _isCommitted[transaction] = History.Rows[transaction].Outcome == Outcome.Ok;
        if (_allowsDirtyReads || History.UnknownCount == 0)
            return;
        _limit.Work(History.ReadResults.Count);
        foreach (var element in History.ReadResults)
        {
            if (WriterOf(element) is >= 0 and var writer && !_isCommitted[writer]
                && History.Rows[writer].Outcome == Outcome.Unknown)
            {
                _isCommitted[writer] = true;
            }
        }
    }

    private void LinkOwnAppends()
    {
        var latest = new int[History.Keys.Count];
        Array.Fill(latest, -1);
        foreach (var row in History.Rows)
        {
            _limit.Work(1 + row.StepCount);
            for (var id = row.FirstStep; id < row.EndStep; id++)
            {
                var step = History.Steps[id];
                var previous = _reads[id].OwnBefore = latest[step.Key];
                if (!step.IsAppend)
                    continue;
                _elements[step.First].PreviousOwn = previous;
                if (previous >= 0)
                    _elements[previous].IsFinal = false;
                latest[step.Key] = step.First;
            }

            for (var id = row.FirstStep; id < row.EndStep; id++)
                _reads[id].OwnFinal = latest[History.Steps[id].Key];
            for (var id = row.FirstStep; id < row.EndStep; id++)
                latest[History.Steps[id].Key] = -1;
        }
    }

    private void InspectRead(int reader, int read)
    {
        var step = History.Steps[read];
        var result = History.ResultOf(step);
        var (count, aborted) = (0, -1);
        foreach (var element in result)
        {
            var writer = WriterOf(element);
            if (_elements[element].LastReadBy == read)
                _found.AddRead(AnomalyKind.DuplicateElements, reader, read, element);
            else if (writer < 0)
                _found.AddRead(AnomalyKind.GarbageRead, reader, read, element);
            else if (_isCommitted[writer])
                _seen[step.First + count++] = element;
            else if (!_allowsDirtyReads)
                _found.AddRead(AnomalyKind.AbortedRead, reader, read, aborted = element);
            _elements[element].LastReadBy = read;

            if (writer == reader && History.Elements[element].Step > read)
                _found.AddRead(AnomalyKind.FutureRead, reader, read, element);
            if (aborted >= 0 && writer >= 0 && _isCommitted[writer])
                _found.AddRead(AnomalyKind.DirtyUpdate, reader, read, element, aborted);
        }

        _reads[read].SeenCount = count;
        if (count > OrderOf(step.Key).Length)
            _longestRead[step.Key] = (reader, read);
        InspectEnd(reader, read, result);
    }

    private void InspectEnd(int reader, int read, ReadOnlySpan<int> result)
    {
        if (!_allowsDirtyReads && result is [.., var last] && WriterOf(last) != reader && !IsFinal(last))
            _found.AddRead(AnomalyKind.IntermediateRead, reader, read, last);
        for (var own = _reads[read].OwnBefore; own >= 0; own = _elements[own].PreviousOwn)
        {
            if (result.IsEmpty || result[^1] != own)
            {
                _found.AddRead(AnomalyKind.Internal, reader, read, own);
                return;
            }

            result = result[..^1];
        }
    }

    private void NumberElements(int key)
    {
        var order = OrderOf(key);
        _limit.Work(1 + order.Length);
        for (var position = 0; position < order.Length; position++)
        {
            var element = order[position];
            if (_elements[element].PreviousOwn is >= 0 and var previous && IsUnread(previous))
            {
                var (reader, read) = _longestRead[key]!.Value;
                _found.AddRead(AnomalyKind.IncompatibleOrder, reader, read, element, previous);
            }

            _elements[element].Position = position;
        }
    }

    private void CompareWithLongest(int reader, int read)
    {
        var key = History.Steps[read].Key;
        var common = OrderOf(key).CommonPrefixLength(Seen(read));
        _reads[read].IsPrefix = common == Seen(read).Length;
        if (IsPrefix(read))
            return;
        _found.AddConflictingReads((reader, read), _longestRead[key]!.Value, Seen(read)[common], OrderOf(key)[common]);
        foreach (var element in Seen(read))
        {
            if (IsUnread(element))
                _elements[element].Position = Disputed;
        }
    }

    private record struct ElementFacts(int Position, int PreviousOwn, bool IsFinal, int LastReadBy);

    private record struct ReadFacts(int SeenCount, int OwnBefore, int OwnFinal, bool IsPrefix);
}
