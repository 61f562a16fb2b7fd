namespace Fundamentals.Tests.Shared;

/// <summary>Lets tests expect <c>\n</c> in a program's output on every system.</summary>
internal static class ConsoleText
{
    /// <summary>
    /// Replaces this system's line ending with <c>\n</c>. Unlike <c>ReplaceLineEndings</c>, it keeps stray control
    /// characters, which some tests look for.
    /// </summary>
    public static string Normalize(string text) => text.Replace(Environment.NewLine, "\n", StringComparison.Ordinal);
}
