using Chapters.Tests.Controls;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Session;

namespace Chapters.Tests.Advice;

/// <summary>Runs a notebook's own cells and listings, so that the text can't drift from its tests.</summary>
public abstract class ReaderSession(string notebook) : IAsyncLifetime
{
    private readonly CSharpSession _session = new(new SessionOptions { WorkingDirectory = Book.FolderOf(notebook) });
    private ShownControls? _controls;

    public static string SourceOf(string notebook, string cellId) =>
        NotebookDocument.Load(Book.PathOf(notebook)).Cells.Single(cell => cell.Id == cellId).Source;

    /// <summary>Gets the only fenced code block of a Markdown cell.</summary>
    public static string ListingOf(string notebook, string cellId) => Assert.Single(ListingsOf(notebook, cellId));

    /// <summary>Gets the fenced code blocks of a Markdown cell.</summary>
    public static IReadOnlyList<string> ListingsOf(string notebook, string cellId) =>
        [.. SourceOf(notebook, cellId).Split("```").Where((_, index) => index % 2 == 1).Select(block => block.Split('\n', 2)[1])];

    public string Source(string cellId) => SourceOf(notebook, cellId);

    /// <summary>
    /// Runs code as a cell and returns its value as text, or what its controls show at their start. Fails the test if
    /// either fails.
    /// </summary>
    public async Task<string?> RunAsync(string code)
    {
        List<CellOutput> outputs = [];
        using var interrupt = new CancellationTokenSource(Patience.Limit);
        var result = await _session.RunAsync(code, 1, outputs.Add, interrupt.Token);
        Assert.True(result.Error is null, string.Join('\n', result.Error?.Traceback ?? []));
        _controls = ShownControls.In(_session, outputs).LastOrDefault();
        Assert.False(_controls?.HasFailed == true, _controls?.Text);
        return outputs.OfType<ResultOutput>().SingleOrDefault()?.Data.Text ?? _controls?.Text;
    }

    /// <summary>Sets the controls of the last cell by their labels, as in <c>("Load", "70 requests/s")</c>.</summary>
    internal Task<ShownControls> MoveAsync(params (string Name, string Label)[] values) => _controls!.SetAsync(values);

    /// <summary>Gets the last cell's attack, before any click.</summary>
    internal ShownAttack Attack => new(_controls!);

    /// <summary>Runs a design, and then the cell that attacks it.</summary>
    internal async Task<ShownAttack> AttackAsync(string design, string attackCellId)
    {
        await RunAsync(design);
        await RunCellsAsync(attackCellId);
        return Attack;
    }

    /// <summary>Edits a design, and returns the kind of verdict that its game then gives.</summary>
    internal Task<string> JudgeAsync(string designCellId, string find, string replacement, string gameCellId) =>
        JudgeAsync(Source(designCellId).Edit(find, replacement), gameCellId);

    /// <summary>Runs a design, and returns the kind of verdict that its game then gives.</summary>
    internal async Task<string> JudgeAsync(string design, string gameCellId)
    {
        await RunAsync(design);
        await RunCellsAsync(gameCellId);
        return (await _controls!.JudgeAsync()).Kind;
    }

    public async Task RunCellsAsync(params string[] cellIds)
    {
        foreach (var id in cellIds)
            await RunAsync(Source(id));
    }

    public abstract ValueTask InitializeAsync();

    public virtual ValueTask DisposeAsync()
    {
        _session.Dispose();
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }
}

/// <summary>A lab whose <c>start</c> cell has started PostgreSQL.</summary>
public abstract class PostgresSession(string lab) : ReaderSession(lab)
{
    private bool _isStarted;

    public override async ValueTask InitializeAsync()
    {
        await RunCellsAsync("setup");
        if (await RunAsync("PostgresPair.Program.IsInstalled.ToString()") != "True")
            return;
        _isStarted = true;
        await RunCellsAsync("start");
    }

    /// <summary>Runs cells and returns the last one's value. Skips the test if PostgreSQL isn't installed.</summary>
    public async Task<string?> RunOnPostgresAsync(params string[] cells)
    {
        Assert.SkipUnless(_isStarted, "No PostgreSQL. On Debian and Ubuntu: apt-get install postgresql");
        string? value = null;
        foreach (var cell in cells)
            value = await RunAsync(cell);
        return value;
    }

    public override async ValueTask DisposeAsync()
    {
        if (_isStarted)
            await RunCellsAsync("stop");
        await base.DisposeAsync();
        GC.SuppressFinalize(this);
    }
}

public sealed class PostgresServerSession() : PostgresSession("labs/9-isolation-levels.ipynb");

public sealed class PostgresPairSession() : PostgresSession("labs/4-a-standby-that-lags.ipynb");
