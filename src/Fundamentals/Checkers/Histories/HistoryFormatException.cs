namespace Fundamentals.Histories;

/// <summary>
/// Thrown when a history is malformed. The message starts with <c>file:line:</c> or <c>file:line:column:</c>, and says
/// what is wrong and what was expected.
/// </summary>
/// <param name="source">The input's name, such as its file name.</param>
/// <param name="line">The line number, starting at 1, or 0 if the problem concerns the whole input.</param>
/// <param name="problem">A description of the problem.</param>
/// <param name="column">The column number, starting at 1, or 0 if the problem concerns the whole line.</param>
public sealed class HistoryFormatException(string source, int line, string problem, int column = 0)
    : FormatException($"{Locate(source, line, column)}: {ErrorText.Shorten(problem)}")
{
    /// <summary>Gets the line number, starting at 1, or 0 if the problem concerns the whole input.</summary>
    public int Line { get; } = line;

    /// <summary>Gets the column number, starting at 1, or 0 if the problem concerns the whole line.</summary>
    public int Column { get; } = column;

    /// <summary>Gets the description of the problem, without its location.</summary>
    public string Problem { get; } = ErrorText.Shorten(problem);

    private static string Locate(string source, int line, int column) =>
        source + (line > 0 ? $":{line}" : "") + (column > 0 ? $":{column}" : "");
}
