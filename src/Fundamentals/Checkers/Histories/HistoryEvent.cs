namespace Fundamentals.Histories;

/// <summary>The types of event in a history, named as in Jepsen.</summary>
public enum HistoryEventType
{
    /// <summary>A process starts an operation.</summary>
    Invoke,

    /// <summary>The operation succeeded. The event's value is its result.</summary>
    Ok,

    /// <summary>The operation definitely had no effect.</summary>
    Fail,

    /// <summary>The outcome is unknown: the operation may have taken effect, or may do so later.</summary>
    Info,
}

/// <summary>The invocation or completion of an operation, as it is recorded and stored in files.</summary>
/// <param name="Process">The client that performed the operation.</param>
/// <param name="Type">Whether this is the invocation or a completion, and with which outcome.</param>
/// <param name="Action">The operation's name, such as <c>read</c>.</param>
/// <param name="Key">The key that it applies to. On a completion, null means the same key as the invocation.</param>
/// <param name="Value">The argument of an invocation, or the result of a completion.</param>
/// <param name="At">The time since the history started, or null if it wasn't recorded.</param>
/// <param name="Line">The line number in the source file, starting at 1, or 0 if there is no file.</param>
public sealed record HistoryEvent(string Process, HistoryEventType Type, string Action, string? Key, object? Value, TimeSpan? At = null, int Line = 0)
{
    /// <summary>Gets whether a failure has an error, such as a timeout, so that it can't be read as a result.</summary>
    internal bool HasReason { get; init; }

    /// <summary>Gets whether the file has the key as text, instead of as a number or another kind of value.</summary>
    internal bool IsKeyText { get; init; }
}
