using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Dependencies;
using Fundamentals.Notebooks.Language.Editing;
using Fundamentals.Notebooks.Session;

namespace Fundamentals.Browser;

/// <summary>A C# session without threads: cells run one after the other where they are called, and end with the worker.</summary>
internal sealed class BrowserSession
{
    private const string Folder = "/book/notebooks";

    // Where the exercises keep which of them are solved.
    private const string ProgressFile = $"{Folder}/.progress.json";

    // Reflection is slow in a browser. A cell with more state than this counts as mutated, and runs again if needed.
    private const int MaxValuesPerCell = 50_000;

    private readonly CellContext _context = new();
    private readonly Interactions _interactions = new(OutputSize.BrowserLimit, takesClicks: true);
    private readonly ScriptChain _chain;
    private readonly CellStack _stack;
    private readonly CellSteps _steps;
    private readonly OutputMessages _messages;
    private string? _progress;

    private BrowserSession(ScriptChain chain, CellSteps steps, OutputMessages messages, string? progress) =>
        (_chain, _stack, _steps, _messages, _progress) = (chain, new CellStack(chain), steps, messages, progress);

    /// <summary>Gets the language features, which share the session's libraries but none of its cells.</summary>
    public required Lazy<CellEditor> Editor { get; init; }

    /// <summary>Starts one.</summary>
    /// <param name="libraries">The files of all libraries that were loaded.</param>
    /// <param name="name">What the ids of its outputs begin with.</param>
    /// <param name="progress">The text of the file that remembers which exercises are solved; null where there is none yet.</param>
    public static async Task<BrowserSession> StartAsync(string[] libraries, string name, string? progress)
    {
        WriteSetup();
        if (progress is not null)
            File.WriteAllText(ProgressFile, progress);
        // Where nothing was ever queued, the compiler waits for a lock when it writes symbols, which no browser can.
        await Task.Run(static () => { });
#pragma warning disable CA1416 // There is none to begin with, and asking for it fails.
        Console.SetIn(TextReader.Null);
#pragma warning restore CA1416
        CellConsole.Install();
        Assertions.Install();
        LibraryHooks.Install();
        var references = new LoadedLibraries(libraries, Folder);
        var chain = new ScriptChain(references, new CellSourceResolver(Folder), new SessionLoadContext())
        {
            DisplayedMembers = [nameof(Exercises.Exercise<>.Check), nameof(Exercises.Exercise.Hint)],
        };
        await chain.Compile(new CellPart("preamble", CellSteps.Preamble + "\n_ = 0;")).Single().RunAsync();
        return new BrowserSession(chain, new CellSteps(chain, references.FullPath), new OutputMessages(name), progress)
        {
            Editor = new(() => new CellEditor(references, chain.Options(scriptClassName: null))),
        };
    }

    /// <summary>Runs a cell. Never throws for what the cell does wrong.</summary>
    /// <returns>Whether it ran to its end.</returns>
    public async Task<bool> RunAsync(RunRequest request)
    {
        var findMutated = await _stack.BeginAsync(request.Keep, request.Usings, request.Watch, MaxValuesPerCell);
        var ok = await ExecuteAsync(request.Run, request.Name, request.Code);
        Array.ForEach(findMutated(), Engine.Mutated);
        return ok;
    }

    /// <summary>Calls the function behind a cell's controls, and returns the new panel as HTML.</summary>
    public string Move(string control, IReadOnlyDictionary<string, string> positions)
    {
        var html = "";
        _interactions.Run(control, positions, bundle => html = _messages.Render(bundle));
        return html;
    }

    private async Task<bool> ExecuteAsync(int run, string cell, string code)
    {
        var sink = new OutputSink(output => _messages.Send(run, output), readLine: null, OutputSize.BrowserLimit)
        {
            Interactions = _interactions,
            Status = new CellStatus(Engine.Status, TimeProvider.System),
        };
        OutputSink.Current = sink;
        try
        {
            try
            {
                foreach (var step in _steps.Of(code, cell, sink, static part => part, static _ => { }, CancellationToken.None))
                {
                    SynchronizationContext.SetSynchronizationContext(_context);
                    step.Value = await step.RunAsync();
                }
            }
            finally
            {
                await CellScope.DisposeAsync(sink.Resources);
            }

            return true;
        }
#pragma warning disable CA1031 // Whatever a cell throws is shown.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            sink.Emit(CellErrors.From(failure, cell));
            if (Unsupported.ReasonFor(failure) is { } reason)
                Engine.Unsupported(reason);
            return false;
        }
        finally
        {
            sink.End();
            sink.Status.End();
            _messages.EndText();
            SendProgress();
        }
    }

    private void SendProgress()
    {
        if (!File.Exists(ProgressFile) || File.ReadAllText(ProgressFile) is var text && text == _progress)
            return;
        _progress = text;
        Engine.Progress(text);
    }

    // Every page runs in the same folder, but notebooks import the file from up to two folders above their own.
    private static void WriteSetup()
    {
        const string Name = "setup.csx";
        Directory.CreateDirectory(Folder);
        Directory.SetCurrentDirectory(Folder);
        using var setup = typeof(BrowserSession).Assembly.GetManifestResourceStream(Name)!;
        foreach (var folder in new[] { Folder, $"{Folder}/..", $"{Folder}/../.." })
        {
            using var file = File.Create(Path.Combine(folder, Name));
            setup.Position = 0;
            setup.CopyTo(file);
        }
    }
}
