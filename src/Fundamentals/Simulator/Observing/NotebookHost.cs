using CellLine = (string Cell, string? Function, int Line, string Code, int Scope);

namespace Fundamentals.Simulator;

/// <summary>What the course's notebook host offers to libraries. Anywhere else, these do nothing.</summary>
internal static class NotebookHost
{
    /// <summary>Gets whether <c>Interact</c> has called the running code.</summary>
    public static bool IsInControl => AppContext.GetData("Notebook.IsInControl") is AsyncLocal<bool> { Value: true };

    /// <summary>
    /// Reports each statement of a cell that this thread runs: without a name when it begins, with a variable's name
    /// and new value, or with an empty name and the result of an <c>if</c>.
    /// </summary>
    public static IDisposable? ObserveLines(Action<SourceLine, string?, object?> onLine)
    {
        var observe = AppContext.GetData("Notebook.ObserveLines") as Func<Action<CellLine, string?, object?>, IDisposable>;
        return observe?.Invoke((line, name, value) => onLine(Convert(line), name, value));
    }

    /// <summary>Calls back at each loop iteration and function call in the cells that this thread runs.</summary>
    public static IDisposable? ObserveSteps(Action onStep) =>
        (AppContext.GetData("Notebook.ObserveSteps") as Func<Action, IDisposable>)?.Invoke(onStep);

    /// <summary>Finds the line of a cell's method at an IL offset, or else its first line.</summary>
    public static SourceLine? FindLine(MethodBase? method, int? offset = null)
    {
        var find = AppContext.GetData("Notebook.FindLine") as Func<MethodBase, int?, CellLine?>;
        return method is not null && find?.Invoke(method, offset) is { } line ? Convert(line) : null;
    }

    /// <summary>Sends what this thread displays to the console instead.</summary>
    public static IDisposable? PrintDisplays() =>
        (AppContext.GetData("Notebook.PrintDisplays") as Func<IDisposable>)?.Invoke();

    /// <summary>Offers a text for the running cell's status line, which is never saved. Null clears it.</summary>
    public static void ShowStatus(string? text) =>
        (AppContext.GetData("Notebook.ShowStatus") as Action<string?>)?.Invoke(text);

    /// <summary>Has the running cell ask for a warning when it ends. Returns false if no cell is running.</summary>
    public static bool TryWarnAtCellEnd(Func<string?> warning) =>
        AppContext.GetData("Notebook.WarnAtCellEnd") is Func<Func<string?>, bool> tryAdd && tryAdd(warning);

    private static SourceLine Convert(CellLine line) => new(line.Cell, line.Function, line.Line, line.Code, line.Scope);
}

/// <summary>A line of the model's code.</summary>
/// <param name="File">The cell's or file's name.</param>
/// <param name="Function">The named function around it, if it's known.</param>
/// <param name="Number">The line's number in the cell or file, from 1.</param>
/// <param name="Code">The statement, which is empty if it isn't known.</param>
/// <param name="Scope">What identifies its innermost function or lambda within the cell.</param>
internal sealed record SourceLine(string File, string? Function, int Number, string Code, int Scope = 0)
{
    public bool SharesFunction(SourceLine other) => File == other.File && Scope == other.Scope;

    public override string ToString() => $"{Function ?? File}, line {Number}";
}
