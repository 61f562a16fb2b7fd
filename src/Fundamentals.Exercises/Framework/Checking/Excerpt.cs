using Fundamentals.Histories;

namespace Fundamentals.Exercises.Checking;

/// <summary>What a reader sees of histories and of operations found in them, of long ones the beginning.</summary>
internal static class Excerpt
{
    /// <summary>Writes a history.</summary>
    /// <param name="history">The history.</param>
    /// <param name="name">What is special about it.</param>
    /// <param name="write">Writes an operation.</param>
    /// <param name="shown">How many operations are written.</param>
    public static string Of(History history, string name, Func<Operation, string> write, int shown) =>
        $"a history of {history.Operations.Length} operations, {name}:{string.Concat(history.Operations.Take(shown).Select(operation => $"\n{write(operation)}"))}{(history.Operations.Length > shown ? "\n…" : string.Empty)}";

    /// <summary>Writes operations that were found.</summary>
    /// <param name="found">The operations.</param>
    /// <param name="place">Says where in the history one is.</param>
    public static string Of(IReadOnlyList<Operation?> found, Func<Operation, string> place) =>
        found.Count == 0 ? "none: []" : Results.WriteList(found, operation => operation is null ? "null" : $"{operation} ({place(operation)})", shown: 8);
}
