namespace Fundamentals.Transactions;

/// <summary>The anomalies that <see cref="IsolationChecker"/> tells apart, roughly from worst to mildest.</summary>
public enum AnomalyKind
{
    /// <summary>A read returned a value that no transaction appended to that key.</summary>
    GarbageRead,

    /// <summary>A read returned the same value twice.</summary>
    DuplicateElements,

    /// <summary>Reads disagree on a list's order, or contradict the order of one transaction's appends.</summary>
    IncompatibleOrder,

    /// <summary>A read does not end with the transaction's own earlier appends.</summary>
    Internal,

    /// <summary>A transaction read a value that it only appended later.</summary>
    FutureRead,

    /// <summary>G0: a cycle of write-write dependencies.</summary>
    DirtyWrite,

    /// <summary>G1a: a dirty read of a value whose transaction aborted.</summary>
    AbortedRead,

    /// <summary>G1b: a dirty read of a list that another transaction had not finished appending to.</summary>
    IntermediateRead,

    /// <summary>A committed append landed on top of an aborted one.</summary>
    DirtyUpdate,

    /// <summary>G1c: a cycle of write-read and write-write dependencies.</summary>
    CircularInformationFlow,

    /// <summary>P4: a transaction read a key and appended to it, but missed an append in between.</summary>
    LostUpdate,

    /// <summary>G-single: a cycle with exactly one read-write dependency, other than a lost update.</summary>
    ReadSkew,

    /// <summary>G-nonadjacent: a cycle with several read-write dependencies, no two of them in a row.</summary>
    LongFork,

    /// <summary>G2-item: a cycle with two read-write dependencies in a row. Snapshot isolation allows it.</summary>
    WriteSkew,

    /// <summary>A transaction missed an append that had committed before the transaction began.</summary>
    StaleRead,

    /// <summary>Any other cycle that includes process or real-time order.</summary>
    TransactionInversion,
}
