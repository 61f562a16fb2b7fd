namespace Fundamentals.Exercises;

/// <summary>
/// A replicated data type whose merge the learner writes. It defines the local updates, and what a replica must show
/// given the updates that have reached it, so that a merge is judged by its behavior.
/// </summary>
/// <typeparam name="TState">The state of one replica.</typeparam>
internal interface IMergeSpecification<TState>
{
    TState Empty { get; }

    /// <summary>Gets the items or fields that updates can change.</summary>
    IReadOnlyList<string> Keys { get; }

    /// <summary>Gets a value indicating whether <see cref="Judge"/> can accept several results for a history.</summary>
    bool HasTies { get; }

    TState Apply(TState state, ReplicaUpdate update);

    /// <summary>Makes a read-only copy of a learner's result, so that later calls can't modify it.</summary>
    TState Freeze(TState state);

    /// <summary>Returns what is wrong with a state that has received the updates in a history, or null.</summary>
    MergeFailure? Judge(TState state, IReadOnlyList<ReplicaUpdate> history);

    /// <summary>Formats the part of a state that a customer sees.</summary>
    string FormatValue(TState state);

    /// <summary>Formats a state with its metadata.</summary>
    string FormatState(TState state);

    /// <summary>Formats an update as a verb phrase, such as <c>adds book</c>.</summary>
    string FormatUpdate(ReplicaUpdate update);
}

/// <summary>A write or a removal at one replica. Updates are compared by reference.</summary>
/// <param name="replica">The replica that accepts it.</param>
/// <param name="key">The item or field that it changes.</param>
/// <param name="isRemoval">Whether it removes the key.</param>
/// <param name="past">The updates that had reached the replica before.</param>
internal sealed class ReplicaUpdate(string replica, string key, bool isRemoval, IReadOnlyList<ReplicaUpdate> past)
{
    public string Replica => replica;

    public string Key => key;

    public bool IsRemoval => isRemoval;

    public IReadOnlyList<ReplicaUpdate> Past => past;

    /// <summary>Gets its Lamport timestamp, starting at 1.</summary>
    public long Timestamp { get; } = past.Count == 0 ? 1 : past.Max(update => update.Timestamp) + 1;
}

/// <summary>The feedback for a wrong merge, with the expected and the actual result.</summary>
internal sealed record MergeFailure(string Message, string Expected, string Got);
