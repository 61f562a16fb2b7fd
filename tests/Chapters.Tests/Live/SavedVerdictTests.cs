using Chapters.Tests.Pages;
using Chapters.Tests.SavedWork;
using Fundamentals.Book.Pages;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using static Microsoft.Playwright.Assertions;

namespace Chapters.Tests.Live;

/// <summary>What the engine's verdicts look like after a reload.</summary>
[Collection(LiveEngine.ChapterCollection)]
[Trait("Runs", "InFull")]
public sealed class SavedVerdictTests(LiveEngine engine)
{
    /// <summary>Gets each chapter's exercises that are solved with a diagram.</summary>
    public static TheoryData<string, string> WithDiagrams =>
    [
        .. from chapter in Book.Chapters.Select(row => row.Data)
           from cell in Book.Load($"solutions/{chapter}").Cells
           where ExerciseOf(cell) is not null && HasDiagram(cell)
           select (chapter, ExerciseOf(cell)!),
    ];

    [Theory]
    [MemberData(nameof(WithDiagrams))]
    public async Task Solved_WithADiagram_StillSaysSoAfterAReload(string chapter, string exercise)
    {
        var open = await OpenAsync(chapter);
        var key = await SolveAsync(open, chapter, exercise);

        await open.ReopenAsync();

        await Expect(open.Outputs(key)).ToContainTextAsync("✔ Solved:");
        await Expect(open.Outputs(key).Locator("img").First).ToBeAttachedAsync();
        await Expect(open.Cell(key)).Not.ToContainClassAsync("stale");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Solved_BeforeOrAfterEditsOfTheRounds_IsNotOutOfDateAfterAReload(bool isSolvedFirst)
    {
        const string Chapter = "02-cap.ipynb";
        var exercise = Book.Load(Chapter).Cells.Select(ExerciseOf).First(id => id is not null)!;
        var open = await OpenAsync(Chapter);
        var key = isSolvedFirst ? await SolveAsync(open, Chapter, exercise) : null;
        foreach (var design in Book.Load(Chapter).Cells.Where(cell => cell.Id is "race-design" or "standby-design"))
        {
            await open.EditCellAsync(design.Id!, $"{design.Source}\nint Unused() => 1;");
            await open.RunCellAsync(design.Id!);
        }

        key ??= await SolveAsync(open, Chapter, exercise);
        await Expect(open.Cell(key)).Not.ToContainClassAsync("stale");
        await open.ReopenAsync();

        await Expect(open.Outputs(key)).ToContainTextAsync("✔ Solved:");
        await Expect(open.Cell("race")).ToContainClassAsync("stale");
        await Expect(open.Cell(key)).Not.ToContainClassAsync("stale");
    }

    [Fact]
    public async Task Edit_OfOneRound_MarksNoOtherRoundAfterAReload()
    {
        var design = Book.Load("03-pacelc.ipynb").Cells.Single(cell => cell.Id == "card-design");
        var open = await engine.OpenBookAsync("03-pacelc");
        await open.EditCellAsync(design.Id!, design.Source.Edit("w: 3", "w: 2"));
        await open.RunCellAsync(design.Id!);
        await Expect(open.Cell("card-attack")).Not.ToContainClassAsync("stale", new() { Timeout = OpenPage.Patience });

        await open.ReopenAsync();

        await Expect(open.Cell("card-attack")).ToContainClassAsync("stale");
        await Expect(open.Page.Locator(".cell.stale")).ToHaveCountAsync(1);
    }

    private static string? ExerciseOf(Cell cell) => CellResults.VerdictsOf([cell]).FirstOrDefault()?.Split(' ')[^1];

    private static bool HasDiagram(Cell cell) =>
        cell.Bundles().Any(bundle => (bundle.TextOf(MimeBundle.Html) ?? "").Contains("<img"));

    private static async Task<string> SolveAsync(OpenPage open, string chapter, string exercise)
    {
        var key = Book.Load(chapter).Cells.First(cell => ExerciseOf(cell) == exercise).Id!;
        var solution = Solution.Find(Book.Load($"solutions/{chapter}"), cell => ExerciseOf(cell) == exercise)!;
        await open.EditCellAsync(key, solution.Code);
        await open.RunCellAsync(key);
        await Expect(open.Outputs(key)).ToContainTextAsync("✔ Solved:");
        return key;
    }

    private async Task<OpenPage> OpenAsync(string chapter)
    {
        var open = await engine.OpenBookAsync(Path.GetFileNameWithoutExtension(chapter));
        await open.UnfoldAsync();
        return open;
    }
}
