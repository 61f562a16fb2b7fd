namespace Fundamentals.Transactions;

/// <summary>One example of an isolation anomaly, with the transactions that prove it.</summary>
public sealed class Anomaly
{
    private const int MaxListedDependencies = 12;

    internal Anomaly(AnomalyKind kind, string name, string explanation) =>
        (Kind, Name, Explanation) = (kind, name, explanation);

    /// <summary>Gets the kind of anomaly.</summary>
    public AnomalyKind Kind { get; }

    /// <summary>
    /// Gets the formal name from the literature or from Elle, such as <c>G-single</c>. A cycle that depends on timing
    /// has the suffix <c>-process</c> or <c>-realtime</c>.
    /// </summary>
    public string Name { get; }

    /// <summary>Gets the everyday name, such as <c>read skew</c>.</summary>
    public string CommonName => Kind switch
    {
        AnomalyKind.GarbageRead => "value that was never appended",
        AnomalyKind.DuplicateElements => "duplicated append",
        AnomalyKind.IncompatibleOrder => "conflicting list orders",
        AnomalyKind.Internal => "read that contradicts its own transaction",
        AnomalyKind.FutureRead => "read of its own later append",
        AnomalyKind.DirtyWrite => "dirty write",
        AnomalyKind.AbortedRead => "dirty read of aborted data",
        AnomalyKind.IntermediateRead => "dirty read of intermediate data",
        AnomalyKind.DirtyUpdate => "append on top of aborted data",
        AnomalyKind.CircularInformationFlow => "circular information flow",
        AnomalyKind.LostUpdate => "lost update",
        AnomalyKind.ReadSkew => "read skew",
        AnomalyKind.LongFork => "long fork",
        AnomalyKind.WriteSkew => "write skew",
        AnomalyKind.StaleRead => "stale read",
        _ => "transaction inversion",
    };

    /// <summary>Gets what happened in one line: the cycle, as in <c>Ann → Bob → Ann</c>, or a sentence.</summary>
    public string Explanation { get; }

    /// <summary>Gets the transactions involved. For a cycle, each must come before the next.</summary>
    public ImmutableArray<RecordedTransaction> Transactions { get; internal init; } = [];

    /// <summary>
    /// Gets the dependency that leaves each of the <see cref="Transactions"/>; the last one leads back to the first.
    /// Empty if the anomaly is not a cycle.
    /// </summary>
    public ImmutableArray<TransactionDependency> Cycle { get; internal init; } = [];

    /// <summary>Names the anomaly and explains each dependency on a line of its own, up to 12 of them.</summary>
    public override string ToString()
    {
        var lines = Cycle.Take(MaxListedDependencies).Select(dependency => $"\n  {dependency}");
        var omitted = Cycle.Length - MaxListedDependencies;
        return $"{CommonName} ({Name}): {Explanation}{string.Concat(lines)}"
            + (omitted > 0 ? $"\n  … and {omitted} more" : string.Empty);
    }
}

/// <summary>A transaction that takes part in an anomaly.</summary>
public sealed class RecordedTransaction
{
    private readonly TransactionHistory _history;
    private readonly int _id;

    internal RecordedTransaction(TransactionHistory history, int id) => (_history, _id) = (history, id);

    /// <summary>Gets its recorded name, or else T1, T2 and so on in the order of invocation.</summary>
    public string Name => _history.NameOf(_id);

    /// <summary>Gets the client session that ran it.</summary>
    public string Process => _history.Processes[_history.Rows[_id].Process].Bare;

    /// <summary>Gets whether it committed, aborted or has an unknown outcome.</summary>
    public Outcome Outcome => _history.Rows[_id].Outcome;

    /// <summary>Gets the line of its invocation, from 1, or 0 if it doesn't come from a file.</summary>
    public int Line => _history.Rows[_id].Line;

    /// <summary>Gets each step's key and text, such as <c>read x = [1 2]</c> or <c>append 3 to x</c>.</summary>
    public IEnumerable<(string Key, string Text)> Steps => _history.StepsOf(_id).Select(Describe);

    /// <summary>Returns the name.</summary>
    public override string ToString() => Name;

    private (string Key, string Text) Describe(int id)
    {
        var step = _history.Steps[id];
        var key = _history.KeyName(step.Key);
        if (step.IsAppend)
            return (key, $"append {_history.Elements[step.First].Value} to {key}");
        return (key, $"read {(Outcome == Outcome.Ok ? _history.ShowRead(id) : key)}");
    }
}
