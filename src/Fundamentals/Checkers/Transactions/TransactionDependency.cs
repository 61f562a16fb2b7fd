namespace Fundamentals.Transactions;

/// <summary>The reason that one transaction must come before another.</summary>
public enum DependencyKind
{
    /// <summary>ww: the second appended to a key after the first did.</summary>
    WriteWrite,

    /// <summary>wr: the second read the first one's append.</summary>
    WriteRead,

    /// <summary>rw, an anti-dependency: the first read a key and missed the second one's append.</summary>
    ReadWrite,

    /// <summary>The same process ran the first and then the second.</summary>
    Process,

    /// <summary>The first had committed before the second began.</summary>
    RealTime,
}

/// <summary>An edge of the dependency graph: <see cref="From"/> must come before <see cref="To"/>.</summary>
public sealed class TransactionDependency
{
    // The sentences are built on demand, because a cycle can have a million edges.
    private readonly ListOrders _orders;
    private readonly CycleHop _hop;
    private readonly int _to;

    internal TransactionDependency(ListOrders orders, CycleHop hop, int to) => (_orders, _hop, _to) = (orders, hop, to);

    /// <summary>Gets the name of the transaction that must come first.</summary>
    public string From => History.NameOf(_hop.From);

    /// <summary>Gets the name of the transaction that must come second.</summary>
    public string To => History.NameOf(_to);

    /// <summary>Gets the reason for that order.</summary>
    public DependencyKind Kind => _hop.Kind switch
    {
        ArcKinds.WriteWrite => DependencyKind.WriteWrite,
        ArcKinds.WriteRead => DependencyKind.WriteRead,
        ArcKinds.ReadWrite => DependencyKind.ReadWrite,
        ArcKinds.Process => DependencyKind.Process,
        _ => DependencyKind.RealTime,
    };

    /// <summary>Gets the kind's usual label: ww, wr, rw, process or real time.</summary>
    public string Label => Kind switch
    {
        DependencyKind.WriteWrite => "ww",
        DependencyKind.WriteRead => "wr",
        DependencyKind.ReadWrite => "rw",
        DependencyKind.Process => "process",
        _ => "real time",
    };

    /// <summary>Gets the key that both transactions used, or null for process and real-time order.</summary>
    public string? Key => _hop.Key < 0 ? null : History.KeyName(_hop.Key);

    /// <summary>Gets the reason in a few words, short enough to label an arrow.</summary>
    public string Summary => Kind switch
    {
        DependencyKind.WriteWrite when IsAssumed => $"suppose {From} appended to {Key} before {To}",
        DependencyKind.WriteWrite => $"{From} appended to {Key} before {To}",
        DependencyKind.WriteRead => $"{To} read {From}'s append to {Key}",
        DependencyKind.ReadWrite => $"{From} missed {To}'s append to {Key}",
        DependencyKind.Process => $"one client ran {From} and then {To}",
        _ => $"{From} committed before {To} began",
    };

    /// <summary>Gets the reason as a sentence, with the values that prove it.</summary>
    public string Explanation => Kind switch
    {
        DependencyKind.WriteWrite when IsAssumed => $"No read shows the order of the last appends to {Key}. "
            + $"Every order leads to a cycle; this one supposes that {From} comes before {To}.",
        DependencyKind.WriteWrite => $"{ExplainWriteWrite()}, so {From} comes before {To}.",
        DependencyKind.WriteRead => $"{ExplainWriteRead()}, so {From} comes before {To}.",
        DependencyKind.ReadWrite => $"{ExplainReadWrite()}, so {From} comes before {To}.",
        DependencyKind.Process => $"Process {new RecordedTransaction(History, _to).Process} ran {From} and then {To}.",
        _ => $"{Summary}.",
    };

    private TransactionHistory History => _orders.History;

    private bool IsAssumed => Appends(_hop.From).All(_orders.IsUnread);

    /// <summary>Returns the label and the explanation.</summary>
    public override string ToString() => $"{Label}: {Explanation}";

    private string ExplainWriteWrite()
    {
        var (earlier, later) = (Appends(_hop.From).MinBy(Rank), Appends(_to).MaxBy(Rank));
        return _orders.IsUnread(later)
            ? $"A read of {Key} shows {From}'s {Value(earlier)} but not yet {To}'s {Value(later)}"
            : $"{To} appended {Value(later)} to {Key} after {From} appended {Value(earlier)}";
    }

    private string ExplainWriteRead()
    {
        var read = Reads(_to)
            .First(step => _orders.Seen(step) is [.., var last] && _orders.WriterOf(last) == _hop.From);
        return $"{To} read {History.ShowRead(read)} and saw {From}'s append of {Value(_orders.Seen(read)[^1])}";
    }

    private string ExplainReadWrite()
    {
        var read = Reads(_hop.From).Where(_orders.IsPrefix).MinBy(step => _orders.Seen(step).Length);
        var missed = Appends(_to).Where(element => Rank(element) >= _orders.Seen(read).Length).MinBy(Rank);
        return $"{From} read {History.ShowRead(read)} and missed {To}'s append of {Value(missed)}";
    }

    private IEnumerable<int> Reads(int transaction) => History.StepsOf(transaction)
        .Where(step => History.Steps[step] is { IsAppend: false } read && read.Key == _hop.Key);

    private IEnumerable<int> Appends(int transaction) => History.StepsOf(transaction)
        .Select(step => History.Steps[step])
        .Where(step => step.IsAppend && step.Key == _hop.Key && Rank(step.First) != ListOrders.Disputed)
        .Select(step => step.First);

    private int Rank(int element) => _orders.PositionOf(element);

    private ListValue Value(int element) => History.Elements[element].Value;
}
