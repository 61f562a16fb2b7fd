using Fundamentals.Book.Releases;
using Fundamentals.Notebooks.Documents;

namespace Chapters.Tests.Compatibility;

/// <summary>The released chapters that the book offers for code that no longer fits the current ones.</summary>
[Collection(Releases.Collection)]
public sealed class ReleasedChapterTests(Releases releases)
{
    public static TheoryData<string> Commits => [.. Releases.WithBook];

    [Theory]
    [MemberData(nameof(Commits))]
    public void Book_ForEveryChapterOfARelease_HasItsCellsWithoutOutputs(string commit)
    {
        var folder = releases[commit].NotebookFolder;

        Assert.All(Directory.GetFiles(folder, "*.ipynb"), file =>
        {
            var offered = ReleasedChapter.Of(file).Single(chapter => chapter.DateText == Releases.DateOf(commit))
                .Load(folder);

            Assert.Equal(CellsOf(NotebookDocument.Load(file)), CellsOf(offered));
            Assert.Empty(offered.Cells.SelectMany(cell => cell.Outputs));
        });

        static IEnumerable<(string?, string)> CellsOf(NotebookDocument notebook) =>
            notebook.Cells.Select(cell => (cell.Id, cell.Source));
    }
}
