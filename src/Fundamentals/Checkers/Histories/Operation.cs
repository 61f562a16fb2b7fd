namespace Fundamentals.Histories;

/// <summary>One operation in a history: a client's request and its outcome, as the client saw it.</summary>
public sealed record Operation
{
    /// <summary>The event position of a completion that never happens.</summary>
    public const int Never = int.MaxValue;

    /// <summary>Gets the client that performed the operation. A client performs one operation at a time.</summary>
    public required string Process { get; init; }

    /// <summary>
    /// Gets the operation's name, such as <c>read</c>, <c>write</c> or <c>cas</c>. Each model lists the names it
    /// supports.
    /// </summary>
    public required string Action { get; init; }

    /// <summary>Gets the key that the operation applies to, or null if there is only one object.</summary>
    public string? Key { get; init; }

    /// <summary>Gets the argument, such as the value written, normalized by <see cref="ValueList.Normalize"/>.</summary>
    public object? Input { get; init => field = ValueList.Normalize(value); }

    /// <summary>Gets the result, such as the value read. It is meaningful only if the outcome is Ok.</summary>
    public object? Output { get; init => field = ValueList.Normalize(value); }

    /// <summary>
    /// Gets whether <see cref="Output"/> is a real result, rather than missing or an echo of the value written, which
    /// is common in logs.
    /// </summary>
    /// <remarks>This is false for a successful write. To test for success, use <see cref="Outcome"/>.</remarks>
    public bool HasAnswer => Outcome == Outcome.Ok
        && (Input is null || !(Output is null || (Equals(Output, Input) && (Action is "write" or "put" or "append" or "cas" or "enqueue"))));

    /// <summary>Gets whether the operation succeeded, failed or has an unknown outcome. Default: Ok.</summary>
    public Outcome Outcome { get; init; }

    /// <summary>Gets when the operation was invoked, since the history started.</summary>
    public TimeSpan InvokedAt { get; init; }

    /// <summary>Gets when the client stopped waiting, or null if it was still waiting when the history ended.</summary>
    public TimeSpan? ReturnedAt { get; init; }

    /// <summary>Gets how long the client waited, or null if it was still waiting when the history ended.</summary>
    public TimeSpan? Duration => ReturnedAt - InvokedAt;

    /// <summary>Gets the zero-based position of the invocation among the history's events.</summary>
    public int Invoke { get; init; }

    /// <summary>
    /// Gets the position of the completion among the history's events, or <see cref="Never"/> if the client was still
    /// waiting when the history ended.
    /// </summary>
    public int Ended { get; init; } = Never;

    /// <summary>
    /// Gets the event position after which the operation can no longer take effect. That is <see cref="Ended"/>, or
    /// <see cref="Never"/> if the outcome is unknown.
    /// </summary>
    public int Return => Outcome == Outcome.Unknown ? Never : Ended;

    /// <summary>Gets the operation's zero-based index in the history, in invocation order.</summary>
    public int Index { get; init; }

    /// <summary>Gets the line number in the source file, starting at 1, or 0 if there is no file.</summary>
    public int Line { get; init; }

    /// <summary>
    /// Returns whether this operation completed before another was invoked: the real-time order that linearizability
    /// must respect. It compares event positions, so it works even if the timestamps are equal.
    /// </summary>
    /// <param name="other">Another operation of the same history.</param>
    public bool Precedes(Operation other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return Return < other.Invoke;
    }

    /// <summary>Creates a successful write.</summary>
    /// <param name="process">The client.</param>
    /// <param name="key">The key, or null if there is only one object.</param>
    /// <param name="value">The value written.</param>
    /// <param name="from">The invocation time, in milliseconds since the history started.</param>
    /// <param name="to">The completion time, in milliseconds since the history started.</param>
    public static Operation Write(string process, string? key, object? value, double from, double to) =>
        Of(process, "write", key, value, null, from, to);

    /// <summary>Creates a successful read.</summary>
    /// <param name="process">The client.</param>
    /// <param name="key">The key, or null if there is only one object.</param>
    /// <param name="value">The value read, or null if the key had none.</param>
    /// <param name="from">The invocation time, in milliseconds since the history started.</param>
    /// <param name="to">The completion time, in milliseconds since the history started.</param>
    public static Operation Read(string process, string? key, object? value, double from, double to) =>
        Of(process, "read", key, null, value, from, to);

    /// <summary>Creates an operation of any kind.</summary>
    /// <param name="process">The client.</param>
    /// <param name="action">The operation's name, such as <c>cas</c>.</param>
    /// <param name="key">The key, or null if there is only one object.</param>
    /// <param name="input">The argument.</param>
    /// <param name="output">The result.</param>
    /// <param name="from">The invocation time, in milliseconds since the history started.</param>
    /// <param name="to">When the client stopped waiting, in milliseconds since the history started.</param>
    /// <param name="outcome">The outcome. Default: Ok.</param>
    public static Operation Of(string process, string action, string? key, object? input, object? output, double from, double to, Outcome outcome = Outcome.Ok)
    {
        ArgumentException.ThrowIfNullOrEmpty(process);
        ArgumentException.ThrowIfNullOrEmpty(action);
        ArgumentOutOfRangeException.ThrowIfNegative(from);
        ArgumentOutOfRangeException.ThrowIfLessThan(to, from);
        return new Operation
        {
            Process = process,
            Action = action,
            Key = key,
            Input = input,
            Output = output,
            InvokedAt = TimeSpan.FromMilliseconds(from),
            ReturnedAt = TimeSpan.FromMilliseconds(to),
            Outcome = outcome,
        };
    }

    /// <summary>Formats the operation like <c>B: read x → 1</c>.</summary>
    public override string ToString()
    {
        var key = Key is null ? string.Empty : $" {Key}";
        var input = Input is null ? string.Empty : $" {ValueList.Show(Input)}";
        var answer = Outcome switch
        {
            Outcome.Failed => " failed",
            Outcome.Unknown => " → ?",
            _ => HasAnswer ? $" → {ValueList.Show(Output)}" : string.Empty,
        };
        return $"{Process}: {Action}{key}{input}{answer}";
    }
}

/// <summary>What a client knows about an operation once it has stopped waiting for it.</summary>
public enum Outcome
{
    /// <summary>The operation took effect at some point between its invocation and its completion.</summary>
    Ok,

    /// <summary>The operation definitely had no effect and never will. Checkers ignore it.</summary>
    Failed,

    /// <summary>
    /// The client doesn't know, because of a timeout, a lost connection or its own crash. The operation may have taken
    /// effect, may do so at any later time, or may never do so.
    /// </summary>
    Unknown,
}
