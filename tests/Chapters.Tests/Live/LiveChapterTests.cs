using Chapters.Tests.SavedWork;
using Chapters.Tests.Pages;
using Fundamentals.Book.Pages;
using Fundamentals.Cli.Verifying;
using Fundamentals.Notebooks.Documents;
using Microsoft.Playwright;

namespace Chapters.Tests.Live;

/// <summary>A reader's way through a chapter in a browser, with the engine that readers have.</summary>
[Collection(LiveEngine.ChapterCollection)]
[Trait("Runs", "InCi")]
public sealed class LiveChapterTests(LiveEngine engine)
{
    private const int PhoneWidth = 390;

    // Most readers take the fundamentals and On call, so those run every night.
    // Chapter 00 always stays, because a theory needs data.
    public static TheoryData<string> OtherChapters =>
    [
        .. CoursePart.All[0].Entries.Where(entry => !entry.IsOptional).Select(entry => entry.File)
            .Append("18-on-call.ipynb")
            .Except(Rotation.Chapters.Skip(1).Select(row => row.Data)),
        Book.Tour,
    ];

    [Fact]
    public async Task FirstChapter_ReadRunBrokenAndSolved_WorksAlsoAfterAReloadWithoutANetwork()
    {
        const string Notebook = "00-start-here.ipynb";
        var open = await OpenAsync(Notebook);
        var printing = CellsOf(Notebook).Index().Where(cell => !cell.Item.Outputs.IsEmpty && IsRepeatable(cell.Item) && !Checks(cell.Item))
            .Where(cell => !cell.Item.Source.Contains("Interact(", StringComparison.Ordinal))
            .Where(cell => !cell.Item.Source.Contains("NetworkAttack.Run(", StringComparison.Ordinal))
            .Select(cell => cell.Index + 1).Take(4).ToList();
        await open.Page.Locator(string.Join(", ", printing.Select(cell => $"#cell-{cell} > .outputs > *")))
            .EvaluateAllAsync<object>("outputs => { window.printed = outputs; }");

        var (exerciseCell, exercise) = await SolveAsync(open, Notebook);
        foreach (var cell in printing.OrderDescending())
            await RunAsync(open, cell);

        // What came out as it is printed was left alone.
        Assert.True(await open.Page.EvaluateAsync<bool>("window.printed.length >= 4 && window.printed.every(output => output.isConnected)"));
        await AssertFitsAPhoneAsync(open);
        await EndARunawayCellAsync(open);
        await OfflineAsync(open, async () =>
        {
            await AssertProgressIsKeptAsync(open, exercise);
            await Cell(open, 2, ".undo").ClickAsync();
            await Cell(open, exerciseCell, ".run").ClickAsync();
            await AssertSolvedAsync(open, exerciseCell);
        });
        Assert.Empty(open.Problems);
    }

    // Every page has the same controls and offline cache, and the next tests run every cell. Chapter 12 adds SQLite.
    [Theory]
    [InlineData("12-messages.ipynb")]
    [InlineData("17-design.ipynb")]
    [InlineData("solutions/00-start-here.ipynb")]
    [Trait("Runs", "InFull")]
    public async Task Page_SolvedAndBroken_WorksAlsoAfterAReloadWithoutANetwork(string notebook)
    {
        var open = await OpenAsync(notebook);

        var (_, exercise) = await SolveAsync(open, notebook);

        await AssertFitsAPhoneAsync(open);
        await EndARunawayCellAsync(open);
        // Running the book's own solution doesn't count as progress.
        var isSolved = !notebook.StartsWith("solutions/", StringComparison.Ordinal);
        await OfflineAsync(open, () => AssertProgressIsKeptAsync(open, exercise, isSolved));
        Assert.Empty(open.Problems);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Overload_Repaired_DrawsItsChart()
    {
        const string Notebook = "08-failure-modes.ipynb";
        var open = await OpenAsync(Notebook);

        var (cell, _) = await SolveAsync(open, Notebook);

        await Cell(open, cell, "> .outputs").ScrollIntoViewIfNeededAsync();
        await Assertions.Expect(Cell(open, cell, ".js-plotly-plot")).ToBeVisibleAsync();
        Assert.Empty(open.Problems);
    }

    /// <summary>From the bottom up, a cell has only what the page thinks it needs, so a missed dependency shows.</summary>
    [Theory]
    [MemberData(nameof(Rotation.Notebooks), MemberType = typeof(Rotation))]
    [Trait("Runs", "InFull")]
    public Task EveryCell_RunFromTheBottomUp_ShowsWhatIsCommitted(string notebook) =>
        RunEveryCellAsync(notebook, Enumerable.Reverse);

    /// <summary>From the top down is several times faster, because few cells have to run twice.</summary>
    [Theory]
    [MemberData(nameof(OtherChapters))]
    [Trait("Runs", "InFull")]
    public Task EveryCell_RunFromTheTopDown_ShowsWhatIsCommitted(string notebook) =>
        RunEveryCellAsync(notebook, numbers => numbers);

    private async Task RunEveryCellAsync(string notebook, Func<IEnumerable<int>, IEnumerable<int>> order)
    {
        var open = await OpenAsync(notebook);
        var cells = CellsOf(notebook);

        foreach (var number in order(Enumerable.Range(1, cells.Count)))
        {
            // An output that comes out the same stays on the page.
            var outputs = await Cell(open, number, "> .outputs > *").ElementHandlesAsync();
            await RunAsync(open, number);

            if (!IsRepeatable(cells[number - 1]))
                continue;
            Assert.Equal(outputs.Count, await Cell(open, number, "> .outputs > *").CountAsync());
            foreach (var output in outputs)
                Assert.True(await output.EvaluateAsync<bool>("output => output.isConnected"), $"Cell {number} gave another result.");
        }

        await Assertions.Expect(open.Page.Locator(".stale-notice")).ToHaveCountAsync(0);
        Assert.Empty(open.Problems);
    }

    private async Task<OpenPage> OpenAsync(string notebook)
    {
        var open = await engine.OpenBookAsync(Path.ChangeExtension(notebook, null));
        await open.UnfoldAsync();
        return open;
    }

    private static async Task RunAsync(OpenPage open, int cell)
    {
        await Cell(open, cell, ".run").DispatchEventAsync("click");
        await EndedAsync(open, cell);
        Assert.StartsWith("Took", await Cell(open, cell, ".state").TextContentAsync(), StringComparison.Ordinal);
    }

    private static ILocator Cell(OpenPage open, int cell, string part) => open.Page.Locator($"#cell-{cell} {part}");

    private static List<Cell> CellsOf(string notebook) =>
        [.. NotebookDocument.Load(Book.PathOf(notebook)).Cells.Where(NotebookRunner.IsRunnable)];

    private static bool IsRepeatable(Cell cell) =>
        !cell.HasTag(OutputComparison.MeasuresTag) && !cell.Source.EndsWith(".Progress", StringComparison.Ordinal);

    private static bool Checks(Cell cell) => ExerciseOf(cell) is not null;

    private static string? ExerciseOf(Cell cell) => CellResults.VerdictsOf([cell]).FirstOrDefault()?.Split(' ')[^1];

    // The first exercise, with the keyboard alone, from the top of the page. Gives its cell and its number.
    private static async Task<(int Cell, string Exercise)> SolveAsync(OpenPage open, string notebook)
    {
        var cells = CellsOf(notebook);
        var (cell, keyboard) = (cells.FindIndex(Checks) + 1, open.Page.Keyboard);
        var exercise = ExerciseOf(cells[cell - 1])!;
        var solutions = NotebookDocument.Load(Book.PathOf($"solutions/{Path.GetFileName(notebook)}"));
        for (var presses = 0; await open.Page.EvaluateAsync<string?>("document.activeElement.ariaLabel") != $"Edit Cell {cell}"; presses++)
        {
            Assert.True(presses < 1000, "The tab key does not lead to the exercise.");
            await keyboard.PressAsync("Tab");
        }

        await keyboard.PressAsync("Enter");
        await EnterAsync(open, cell, Solution.Find(solutions, solution => ExerciseOf(solution) == exercise)!.Code);
        await AssertSolvedAsync(open, cell);
        return (cell, exercise);
    }

    // Puts other code into the editor that is about to have the focus, and runs it.
    private static async Task EnterAsync(OpenPage open, int cell, string code)
    {
        await Assertions.Expect(open.Page.GetByRole(AriaRole.Textbox, new() { Name = $"Code of Cell {cell}", Exact = true })).ToBeFocusedAsync();
        await open.Page.Keyboard.PressAsync("Control+A");
        await open.Page.Keyboard.InsertTextAsync(code);
        await open.Page.Keyboard.PressAsync("Control+Enter");
    }

    private static async Task RunInSecondCellAsync(OpenPage open, string code, string expected)
    {
        await Cell(open, 2, ".edit").DispatchEventAsync("click");
        await EnterAsync(open, 2, code);
        await Assertions.Expect(Cell(open, 2, ".outputs")).ToContainTextAsync(expected);
    }

    private static async Task EndARunawayCellAsync(OpenPage open)
    {
        await RunInSecondCellAsync(open, "display(\"it has begun\"); while (true) { }", "it has begun");
        await open.Page.GetByRole(AriaRole.Button, new() { Name = "Stop Cell 2", Exact = true }).ClickAsync();
        await Assertions.Expect(Cell(open, 2, ".state")).ToContainTextAsync("Stopped.");
        await RunInSecondCellAsync(open, "$\"back after {6 * 7}\"", "back after 42");
    }

    private static async Task OfflineAsync(OpenPage open, Func<Task> afterAReload)
    {
        await Assertions.Expect(open.Page.Locator("html")).ToHaveAttributeAsync("data-offline", "ready");
        await open.Page.Context.SetOfflineAsync(true);
        try
        {
            await open.Page.ReloadAsync();
            await open.ReadyAsync();
            await open.UnfoldAsync();
            await Assertions.Expect(Cell(open, 2, "code")).ToContainTextAsync("back after");
            await afterAReload();
        }
        finally
        {
            await open.Page.Context.SetOfflineAsync(false);
        }
    }

    private static async Task AssertProgressIsKeptAsync(OpenPage open, string exercise, bool isSolved = true)
    {
        await RunInSecondCellAsync(open, $"$\"kept: {{ProgressFile.Here.Read().Solved.Contains(\"{exercise}\")}}\"", "kept: ");
        Assert.Equal($"kept: {isSolved}", (await Cell(open, 2, ".outputs > *").First.TextContentAsync())!.Trim());
    }

    private static async Task AssertFitsAPhoneAsync(OpenPage open)
    {
        await open.ResizeAsync(PhoneWidth, 844);
        await open.UntilAsync("width => document.documentElement.scrollWidth === width", PhoneWidth);
        var complaints = await Axe.ComplaintsAsync(open, open.Page.Url);
        Assert.True(complaints.Count == 0, string.Join('\n', complaints));
    }

    private static Task EndedAsync(OpenPage open, int cell) => Assertions.Expect(Cell(open, cell, ".run")).ToHaveTextAsync("Run");

    private static async Task AssertSolvedAsync(OpenPage open, int cell)
    {
        await EndedAsync(open, cell);
        Assert.StartsWith("Took", await Cell(open, cell, ".state").TextContentAsync(), StringComparison.Ordinal);
        Assert.Contains("Solved", await Cell(open, cell, ".outputs").TextContentAsync(), StringComparison.Ordinal);
    }
}
