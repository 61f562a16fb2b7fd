using StackTrace = System.Diagnostics.StackTrace;

namespace Fundamentals.Simulator;

/// <summary>Writes the rows for statements, with their branches and values, and knows which code is running.</summary>
internal sealed class CodeRecorder(Simulation sim, LogRows rows)
{
    private const int MaxRowsInStep = 500;

    // It follows the code across awaits, and returns to the caller's row when an async helper first waits.
    private readonly AsyncLocal<LogRow?> _current = new();
    private readonly CapturedVariables _variables = new();
    private bool _hasSeenCell;
    private int _rowsInStep;

    /// <summary>Gets or sets the latest row of the running code, or null between steps.</summary>
    public LogRow? Current
    {
        get => _current.Value;
        set => _current.Value = value;
    }

    public bool IsStepFull => _rowsInStep > MaxRowsInStep;

    // A lambda of one expression has no statement to report, so its first row gets its line.
    public void OnCalling(Delegate code)
    {
        if (Current is not { Flow: var flow } || NotebookHost.FindLine(code.Method) is not { } line)
            return;
        _hasSeenCell = true;
        _variables.Watch(code.Target);
        Current = flow.LastLine = rows.Plain(flow);
        Current.Line = line;
    }

    /// <inheritdoc cref="NotebookHost.ObserveLines"/>
    public void OnLine(SourceLine line, string? name, object? value)
    {
        _hasSeenCell = true;
        if (Current is null && sim.CurrentService is { IsStartingUp: false } service)
            Current = rows.Add(new Flow(service.Name, "timer"));
        if (Current is not { } previous || IsStepFull)
            return;
        if (name is null)
            Begin(previous, line);
        else if (name is "")
            rows.Continue(previous.Flow, line).Add(FactKind.Branch, $"condition is {ValueText.Of(value)}");
        else if (ValueText.IsData(value))
            Assign(previous.Flow, line, name, ValueText.Of(value));
    }

    /// <summary>Returns the row of the statement that is calling the simulator, or one without code for a library.</summary>
    public LogRow Here(string node)
    {
        var flow = FlowOf(node);
        return At(flow, _hasSeenCell && !IsStepFull ? FindRunningLine() : null);
    }

    /// <summary>Returns the row for a line from a stack trace, which quotes less exactly than a statement's own row.</summary>
    public LogRow At(Flow flow, SourceLine? line)
    {
        if (line is not { Code: not "" })
            return rows.Plain(flow);
        var begun = rows.Backward().TakeWhile(row => row.Step == rows.Step).Append(Current)
            .FirstOrDefault(row => row?.Flow == flow && row.Line?.Number == line.Number && row.Line.File == line.File);
        return begun is null ? rows.Add(flow, line) : rows.Continue(flow, begun.Line);
    }

    public Flow FlowOf(string node) => Current?.Flow is { } flow && flow.Node == node ? flow : new Flow(node, label: "");

    /// <summary>Adds what has changed to the open row, whose code ran last.</summary>
    public void NoteChanges()
    {
        if (IsStepFull)
            return;
        var changes = _variables.TakeChanges();
        rows.Open?.Facts.AddRange(changes.Distinct());
    }

    public void EndStep()
    {
        if (IsStepFull)
            rows.Add(rows.Open!.Flow).Add(FactKind.Remark, $"The log leaves out this step's lines after the first {MaxRowsInStep}");
        _rowsInStep = 0;
        NoteChanges();
        Current = null;
    }

    // Below a task's continuation or the event loop, the stack has code that isn't the caller.
    private static SourceLine? FindRunningLine()
    {
        foreach (var frame in new StackTrace().GetFrames())
        {
            var method = frame.GetMethod();
            if (method?.DeclaringType == typeof(Task) || method?.DeclaringType == typeof(Simulation))
                return null;
            if (NotebookHost.FindLine(method, frame.GetILOffset()) is { } line)
                return line;
        }

        return null;
    }

    private void Begin(LogRow previous, SourceLine line)
    {
        NoteChanges();
        _rowsInStep++;
        previous.IsPassed |= previous.Step != rows.Step;
        Current = previous.Flow.LastLine = rows.Add(previous.Flow, line);
    }

    private void Assign(Flow flow, SourceLine line, string name, string text)
    {
        var changes = _variables.TakeChanges();
        var own = changes.Find(change => change.Variable == name);
        rows.Open?.Facts.AddRange(changes.Where(change => change != own));

        // A loop comes back to its head for each item.
        var row = rows.Continue(flow, line);
        if (row.Facts.Exists(fact => fact.Variable == name))
        {
            _rowsInStep++;
            row = rows.Add(flow, line, isContinued: true);
        }

        // Setting a flag that is already set changes nothing, but other requests still need to hear of it.
        var isWrite = line.Code.StartsWith($"{name} =", StringComparison.Ordinal) && _variables.Holds(name, text);
        row.Facts.RemoveAll(fact => fact.Text == $"gets {text}");
        row.Facts.Add(own ?? new(isWrite ? FactKind.Change : FactKind.Value, $"{name} = {text}", name));
    }
}
