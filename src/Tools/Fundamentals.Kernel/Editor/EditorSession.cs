using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Dependencies;
using Fundamentals.Notebooks.Language.Editing;
using Fundamentals.Notebooks.Session;
using StreamJsonRpc;

namespace Fundamentals.Kernel.Editor;

/// <summary>One notebook's cells and language features. Queries are answered while a cell runs.</summary>
internal sealed class EditorSession : IDisposable
{
    // A cell with more state than this counts as mutated, and runs again if needed.
    private const int MaxValuesPerCell = 300_000;

    private readonly JsonRpc _rpc;
    private readonly OutputPump _outputs;
    private readonly CSharpSession _session;
    private readonly Task<CellStack> _stack;
    private readonly Lazy<CellEditor> _editor;
    private readonly SemaphoreSlim _editorInUse = new(1);
    private CancellationToken _interrupt;

    public EditorSession(JsonRpc rpc, string folder)
    {
        (_rpc, _outputs) = (rpc, new OutputPump(rpc));
        _session = new CSharpSession(new() { WorkingDirectory = folder, ReadLine = ReadLine, TakesClicks = true });
        _stack = _session.CreateStackAsync();
        _editor = new(() => CellEditor.In(folder));
    }

    /// <summary>Runs a cell. The editor sends one at a time, and cancels the request to interrupt it.</summary>
    public async Task<RunResult> RunAsync(RunRequest cell, CancellationToken interrupt)
    {
        var findMutated = await (await _stack).BeginAsync(cell.Keep, cell.Usings, cell.Watch, MaxValuesPerCell);
        var started = Stopwatch.GetTimestamp();
        _interrupt = interrupt;
        var status = new CellStatus(_outputs.AddStatus, TimeProvider.System);
        var result = await _session.RunAsync(
            cell.Code, cell.Cell, output => _outputs.Add(cell.Run, output), status, interrupt);
        var milliseconds = Stopwatch.GetElapsedTime(started).TotalMilliseconds;
        await _outputs.FlushAsync();
        return new RunResult(result.Succeeded, milliseconds, findMutated());
    }

    /// <summary>Calls the function behind a cell's controls, and returns their state, or null if it's interrupted.</summary>
    public async Task<JsonObject?> MoveAsync(string control, Dictionary<string, string> positions, CancellationToken interrupt) =>
        await _session.MoveAsync(control, positions, interrupt) is { } result ? ControlBundle.StateOf(result) : null;

    /// <summary>Answers one of the contract's queries.</summary>
    public async Task<JsonElement> QueryAsync(string name, JsonElement input, CancellationToken cancellationToken)
    {
        // A run waits for the analysis, which needs no editor and so mustn't queue behind diagnostics.
        if (name == "analyze")
            return await Task.Run(Answer, cancellationToken);
        await _editorInUse.WaitAsync(cancellationToken);
        try
        {
            return await Task.Run(Answer, cancellationToken);
        }
        finally
        {
            _editorInUse.Release();
        }

        JsonElement Answer() => EditorQueries.Answer(name, input, _editor);
    }

    public void Dispose()
    {
        _session.Dispose();
        _editorInUse.Dispose();
    }

    private string ReadLine(string prompt, bool isPassword) =>
        _rpc.InvokeWithCancellationAsync<string?>("input", [prompt, isPassword], _interrupt).GetAwaiter().GetResult()
            ?? throw new InvalidOperationException("The cell asked for input, and the box was closed. Run it again to enter a value.");

    /// <summary>See <c>RunMessage</c> in FrontEnd/contract.ts. Errors name the cell by its number.</summary>
    internal sealed record RunRequest(int Run, int Cell, string Code, int Keep, string[] Usings, int[] Watch);

    /// <summary>See <c>RunResult</c> in FrontEnd/contract.ts.</summary>
    internal sealed record RunResult(bool Ok, double Milliseconds, int[] Mutated);
}
