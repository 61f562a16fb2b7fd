namespace Fundamentals.Transactions;

/// <summary>The isolation levels of a <see cref="MultiVersionStore"/>.</summary>
public enum Isolation
{
    /// <summary>A read returns the latest write, even if that hasn't been committed.</summary>
    ReadUncommitted,

    /// <summary>A read returns the latest committed version.</summary>
    ReadCommitted,

    /// <summary>
    /// A read returns the version that was current when the transaction began. Of two concurrent transactions that
    /// write the same row, the first committer wins (Berenson et al., "A Critique of ANSI SQL Isolation Levels").
    /// </summary>
    Snapshot,

    /// <summary>Like <see cref="Snapshot"/>, but a writer also aborts if a row that it read has changed.</summary>
    Serializable,
}

/// <summary>
/// A single-node database of integers with multi-version concurrency control. The caller interleaves the statements
/// of its transactions on one thread. Nothing blocks: writes are buffered, and conflicts are detected at commit.
/// </summary>
public sealed class MultiVersionStore
{
    private readonly Dictionary<string, List<RowVersion>> _committed = new(StringComparer.Ordinal);
    private readonly List<RowVersion> _uncommitted = [];
    private readonly StatementLog _log = new();
    private int _commitCount;

    /// <summary>Creates a store.</summary>
    /// <param name="isolation">The level at which all its transactions run.</param>
    /// <param name="rows">The initial rows.</param>
    /// <exception cref="ArgumentException">The level is undefined, or a key is empty or listed twice.</exception>
    public MultiVersionStore(Isolation isolation, params IEnumerable<(string Key, int Value)> rows)
    {
        ArgumentNullException.ThrowIfNull(rows);
        Isolation = Enum.IsDefined(isolation) ? isolation : throw new ArgumentOutOfRangeException(nameof(isolation));
        foreach (var (key, value) in rows)
        {
            if (string.IsNullOrEmpty(key))
                throw new ArgumentException("Every row needs a key.", nameof(rows));
            if (!_committed.TryAdd(key, [new RowVersion(key, value, writer: null)]))
                throw new ArgumentException($"The row '{key}' is listed twice.", nameof(rows));
        }
    }

    /// <summary>Gets the level at which its transactions run.</summary>
    public Isolation Isolation { get; }

    /// <summary>Gets every read, write, commit and rollback so far, in order.</summary>
    public IReadOnlyList<ExecutedStatement> Statements => _log.Statements;

    /// <summary>Gets the <see cref="Statements"/> as data, including each transaction's begin.</summary>
    public IReadOnlyList<StoreStep> Steps => _log.Steps;

    /// <summary>Gets the rows that the store was created with.</summary>
    public IReadOnlyList<RowVersion> InitialRows => [.. _committed.Values.Select(versions => versions[0])];

    /// <summary>
    /// Gets the transactions so far, for <see cref="IsolationChecker"/>. Each row appears as the list of its versions,
    /// such as <c>["v1=10" "v2=9"]</c>, and each write as an append to that list.
    /// </summary>
    public TransactionHistory History => _log.ToHistory(_committed);

    /// <summary>Gets the values that the next reads return instead of the rows' own.</summary>
    internal Queue<int>? DictatedReads { get; init; }

    /// <summary>Gets a row's latest committed value.</summary>
    /// <param name="key">The row.</param>
    /// <exception cref="KeyNotFoundException">There is no such row.</exception>
    public int this[string key] => VersionsOf(key)[^1].Value;

    /// <summary>Begins a transaction and takes its snapshot.</summary>
    /// <param name="name">Its name in <see cref="Statements"/> and <see cref="History"/>.</param>
    public StoreTransaction Begin(string name) => Begin(name, _commitCount, isOnReplica: false);

    /// <summary>Begins a read-only transaction on a lagging replica. It reads a snapshot at every level.</summary>
    /// <param name="name">Its name in <see cref="Statements"/> and <see cref="History"/>.</param>
    /// <param name="commitsBehind">How many of the latest writing commits the replica lacks; at least 0.</param>
    public StoreTransaction BeginOnReplica(string name, int commitsBehind)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(commitsBehind);
        return Begin(name, Math.Max(0, _commitCount - commitsBehind), isOnReplica: true);
    }

    internal int Read(StoreTransaction reader, string key)
    {
        var version = _uncommitted.FindLast(write => write.Key == key && write.Writer == reader) ?? Isolation switch
        {
            _ when reader.IsOnReplica => InSnapshot(reader, key),
            Isolation.ReadUncommitted => _uncommitted.FindLast(write => write.Key == key) ?? VersionsOf(key)[^1],
            Isolation.ReadCommitted => VersionsOf(key)[^1],
            _ => InSnapshot(reader, key),
        };
        reader.ReadSet.Add(key);
        _log.Add(reader, StatementKind.Read, version);
        return DictatedReads?.TryDequeue(out var dictated) is true ? dictated : version.Value;
    }

    internal void Write(StoreTransaction writer, string key, int value)
    {
        _ = VersionsOf(key);
        _uncommitted.Add(new RowVersion(key, value, writer));
        _log.Add(writer, StatementKind.Write, _uncommitted[^1]);
    }

    internal bool TryCommit(StoreTransaction transaction)
    {
        var writes = _uncommitted.FindAll(write => write.Writer == transaction);
        var writeSet = writes.Select(write => write.Key);
        var mustBeUnchanged = Isolation switch
        {
            Isolation.Snapshot => writeSet,
            Isolation.Serializable when writes.Count > 0 => writeSet.Union(transaction.ReadSet),
            _ => [],
        };
        if (mustBeUnchanged.Any(key => VersionsOf(key)[^1].CommitNumber > transaction.Snapshot))
        {
            End(transaction, StatementKind.FailedCommit);
            return false;
        }

        if (writes.Count > 0)
            _commitCount++;
        foreach (var write in writes)
        {
            write.CommitNumber = _commitCount;
            _committed[write.Key].Add(write);
        }

        End(transaction, StatementKind.Commit);
        return true;
    }

    internal void End(StoreTransaction transaction, StatementKind outcome)
    {
        _uncommitted.RemoveAll(write => write.Writer == transaction);
        transaction.IsActive = false;
        _log.Add(transaction, outcome);
    }

    private StoreTransaction Begin(string name, int snapshot, bool isOnReplica)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        var transaction = new StoreTransaction(this, name, snapshot, isOnReplica);
        _log.Add(transaction, StatementKind.Begin);
        return transaction;
    }

    private RowVersion InSnapshot(StoreTransaction reader, string key) =>
        VersionsOf(key).FindLast(version => version.CommitNumber <= reader.Snapshot)!;

    private List<RowVersion> VersionsOf(string key) => _committed.GetValueOrDefault(key)
        ?? throw new KeyNotFoundException(
            $"There is no row '{key}'. The rows are: {string.Join(", ", _committed.Keys)}.");
}
