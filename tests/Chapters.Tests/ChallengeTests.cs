using System.Reflection;
using Fundamentals.Book.Pages;
using Fundamentals.Exercises;
using Fundamentals.Notebooks.Documents;
using Markdig.Syntax;

namespace Chapters.Tests;

/// <summary>What every challenge must have.</summary>
public sealed class ChallengeTests
{
    [Theory]
    [MemberData(nameof(Book.Challenges), MemberType = typeof(Book))]
    public void Notebook_HasATimeOneNodeAndAHeadingAndCheckForEachStage(string challenge)
    {
        var notebook = NotebookDocument.Load(Book.PathOf(challenge));
        var number = NumberOf(challenge);
        var headings = notebook.Cells.Where(cell => cell.Kind == CellKind.Markdown)
            .SelectMany(cell => MarkdownHtml.Parse(cell.Source).OfType<HeadingBlock>())
            .Select(heading => new PageHeading(heading.Level, MarkdownHtml.PlainText(heading.Inline), "anchor"));

        var (summary, data) = (ChapterSummary.Of(notebook), WorkData.Of(PageRole.Challenge, notebook, headings));

        Assert.StartsWith($"Challenge {number}: ", summary.Title, StringComparison.Ordinal);
        Assert.NotNull(summary.Stated);
        Assert.Equal(Assert.Single(notebook.Cells, cell => cell.HasTag(WorkData.NodeTag)).Id, data.Node);
        Assert.Equal(StagesOf(challenge), data.Exercises.Select(stage => stage.Id));
        Assert.Equal(ChecksOf(notebook).Select(cell => cell.Id), data.Exercises.Select(stage => stage.Cell));
        Assert.All(ChecksOf(notebook), cell => Assert.StartsWith($"Challenge{number}.", cell.Source, StringComparison.Ordinal));
        Assert.Equal($"Challenge {number}", data.Progress?.Title);
    }

    [Theory]
    [MemberData(nameof(Book.Challenges), MemberType = typeof(Book))]
    public void Skeleton_SolvesNoStage(string challenge)
    {
        var notebook = Book.Load(challenge);

        Assert.Equal(
            StagesOf(challenge).Select(stage => (stage, (string?)"Not solved yet")),
            StagesOf(challenge).Select(stage => (stage, FirstVerdict(ChecksOf(notebook), stage))));
        // An example that passed a stage would count as the reader's progress.
        Assert.DoesNotContain(Texts(notebook.Cells), text => text.Contains("Solved: C", StringComparison.Ordinal));
    }

    /// <summary>The book shows the first check of each stage as its solution. Later ones may show what fails.</summary>
    [Theory]
    [MemberData(nameof(Book.Challenges), MemberType = typeof(Book))]
    public void Solutions_SolveEveryStage(string challenge)
    {
        var solutions = Book.Load(Book.SolutionsOf(challenge));

        Assert.Equal(
            StagesOf(challenge).Select(stage => (stage, (string?)"Solved")),
            StagesOf(challenge).Select(stage => (stage, FirstVerdict(solutions.Cells, stage))));
    }

    /// <summary>Gets the IDs of a challenge's stages from its <c>ChallengeN</c> class.</summary>
    internal static List<string> StagesOf(string challenge)
    {
        var type = typeof(Exercise).Assembly.GetType($"Fundamentals.Exercises.Challenge{NumberOf(challenge)}", throwOnError: true)!;
        var stages = (IEnumerable<Exercise>)type.GetProperty("All", BindingFlags.Public | BindingFlags.Static)!.GetValue(null)!;
        return [.. stages.Select(stage => stage.Id)];
    }

    private static string NumberOf(string challenge) => Path.GetFileName(challenge).Split('-')[0];

    private static IEnumerable<Cell> ChecksOf(NotebookDocument notebook) =>
        notebook.Cells.Where(cell => cell.HasTag(ChapterHelp.ExerciseTag));

    private static IEnumerable<string> Texts(IEnumerable<Cell> cells) =>
        cells.SelectMany(cell => cell.Bundles()).Select(bundle => bundle.Text).OfType<string>();

    private static string? FirstVerdict(IEnumerable<Cell> cells, string stage) => (
        from text in Texts(cells)
        from verdict in (string[])["Solved", "Not solved yet", "Not right yet"]
        where text.Contains($"{verdict}: {stage} ", StringComparison.Ordinal)
        select verdict).FirstOrDefault();
}
