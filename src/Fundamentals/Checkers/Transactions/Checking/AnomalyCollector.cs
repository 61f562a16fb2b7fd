namespace Fundamentals.Transactions;

/// <summary>Names anomalies and keeps one example of each kind: the first, or for cycles the shortest.</summary>
internal sealed class AnomalyCollector(TransactionHistory history)
{
    private const int MaxNamesInCycle = 12;

    private readonly Dictionary<AnomalyKind, Anomaly> _byKind = [];

    public bool IsEmpty => _byKind.Count == 0;

    public ImmutableArray<Anomaly> ToAnomalies() => [.. _byKind.Values.OrderBy(anomaly => anomaly.Kind)];

    /// <summary>Reports a read that is wrong about an element, in some cases relative to an earlier element.</summary>
    public void AddRead(AnomalyKind kind, int reader, int read, int element, int earlier = -1)
    {
        if (_byKind.ContainsKey(kind))
            return;
        var (_, value, writerId, _) = history.Elements[element];
        var other = earlier < 0 ? history.Elements[element] : history.Elements[earlier];
        var writer = writerId < 0 ? null : history.NameOf(writerId);
        var (name, problem) = kind switch
        {
            AnomalyKind.GarbageRead => ("garbage-read", $"but no transaction appended {value} to that key. "
                + "If the list didn't start empty, record its contents as a first transaction"),
            AnomalyKind.DuplicateElements => ("duplicate-elements", $"which contains {value} twice"),
            AnomalyKind.IncompatibleOrder => ("incompatible-order",
                $"but {writer} appended {other.Value} before {value}"),
            AnomalyKind.Internal => ("internal", $"but its own append of {value} should be among the last elements"),
            AnomalyKind.FutureRead => ("future-read", $"but appended {value} only afterwards"),
            AnomalyKind.AbortedRead => ("G1a", $"but {value} was appended by {writer}, which aborted"),
            AnomalyKind.IntermediateRead => ("G1b", $"but {value} was not {writer}'s last append to that key"),
            _ => ("dirty-update",
                $"where {writer}'s {value} follows {other.Value} from {history.NameOf(other.Writer)}, which aborted"),
        };
        var explanation = $"{history.NameOf(reader)} read {history.ShowRead(read)}, {problem}.";
        _byKind[kind] = new(kind, name, explanation) { Transactions = Involve(other.Writer, writerId, reader) };
    }

    /// <summary>Reports two reads of a key that have different elements at the same position.</summary>
    public void AddConflictingReads((int Reader, int Step) one, (int Reader, int Step) other, int element, int rival)
    {
        const AnomalyKind Kind = AnomalyKind.IncompatibleOrder;
        if (_byKind.ContainsKey(Kind))
            return;
        var explanation = $"{history.NameOf(one.Reader)} read {history.ShowRead(one.Step)} and "
            + $"{history.NameOf(other.Reader)} read {history.ShowRead(other.Step)}. The first has "
            + $"{history.Elements[element].Value} where the second has {history.Elements[rival].Value}, "
            + "which is impossible for a list that only grows.";
        var readers = Involve(one.Reader, other.Reader);
        _byKind[Kind] = new(Kind, "incompatible-order", explanation) { Transactions = readers };
    }

    /// <summary>Reports a reader that missed a writer's append to a key and appended to that key itself.</summary>
    public void AddLostUpdate(ListOrders orders, int reader, int writer, ArcKinds wayBack, int key)
    {
        if (!_byKind.ContainsKey(AnomalyKind.LostUpdate))
            AddCycle(orders, [new(reader, ArcKinds.ReadWrite, key), new(writer, wayBack, key)]);
    }

    public void AddCycle(ListOrders orders, List<CycleHop> hops)
    {
        hops = CycleHop.Shorten(hops);
        for (var i = 0; i < hops.Count; i++)
        {
            var (from, to) = (history.Rows[hops[i].From], history.Rows[hops[(i + 1) % hops.Count].From]);
            if (hops[i].Kind == ArcKinds.RealTime && from.Process == to.Process)
                hops[i] = hops[i] with { Kind = ArcKinds.Process };
        }

        var (kind, name) = Classify(hops);
        if (!_byKind.TryGetValue(kind, out var known) || hops.Count < known.Cycle.Length)
            _byKind[kind] = Describe(kind, name, orders, hops);
    }

    private static (AnomalyKind Kind, string Name) Classify(List<CycleHop> hops)
    {
        var (kinds, antiDependencies, hasAdjacent, isOneKey) = (ArcKinds.None, 0, false, true);
        for (var i = 0; i < hops.Count; i++)
        {
            kinds |= hops[i].Kind;
            isOneKey &= hops[i].Key == hops[0].Key;
            if (hops[i].Kind != ArcKinds.ReadWrite)
                continue;
            antiDependencies++;
            hasAdjacent |= hops[(i + 1) % hops.Count].Kind == ArcKinds.ReadWrite;
        }

        var hasRead = kinds.HasFlag(ArcKinds.WriteRead);
        var (kind, name) = antiDependencies switch
        {
            0 => hasRead ? (AnomalyKind.CircularInformationFlow, "G1c") : (AnomalyKind.DirtyWrite, "G0"),
            _ when isOneKey && !hasRead => (AnomalyKind.LostUpdate, "P4"),
            1 => (AnomalyKind.ReadSkew, "G-single"),
            _ => hasAdjacent ? (AnomalyKind.WriteSkew, "G2-item") : (AnomalyKind.LongFork, "G-nonadjacent"),
        };
        if ((kinds & ArcKinds.Timing) == ArcKinds.None)
            return (kind, name);
        var isStaleRead = hops.Count == 2 && antiDependencies == 1;
        return (isStaleRead ? AnomalyKind.StaleRead : AnomalyKind.TransactionInversion,
            name + (kinds.HasFlag(ArcKinds.RealTime) ? "-realtime" : "-process"));
    }

    private Anomaly Describe(AnomalyKind kind, string name, ListOrders orders, List<CycleHop> hops)
    {
        var earliest = hops.IndexOf(hops.MinBy(hop => hop.From));
        CycleHop HopAt(int i) => hops[(earliest + i) % hops.Count];
        var positions = Enumerable.Range(0, hops.Count);
        var names = positions.Take(MaxNamesInCycle).Select(i => history.NameOf(HopAt(i).From));
        if (hops.Count > MaxNamesInCycle)
            names = names.Append($"{hops.Count - MaxNamesInCycle} more");
        return new(kind, name, string.Join(" → ", names.Append(history.NameOf(HopAt(0).From))))
        {
            Transactions = [.. positions.Select(i => new RecordedTransaction(history, HopAt(i).From))],
            Cycle = [.. positions.Select(i => new TransactionDependency(orders, HopAt(i), HopAt(i + 1).From))],
        };
    }

    private ImmutableArray<RecordedTransaction> Involve(params int[] transactions) =>
        [.. transactions.Where(id => id >= 0).Distinct().Select(id => new RecordedTransaction(history, id))];
}
