namespace Fundamentals.Histories;

/// <summary>A text is not a history. The message begins with <c>file:line:</c>, or <c>file:line:column:</c>, and says what is wrong and what is expected.</summary>
/// <param name="source">What the text is called, such as its file.</param>
/// <param name="line">The line, from 1; 0 if it is about the whole.</param>
/// <param name="problem">What is wrong.</param>
/// <param name="column">The column, from 1; 0 if it is about the whole line.</param>
public sealed partial class HistoryFormatException(string source, int line, string problem, int column = 0)
    : FormatException($"{source}{(line > 0 ? $":{line}" : string.Empty)}{(column > 0 ? $":{column}" : string.Empty)}: {problem}")
{
    /// <summary>Gets the line, from 1; 0 if it is about the whole.</summary>
    public int Line { get; } = line;

    /// <summary>Gets the column, from 1; 0 if it is about the whole line.</summary>
    public int Column { get; } = column;

    /// <summary>Gets what is wrong, without file and line.</summary>
    public string Problem { get; } = problem;
}
