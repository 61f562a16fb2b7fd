using Fundamentals.Book.Pages;

namespace Chapters.Tests;

/// <summary>A heading shows only an exercise's title, from which the book finds the ID of the reader's progress.</summary>
public sealed class ExerciseNameTests
{
    [Theory]
    [MemberData(nameof(Book.Chapters), MemberType = typeof(Book))]
    public void Headings_OfAChapter_NameTheExercisesThatItChecks(string chapter)
    {
        var notebook = Book.Load(chapter);
        var exercises = notebook.Cells.Where(cell => cell.HasTag("exercise")).Select(cell => ChapterHelp.CheckedBy(cell)!).ToList();

        var headings = ChapterSummary.SectionsOf(notebook).Where(text => text.StartsWith("Exercise", StringComparison.Ordinal)).ToList();

        Assert.All(headings, heading => Assert.StartsWith(ExerciseTitle.Prefix, heading));
        Assert.Equal(exercises.Select(exercise => exercise.Id), headings.Select(heading => ExerciseTitle.Parse(heading)?.Id));
        Assert.All(exercises, exercise => Assert.Contains(exercise.Title, ChapterSummary.SectionsOf(Book.Load(Book.SolutionsOf(chapter)))));
    }
}
