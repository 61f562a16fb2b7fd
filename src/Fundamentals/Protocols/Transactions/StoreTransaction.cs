namespace Fundamentals.Transactions;

/// <summary>A transaction on a <see cref="MultiVersionStore"/>.</summary>
/// <remarks>Once it has ended, every method throws <see cref="InvalidOperationException"/>.</remarks>
public sealed class StoreTransaction
{
    private readonly MultiVersionStore _store;

    internal StoreTransaction(MultiVersionStore store, string name, int snapshot, bool isOnReplica) =>
        (_store, Name, Snapshot, IsOnReplica) = (store, name, snapshot, isOnReplica);

    /// <summary>Gets the name it was begun with.</summary>
    public string Name { get; }

    /// <summary>Gets a value indicating whether it has neither committed nor aborted.</summary>
    public bool IsActive { get; internal set; } = true;

    /// <summary>Gets the number of the last commit that its snapshot includes.</summary>
    internal int Snapshot { get; }

    internal bool IsOnReplica { get; }

    internal HashSet<string> ReadSet { get; } = new(StringComparer.Ordinal);

    private MultiVersionStore Store => IsActive
        ? _store
        : throw new InvalidOperationException($"The transaction '{Name}' has ended. To retry it, begin a new one.");

    /// <summary>Returns its own latest write to a row, or else the version that the isolation level selects.</summary>
    /// <param name="key">The row.</param>
    /// <exception cref="KeyNotFoundException">There is no such row.</exception>
    public int Read(string key) => Store.Read(this, key);

    /// <summary>Creates an uncommitted version of a row.</summary>
    /// <param name="key">The row.</param>
    /// <param name="value">Its new value.</param>
    /// <exception cref="KeyNotFoundException">There is no such row.</exception>
    /// <exception cref="InvalidOperationException">The transaction runs on a replica.</exception>
    public void Write(string key, int value)
    {
        if (IsOnReplica)
            throw new InvalidOperationException($"'{Name}' runs on a read-only replica. To write, use Begin.");
        Store.Write(this, key, value);
    }

    /// <summary>Commits all its writes atomically, or aborts if the isolation level detects a conflict.</summary>
    /// <returns>False if it was aborted, which a SQL database reports as a serialization failure.</returns>
    public bool TryCommit() => Store.TryCommit(this);

    /// <summary>Aborts it and discards its writes.</summary>
    public void Rollback() => Store.End(this, StatementKind.Rollback);
}
