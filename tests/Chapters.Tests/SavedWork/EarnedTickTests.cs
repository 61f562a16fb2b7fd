using Fundamentals.Book.Pages;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests.SavedWork;

/// <summary>A reader who finished a chapter in a release keeps its tick, even if its core path has changed.</summary>
[Trait("Runs", "InCi")]
public sealed class EarnedTickTests
{
    [Theory]
    [InlineData("ebbf8e6a", 18, true)]
    [InlineData("909d16e1", 18, true)]
    [InlineData("88bc5118", 19, false)]
    [InlineData("878e7b8f", 19, false)]
    [InlineData("2550597c", 19, false)]
    [InlineData("a88ec3be", 19, false)]
    [InlineData("94960a2d", 19, false)]
    [InlineData("30c6a4aa", 19, false)]
    [InlineData("e9afb741", 19, false)]
    public void Exercises_ThatEarnedATick_StillDo(string commit, int chapters, bool countedGoingDeeper) =>
        Assert.All(Book.Chapters.Select(row => row.Data).Take(chapters), chapter =>
        {
            var released = Release.ReadNotebook(commit, chapter);
            var solved = ExercisesIn(released, countedGoingDeeper);
            var current = Book.Load(chapter);

            string[][] ticks = [ExercisesIn(current, withGoingDeeper: false), .. ChapterSummary.Of(current).EarlierTicks];

            Assert.Contains(ticks, set => set.Length > 0 && set.All(solved.Contains));
        });

    private static string[] ExercisesIn(NotebookDocument notebook, bool withGoingDeeper) =>
    [
        .. notebook.Cells.TakeWhile(cell => withGoingDeeper || !cell.Source.Contains("## Going deeper"))
            .Where(cell => cell.HasTag("exercise"))
            .Select(cell => ChapterHelp.CheckedBy(cell)?.Id ?? CellResults.VerdictsOf([cell]).First().Split(' ')[^1]),
    ];
}
