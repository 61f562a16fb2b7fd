using Fundamentals.Book.Pages;
using Fundamentals.Exercises;
using Fundamentals.Notebooks.Documents;
using Markdig.Syntax;

namespace Chapters.Tests.Pages;

/// <summary>Pages find tasks and exercises by their headings, so rewording one could silently drop a feature.</summary>
public sealed class WorkDataOfChaptersTests
{
    [Theory]
    [MemberData(nameof(Book.Chapters), MemberType = typeof(Book))]
    public void Of_Chapter_FindsEveryTaskAndExerciseAndTheProgressCell(string chapter)
    {
        var notebook = NotebookDocument.Load(Book.PathOf(chapter));
        var headings = notebook.Cells.Where(cell => cell.Kind == CellKind.Markdown)
            .SelectMany(cell => MarkdownHtml.Parse(cell.Source).OfType<HeadingBlock>())
            .Select(heading => new PageHeading(heading.Level, MarkdownHtml.PlainText(heading.Inline), "anchor"));

        var data = WorkData.Of(PageRole.Chapter, notebook, headings);

        Assert.Equal(notebook.Cells.Count(cell => cell.Source.Contains("# Build it")), data.Tasks.Count);
        Assert.Equal(
            notebook.Cells.Where(cell => cell.HasTag("exercise")).Select(cell => cell.Id),
            data.Exercises.Select(exercise => exercise.Cell));
        Assert.Equal("progress", data.Progress?.Cell);
    }

    // The library can't see the notebook, so each ChapterNN.cs repeats which exercises are on the core path.
    [Theory]
    [MemberData(nameof(Book.Chapters), MemberType = typeof(Book))]
    public void ProgressCell_ListsAsOptional_ExactlyTheExercisesUnderGoingDeeper(string chapter)
    {
        var progress = typeof(Chapter00).Assembly.GetType($"Fundamentals.Exercises.Chapter{chapter[..2]}")!
            .GetProperty(nameof(Chapter00.Progress))!.GetValue(null)!.ToString()!;

        var listed = progress.Split('\n').SkipWhile(line => !line.StartsWith("Going deeper", StringComparison.Ordinal))
            .Where(line => line.StartsWith(' ')).Select(line => line.Trim().Split(' ')[1]);
        var mismatched = listed.ToHashSet();
        mismatched.SymmetricExceptWith(GoingDeeper.ExercisesIn(Book.Load(chapter)));

        Assert.True(
            mismatched.Count == 0,
            $"{chapter} and Chapter{chapter[..2]}.cs disagree about {string.Join(", ", mismatched)}. Each exercise "
                + "needs a cell in the notebook and a place in All, and is either under \"Going deeper\" or listed in "
                + "WithCorePath.");
    }
}
