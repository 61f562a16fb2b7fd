namespace Fundamentals.Transactions;

/// <summary>A statement that a <see cref="MultiVersionStore"/> has executed.</summary>
/// <param name="Transaction">The name of its transaction.</param>
/// <param name="Statement">The statement and its result, such as <c>read stock → 10</c>.</param>
public sealed record ExecutedStatement(string Transaction, string Statement);

/// <summary>Records a store's statements and translates them to a list-append history.</summary>
internal sealed class StatementLog
{
    private readonly List<StoreStep> _entries = [];

    public IReadOnlyList<StoreStep> Steps => _entries.AsReadOnly();

    public IReadOnlyList<ExecutedStatement> Statements =>
    [
        .. from entry in _entries
           where entry.Kind != StatementKind.Begin
           select new ExecutedStatement(entry.Transaction.Name, entry.ToString()),
    ];

    public void Add(StoreTransaction transaction, StatementKind kind, RowVersion? version = null) =>
        _entries.Add(new StoreStep(transaction, kind, version));

    /// <summary>Adds a first transaction that loads the rows, and a last one that reveals the version order.</summary>
    public TransactionHistory ToHistory(IReadOnlyDictionary<string, List<RowVersion>> committed)
    {
        var labels = committed.Values.Select(versions => versions[0])
            .Concat(_entries.Where(entry => entry.Kind == StatementKind.Write).Select(entry => entry.Version!))
            .GroupBy(version => version.Key)
            .SelectMany(row => row.Select((version, i) => KeyValuePair.Create(version, $"v{i + 1}={version.Value}")))
            .ToDictionary();

        // A version that never committed has no place in the order, so it follows the initial one.
        IEnumerable<string> ListUpTo(RowVersion version) => committed[version.Key]
            .Take(committed[version.Key].IndexOf(version) is >= 0 and var index ? index : 1)
            .Append(version)
            .Select(each => labels[each]);

        var recorder = new TransactionRecorder();
        var load = recorder.Begin("initial load");
        foreach (var (key, versions) in committed)
            load.Append(key, labels[versions[0]]);
        load.Commit();

        Replay(recorder, labels, ListUpTo);

        var finalRead = recorder.Begin("final read");
        foreach (var (key, versions) in committed)
            finalRead.Read(key, ListUpTo(versions[^1]));
        finalRead.Commit();
        return recorder.History;
    }

    private void Replay(
        TransactionRecorder recorder,
        Dictionary<RowVersion, string> labels,
        Func<RowVersion, IEnumerable<string>> listUpTo)
    {
        Dictionary<StoreTransaction, RunningTransaction> running = [];
        foreach (var (transaction, kind, version) in _entries)
        {
            switch (kind)
            {
                case StatementKind.Begin:
                    running[transaction] = recorder.Begin(transaction.Name, $"session {running.Count + 1}");
                    break;

                // Reading its own write makes a transaction depend on no other.
                case StatementKind.Read when version!.Writer != transaction:
                    running[transaction].Read(version.Key, listUpTo(version));
                    break;
                case StatementKind.Write:
                    running[transaction].Append(version!.Key, labels[version]);
                    break;
                case StatementKind.Commit:
                    running[transaction].Commit();
                    break;
                case StatementKind.FailedCommit or StatementKind.Rollback:
                    running[transaction].Abort();
                    break;
            }
        }
    }
}
