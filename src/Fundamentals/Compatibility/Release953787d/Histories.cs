using System.ComponentModel;
using System.Runtime.CompilerServices;

namespace Fundamentals.Histories;

// These members gained optional parameters. Converting one to a delegate needs the exact former signature.

public static partial class HistoryText
{
    /// <summary>The former signature, without <c>failedCasIsAnswer</c>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    [OverloadResolutionPriority(-1)]
    public static History Parse(string text, string source = "history") => Parse(text, source, failedCasIsAnswer: null);
}

public sealed partial class HistoryRecorder
{
    /// <summary>The former signature, without <c>output</c>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    [OverloadResolutionPriority(-1)]
    public Task<T> Record<T>(
        string process, string action, string? key, object? input, Func<Task<T>> call,
        Func<Exception, bool>? hadNoEffect = null) =>
        Record(process, action, key, input, call, hadNoEffect, output: null);
}
