using System.Text.RegularExpressions;
using Fundamentals.Book.Pages;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Language.Editing;
using Fundamentals.Notebooks.Session;

namespace Chapters.Tests.Compatibility;

/// <summary>An answer that a reader saved in a release still has its place in the current notebook.</summary>
[Collection(Releases.Collection)]
public sealed partial class SavedAnswerTests(Releases releases)
{
    /// <summary>Gets the released chapters whose code has changed since. The tour has no exercises.</summary>
    public static TheoryData<string, string> Chapters =>
    [
        .. Releases.NotebooksIn(Releases.WithBook, "", ("a566b0b", "00-start-here"))
            .Where(row => $"{row.Data.Item2}.ipynb" != Book.Tour && HasChanged(row.Data)),
    ];

    // Compiling is enough, because ReleasedNotebookTests runs the same answers and compares their verdicts.
    [Theory]
    [MemberData(nameof(Chapters))]
    [Trait("Runs", "InCi")]
    public void Answers_InTheCurrentChapter_CompileAndSoDoTheCellsBelow(string commit, string chapter)
    {
        var release = releases[commit];
        var stubs = release.Load(chapter).Cells.Where(cell => cell.HasTag("exercise")).ToDictionary(cell => cell.Id!);
        var solutions = release.Load(Book.SolutionsOf(chapter));
        var current = NotebookDocument.Load(Book.PathOf($"{chapter}.ipynb")).Cells
            .Where(NotebookRunner.IsRunnable).ToList();

        // The released stub is compiled too, because it may use names that only the chapter declares.
        var answered = current.SelectMany(cell =>
            stubs.TryGetValue(cell.Id!, out var stub) ? AnswerTo(stub, solutions).Prepend(stub) : [cell]);

        Assert.NotEmpty(stubs);
        Assert.Empty(ErrorsIn([.. answered], start: current.FindIndex(cell => stubs.ContainsKey(cell.Id!))));
    }

    // The skeleton has the same class and constructor as a reader's node, and takes much less time to check.
    [Theory]
    [MemberData(nameof(ReleasedNotebookTests.Challenges), MemberType = typeof(ReleasedNotebookTests))]
    [Trait("Runs", "InFull")]
    public async Task Node_InTheCurrentChallenge_FitsEveryStage(string commit, string challenge)
    {
        var released = releases[commit].Load(challenge).Cells;
        var node = released.Single(cell => cell.HasTag(WorkData.NodeTag));
        var current = NotebookDocument.Load(Book.PathOf($"{challenge}.ipynb"));

        var restored = current.WithCells(current.Cells.Select(cell => cell.HasTag(WorkData.NodeTag) ? node : cell));
        var executed = await releases.Outputs.OfAsync(releases[commit], challenge, restored);

        Assert.Empty(CellResults.VerdictsOf(released).Except(CellResults.VerdictsOf(executed.Cells)));
    }

    // The live book stores work by file name and cell id. A place for an answer goes only with its exercise.
    [Fact]
    public void Notebooks_OfEveryRelease_KeepTheirFileNamesAndAnswerCells()
    {
        var versions = (
            from folder in Releases.WithBook.Select(commit => releases[commit].NotebookFolder)
            from file in Directory.GetFiles(folder, "*.ipynb", SearchOption.AllDirectories)
            group file by Path.GetRelativePath(folder, file)).ToList();

        Assert.NotEmpty(versions);
        Assert.All(versions, files =>
        {
            var released = files.SelectMany(file => NotebookDocument.Load(file).Cells).ToList();
            var current = NotebookDocument.Load(Book.PathOf(files.Key)).Cells;
            var kinds = current.ToDictionary(cell => cell.Id!, cell => cell.Kind);

            var retired = released.Where(ChecksRetiredExercise).ToList();
            Assert.Empty(AnswerCellsOf(released.Except(retired)).Except(AnswerCellsOf(current)));
            Assert.Empty(AnswerCellsOf(retired).Intersect(kinds.Keys));
            Assert.All(released, cell => Assert.Equal(cell.Kind, kinds.GetValueOrDefault(cell.Id!, cell.Kind)));
        });

        static IEnumerable<string?> AnswerCellsOf(IEnumerable<Cell> cells) =>
            cells.Where(cell => cell.HasTag("exercise") || cell.HasTag(WorkData.NodeTag)).Select(cell => cell.Id);
    }

    private static bool ChecksRetiredExercise(Cell cell) =>
        cell.HasTag("exercise") && ChapterHelp.CheckedBy(cell) is { } exercise
        && RetiredExercises.Ids.Contains(exercise.Id);

    private static bool HasChanged((string Commit, string Name) chapter)
    {
        var file = $"{chapter.Name}.ipynb";
        var released = NotebookDocument.Parse(Release.ReadFile(chapter.Commit, $"notebooks/{file}"), file);
        var current = NotebookDocument.Load(Book.PathOf(file));
        return !CurrentOutputs.CodeOf(released).SequenceEqual(CurrentOutputs.CodeOf(current));
    }

    private static List<string> ErrorsIn(Cell[] cells, int start)
    {
        var (folder, loadContext) = (Book.PathOf(""), new SessionLoadContext());
        var references = new DirectiveResolver(folder, loadContext);
        var chain = new ScriptChain(references, new CellSourceResolver(folder), loadContext);
        var editor = new CellEditor(references, chain.Options(scriptClassName: null));
        string[] code = [.. cells.Select(cell => cell.Source)];
        return
        [
            .. from index in Enumerable.Range(start, cells.Length - start)
               from diagnostic in editor.Diagnose(code[..index], code[index])
               where diagnostic.Severity == "error"
               select $"{cells[index].Id}: {diagnostic.Message}",
        ];
    }

    // A solution can span several cells, whose ids share a prefix: ex3-store, ex3-check.
    private static List<Cell> AnswerTo(Cell stub, NotebookDocument solutions)
    {
        var code = solutions.Cells.Where(cell => cell.Kind == CellKind.Code).ToList();
        var call = CheckCall().Match(stub.Source).Value;
        var last = code.FindIndex(cell => cell.Source.Contains(call, StringComparison.Ordinal));
        Assert.True(call.Length > 0 && last >= 0, $"No released solution answers the cell '{stub.Id}'.");
        return code[..(last + 1)]
            .FindAll(cell => cell.Id!.Split('-')[0] == code[last].Id!.Split('-')[0] && !CopiesTheChapter(cell));

        // A reader's answer uses the chapter's own helpers, and wouldn't declare them again.
        static bool CopiesTheChapter(Cell cell) =>
            cell.Source.StartsWith("// The chapter's RetryBudget", StringComparison.Ordinal);
    }

    [GeneratedRegex(@"Chapter\d+\.\w+\.Check", RegexOptions.None, 1000)]
    private static partial Regex CheckCall();
}
