using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Dependencies;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Language;
using Fundamentals.Notebooks.Packages;

namespace Fundamentals.Notebooks.Session;

/// <summary>
/// A C# session: cells run one after the other, each seeing what the ones before it declared. All cells run on one
/// thread of the session's own, the code after an <c>await</c> included.
/// </summary>
public sealed class CSharpSession : IDisposable
{
    private const string CannotStop =
        "The cell is inside a library's code, which cannot be stopped safely. It ends when that returns; restart the kernel to end it now.\n";

    private static readonly TimeSpan ThreadExitTime = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan DisposeTime = TimeSpan.FromSeconds(1);

    private readonly SessionOptions _options;
    private readonly CellThread _thread = new();
    private readonly SessionLoadContext _loadContext;
    private readonly Interactions _interactions;
    private readonly SessionPackages _packages;
    private readonly ScriptChain _chain;
    private readonly CellSteps _steps;
    private readonly LanguageService _language;
    private readonly Lock _queueing = new();
    private Task _queue;

    /// <summary>Starts a session. The first cell waits for what the compiler needs to start; the caller does not.</summary>
    /// <param name="options">What the session starts with.</param>
    /// <exception cref="DirectoryNotFoundException">The working directory does not exist.</exception>
    public CSharpSession(SessionOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        if (!Directory.Exists(options.WorkingDirectory))
            throw new DirectoryNotFoundException($"The working directory of the session does not exist: {options.WorkingDirectory}");
        _options = options;
        _loadContext = new() { PrefersFile = options.PrefersFile };
        _interactions = new(OutputSize.DesktopLimit, options.TakesClicks);
        var cache = new PackageCache(Path.GetFullPath(options.WorkingDirectory));
        var references = new DirectiveResolver(Path.GetFullPath(options.WorkingDirectory), _loadContext);
        _packages = new SessionPackages(new PackageRestore(Path.GetFullPath(options.WorkingDirectory), cache), references, _loadContext);
        var sources = new CellSourceResolver(Path.GetFullPath(options.WorkingDirectory));
        _chain = new ScriptChain(references, sources, _loadContext);
        _steps = new CellSteps(_chain, references.FullPath);
        _language = new LanguageService(_chain, new DirectiveCompletion(references.FullPath, cache), CellSteps.Preamble);
        CellConsole.Install();
        Assertions.Install();
        LibraryHooks.Install();
        PoolWatch.Install();
        StrayExceptions.Install(_loadContext);
        // From an async void method, say: nobody awaits it, and it must not end the process.
        _thread.Escaped = failure => StrayExceptions.Report(OutputSink.Current ?? _loadContext.LatestSink, "in unawaited code", failure);
        _queue = _thread.RunAsync(async () => await _chain.Compile(new CellPart("preamble", CellSteps.Preamble + "\n_ = 0;")).Single().RunAsync());
    }

    /// <summary>Runs a cell. Calls are queued in order. Never throws for what the cell does wrong.</summary>
    /// <param name="code">The cell's text.</param>
    /// <param name="cellNumber">The number the cell goes by in errors, as in "Cell 7, line 3".</param>
    /// <param name="emit">Receives each output as it comes, one call at a time, from any thread.</param>
    /// <param name="interrupt">
    /// Asks the cell to stop, or not to begin; its result is then the error "Interrupted". It stops where it awaits or waits, and at
    /// the next turn of a loop or call of a function that a cell wrote. What it runs on other threads goes on, and the cell says so.
    /// </param>
    public Task<CellResult> RunAsync(
        string code, int cellNumber, Action<CellOutput> emit, CancellationToken interrupt = default) =>
        RunAsync(code, cellNumber, emit, status: null, interrupt);

    /// <summary>Runs a cell for a front end that may have a status line.</summary>
    internal Task<CellResult> RunAsync(
        string code, int cellNumber, Action<CellOutput> emit, CellStatus? status, CancellationToken interrupt)
    {
        ArgumentNullException.ThrowIfNull(code);
        ArgumentNullException.ThrowIfNull(emit);
        var cell = $"Cell {cellNumber}";
        return EnqueueAsync(cell, Steps, emit, status, interrupt);

        IEnumerable<CellStep> Steps(OutputSink sink, CancellationToken token) =>
            _steps.Of(code, cell, sink, part => Provide(part, sink, token), _language.Add, token);
    }

    /// <summary>
    /// Makes the first cells and the first completion cost what later ones do. It works in the background and waits
    /// while cells run; no cell ever waits for it, nor sees anything of it. Completion, which takes 70 MiB, is made ready
    /// once no cell has come for two seconds: cells that run one after the other, with nobody typing, do not pay for it.
    /// </summary>
    /// <param name="cancellationToken">Gives up.</param>
    public Task WarmUpAsync(CancellationToken cancellationToken = default) => WarmUpAsync(TimeSpan.FromSeconds(2), cancellationToken);

    internal async Task WarmUpAsync(TimeSpan pause, CancellationToken cancellationToken)
    {
        string[] questions = ["Console.Wr", "new List<int>().Wh", "var text = Str", "DateTime.Now."];
        await Task.WhenAll(new WarmUp(CellSteps.Preamble, Path.GetFullPath(_options.WorkingDirectory)).Lanes().Select(TakeAsync)).ConfigureAwait(false);
        await IdleAsync(pause, cancellationToken).ConfigureAwait(false);
        foreach (var question in questions)
            await Task.Run(() => _language.CompleteAsync(question, question.Length, cancellationToken), cancellationToken).ConfigureAwait(false);

        // What is left of all this is garbage, and the pages it lies in are given back.
        await IdleAsync(TimeSpan.Zero, cancellationToken).ConfigureAwait(false);
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);

        async Task TakeAsync(IEnumerable<Action> steps)
        {
            foreach (var step in steps)
            {
                await IdleAsync(TimeSpan.Zero, cancellationToken).ConfigureAwait(false);
                await Task.Run(step, cancellationToken).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Tells whether code could run as it stands, and with which spaces the next line should begin.</summary>
    /// <param name="code">The text of the cell.</param>
    public static (Completeness Answer, string Indent) CheckCompleteness(string code) => CompletenessCheck.Of(code);

    /// <summary>Finds what could be typed at a place, in the light of the cells run so far. Answers while a cell runs.</summary>
    /// <param name="code">The text of the cell.</param>
    /// <param name="position">Where, in UTF-16 units from its start.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public Task<Completions> CompleteAsync(string code, int position, CancellationToken cancellationToken = default)
    {
        CheckPosition(code, position);
        return _language.CompleteAsync(code, position, cancellationToken);
    }

    /// <summary>Finds what is known of the name at a place. Answers while a cell runs.</summary>
    /// <param name="code">The text of the cell.</param>
    /// <param name="position">Where, in UTF-16 units from its start.</param>
    /// <param name="detail">0 for signature and summary, 1 for remarks and parameters too.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public Task<Inspection> InspectAsync(string code, int position, int detail = 0, CancellationToken cancellationToken = default)
    {
        CheckPosition(code, position);
        return _language.InspectAsync(code, position, detail, cancellationToken);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _thread.Dispose();
        _language.Dispose();
    }

    /// <summary>Calls the function behind a cell's controls, in turn with the cells. Returns null if it's interrupted.</summary>
    /// <param name="id">The ID of the controls' display.</param>
    /// <param name="positions">The label that each control is at, by name.</param>
    /// <param name="interrupt">Stops it as it would a cell.</param>
    internal async Task<MimeBundle?> MoveAsync(string id, IReadOnlyDictionary<string, string> positions, CancellationToken interrupt)
    {
        MimeBundle? shown = null;
        var move = new CellStep(() =>
        {
            _interactions.Run(id, positions, bundle => shown = bundle);
            return Task.FromResult<object?>(null);
        });
        var result = await EnqueueAsync("Controls", (_, _) => [move], static _ => { }, status: null, interrupt)
            .ConfigureAwait(false);
        return result.Succeeded ? shown : null;
    }

    /// <summary>Starts observing which earlier cells each cell mutates.</summary>
    internal async Task<MutationRecorder> RecordMutationsAsync() => new(await CreateStackAsync().ConfigureAwait(false));

    /// <summary>Creates a stack for the cells from now on. Use it only while no cell runs.</summary>
    internal async Task<CellStack> CreateStackAsync()
    {
        await Volatile.Read(ref _queue).ConfigureAwait(false);
        return new CellStack(_chain);
    }

    // Waits until no cell has run for so long.
    private async Task IdleAsync(TimeSpan pause, CancellationToken cancellationToken)
    {
        for (Task? queue = null; queue != Volatile.Read(ref _queue);)
        {
            queue = Volatile.Read(ref _queue);
            await queue.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await Task.Delay(pause, cancellationToken).ConfigureAwait(false);
        }
    }

    private static void CheckPosition(string code, int position)
    {
        ArgumentNullException.ThrowIfNull(code);
        ArgumentOutOfRangeException.ThrowIfNegative(position);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(position, code.Length);
    }

    private Task<CellResult> EnqueueAsync(
        string cell, Func<OutputSink, CancellationToken, IEnumerable<CellStep>> steps, Action<CellOutput> emit,
        CellStatus? status, CancellationToken interrupt)
    {
        OutputSink? sink = null;
        var interruption = new CellInterruption(() => sink!.Emit(new StreamOutput(StreamName.Stderr, CannotStop)));
        sink = new OutputSink(emit, _options.ReadLine, OutputSize.DesktopLimit)
        {
            Interruption = interruption,
            Interactions = _interactions,
            Status = status,
        };
        lock (_queueing)
        {
            var run = RunAfterAsync(_queue, steps(sink, interruption.Token), cell, sink, interruption, interrupt);
            _queue = run;
            return run;
        }
    }

    private async Task<CellResult> RunAfterAsync(
        Task earlier, IEnumerable<CellStep> steps, string cell, OutputSink sink, CellInterruption interruption, CancellationToken interrupt)
    {
        await using var registration = interrupt.Register(interruption.Request).ConfigureAwait(false);
        await earlier.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return await _thread.RunAsync(() => Task.FromResult(RunOnThread(steps, cell, sink, interruption))).ConfigureAwait(false);
    }

    private CellResult RunOnThread(IEnumerable<CellStep> steps, string cell, OutputSink sink, CellInterruption interruption)
    {
        OutputSink.Current = _loadContext.LatestSink = sink;
        try
        {
            interruption.Start();
            Directory.SetCurrentDirectory(_options.WorkingDirectory);
            try
            {
                foreach (var step in steps)
                    step.Value = interruption.Guard(() => _thread.RunCell(step.RunAsync, CellInterruption.CleanUpTime, interruption.Token));
            }
            finally
            {
                DisposeResources(sink, interruption);
            }

            return new CellResult(null);
        }
        catch (Exception failure)
        {
            interruption.Dispose();
            var error = interruption.IsRequested && IsInterruption(failure) ? CellErrors.Interrupted()
                : CellErrors.From(failure, cell, _options);
            if (interruption.IsRequested)
                WarnOfOtherThreads(sink);
            sink.Emit(error);
            return new CellResult(error);
        }
        finally
        {
            interruption.Dispose();
            OutputSink.Current = null;
            sink.End();
            sink.Status?.End();
        }
    }

    private static void WarnOfOtherThreads(OutputSink sink)
    {
        // An exercise's check stops its own thread, which takes a moment and needs no restart.
        SpinWait.SpinUntil(() => sink.OtherThreads <= 0, ThreadExitTime);
        var count = sink.OtherThreads;
        if (count <= 0)
            return;

        // The VS Code extension offers a restart when it sees this advice, here or in CannotStop.
        var threads = count == 1 ? "1 other thread" : $"{count} other threads";
        var warning = $"Code from this cell is still running on {threads}. Restart the kernel to end it.\n";
        sink.Emit(new StreamOutput(StreamName.Stderr, warning));
    }

    // When the cell is interrupted, before or during this, what is left is still disposed, but not waited for without end.
    private void DisposeResources(OutputSink sink, CellInterruption interruption)
    {
        try
        {
            if (!sink.Resources.IsEmpty && !interruption.IsRequested)
                interruption.Guard(() => _thread.RunCell(() => CellScope.DisposeAsync(sink.Resources), TimeSpan.Zero, interruption.Token));
        }
        finally
        {
            if (!sink.Resources.IsEmpty)
            {
                using var limit = new CancellationTokenSource(DisposeTime);
                interruption.Rest(DisposeTime);
                interruption.Guard(() => _thread.RunCell(() => CellScope.DisposeAsync(sink.Resources), TimeSpan.Zero, limit.Token));
            }
        }
    }

    private CellPart Provide(CellPart part, OutputSink sink, CancellationToken cancellationToken)
    {
        var id = $"restore-{Guid.NewGuid():N}";
        return _packages.Provide(part, (text, isUpdate) => sink.Emit(new DisplayOutput(MimeBundle.FromText(text), id, isUpdate)), cancellationToken);
    }

    // Parallel loops and type initializers, for example, wrap what was thrown inside.
    private static bool IsInterruption(Exception failure) =>
        failure is ThreadInterruptedException or OperationCanceledException
        || (failure as AggregateException)?.InnerExceptions.Any(IsInterruption) == true
        || failure.InnerException is { } inner && IsInterruption(inner);
}
