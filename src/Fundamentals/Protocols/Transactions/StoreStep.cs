namespace Fundamentals.Transactions;

/// <summary>What a transaction does in one <see cref="StoreStep"/>.</summary>
public enum StatementKind
{
    /// <summary>It begins.</summary>
    Begin,

    /// <summary>It reads a row.</summary>
    Read,

    /// <summary>It writes an uncommitted version of a row.</summary>
    Write,

    /// <summary>It commits.</summary>
    Commit,

    /// <summary>It tries to commit, and the store aborts it.</summary>
    FailedCommit,

    /// <summary>It rolls back.</summary>
    Rollback,
}

/// <summary>One step that a <see cref="MultiVersionStore"/> has executed.</summary>
/// <param name="Transaction">The transaction that took it.</param>
/// <param name="Kind">What it did.</param>
/// <param name="Version">The version that it read or wrote, or null for any other step.</param>
public sealed record StoreStep(StoreTransaction Transaction, StatementKind Kind, RowVersion? Version)
{
    /// <summary>Returns the statement and its result, such as <c>read stock → 10</c>.</summary>
    public override string ToString() => Kind switch
    {
        StatementKind.Read => $"read {Version!.Key} → {Version.Value}",
        StatementKind.Write => $"write {Version!.Key} = {Version.Value}",
        StatementKind.FailedCommit => "commit → aborted",
        _ => Kind.ToString().ToLowerInvariant(),
    };
}

/// <summary>One value of a row. Each write creates a new version, even if the value stays the same.</summary>
public sealed class RowVersion
{
    internal RowVersion(string key, int value, StoreTransaction? writer) =>
        (Key, Value, Writer) = (key, value, writer);

    /// <summary>Gets the row's key.</summary>
    public string Key { get; }

    /// <summary>Gets the value.</summary>
    public int Value { get; }

    /// <summary>Gets the transaction that wrote it, or null for an initial value.</summary>
    public StoreTransaction? Writer { get; }

    /// <summary>Gets or sets the number of the commit that made it visible, which is 0 for an initial value.</summary>
    internal int CommitNumber { get; set; }
}
