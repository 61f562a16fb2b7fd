using System.Reflection;
using Fundamentals.Book.Pages;
using Fundamentals.Exercises;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Session;

namespace Chapters.Tests;

/// <summary>The cells and committed outputs of every notebook.</summary>
public sealed class NotebookTests
{
    private const int MaxLinesOfACell = 50;
    private const int MaxLinesOfAFoldedCell = 300;
    private const int MaxLinesOfANode = 280;

    [Theory]
    [MemberData(nameof(Book.ChaptersAndTour), MemberType = typeof(Book))]
    public void EveryChapter_HasAPicture(string notebook) => Assert.Contains(Book.Load(notebook).Cells, cell => cell.HasPicture());

    [Theory]
    [MemberData(nameof(Book.ChaptersAndSolutions), MemberType = typeof(Book))]
    public void EveryStubThatStillStands_IsNotSolved(string notebook)
    {
        var stubs = Book.Load(notebook).Cells.Where(cell => cell.Source.Contains("throw new NotSolvedException()", StringComparison.Ordinal));
        Assert.All(stubs, cell => Assert.True(
            cell.Outputs.OfType<ResultOutput>().SingleOrDefault()?.Data.Text?.Contains("Not solved yet") == true,
            $"The saved output of the stub '{cell.Id}' doesn't say \"Not solved yet\". {HowToPublish(notebook)}"));
    }

    [Theory]
    [MemberData(nameof(Exercises))]
    public void Solutions_OfEveryExercise_AreSolved(string notebook, string exercise)
    {
        var answers = Book.Load(notebook).Cells.SelectMany(cell => cell.Bundles()).Select(bundle => bundle.Text!).ToList();
        Assert.True(
            answers.Exists(text => text.Contains($"Solved: {exercise} ", StringComparison.Ordinal)),
            $"No saved output solves {exercise}. Add its answer and its check. {HowToPublish(notebook)}");
        Assert.DoesNotContain(answers, text => text.Contains($"Not right yet: {exercise} ", StringComparison.Ordinal));
    }

    [Theory]
    [MemberData(nameof(Book.Notebooks), MemberType = typeof(Book))]
    [MemberData(nameof(Book.Labs), MemberType = typeof(Book))]
    public void Cells_OfEveryNotebook_AreShortAndHaveIds(string notebook)
    {
        // As stored, so that a cell's script doesn't count.
        var cells = NotebookDocument.Parse(File.ReadAllText(Book.PathOf(notebook)), notebook).Cells;
        Assert.Equal(cells.Length, cells.Select(cell => cell.Id).Where(id => id is not null).Distinct(StringComparer.Ordinal).Count());
        Assert.All(
            cells.Where(cell => cell.Kind == CellKind.Code && !CodeCell.IsSetup(cell.Source)),
            cell => Assert.InRange(LinesOf(cell), 1, LimitOf(cell)));

        int LimitOf(Cell cell) => HoldsANode(cell) ? MaxLinesOfANode
            : cell.HasTag("hide-input") ? MaxLinesOfAFoldedCell : MaxLinesOfACell;

        // A folded cell's first line is its title.
        static int LinesOf(Cell cell) => cell.Source.Split('\n').Length - (cell.HasTag("hide-input") ? 1 : 0);

        bool HoldsANode(Cell cell) => notebook.StartsWith("challenges/", StringComparison.Ordinal)
            && (cell.HasTag("node") || cell.Source.Contains("class ", StringComparison.Ordinal));
    }

    // A cell whose rewriting doesn't compile runs with this warning, and other tests compare these outputs with a run.
    [Fact]
    public void Cells_OfTheWholeCourse_KeepTheirChecksAndProbes()
    {
        var notebooks = Directory.GetFiles(Path.Combine(Book.Root, "notebooks"), "*.ipynb", SearchOption.AllDirectories);

        Assert.NotEmpty(notebooks);
        Assert.DoesNotContain(notebooks, path => File.ReadAllText(path).Contains(ScriptChain.RewritingWarning));
    }

    public static TheoryData<string, string> Exercises
    {
        get
        {
            // Found by their names, so that no new chapter can be forgotten here.
            var data = new TheoryData<string, string>();
            foreach (var notebook in Book.Notebooks.Select(row => row.Data).Where(name => name.StartsWith("solutions/", StringComparison.Ordinal)))
            {
                var number = notebook["solutions/".Length..].Split('-')[0];
                var chapter = typeof(Exercise).Assembly.GetTypes().Single(type => type.Name == $"Chapter{number}");
                foreach (var exercise in (IEnumerable<Exercise>)chapter.GetProperty("All", BindingFlags.Public | BindingFlags.Static)!.GetValue(null)!)
                    data.Add(notebook, exercise.Id);
            }

            return data;
        }
    }

    private static string HowToPublish(string notebook) =>
        $"To save the outputs, run: dotnet run --project src/Tools/Fundamentals.Publishing -c Release -- notebooks/{notebook}";
}
